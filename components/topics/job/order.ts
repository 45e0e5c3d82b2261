/**
 * What comes before replicas move and what after, so that writes with acks=all go on all along. Pure. A partition takes none while
 * fewer replicas are in sync than min.insync.replicas asks for: that is raised once more replicas are there, and lowered before
 * some go.
 */
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import type { ConfigChange } from "./configChange.ts";
import type { Action, ActualTopic } from "./plan.ts";
import { KEEPS_ALL_RECORDS, REMOTE_LOG_METADATA } from "./remoteLogMetadata.ts";

export const MIN_ISR = "min.insync.replicas";

/** Topics that brokers make for themselves, by `offsets.topic.replication.factor` and its like; those settings reach new ones only. */
export const INTERNAL = [
  "__consumer_offsets",
  "__transaction_state",
  "__share_group_state",
  REMOTE_LOG_METADATA,
] as const;

/**
 * Kafka's own topics as they are to be, as far as they exist.
 * @param minInSync for those that state it themselves since they were made; the others follow the brokers'
 * @param remoteLogFactor the replication factor of `__remote_log_metadata`
 */
export function internalTopics(
  actual: ReadonlyMap<string, ActualTopic>,
  replicationFactor: number,
  minInSync: string | undefined,
  remoteLogFactor: number = replicationFactor,
): TopicSpec[] {
  return INTERNAL.flatMap((name): TopicSpec[] => {
    const topic = actual.get(name);
    if (!topic) return [];
    const { partitions, config } = topic;
    const stated = config[MIN_ISR] !== undefined && minInSync !== undefined ? { [MIN_ISR]: minInSync } : {};
    const isIndex = name === REMOTE_LOG_METADATA;
    return [
      {
        name,
        partitions,
        replicationFactor: isIndex ? remoteLogFactor : replicationFactor,
        config: { ...config, ...stated, ...(isIndex ? KEEPS_ALL_RECORDS : {}) },
        state: "present",
        recreate: false,
      },
    ];
  });
}

export interface Stages {
  readonly before: readonly Action[];
  /** Only once all replicas that move are in sync; empty where nothing has to wait. */
  readonly after: readonly Action[];
}

/** Parts the actions of a plan by what has to wait for replicas that move, by this run or by another one. */
export function inStages(actions: readonly Action[], topics: ReadonlyMap<string, ActualTopic>): Stages {
  const moves = actions.some(({ kind }) => kind === "replicationFactor");
  const fewest = Math.min(...[...topics.values()].map(({ inSync = Infinity }) => inSync));
  // Where one of both is the brokers' default, it may be a raise.
  const raises = ({ key, from, to }: ConfigChange) => key === MIN_ISR && Number(to ?? Infinity) > Number(from ?? 0);
  const waits = (change: ConfigChange, inSync: number) =>
    raises(change) && (moves || inSync < Number(change.to ?? Infinity));
  const part = (isAfter: boolean) =>
    actions.flatMap((action): Action[] => {
      if (action.kind !== "alter" && action.kind !== "configure") return isAfter ? [] : [action];
      const inSync = action.kind === "alter" ? (topics.get(action.topic)?.inSync ?? Infinity) : fewest;
      const changes = action.changes.filter((change) => waits(change, inSync) === isAfter);
      return changes.length > 0 ? [{ ...action, changes }] : [];
    });
  return { before: part(false), after: part(true) };
}
