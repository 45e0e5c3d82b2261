/** Pure functions that decide which changes must wait while a topic is refused. All other changes are applied. */
import { passwordRotationUsernames } from "../../../kafka/access/logins.ts";
import type { UserSpec } from "../../../kafka/access/userFile.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { INHERITED_CONFIGS } from "../losses.ts";
import type { ConfigChange } from "./configChange.ts";
import type { ActualTopic, ReconcileAction } from "./plan.ts";
import { MIN_ISR_KEY } from "./stages.ts";
import { inheritedKeyOf } from "./unapproved.ts";

export interface HeldBackInput {
  /** The topics that get none of their changes. */
  readonly refusedTopics: ReadonlySet<string>;
  /** Whether the brokers rejected the change of their configs. */
  readonly isConfigRejected: boolean;
  readonly declared: readonly TopicSpec[];
  readonly actual: ReadonlyMap<string, ActualTopic>;
  readonly users: readonly UserSpec[];
}

export interface ApplicableActions {
  readonly applicable: readonly ReconcileAction[];
  /** The changes that are acceptable in themselves, but are unsafe without a change that is not made. */
  readonly waiting: readonly ReconcileAction[];
}

/**
 * Returns the logins of the users that switch to a new password in one step. Their applications get that password only
 * from a successful deployment, so the old password must keep working until then.
 */
function findSwitchingLogins(actions: readonly ReconcileAction[], users: readonly UserSpec[]): Set<string> {
  const changes = new Map(
    actions.flatMap((action) => (action.kind === "credential" ? [[action.login, action.change]] : [])),
  );
  return new Set(
    users.flatMap(({ name }) => {
      const logins = passwordRotationUsernames(name);
      const own = logins.flatMap((login) => changes.get(login) ?? []);
      return own.includes("lock") && own.some((change) => change !== "lock") ? logins : [];
    }),
  );
}

/** Returns the retention configs that a topic still inherits after `actions`, although it declares its own value. */
function findKeysStillInherited(actions: readonly ReconcileAction[], { declared, actual }: HeldBackInput): Set<string> {
  const altered = new Map(
    actions.flatMap((action) => (action.kind === "alter" ? [[action.topic, action.changes]] : [])),
  );
  const recreated = new Set(actions.flatMap((action) => (action.kind === "recreate" ? [action.topic] : [])));
  return new Set(
    declared.flatMap(({ name, state, config }) => {
      const found = actual.get(name)?.config;
      if (found === undefined || state === "absent" || recreated.has(name)) return [];
      return Object.keys(INHERITED_CONFIGS).filter(
        (key) => key in config && !(key in found) && !altered.get(name)?.some((change) => change.key === key),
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
  // A higher min.insync.replicas would stop the writes to topics that did not get their new replicas.
  const keepsMinIsr = (isConfigRejected || keepsReplicas) && brokerChanges.some(({ key }) => key === MIN_ISR_KEY);
  // A new default must not reach a topic that is still waiting for its own value.
  const keepsRetention = brokerChanges
    .flatMap((change) => inheritedKeyOf(change) ?? [])
    .some((key) => isConfigRejected || keepsMinIsr || stillInherited.has(key));
  const defaultWaits = (change: ConfigChange): boolean =>
    change.key === MIN_ISR_KEY ? keepsMinIsr : keepsRetention && inheritedKeyOf(change) !== undefined;
  // A topic's losses were computed for the new defaults, and fewer replicas may need the new min.insync.replicas.
  const needsNewDefaults = (action: ReconcileAction): boolean =>
    action.kind === "alter"
      ? keepsRetention && action.changes.some(exposesTopicToDefaults)
      : keepsMinIsr && action.kind === "replicationFactor";
  const waitingTopics = new Set(accepted.filter(needsNewDefaults).map((action) => "topic" in action && action.topic));
  const fails = refusedTopics.size > 0 || isConfigRejected || keepsRetention;
  const switching = findSwitchingLogins(accepted, fails ? input.users : []);
  const waits = (action: ReconcileAction): boolean => {
    if ("topic" in action) return waitingTopics.has(action.topic);
    // Finalised features cannot be lowered, so the user could no longer undo the failed deployment.
    return "login" in action ? switching.has(action.login) : fails;
  };
  const select = (isWaiting: boolean): ReconcileAction[] =>
    accepted.flatMap((action): ReconcileAction[] => {
      if (action.kind !== "configure") return waits(action) === isWaiting ? [action] : [];
      const changes = action.changes.filter((change) => defaultWaits(change) === isWaiting);
      return changes.length > 0 ? [{ ...action, changes }] : [];
    });
  return { applicable: select(false), waiting: select(true) };
}
