/** Whether Kafka can lose all that one broker has. */
import type { Cluster } from "../../../kafka/client/connection.ts";
import { describeQuorum, lateVoters } from "../../../kafka/client/quorum.ts";
import { describeTopics } from "../../../kafka/client/topicConfigs.ts";
import { expandAtPercent } from "../../../kafka/diskHeadroom.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { count, some } from "../../../kafka/values/words.ts";
import { QUORUM_LAG } from "../../brokers/sidecar/rules.ts";
import { observeCluster, type PartitionState, partitionName } from "../../rollout/reassign/state.ts";
import { claimBytes } from "../../rollout/volumes/claims.ts";
import { podNames, type WantedVolumes } from "../order.ts";

const MIN_ISR = "min.insync.replicas";
/** Percent of a new volume that stays free in addition to the share at which the disk guard would expand it again. */
const MARGIN = 5;

const listed = (what: string, noun: string, names: readonly string[]): string[] =>
  names.length === 0 ? [] : [`${count(names.length, noun)} ${what}: ${some(names)}`];

export interface Holdings {
  /** What waiting doesn't mend. */
  readonly refusals: readonly string[];
  readonly bytes: number;
  readonly fewestReplicas: number | null;
}

/** @param ids brokers whose volumes are to be replaced */
export async function holdings(cluster: Cluster, ids: readonly number[], wanted: WantedVolumes): Promise<Holdings> {
  const { brokers, partitions } = await observeCluster(cluster);
  const held = partitions.filter(({ replicas }) => replicas.some((id) => ids.includes(id)));
  const topicsOf = (found: typeof held) => [...new Set(found.map(({ topic }) => topic))];
  const described = await describeTopics(cluster, topicsOf(held), [MIN_ISR]);
  const minimum = new Map(described.map(({ resourceName, configs }) => [resourceName, Number(configs[0]?.value ?? 1)]));
  const single = topicsOf(held.filter(({ target }) => target.length < 2));
  const tight = topicsOf(held.filter(({ topic, target }) => target.length <= (minimum.get(topic) ?? 1)));

  // The largest replica of each partition counts: the broker's own may be behind, or down.
  const sizes = new Map<string, number>();
  for (const broker of brokers) {
    const { results } = await cluster.call(broker, "DescribeLogDirs", null);
    for (const { name, partitions: own } of results.flatMap(({ topics }) => topics))
      for (const { partitionIndex, partitionSize } of own) {
        const partition = partitionName(name, partitionIndex);
        sizes.set(partition, Math.max(sizes.get(partition) ?? 0, Number(partitionSize)));
      }
  }
  const bytesOf = (id: number) =>
    held
      .filter(({ replicas }) => replicas.includes(id))
      .reduce((sum, { topic, partition }) => sum + (sizes.get(partitionName(topic, partition)) ?? 0), 0);
  const size = wanted.sizes["data"] ?? "0";
  const fullest = 100 - expandAtPercent(wanted.guardFree ?? null) - MARGIN;
  const tooFull = ids.filter((id) => bytesOf(id) > (fullest / 100) * claimBytes(size));

  return {
    refusals: [
      ...listed("with replication factor 1 would lose all records; raise it first", "topic", single),
      ...listed(
        `would take no writes with acks=all meanwhile; raise the replication factor above ${MIN_ISR} first`,
        "topic",
        tight.filter((topic) => !single.includes(topic)),
      ),
      ...tooFull.map(
        (id) =>
          `broker ${id} holds ${humanBytes(bytesOf(id))}, more than ${fullest} % of ${size}; choose a larger size, or lower the retention first`,
      ),
    ],
    bytes: ids.reduce((sum, id) => sum + bytesOf(id), 0),
    fewestReplicas:
      held.length === 0 ? null : held.reduce((least, { target }) => Math.min(least, target.length), Infinity),
  };
}

/**
 * What keeps the other brokers from standing in for one; it may pass by itself. The broker's own state doesn't count: what it has is
 * about to be lost anyway.
 * @param id undefined where all brokers are to be in sync
 */
export async function kafkaBlockers(
  cluster: Cluster,
  id: number | undefined,
  wanted: WantedVolumes,
): Promise<string[]> {
  const { brokers, partitions } = await observeCluster(cluster);
  const all = podNames(wanted).map((_, ordinal) => ordinal);
  const others = brokers.filter((broker) => broker.id !== id);
  const down = all.filter((one) => one !== id && !others.some((broker) => broker.id === one));
  // Each broker is asked: one whose metadata is old would still count a replica as in sync that has just lost its volume.
  const views = await Promise.all(others.map((broker) => cluster.call(broker, "Metadata", null, false, false)));
  const behind = views.flatMap(({ topics }) =>
    topics.flatMap(({ name, partitions: own }) =>
      own
        .filter(
          ({ leaderId, replicaNodes, isrNodes }) =>
            leaderId < 0 || replicaNodes.some((one) => one !== id && !isrNodes.includes(one)),
        )
        .map(({ partitionIndex }) => partitionName(name ?? "", partitionIndex)),
    ),
  );
  const named = (is: (one: PartitionState) => boolean) =>
    partitions.filter(is).map(({ topic, partition }) => partitionName(topic, partition));
  const moving = named((one) => one.moving);
  // Of a topic that was created since the run began.
  const single = named(({ replicas }) => replicas.every((one) => one === id));
  return [
    ...listed("down", "broker", down.map(String)),
    ...listed("with replication factor 1 on the next broker", "partition", single),
    ...listed("under-replicated", "partition", [...new Set(behind)]),
    ...listed("being reassigned", "partition", moving),
    ...(wanted.votes ? await voterBlockers(cluster, id, all) : []),
  ];
}

/** A voter that has lost its volume stays listed, and falls behind, until its sidecar has removed it and added the new one. */
async function voterBlockers(cluster: Cluster, id: number | undefined, all: readonly number[]): Promise<string[]> {
  const { quorum } = await describeQuorum(cluster);
  if (quorum === undefined || quorum.leaderId < 0) return ["the quorum has no leader"];
  const late = lateVoters(quorum.currentVoters, QUORUM_LAG);
  const missing = all.filter((one) => !quorum.currentVoters.some(({ replicaId }) => replicaId === one));
  return [
    ...listed("not among the voters", "node", missing.map(String)),
    ...listed("behind the quorum's leader", "voter", late.filter((one) => one !== id).map(String)),
  ];
}
