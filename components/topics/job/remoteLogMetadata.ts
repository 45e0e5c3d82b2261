/**
 * Pure functions that protect `__remote_log_metadata`, the only index of the records in tiered storage. If that topic
 * is lost, or if retention deletes its records, the remote records of every tiered topic become unreadable.
 */
import { isTieredTopic } from "../../../kafka/tieredStorage.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import type { ActualTopic } from "./plan.ts";

export const REMOTE_LOG_METADATA_TOPIC = "__remote_log_metadata";

const RETENTION_BYTES_KEY = "retention.bytes";
/** Kafka creates the topic with `retention.ms=-1` but without a size limit of its own, so the brokers' limit would apply. */
export const UNLIMITED_RETENTION_BYTES_CONFIG = { [RETENTION_BYTES_KEY]: "-1" } as const;

/**
 * Returns the highest replication factor of any tiered topic, or 0 if there is none. The index needs that many
 * replicas.
 */
export const maxTieredReplicationFactor = (declared: readonly TopicSpec[]): number =>
  declared
    .filter((topic) => topic.state === "present" && isTieredTopic(topic))
    .reduce((most, { replicationFactor }) => Math.max(most, replicationFactor), 0);

/**
 * Returns the topic's spec with its current replicas and no size limit, or an empty list if it needs no change.
 * @param onlyIfLimited skips the change while no limit applies. Brokers may create the topic after the deployment's Job
 * has run, and a drift check must not fail for a difference that has no effect.
 */
export function unlimitedRemoteLogMetadataSpec(
  actual: ReadonlyMap<string, ActualTopic>,
  onlyIfLimited: boolean,
): TopicSpec[] {
  const topic = actual.get(REMOTE_LOG_METADATA_TOPIC);
  if (!topic) return [];
  const { name, partitions, replicationFactor, config, defaults } = topic;
  const limit = config[RETENTION_BYTES_KEY] ?? (onlyIfLimited ? (defaults?.[RETENTION_BYTES_KEY] ?? "-1") : undefined);
  if (limit === "-1") return [];
  const wanted = { ...config, ...UNLIMITED_RETENTION_BYTES_CONFIG };
  return [{ name, partitions, replicationFactor, config: wanted, state: "present", recreate: false }];
}

/**
 * Returns a warning if the index has fewer replicas than a tiered topic. This happens in a cluster that grew before
 * deployments started to raise the index's replication factor.
 */
export function remoteLogMetadataWarning(
  actual: ReadonlyMap<string, ActualTopic>,
  declared: readonly TopicSpec[],
): string | undefined {
  const [found, wanted] = [
    actual.get(REMOTE_LOG_METADATA_TOPIC)?.replicationFactor ?? Infinity,
    maxTieredReplicationFactor(declared),
  ];
  // Kafka creates the topic with three replicas at most, which is no cause for a warning.
  if (found >= Math.min(3, wanted)) return undefined;
  return (
    `warning: ${REMOTE_LOG_METADATA_TOPIC} has ${pluralize(found, "replica")} and tiered topics have ${wanted}. It is the only index of their ` +
    "remote records. To add replicas, allow the rule replication-factor-changed for one deployment"
  );
}
