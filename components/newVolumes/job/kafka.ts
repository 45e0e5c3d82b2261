/** Checks whether Kafka can tolerate losing all the data of one broker. */

import { formatTopicPartition, type PartitionState, readClusterState } from "../../../kafka/admin/clusterState.ts";
import { findTopicsWithFewReplicas } from "../../../kafka/admin/fewReplicas.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeQuorum, findLaggingVoterIds } from "../../../kafka/client/quorum.ts";
import { expandBelowFreePercent } from "../../../kafka/diskHeadroom.ts";
import { MIN_ISR_KEY } from "../../../kafka/properties.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import { formatBytes } from "../../../kafka/values/units.ts";
import { MAX_QUORUM_LAG_MS } from "../../brokers/job/sidecar/rules.ts";
import { parseClaimBytes } from "../../shared/runtime/claims.ts";
import { brokerPodNames, type DesiredBrokerVolumes } from "./input.ts";

/**
 * The percentage of a new volume that must stay free, in addition to the percentage at which the disk guard would
 * expand it again.
 */
const MARGIN_PERCENT = 5;

const describeAll = (problem: string, noun: string, names: readonly string[]): string[] =>
  names.length === 0 ? [] : [`${pluralize(names.length, noun)} ${problem}: ${summarizeList(names)}`];

export interface BrokerDataRedundancy {
  /** The problems that waiting will not fix. */
  readonly refusals: readonly string[];
  readonly bytes: number;
  readonly fewestReplicas: number | null;
}

/**
 * Checks that the brokers' data can be replicated again and fits on the new volumes.
 * @param ids the brokers whose volumes will be replaced
 */
export async function checkBrokerDataRedundancy(
  cluster: KafkaClusterClient,
  ids: readonly number[],
  desired: DesiredBrokerVolumes,
): Promise<BrokerDataRedundancy> {
  const { brokers, partitions } = await readClusterState(cluster);
  const affected = partitions.filter(({ replicas }) => replicas.some((id) => ids.includes(id)));
  const { single, strict } = await findTopicsWithFewReplicas(cluster, affected, ids);

  // Use the largest replica of each partition, because the broker's own replica may be lagging or offline.
  const sizes = new Map<string, number>();
  for (const broker of brokers) {
    const { results } = await cluster.call(broker, "DescribeLogDirs", null);
    for (const { name, partitions: topicPartitions } of results.flatMap(({ topics }) => topics))
      for (const { partitionIndex, partitionSize } of topicPartitions) {
        const partition = formatTopicPartition(name, partitionIndex);
        sizes.set(partition, Math.max(sizes.get(partition) ?? 0, Number(partitionSize)));
      }
  }
  const bytesOnBroker = (id: number) =>
    affected
      .filter(({ replicas }) => replicas.includes(id))
      .reduce((sum, { topic, partition }) => sum + (sizes.get(formatTopicPartition(topic, partition)) ?? 0), 0);
  const size = desired.sizes["data"] ?? "0";
  const maxUsagePercent = 100 - expandBelowFreePercent(desired.guardFree ?? null) - MARGIN_PERCENT;
  const tooFull = ids.filter((id) => bytesOnBroker(id) > (maxUsagePercent / 100) * parseClaimBytes(size));

  return {
    refusals: [
      ...describeAll("with replication factor 1 would lose all records; raise it first", "topic", single),
      ...describeAll(
        `would reject writes with acks=all during the replacement; raise the replication factor above ${MIN_ISR_KEY} first`,
        "topic",
        strict,
      ),
      ...tooFull.map(
        (id) =>
          `broker ${id} holds ${formatBytes(bytesOnBroker(id))}, more than ${maxUsagePercent} % of ${size}; choose a larger size, or lower the retention first`,
      ),
    ],
    bytes: ids.reduce((sum, id) => sum + bytesOnBroker(id), 0),
    fewestReplicas:
      affected.length === 0 ? null : affected.reduce((least, { target }) => Math.min(least, target.length), Infinity),
  };
}

/**
 * Returns the reasons why the other brokers cannot cover for this broker now. These problems may resolve by themselves.
 * The broker's own state is ignored, because its data is about to be deleted anyway.
 * @param id the broker's id, or undefined to require that all brokers are in sync
 */
export async function findVolumeReplacementBlockers(
  cluster: KafkaClusterClient,
  id: number | undefined,
  desired: DesiredBrokerVolumes,
): Promise<string[]> {
  const { brokers, partitions } = await readClusterState(cluster);
  const all = brokerPodNames(desired).map((_, ordinal) => ordinal);
  const others = brokers.filter((broker) => broker.id !== id);
  const down = all.filter((nodeId) => nodeId !== id && !others.some((broker) => broker.id === nodeId));
  // Ask every broker, because a broker with stale metadata would still report a replica that has just lost its volume
  // as in sync.
  const views = await Promise.all(others.map((broker) => cluster.call(broker, "Metadata", null, false, false)));
  const behind = views.flatMap(({ topics }) =>
    topics.flatMap(({ name, partitions: topicPartitions }) =>
      topicPartitions
        .filter(
          ({ leaderId, replicaNodes, isrNodes }) =>
            leaderId < 0 || replicaNodes.some((nodeId) => nodeId !== id && !isrNodes.includes(nodeId)),
        )
        .map(({ partitionIndex }) => formatTopicPartition(name ?? "", partitionIndex)),
    ),
  );
  const namesWhere = (predicate: (state: PartitionState) => boolean) =>
    partitions.filter(predicate).map(({ topic, partition }) => formatTopicPartition(topic, partition));
  const moving = namesWhere((state) => state.moving);
  // Such a partition belongs to a topic that was created after the run started.
  const single = namesWhere(({ replicas }) => replicas.every((nodeId) => nodeId === id));
  return [
    ...describeAll("down", "broker", down.map(String)),
    ...describeAll("with replication factor 1 on the next broker", "partition", single),
    ...describeAll("under-replicated", "partition", [...new Set(behind)]),
    ...describeAll("being reassigned", "partition", moving),
    ...(desired.votes ? await findVoterBlockers(cluster, id, all) : []),
  ];
}

/**
 * A voter that has lost its volume stays listed and falls behind, until its sidecar has removed it and added the new
 * voter.
 */
async function findVoterBlockers(
  cluster: KafkaClusterClient,
  id: number | undefined,
  all: readonly number[],
): Promise<string[]> {
  const { quorum } = await describeQuorum(cluster);
  if (quorum === undefined || quorum.leaderId < 0) return ["the quorum has no leader"];
  const late = findLaggingVoterIds(quorum.currentVoters, MAX_QUORUM_LAG_MS);
  const missing = all.filter((nodeId) => !quorum.currentVoters.some(({ replicaId }) => replicaId === nodeId));
  return [
    ...describeAll("not among the voters", "node", missing.map(String)),
    ...describeAll("behind the quorum's leader", "voter", late.filter((nodeId) => nodeId !== id).map(String)),
  ];
}
