/**
 * Change rules for listeners. Nodes restart one at a time, so old and new nodes must be able to talk to each other for
 * a while.
 */

import { listExternalListeners } from "../../../components/externalAccess/externalListeners.ts";
import { matchListeners } from "../../../components/externalAccess/rules/helpers.ts";
import type { Settings } from "../../../components/settings.ts";
import { listenerSettingPath } from "../../../components/shared/settings/listenerPath.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import { LISTENER_SETTING_KEYS } from "../../../kafka/listeners.ts";
import { type AppliedSettings, flattenAppliedSettings } from "../appliedSettings.ts";
import { listenerAddressFindings } from "./listenerAddresses.ts";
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
  client: "applications are configured with this port",
  replication: "restarted brokers could not reach the other brokers",
  controller: "restarted voters would look for the other voters on the wrong port",
} as const;

interface NarrowedAccess {
  /** The path of the settings that may change in the same deployment. */
  readonly section: string;
  readonly path: string;
  readonly found: string;
  readonly remedy: string;
}

/**
 * Finds the changes that make a network policy depend on an update to a Service or to a namespace's label. Between the
 * update of the policy and the update of that object, the policy blocks legitimate clients.
 */
function findNarrowedAccess(previous: AppliedSettings, next: Settings): NarrowedAccess[] {
  const listeners = matchListeners(listExternalListeners(previous), listExternalListeners(next));
  const ranges = listeners.flatMap(({ before, after }) => {
    const filtersBySource = after !== undefined && after.sourceRanges.length > 0 && after.trafficPolicy === "Local";
    if (!filtersBySource || before.trafficPolicy === "Local") return [];
    const path = listenerSettingPath(after, "trafficPolicy");
    const found = formatNewAndAppliedValue(after.trafficPolicy, before.trafficPolicy);
    return [{ section: listenerSettingPath(after), path, found, remedy: keepAppliedValueRemedy(path, "Cluster") }];
  });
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
    return [
      { section: "clients", path, found: name, remedy: `remove ${path} for now, and set it in a separate deployment` },
    ];
  });
  return [...ranges, ...labels];
}

export const LISTENER_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "listener-port-changed",
    severity: ALWAYS_ERROR,
    summary:
      "Listeners must keep their ports, because during a rolling restart, Kafka nodes with the old port could not connect to those with the new port.",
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
          remedy: "keep the port; ports can change only together with the security mode, through security.alongside",
        })),
      );
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "policy-narrowed-amid-others",
    severity: ALWAYS_ERROR,
    summary:
      "You must deploy stricter network policies without any other change, because clients would be blocked while the other changes roll out.",
    check: (previous, next) => {
      if (!next.security.networkPolicies) return [];
      const [before, after] = [flattenAppliedSettings(previous), flattenAppliedSettings(next)];
      // A new listener has no applied values, but it restarts the brokers too.
      const listenerPaths = Object.keys(after).filter((path) => path.startsWith("listeners.additional."));
      const changedPaths = [...Object.keys(before), ...listenerPaths].filter(
        (path) => before[path] !== after[path] && !path.startsWith("allowUnsafe"),
      );
      return findNarrowedAccess(previous, next).flatMap(({ section, path, found, remedy }) => {
        const other = changedPaths.find((changedPath) => !changedPath.startsWith(`${section}.`));
        return other === undefined
          ? []
          : [{ path, found: `${found}, together with ${other}`, expected: "a separate deployment", remedy }];
      });
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "external-access-removed",
    severity: ALWAYS_ERROR,
    summary:
      "You must not change or remove the addresses, the authentication or the encryption of the external listener or of an additional listener, because its clients would be cut off.",
    check: listenerAddressFindings,
  },
];
