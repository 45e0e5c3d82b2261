/**
 * Counts the consumer groups of each partition, to estimate its read traffic. A group that has members eventually reads
 * each record once.
 */

import { type ClusterState, formatTopicPartition } from "../../../kafka/admin/clusterState.ts";
import { chunkBySize } from "../../../kafka/client/chunks.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";

const GROUPS_PER_REQUEST = 200;

/** Returns, for each partition, the number of groups that have members and have committed an offset for it. */
export async function countGroupsByPartition(
  cluster: KafkaClusterClient,
  { brokers }: ClusterState,
): Promise<Map<string, number>> {
  const readers = new Map<string, number>();
  for (const broker of brokers) {
    const { groups } = await cluster.call(broker, "ListGroups", [], []);
    const active = groups.filter(({ groupState }) => !["Empty", "Dead"].includes(groupState));
    for (const batch of chunkBySize(active, GROUPS_PER_REQUEST)) {
      const request = batch.map(({ groupId }) => ({ groupId, memberId: null, memberEpoch: -1, topics: null }));
      const answer = await cluster.call(broker, "OffsetFetch", request, false);
      const read = answer.groups
        .flatMap(({ topics }) => topics)
        .flatMap(({ name, partitions }) =>
          partitions.map(({ partitionIndex }) => formatTopicPartition(name, partitionIndex)),
        );
      for (const name of read) readers.set(name, (readers.get(name) ?? 0) + 1);
    }
  }
  return readers;
}
