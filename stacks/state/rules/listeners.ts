/**
 * Change rules for listeners. Nodes restart one at a time, so old and new nodes must be able to talk to each other for
 * a while.
 */

import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import { LISTENER_SETTING_KEYS } from "../../../kafka/listeners.ts";
import { type AppliedSettings, flattenAppliedSettings } from "../appliedSettings.ts";
import {
  ALWAYS_ERROR,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  hasKraftVoters,
  immutableSettingFindings,
  keepAppliedValueRemedy,
} from "./rule.ts";

const PORT_REASONS = {
  client: "applications have it in their configuration",
  replication: "brokers that have rolled and brokers that have not must reach each other",
  controller: "voters that have rolled would wait for the others at ports where these do not listen",
} as const;

/**
 * Finds the changes that make a network policy depend on an update to a Service or to a namespace's label. Between the
 * update of the policy and the update of that object, the policy blocks legitimate clients.
 */
function findNarrowedAccess(
  previous: AppliedSettings,
  next: Settings,
): { path: string; found: string; remedy: string }[] {
  const [before, after] = [previous.externalAccess, next.externalAccess];
  const policy = "externalAccess.trafficPolicy";
  const filtersBySource =
    before.enabled && after.enabled && after.sourceRanges.length > 0 && after.trafficPolicy === "Local";
  const ranges =
    filtersBySource && before.trafficPolicy !== "Local"
      ? [
          {
            path: policy,
            found: formatNewAndAppliedValue(after.trafficPolicy, before.trafficPolicy),
            remedy: keepAppliedValueRemedy(policy, "Cluster"),
          },
        ]
      : [];
  const labels = Object.entries(next.clients.namespaces).flatMap(([name, { create, labels: namespaceLabels }]) => {
    const previousClient = previous.clients.namespaces[name];
    if (
      previousClient === undefined ||
      create !== true ||
      namespaceLabels?.["name"] !== name ||
      previousClient.labels?.["name"] === name
    )
      return [];
    const path = formatSettingPath(["clients", "namespaces", name, "labels", "name"]);
    return [{ path, found: name, remedy: `leave ${path} out, and set it in an up of its own` }];
  });
  return [...ranges, ...labels];
}

/** Returns the `namespace/name` of the Gateway that serves the stack's routes. */
const gatewayName = ({ externalAccess: { gateway }, namespace }: AppliedSettings): string | undefined =>
  gateway ? `${gateway.namespace ?? namespace.name}/${gateway.name}` : undefined;

export const LISTENER_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "listener-port-changed",
    severity: ALWAYS_ERROR,
    summary:
      "Listeners keep their ports: during a rolling restart nodes with the old and the new port couldn't connect.",
    check: (previous, next) => {
      // Skip a change of security mode, because each mode has its own ports. The rule `security-in-one-step` checks it.
      if (previous.security.mode !== next.security.mode) return [];
      return immutableSettingFindings(
        previous,
        next,
        // The controller port may change if the cluster has no KRaft voters, because nothing listens on that port.
        LISTENER_SETTING_KEYS.filter((name) => name !== "controller" || hasKraftVoters(previous)).map((name) => ({
          path: ["listeners", name, "port"],
          why: PORT_REASONS[name],
          remedy: "keep the port; another one comes with another security mode, by security.alongside",
        })),
      );
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "policy-narrowed-amid-others",
    severity: ALWAYS_ERROR,
    summary:
      "Narrower network policies are an `up` of their own: during a rolling restart in between clients would be refused.",
    check: (previous, next) => {
      if (!next.security.networkPolicies) return [];
      const values = flattenAppliedSettings(next);
      const changedPaths = Object.entries(flattenAppliedSettings(previous)).flatMap(([path, value]) =>
        values[path] !== value && !path.startsWith("allowUnsafe") ? [path] : [],
      );
      return findNarrowedAccess(previous, next).flatMap(({ path, found, remedy }) => {
        const [section = ""] = path.split(".");
        const other = changedPaths.find((changedPath) => !changedPath.startsWith(`${section}.`));
        return other === undefined
          ? []
          : [{ path, found: `${found}, together with ${other}`, expected: "an up of its own", remedy }];
      });
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "external-access-removed",
    severity: ALWAYS_ERROR,
    summary: "External clients keep the addresses that they use.",
    check: (previous, next) => {
      if (!previous.externalAccess.enabled) return [];
      const why = "clients outside the cluster are configured with it";
      const remedy = "move those clients away first; then allow this rule until a date";
      const [before, after] = [previous.externalAccess, next.externalAccess];
      const immutable = (key: string, customRemedy = remedy) => ({
        path: ["externalAccess", ...key.split(".")],
        why,
        remedy: customRemedy,
      });
      if (!after.enabled) return immutableSettingFindings(previous, next, [immutable("enabled")]);
      const gateways = { before: gatewayName(previous), after: gatewayName(next) };
      // If a gateway is used both before and after the change, `type` may change. The gateway's routes keep serving the
      // same hosts and port, whether or not there are also load balancers.
      const isRouted = gateways.before !== undefined && gateways.after !== undefined;
      const routesFirst =
        "keep loadBalancer and set externalAccess.gateway; once DNS leads to the gateway, change the type";
      const toGateway = before.type === "loadBalancer" && after.type === "gateway";
      const immutableKeys = [
        "port",
        "advertisedPort",
        "hostTemplate",
        // These hosts are fixed only once they are set. Adding a host is safe, because no client uses it yet.
        ...(["bootstrapHost", "sharedHost"] as const).filter((key) => before[key] !== null),
        // A node port is fixed only once the settings specify it, so that users can pin a port that Kubernetes chose.
        ...(["bootstrap", "first"] as const)
          .filter((key) => before.type === "nodePort" && before.nodePorts[key] !== null)
          .map((key) => `nodePorts.${key}`),
      ];
      const found = immutableSettingFindings(previous, next, [
        ...(isRouted ? [] : [immutable("type", toGateway ? routesFirst : remedy)]),
        ...immutableKeys.map((key) => immutable(key)),
      ]);
      // Refuse to change or remove the gateway even if load balancers exist too, because DNS may already point to it.
      if (gateways.before === undefined || gateways.before === gateways.after) return found;
      const moved = formatNewAndAppliedValue(gateways.after ?? "none", gateways.before);
      const expected = `${gateways.before}: DNS leads clients outside the cluster to it`;
      return [...found, { path: "externalAccess.gateway", found: moved, expected, remedy }];
    },
  },
];
