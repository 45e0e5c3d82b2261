/** Finds the partitions whose records are only on removed brokers that have stopped. */

import { type ClusterState, formatTopicPartition, type PartitionState } from "../../../../kafka/admin/clusterState.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";
import { formatBrokerIds } from "./remaining.ts";

export function listOfflinePartitions(
  { brokers, partitions }: ClusterState,
  remainingIds: readonly number[],
): PartitionState[] {
  const hasStopped = (id: number): boolean => !remainingIds.includes(id) && brokers.every((live) => live.id !== id);
  // An offline partition keeps its last in-sync replica in the ISR, unless Kafka tracks eligible leader replicas.
  const holders = ({ isr, replicas, target, moving }: PartitionState): readonly number[] =>
    isr.length > 0 ? isr : replicas.filter((id) => !moving || !target.includes(id));
  return partitions.filter(
    (entry) => entry.leader < 0 && entry.replicas.some(hasStopped) && holders(entry).every(hasStopped),
  );
}

/** Returns an error message with a remedy, or undefined if there is no such partition. */
export function describeOfflinePartitions(state: ClusterState, remainingIds: readonly number[]): string | undefined {
  const offline = listOfflinePartitions(state, remainingIds);
  if (offline.length === 0) return undefined;
  const names = summarizeList(offline.map(({ topic, partition }) => formatTopicPartition(topic, partition)));
  const ids = [...new Set(offline.flatMap(({ replicas }) => replicas))].filter((id) => !remainingIds.includes(id));
  return (
    `the removal of ${formatBrokerIds(ids.sort((a, b) => a - b))} has left ${pluralize(offline.length, "partition")} offline: ${names}. ` +
    "The records are still on the volumes. Deploy the previous number of brokers, and then remove the brokers again. " +
    // A ZooKeeper controller never finishes deleting a topic that has a replica on a stopped broker.
    "If the cluster uses KRaft and you do not need the records, you can instead delete the topics and deploy again."
  );
}
