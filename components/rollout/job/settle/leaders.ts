/** Makes the preferred replica of each partition its leader again, if that replica is in sync. */

import { formatTopicPartition, type PartitionState, readClusterState } from "../../../../kafka/admin/clusterState.ts";
import { chunkBySize } from "../../../../kafka/client/chunks.ts";
import { ADMIN_OPERATION_TIMEOUT_MS, type KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import {
  describeErrorCode,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../../kafka/client/retry.ts";

const PARTITIONS_PER_REQUEST = 1_000;
const NOT_NEEDED = 84;
const UNKNOWN_TOPIC = 3;

/** @returns the number of partitions whose leader changed */
export async function electPreferredLeaders(cluster: KafkaClusterClient, retry: RetryOptions): Promise<number> {
  const affected = new Set<string>();
  await retryUntilDeadline("preferred leaders", retry, async () => {
    const pending = needingPreferredElection((await readClusterState(cluster)).partitions);
    for (const { topic, partition } of pending) affected.add(formatTopicPartition(topic, partition));
    await electLeaders(cluster, pending);
    // Elections are fast, so the next attempt sees the result.
    if (pending.length > 0) throw new TransientError(`${pending.length} partitions are led by another replica`);
  });
  return affected.size;
}

/** Returns the partitions whose preferred replica is in sync but is not the leader. */
export function needingPreferredElection(partitions: readonly PartitionState[]): PartitionState[] {
  return partitions.filter(
    ({ leader, replicas: [preferred = -1], isr }) => leader !== preferred && isr.includes(preferred),
  );
}

type TopicPartition = Pick<PartitionState, "topic" | "partition">;

/** Asks the controller to make the preferred replica of each of these partitions its leader. */
export async function electLeaders(cluster: KafkaClusterClient, partitions: readonly TopicPartition[]): Promise<void> {
  for (const batch of chunkBySize(partitions, PARTITIONS_PER_REQUEST)) await electBatch(cluster, batch);
}

async function electBatch(cluster: KafkaClusterClient, batch: readonly TopicPartition[]): Promise<void> {
  const topics = [...Map.groupBy(batch, ({ topic }) => topic)];
  const request = topics.map(([name, topicPartitions]) => ({
    name,
    partitions: topicPartitions.map(({ partition }) => partition),
  }));
  const answer = await cluster.call("controller", "ElectLeaders", request, ADMIN_OPERATION_TIMEOUT_MS);
  if (answer.errorCode !== 0) throw new TransientError(describeErrorCode(answer.errorCode, null));
  for (const { name, partitions } of answer.topics) {
    const failure = partitions.find(({ errorCode }) => ![0, NOT_NEEDED, UNKNOWN_TOPIC].includes(errorCode));
    if (!failure) continue;
    const reason = describeErrorCode(failure.errorCode, failure.errorMessage);
    throw new TransientError(`${formatTopicPartition(name, failure.partitionIndex)}: ${reason}`);
  }
}
