/**
 * Pure functions that order config changes around replica moves, so that writes with acks=all keep working. A partition
 * rejects such writes while fewer replicas are in sync than min.insync.replicas requires. That config is therefore
 * raised after replicas are added, and lowered before replicas are removed.
 */
import { MIN_ISR_KEY } from "../../../kafka/properties.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import type { ConfigChange } from "./configChange.ts";
import type { ActualTopic, ReconcileAction } from "./plan.ts";
import { REMOTE_LOG_METADATA_TOPIC, UNLIMITED_RETENTION_BYTES_CONFIG } from "./remoteLogMetadata.ts";

/**
 * The topics that the brokers create themselves. Settings such as `offsets.topic.replication.factor` only apply when
 * these topics are created.
 */
export const REPLICATED_INTERNAL_TOPICS = [
  "__consumer_offsets",
  "__transaction_state",
  "__share_group_state",
  REMOTE_LOG_METADATA_TOPIC,
] as const;

/**
 * Returns the desired state of the internal topics that exist.
 * @param minInSync the min.insync.replicas for topics that set it explicitly. The other topics inherit the brokers'
 * value.
 * @param remoteLogFactor the replication factor of `__remote_log_metadata`
 */
export function desiredInternalTopics(
  actual: ReadonlyMap<string, ActualTopic>,
  replicationFactor: number,
  minInSync: string | undefined,
  remoteLogFactor: number = replicationFactor,
): TopicSpec[] {
  return REPLICATED_INTERNAL_TOPICS.flatMap((name): TopicSpec[] => {
    const topic = actual.get(name);
    if (!topic) return [];
    const { partitions, config } = topic;
    const minIsrConfig =
      config[MIN_ISR_KEY] !== undefined && minInSync !== undefined ? { [MIN_ISR_KEY]: minInSync } : {};
    const isRemoteLogMetadata = name === REMOTE_LOG_METADATA_TOPIC;
    return [
      {
        name,
        partitions,
        replicationFactor: isRemoteLogMetadata ? remoteLogFactor : replicationFactor,
        config: { ...config, ...minIsrConfig, ...(isRemoteLogMetadata ? UNLIMITED_RETENTION_BYTES_CONFIG : {}) },
        state: "present",
        recreate: false,
      },
    ];
  });
}

/** If either value is the brokers' default, which is unknown here, the change counts as an increase. */
export const raisesMinIsr = ({ key, from, to }: ConfigChange): boolean =>
  key === MIN_ISR_KEY && Number(to ?? Infinity) > Number(from ?? 0);

export interface ActionsAroundReplicaMoves {
  readonly before: readonly ReconcileAction[];
  /** The actions that must wait until all moving replicas are in sync. The list is empty if nothing has to wait. */
  readonly after: readonly ReconcileAction[];
}

/** Splits the actions by whether they must wait for replica moves, which this run or another run may have started. */
export function splitAroundReplicaMoves(
  actions: readonly ReconcileAction[],
  topics: ReadonlyMap<string, ActualTopic>,
): ActionsAroundReplicaMoves {
  const movesReplicas = actions.some(({ kind }) => kind === "replicationFactor");
  const fewestInSync = Math.min(...[...topics.values()].map(({ inSync = Infinity }) => inSync));
  const mustWait = (change: ConfigChange, inSync: number) =>
    raisesMinIsr(change) && (movesReplicas || inSync < Number(change.to ?? Infinity));
  const actionsForStage = (isAfter: boolean) =>
    actions.flatMap((action): ReconcileAction[] => {
      if (action.kind !== "alter" && action.kind !== "configure") return isAfter ? [] : [action];
      const inSync = action.kind === "alter" ? (topics.get(action.topic)?.inSync ?? Infinity) : fewestInSync;
      const changes = action.changes.filter((change) => mustWait(change, inSync) === isAfter);
      return changes.length > 0 ? [{ ...action, changes }] : [];
    });
  return { before: actionsForStage(false), after: actionsForStage(true) };
}
