/** Counts the partitions that lack a leader or replicas. */

import { formatTopicPartition } from "../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient, KafkaResponse } from "../../kafka/client/connection.ts";
import { describeTopicConfigs } from "../../kafka/client/topicConfigs.ts";
import { MIN_ISR_KEY } from "../../kafka/properties.ts";
import type { Reassignments } from "./quorum.ts";
import type { AffectedPartitions, PartitionsStatus } from "./report.ts";

export type Metadata = KafkaResponse<"Metadata">;

/** Returns `min.insync.replicas` by topic, but only for the topics that have a replica out of sync. */
export async function readMinIsr(client: KafkaClusterClient, { topics }: Metadata): Promise<Map<string, number>> {
  const names = topics
    .filter(({ partitions }) => partitions.some(({ isrNodes, replicaNodes }) => isrNodes.length < replicaNodes.length))
    .map(({ name }) => name ?? "");
  const results = await describeTopicConfigs(client, names, [MIN_ISR_KEY]);
  return new Map(results.map(({ resourceName, configs }) => [resourceName, Number(configs[0]?.value ?? 1)]));
}

export function summarizePartitions(
  { topics }: Metadata,
  minIsr: ReadonlyMap<string, number> | undefined,
  reassignments: Reassignments | undefined,
): PartitionsStatus {
  const all = topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, leaderId, replicaNodes, isrNodes }) => {
      const topic = name ?? "";
      // A replica that a reassignment is still copying is not missing.
      const adding = reassignments?.get(formatTopicPartition(topic, partitionIndex)) ?? [];
      const replicas = replicaNodes.filter((id) => !adding.includes(id)).length;
      return { topic, isOffline: leaderId < 0, replicas, inSync: isrNodes.length };
    }),
  );
  const count = (partitions: readonly { readonly topic: string }[]): AffectedPartitions => ({
    count: partitions.length,
    topics: [...new Set(partitions.map(({ topic }) => topic))].sort(internalTopicsLast),
  });
  const underReplicated = all.filter(({ isOffline, inSync, replicas }) => !isOffline && inSync < replicas);
  return {
    topics: topics.length,
    total: all.length,
    underReplicated: count(underReplicated),
    underMinIsr: minIsr && count(underReplicated.filter(({ topic, inSync }) => inSync < (minIsr.get(topic) ?? 1))),
    offline: count(all.filter(({ isOffline }) => isOffline)),
  };
}

const internalTopicsLast = (a: string, b: string): number =>
  Number(a.startsWith("_")) - Number(b.startsWith("_")) || a.localeCompare(b);

/** Returns how many partitions a broker leads, and how many replicas it has. */
export function countReplicas({ topics }: Metadata, broker: number): { leaders: number; replicas: number } {
  const partitions = topics.flatMap((topic) => topic.partitions);
  return {
    leaders: partitions.filter(({ leaderId }) => leaderId === broker).length,
    replicas: partitions.filter(({ replicaNodes }) => replicaNodes.includes(broker)).length,
  };
}
