/** Renders the tables of docs/security/network-policies.md for a stack with every component enabled. */

import { renderStackManifests } from "../../cli/render/objects.ts";
import { enabledComponentPods } from "../../components/enabled.ts";
import { accessPolicyName } from "../../components/networkPolicies/activeFlows.ts";
import { NETWORK_FLOWS, PLATFORM_ACCESS_POLICY } from "../../components/networkPolicies/flows.ts";
import { DEFAULT_DENY_POLICY, type NetworkPolicy } from "../../components/networkPolicies/policies.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { ALL_COMPONENTS_ENABLED } from "../../test/support/settings/allComponents.ts";
import { loadTestSettings } from "../../test/support/settings/load.ts";
import { renderMarkdownTable } from "./table.ts";

const ZOOKEEPER_CONDITION_NOTES: Readonly<Record<string, string>> = {
  true: " Only with ZooKeeper.",
  plain: " Only while ZooKeeper accepts unauthenticated clients.",
};

/** Renders the table of the traffic that `security.networkPolicies` allows. */
export function renderNetworkFlowsTable(): string {
  const components = enabledComponentPods(loadTestSettings(ALL_COMPONENTS_ENABLED).settings);
  const clients = components.filter(({ usesBrokers = true }) => usesBrokers).map(({ app }) => app);
  const rows = [
    ...NETWORK_FLOWS.map(({ from, to, ports, policy, withZooKeeper, whileJoining, why }) => {
      const when = whileJoining
        ? " Only with `controllers.joining`."
        : (ZOOKEEPER_CONDITION_NOTES[String(withZooKeeper)] ?? "");
      return [policy, from.join(", "), to, ports.join(", "), `${why}${when}`];
    }),
    [PLATFORM_ACCESS_POLICY, clients.join(", "), "kafka", "client", "The other components are clients of the brokers."],
    ...components.flatMap(({ app, ports }) =>
      ports.map(({ port, from, why }) => [accessPolicyName(app), from.join(", "), app, String(port), why]),
    ),
  ].toSorted(([left = ""], [right = ""]) => left.localeCompare(right, "en"));
  const deny = [
    DEFAULT_DENY_POLICY,
    "nobody",
    "every pod",
    "all",
    "Denies every connection that no other policy allows.",
  ];
  return renderMarkdownTable(
    ["Policy", "From", "To", "Ports", "Purpose"],
    [...rows, deny].map(([policy = "", ...rest]) => [`\`${policy}\``, ...rest]),
  );
}

/** Renders the table of the policies that components create even if `security.networkPolicies` is disabled. */
export async function renderComponentPoliciesTable(): Promise<string> {
  const changes = { security: { networkPolicies: false }, schemaRegistry: { distribution: "confluent" } } as const;
  const rendered = await renderStackManifests(
    loadTestSettings(deepMergeSettings(ALL_COMPONENTS_ENABLED, changes)).settings,
  );
  const rows = rendered
    .filter(({ kind }) => kind === "NetworkPolicy")
    .map(({ object }) => {
      const { metadata, spec } = object as { metadata: { name: string }; spec: NetworkPolicy["spec"] };
      const allowed = (spec.ingress ?? []).map(({ from, ports }) => {
        const apps = from?.map(({ podSelector }) => podSelector?.matchLabels?.["app"] ?? "prometheus") ?? [
          "any source",
        ];
        return `Port ${ports.map(({ port }) => port).join(", ")} from ${apps.join(", ")}.`;
      });
      return [`\`${metadata.name}\``, spec.podSelector.matchLabels?.["app"] ?? "", allowed.join(" ") || "None."];
    });
  return renderMarkdownTable(["Policy", "Protected pods", "Allowed connections"], rows);
}
