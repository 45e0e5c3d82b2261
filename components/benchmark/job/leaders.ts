/** Looks up the leader of each partition of a topic. */
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeErrorCode, TransientError } from "../../../kafka/client/retry.ts";

export type PartitionLeaders = readonly {
  readonly topicId: string;
  readonly partition: number;
  readonly leader: number;
}[];

/** @throws TransientError while a partition has no leader */
export async function readPartitionLeaders(cluster: KafkaClusterClient, name: string): Promise<PartitionLeaders> {
  const [topic] = (await cluster.call("any", "Metadata", [name], false, false)).topics;
  if (!topic || topic.errorCode !== 0)
    throw new TransientError(`${name}: ${describeErrorCode(topic?.errorCode ?? 3, null)}`);
  const { topicId } = topic;
  return topic.partitions
    .map(({ partitionIndex: partition, leaderId: leader }) => {
      if (leader < 0) throw new TransientError(`${name}: partition ${partition} has no leader`);
      return { topicId, partition, leader };
    })
    .sort((a, b) => a.partition - b.partition);
}
