/** The tables of docs/security/network-policies.md, for a stack with every component on. */
import { accessTo, FLOWS, PLATFORM_ACCESS } from "../../components/networkPolicies/flows.ts";
import { DEFAULT_DENY, type NetworkPolicy } from "../../components/networkPolicies/policies.ts";
import { partPods } from "../../components/parts.ts";
import { renderStack } from "../../deploy/render/objects.ts";
import { mergeTrees } from "../../stacks/settings/merge.ts";
import { ALL_PARTS } from "../../test/support/allParts.ts";
import { load } from "../../test/support/settings.ts";
import { table } from "./table.ts";

const ONLY: Readonly<Record<string, string>> = {
  true: " Only with ZooKeeper.",
  plain: " Only while ZooKeeper accepts unauthenticated clients.",
};

/** What `security.networkPolicies` allows. */
export function flowsTable(): string {
  const parts = partPods(load(ALL_PARTS).settings);
  const clients = parts.filter(({ usesBrokers = true }) => usesBrokers).map(({ app }) => app);
  const rows = [
    ...FLOWS.map(({ from, to, ports, policy, withZooKeeper, whileJoining, why }) => {
      const when = whileJoining ? " Only with `controllers.joining`." : (ONLY[String(withZooKeeper)] ?? "");
      return [policy, from.join(", "), to, ports.join(", "), `${why}${when}`];
    }),
    [PLATFORM_ACCESS, clients.join(", "), "kafka", "client", "The other components are clients of the brokers."],
    ...parts.flatMap(({ app, ports }) =>
      ports.map(({ port, from, why }) => [accessTo(app), from.join(", "), app, String(port), why]),
    ),
  ].toSorted(([left = ""], [right = ""]) => left.localeCompare(right, "en"));
  const deny = [DEFAULT_DENY, "nobody", "every pod", "all", "Denies what no other policy allows."];
  return table(
    ["policy", "from", "to", "ports", "why"],
    [...rows, deny].map(([policy = "", ...rest]) => [`\`${policy}\``, ...rest]),
  );
}

/** Policies that components bring themselves: those that are rendered without `security.networkPolicies`. */
export async function ownPoliciesTable(): Promise<string> {
  const changes = { security: { networkPolicies: false }, schemaRegistry: { distribution: "confluent" } } as const;
  const rendered = await renderStack(load(mergeTrees(ALL_PARTS, changes)).settings);
  const rows = rendered
    .filter(({ kind }) => kind === "NetworkPolicy")
    .map(({ object }) => {
      const { metadata, spec } = object as { metadata: { name: string }; spec: NetworkPolicy["spec"] };
      const allowed = (spec.ingress ?? []).map(({ from, ports }) => {
        const apps = from?.map(({ podSelector }) => podSelector?.matchLabels?.["app"] ?? "prometheus") ?? ["anybody"];
        return `${apps.join(", ")} to ${ports.map(({ port }) => port).join(", ")}`;
      });
      return [`\`${metadata.name}\``, spec.podSelector.matchLabels?.["app"] ?? "", allowed.join("; ") || "nobody"];
    });
  return table(["policy", "pods", "allows"], rows);
}
