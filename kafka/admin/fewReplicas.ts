/** Finds the topics that have too few replicas to accept writes while one of their brokers is down. */
import type { KafkaClusterClient } from "../client/connection.ts";
import { describeTopicConfigs } from "../client/topicConfigs.ts";
import { MIN_ISR_KEY } from "../properties.ts";
import type { PartitionState } from "./clusterState.ts";
import type { TopicsWithFewReplicas } from "./restartDowntime.ts";

export async function readMinIsr(cluster: KafkaClusterClient, topics: readonly string[]): Promise<Map<string, number>> {
  const described = await describeTopicConfigs(cluster, topics, [MIN_ISR_KEY]);
  return new Map(described.map(({ resourceName, configs }) => [resourceName, Number(configs[0]?.value ?? 1)]));
}

const listTopics = (partitions: readonly PartitionState[]): string[] =>
  [...new Set(partitions.map(({ topic }) => topic))].sort();

/** @param brokerIds the brokers that will stop, one after the other */
export async function findTopicsWithFewReplicas(
  cluster: KafkaClusterClient,
  partitions: readonly PartitionState[],
  brokerIds: readonly number[],
): Promise<TopicsWithFewReplicas> {
  const stopping = new Set(brokerIds);
  const affected = partitions.filter(({ replicas }) => replicas.some((id) => stopping.has(id)));
  const single = new Set(listTopics(affected.filter(({ target }) => target.length === 1)));
  const others = affected.filter(({ topic }) => !single.has(topic));
  const minIsr = await readMinIsr(cluster, listTopics(others));
  return {
    single: [...single],
    strict: listTopics(others.filter(({ topic, target }) => target.length <= (minIsr.get(topic) ?? 1))),
  };
}
