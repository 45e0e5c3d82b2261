/**
 * `__remote_log_metadata` is the only index of the records in tiered storage. If it is lost, or if retention deletes its records, the
 * remote records of every tiered topic are unreadable. Pure.
 */
import { isTiered } from "../../../kafka/tieredStorage.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { count } from "../../../kafka/values/words.ts";
import type { ActualTopic } from "./plan.ts";

export const REMOTE_LOG_METADATA = "__remote_log_metadata";

const SIZE_LIMIT = "retention.bytes";
/** Kafka creates the topic with `retention.ms=-1` but without a size limit of its own, so the brokers' limit would apply. */
export const KEEPS_ALL_RECORDS = { [SIZE_LIMIT]: "-1" } as const;

/** The index needs as many replicas as the most replicated tiered topic; 0 if there is none. */
export const tieredReplicas = (declared: readonly TopicSpec[]): number =>
  declared
    .filter((topic) => topic.state === "present" && isTiered(topic))
    .reduce((most, { replicationFactor }) => Math.max(most, replicationFactor), 0);

/**
 * The topic with its present replicas and without a size limit, if it needs that change.
 * @param onlyIfLimited skips the change while no limit applies. Brokers may create the topic after the deployment's Job has run, and a
 *   drift check must not fail for a difference that has no effect.
 */
export function withoutSizeLimit(actual: ReadonlyMap<string, ActualTopic>, onlyIfLimited: boolean): TopicSpec[] {
  const topic = actual.get(REMOTE_LOG_METADATA);
  if (!topic) return [];
  const { name, partitions, replicationFactor, config, defaults } = topic;
  const limit = config[SIZE_LIMIT] ?? (onlyIfLimited ? (defaults?.[SIZE_LIMIT] ?? "-1") : undefined);
  if (limit === "-1") return [];
  const wanted = { ...config, ...KEEPS_ALL_RECORDS };
  return [{ name, partitions, replicationFactor, config: wanted, state: "present", recreate: false }];
}

/** A warning if the index has fewer replicas than a tiered topic, as in a cluster that grew before deployments raised it. */
export function replicaWarning(
  actual: ReadonlyMap<string, ActualTopic>,
  declared: readonly TopicSpec[],
): string | undefined {
  const [found, wanted] = [actual.get(REMOTE_LOG_METADATA)?.replicationFactor ?? Infinity, tieredReplicas(declared)];
  // Kafka creates the topic with three replicas at most, which is no cause for a warning.
  if (found >= Math.min(3, wanted)) return undefined;
  return (
    `warning: ${REMOTE_LOG_METADATA} has ${count(found, "replica")} and tiered topics have ${wanted}. It is the only index of their ` +
    "remote records. To add replicas, allow the rule replication-factor-changed for one deployment"
  );
}
