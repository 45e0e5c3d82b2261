/** Pure functions that decide which changes must wait while a topic is refused. All other changes are applied. */

import type { UserSpec } from "../../../kafka/access/userFile.ts";
import { MIN_ISR_KEY } from "../../../kafka/properties.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { findSwitchingLogins } from "../../users/job/switchingLogins.ts";
import { activeLimitKeys, INHERITED_CONFIGS, type TopicConfig } from "../losses.ts";
import type { ConfigChange } from "./configChange.ts";
import type { ActualTopic, ReconcileAction } from "./plan.ts";
import { raisesMinIsr } from "./stages.ts";
import { inheritedKeyOf, mayLowerDefault, withChanges } from "./unapproved.ts";

export interface HeldBackInput {
  /** The topics that get none of their changes. */
  readonly refusedTopics: ReadonlySet<string>;
  /** Whether the brokers rejected the change of their configs. */
  readonly isConfigRejected: boolean;
  /** The topics whose approvals a retry could use for another topic with the same name, if this run fails. */
  readonly approvedByName: ReadonlySet<string>;
  /** Whether this is the drift check, which also sees the users of a deployment that has failed. */
  readonly isDriftCheck: boolean;
  readonly declared: readonly TopicSpec[];
  readonly actual: ReadonlyMap<string, ActualTopic>;
  /** The values that topics inherit from the brokers now. They are needed only if the plan changes one of them. */
  readonly defaults: TopicConfig;
  readonly users: readonly UserSpec[];
}

export interface ApplicableActions {
  readonly applicable: readonly ReconcileAction[];
  /** The changes that are acceptable in themselves, but are unsafe without a change that is not made. */
  readonly waiting: readonly ReconcileAction[];
}

/**
 * Returns the defaults that still apply to a topic after `actions`, although the topic declares its own value, or a
 * cleanup policy that ignores the default.
 */
function findKeysStillInherited(actions: readonly ReconcileAction[], input: HeldBackInput): Set<string> {
  const altered = new Map(
    actions.flatMap((action) => (action.kind === "alter" ? [[action.topic, action.changes]] : [])),
  );
  const recreated = new Set(actions.flatMap((action) => (action.kind === "recreate" ? [action.topic] : [])));
  return new Set(
    input.declared.flatMap(({ name, state, config }) => {
      const found = input.actual.get(name)?.config;
      if (found === undefined || state === "absent" || recreated.has(name)) return [];
      const own = withChanges(found, altered.get(name) ?? []);
      const declaredLimits = activeLimitKeys({ ...input.defaults, ...config });
      const otherLimits = activeLimitKeys({ ...input.defaults, ...own }).filter((key) => !declaredLimits.includes(key));
      return Object.keys(INHERITED_CONFIGS).filter(
        (key) => !(key in own) && (key in config || otherLimits.includes(key)),
      );
    }),
  );
}

const exposesTopicToDefaults = ({ key, to }: ConfigChange): boolean =>
  key === "cleanup.policy" || (to === null && key in INHERITED_CONFIGS);

export function selectApplicableActions(planned: readonly ReconcileAction[], input: HeldBackInput): ApplicableActions {
  const { refusedTopics, isConfigRejected } = input;
  const isRefused = (action: ReconcileAction): boolean =>
    "topic" in action ? refusedTopics.has(action.topic) : action.kind === "configure" && isConfigRejected;
  const accepted = planned.filter((action) => !isRefused(action));
  const stillInherited = findKeysStillInherited(accepted, input);
  const keepsReplicas = planned.some((action) =>
    action.kind === "refuse"
      ? action.field === "replication.factor"
      : action.kind === "replicationFactor" && isRefused(action),
  );
  const brokerChanges = planned.flatMap((action) => (action.kind === "configure" ? action.changes : []));
  // A higher min.insync.replicas would stop the writes to topics that did not get their new replicas, and a lower
  // default must not reach a topic that did not get its own value.
  const defaultWaits = (change: ConfigChange): boolean => {
    const key = inheritedKeyOf(change);
    if (key === undefined) return keepsReplicas && raisesMinIsr(change);
    return stillInherited.has(key) && mayLowerDefault({ ...change, from: input.defaults[key] ?? change.from });
  };
  // A topic's losses were computed for the new defaults, and fewer replicas may need the new min.insync.replicas.
  const rejected = isConfigRejected ? brokerChanges : [];
  const needsRejectedConfig = (action: ReconcileAction): boolean =>
    action.kind === "alter"
      ? rejected.some(inheritedKeyOf) && action.changes.some(exposesTopicToDefaults)
      : action.kind === "replicationFactor" && rejected.some(({ key }) => key === MIN_ISR_KEY);
  const waitingTopics = new Set(
    accepted.filter(needsRejectedConfig).map((action) => "topic" in action && action.topic),
  );
  const fails = refusedTopics.size > 0 || isConfigRejected || brokerChanges.some(defaultWaits);
  const switching = findSwitchingLogins(
    accepted.filter((action) => "login" in action),
    fails || input.isDriftCheck ? input.users : [],
  );
  const waits = (action: ReconcileAction): boolean => {
    if (action.kind === "delete" || action.kind === "recreate") return fails && input.approvedByName.has(action.topic);
    // Finalised features cannot be lowered, so the user could no longer undo the failed deployment.
    if (action.kind === "finalise") return fails;
    return "login" in action ? switching.has(action.login) : "topic" in action && waitingTopics.has(action.topic);
  };
  const select = (isWaiting: boolean): ReconcileAction[] =>
    accepted.flatMap((action): ReconcileAction[] => {
      if (action.kind !== "configure") return waits(action) === isWaiting ? [action] : [];
      const changes = action.changes.filter((change) => defaultWaits(change) === isWaiting);
      return changes.length > 0 ? [{ ...action, changes }] : [];
    });
  return { applicable: select(false), waiting: select(true) };
}
