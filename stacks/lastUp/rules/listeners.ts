/** Listeners: nodes roll one at a time, so for a while old and new have to understand each other. */

import type { Settings } from "../../../components/settings.ts";
import { formatPath } from "../../../components/shared/settings/path.ts";
import { LISTENER_KEYS } from "../../../kafka/listeners.ts";
import { type AppliedSettings, appliedValues } from "../appliedSettings.ts";
import { CHANGE, type ChangeRule, changed, ERROR, hasVoters, insteadOf, keep } from "./rule.ts";

const WHY = {
  client: "applications have it in their configuration",
  replication: "brokers that have rolled and brokers that have not must reach each other",
  controller: "voters that have rolled would wait for the others at ports where these do not listen",
} as const;

/** Settings by which policies let in fewer until Services or namespaces have followed. */
function narrowed(previous: AppliedSettings, next: Settings): { path: string; found: string; remedy: string }[] {
  const [before, after] = [previous.externalAccess, next.externalAccess];
  const policy = "externalAccess.trafficPolicy";
  const sees = before.enabled && after.enabled && after.sourceRanges.length > 0 && after.trafficPolicy === "Local";
  const ranges =
    sees && before.trafficPolicy !== "Local"
      ? [{ path: policy, found: insteadOf(after.trafficPolicy, before.trafficPolicy), remedy: keep(policy, "Cluster") }]
      : [];
  const labels = Object.entries(next.clients.namespaces).flatMap(([name, { create, labels: own }]) => {
    const former = previous.clients.namespaces[name];
    if (former === undefined || create !== true || own?.["name"] !== name || former.labels?.["name"] === name)
      return [];
    const path = formatPath(["clients", "namespaces", name, "labels", "name"]);
    return [{ path, found: name, remedy: `leave ${path} out, and set it in an up of its own` }];
  });
  return [...ranges, ...labels];
}

/** `namespace/name` of the Gateway that has the stack's routes. */
const gatewayOf = ({ externalAccess: { gateway }, namespace }: AppliedSettings): string | undefined =>
  gateway ? `${gateway.namespace ?? namespace.name}/${gateway.name}` : undefined;

export const LISTENER_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE,
    id: "listener-port-changed",
    severity: ERROR,
    summary:
      "Listeners keep their ports: during a rolling restart nodes with the old and the new port couldn't connect.",
    check: (previous, next) => {
      // Listeners that were open beside the others come with ports of their own: see security-in-one-step.
      if (previous.security.mode !== next.security.mode) return [];
      return changed(
        previous,
        next,
        // Without voters nothing listens on the controllers' port.
        LISTENER_KEYS.filter((name) => name !== "controller" || hasVoters(previous)).map((name) => ({
          path: ["listeners", name, "port"],
          why: WHY[name],
          remedy: "keep the port; another one comes with another security mode, by security.alongside",
        })),
      );
    },
  },
  {
    ...CHANGE,
    id: "policy-narrowed-amid-others",
    severity: ERROR,
    summary:
      "Narrower network policies are an `up` of their own: during a rolling restart in between clients would be refused.",
    check: (previous, next) => {
      if (!next.security.networkPolicies) return [];
      const values = appliedValues(next);
      const changedPaths = Object.entries(appliedValues(previous)).flatMap(([path, value]) =>
        values[path] !== value && !path.startsWith("allowUnsafe") ? [path] : [],
      );
      return narrowed(previous, next).flatMap(({ path, found, remedy }) => {
        const [section = ""] = path.split(".");
        const other = changedPaths.find((changedPath) => !changedPath.startsWith(`${section}.`));
        return other === undefined
          ? []
          : [{ path, found: `${found}, together with ${other}`, expected: "an up of its own", remedy }];
      });
    },
  },
  {
    ...CHANGE,
    id: "external-access-removed",
    severity: ERROR,
    summary: "External clients keep the addresses that they use.",
    check: (previous, next) => {
      if (!previous.externalAccess.enabled) return [];
      const why = "clients outside the cluster are configured with it";
      const remedy = "move those clients away first; then allow this rule until a date";
      const [before, after] = [previous.externalAccess, next.externalAccess];
      const fixed = (key: string, how = remedy) => ({ path: ["externalAccess", ...key.split(".")], why, remedy: how });
      if (!after.enabled) return changed(previous, next, [fixed("enabled")]);
      const gateways = { before: gatewayOf(previous), after: gatewayOf(next) };
      // Routes that stay serve the same hosts and port, whether load balancers stand beside them or not.
      const isRouted = gateways.before !== undefined && gateways.after !== undefined;
      const routesFirst =
        "keep loadBalancer and set externalAccess.gateway; once DNS leads to the gateway, change the type";
      const toGateway = before.type === "loadBalancer" && after.type === "gateway";
      const kept = [
        "port",
        "advertisedPort",
        "hostTemplate",
        // Where there was none, nobody was given it.
        ...(["bootstrapHost", "sharedHost"] as const).filter((key) => before[key] !== null),
        // One that Kubernetes chose may be written down.
        ...(["bootstrap", "first"] as const)
          .filter((key) => before.type === "nodePort" && before.nodePorts[key] !== null)
          .map((key) => `nodePorts.${key}`),
      ];
      const found = changed(previous, next, [
        ...(isRouted ? [] : [fixed("type", toGateway ? routesFirst : remedy)]),
        ...kept.map((key) => fixed(key)),
      ]);
      // Beside load balancers too: DNS may lead to the gateway already.
      if (gateways.before === undefined || gateways.before === gateways.after) return found;
      const moved = insteadOf(gateways.after ?? "none", gateways.before);
      const expected = `${gateways.before}: DNS leads clients outside the cluster to it`;
      return [...found, { path: "externalAccess.gateway", found: moved, expected, remedy }];
    },
  },
];
