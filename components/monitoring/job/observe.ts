/**
 * Polls the brokers for topics and consumer groups. It sends only a handful of requests per broker, however many topics
 * and groups there are.
 */

import { UnsupportedApiError } from "@platformatic/kafka";
import { formatTopicPartition } from "../../../kafka/admin/clusterState.ts";
import { chunkBySize } from "../../../kafka/client/chunks.ts";
import type { KafkaClusterClient, KafkaResponse } from "../../../kafka/client/connection.ts";
import {
  fetchAvailableOffsetsAtTime,
  LATEST_TIMESTAMP,
  partitionsFromMetadata,
} from "../../../kafka/client/offsets.ts";
import { describeErrorCode, TransientError } from "../../../kafka/client/retry.ts";
import { isAbandonedGroup } from "./groupFilter.ts";

export interface GroupPartitionOffset {
  readonly topic: string;
  readonly partition: number;
  /** The offset that the group reads next. For a share group, it is the first offset that is not finished. */
  readonly offset: number;
  /**
   * The remaining records, if the group reports them. A share group may have finished some records beyond its offset.
   */
  readonly lag?: number;
}

export interface ObservedConsumerGroup {
  readonly id: string;
  /** The type as Kafka names it: `classic`, `consumer`, `share` or `streams`. */
  readonly type?: string;
  /** The state as Kafka names it, such as `Stable` or `Empty`. */
  readonly state: string;
  /** The number of members, or undefined if the group disappeared during the poll. */
  readonly members: number | undefined;
  readonly committed: readonly GroupPartitionOffset[];
  /** Set if the coordinator returned an error for some of the offsets, for example because it is still loading them. */
  readonly isIncomplete?: boolean;
}

export interface ClusterMetricsSnapshot {
  /** The time at which the end offsets in `ends` were read, in milliseconds since the epoch. */
  readonly at: number;
  readonly brokers: number;
  /** The number of partitions of each topic. */
  readonly topics: ReadonlyMap<string, number>;
  /** The size of each topic in bytes, including all replicas. */
  readonly sizes: ReadonlyMap<string, number>;
  readonly groups: readonly ObservedConsumerGroup[];
  /**
   * The end offset of each partition that a group has read, keyed by {@link formatTopicPartition}. Partitions without a
   * leader are missing.
   */
  readonly ends: ReadonlyMap<string, number>;
}

type Metadata = KafkaResponse<"Metadata">;
type Broker = Metadata["brokers"][number];

const GROUPS_PER_REQUEST = 200;
/** The members of a share group share the records of a partition and commit no offsets. */
const SHARE_GROUP_TYPE = "share";
/** The codes for success, a deleted topic and a deleted group. */
const NO_OFFSET_IS_MISSING: ReadonlySet<number> = new Set([0, 3, 69]);

const fetchMetadata = (cluster: KafkaClusterClient): Promise<Metadata> =>
  cluster.call("any", "Metadata", null, false, false);

/**
 * Polls the cluster once.
 * @param isExcluded whether a group is excluded from the metrics
 */
export async function pollClusterMetrics(
  cluster: KafkaClusterClient,
  now: () => number = Date.now,
  isExcluded: (group: string) => boolean = () => false,
): Promise<ClusterMetricsSnapshot> {
  const metadata = await fetchMetadata(cluster);
  const [groups, sizes] = await Promise.all([
    Promise.all(metadata.brokers.map((broker) => fetchGroups(cluster, broker, isExcluded))),
    Promise.all(metadata.brokers.map((broker) => fetchReplicaSizes(cluster, broker))),
  ]);
  const all = groups.flat();
  // Read the end offsets after the committed offsets, because a group could otherwise appear to be ahead of the end.
  const ends = await fetchEndOffsets(
    cluster,
    metadata,
    new Set(all.flatMap(({ committed }) => committed.map(partitionKey))),
  );
  return {
    at: now(),
    brokers: metadata.brokers.length,
    topics: new Map(metadata.topics.map(({ name, partitions }) => [name ?? "", partitions.length])),
    sizes: sumByName(sizes.flat()),
    groups: all,
    ends,
  };
}

const partitionKey = ({ topic, partition }: Pick<GroupPartitionOffset, "topic" | "partition">): string =>
  formatTopicPartition(topic, partition);

/** Returns the groups that a broker coordinates, because each broker lists only those. */
export async function fetchGroups(
  cluster: KafkaClusterClient,
  broker: Broker,
  isExcluded: (group: string) => boolean,
): Promise<ObservedConsumerGroup[]> {
  const { errorCode, groups } = await cluster.call(broker, "ListGroups", [], []);
  if (errorCode !== 0)
    throw new TransientError(`groups of broker ${broker.nodeId}: ${describeErrorCode(errorCode, null)}`);
  const found = groups.filter(({ groupId }) => !isExcluded(groupId));
  const batches = chunkBySize(found, GROUPS_PER_REQUEST).map(async (batch) => {
    const ids = (shares: boolean) =>
      batch.filter(({ groupType }) => (groupType === SHARE_GROUP_TYPE) === shares).map(({ groupId }) => groupId);
    const [committed, shared, members] = await Promise.all([
      fetchCommittedOffsets(cluster, broker, ids(false)),
      fetchShareGroupOffsets(cluster, broker, ids(true)),
      fetchMemberCounts(cluster, broker, batch),
    ]);
    return batch.map(({ groupId, groupType, groupState }) => ({
      id: groupId,
      type: groupType,
      state: groupState,
      members: members.get(groupId),
      ...(committed.get(groupId) ?? shared.get(groupId) ?? { committed: [] }),
    }));
  });
  return (await Promise.all(batches)).flat().filter(({ id, members: present }) => !isAbandonedGroup(id, present));
}

type GroupOffsets = Pick<ObservedConsumerGroup, "committed" | "isIncomplete">;

interface OffsetErrors {
  readonly errorCode: number;
  readonly topics: readonly { readonly partitions: readonly { readonly errorCode: number }[] }[];
}

function toGroupOffsets({ errorCode, topics }: OffsetErrors, committed: GroupPartitionOffset[]): GroupOffsets {
  const codes = [errorCode, ...topics.flatMap(({ partitions }) => partitions.map((partition) => partition.errorCode))];
  return { committed, ...(codes.some((code) => !NO_OFFSET_IS_MISSING.has(code)) ? { isIncomplete: true } : {}) };
}

async function fetchCommittedOffsets(
  cluster: KafkaClusterClient,
  broker: Broker,
  ids: readonly string[],
): Promise<Map<string, GroupOffsets>> {
  if (ids.length === 0) return new Map();
  const request = ids.map((groupId) => ({ groupId, memberId: null, memberEpoch: -1, topics: null }));
  const { groups } = await cluster.call(broker, "OffsetFetch", request, false);
  return new Map(
    groups.map((group) => [
      group.groupId,
      toGroupOffsets(
        group,
        group.topics.flatMap(({ name, partitions }) =>
          partitions
            .filter(({ errorCode, committedOffset }) => errorCode === 0 && committedOffset >= 0n)
            .map((partition) => ({
              topic: name,
              partition: partition.partitionIndex,
              offset: Number(partition.committedOffset),
            })),
        ),
      ),
    ]),
  );
}

/** Returns the offsets of share groups. Kafka 4.2 may not report their lag yet. */
export async function fetchShareGroupOffsets(
  cluster: KafkaClusterClient,
  broker: Broker,
  ids: readonly string[],
): Promise<Map<string, GroupOffsets>> {
  if (ids.length === 0) return new Map();
  const { groups } = await cluster.call(broker, "ShareGroupOffsets", ids).catch((error: unknown) => {
    if (!(error instanceof UnsupportedApiError)) throw error;
    return cluster.call(broker, "FormerShareGroupOffsets", ids);
  });
  return new Map(
    groups.map((group) => [
      group.groupId,
      toGroupOffsets(
        group,
        group.topics.flatMap(({ name, partitions }) =>
          partitions
            .filter(({ errorCode, startOffset }) => errorCode === 0 && startOffset >= 0n)
            .map(({ partitionIndex, startOffset, lag }) => ({
              topic: name,
              partition: partitionIndex,
              offset: Number(startOffset),
              ...(lag < 0n ? {} : { lag: Number(lag) }),
            })),
        ),
      ),
    ]),
  );
}

/** Counts the members of each group. Every group type needs its own describe request. */
async function fetchMemberCounts(
  cluster: KafkaClusterClient,
  broker: Broker,
  groups: readonly { readonly groupId: string; readonly groupType?: string }[],
): Promise<Map<string, number>> {
  const idsOfType = (type: string) =>
    groups.filter(({ groupType = "classic" }) => groupType === type).map(({ groupId }) => groupId);
  const [classic, consumer, share] = [idsOfType("classic"), idsOfType("consumer"), idsOfType(SHARE_GROUP_TYPE)];
  const [listed, counted] = await Promise.all([
    Promise.all([
      classic.length > 0 ? cluster.call(broker, "DescribeGroups", classic, false) : { groups: [] },
      consumer.length > 0 ? cluster.call(broker, "ConsumerGroupDescribe", consumer, false) : { groups: [] },
    ]),
    Promise.all([
      share.length > 0 ? cluster.call(broker, "ShareGroupDescribe", share).then((answer) => answer.groups) : [],
      ...idsOfType("streams").map((id) => cluster.call(broker, "StreamsGroupDescribe", id)),
    ]),
  ]);
  const described = listed.flatMap(({ groups: some }): readonly DescribedGroup[] => some);
  const all = [...described.map((group) => ({ ...group, members: group.members.length })), ...counted.flat()];
  return new Map(all.filter(({ errorCode }) => errorCode === 0).map(({ groupId, members }) => [groupId, members]));
}

interface DescribedGroup {
  readonly errorCode: number;
  readonly groupId: string;
  readonly members: readonly unknown[];
}

async function fetchEndOffsets(
  cluster: KafkaClusterClient,
  metadata: Metadata,
  wanted: ReadonlySet<string>,
): Promise<Map<string, number>> {
  const partitions = partitionsFromMetadata(metadata).filter((partition) => wanted.has(partitionKey(partition)));
  const ends = await fetchAvailableOffsetsAtTime(cluster, partitions, LATEST_TIMESTAMP);
  return new Map([...ends].map(([partition, end]) => [partitionKey(partition), end]));
}

async function fetchReplicaSizes(
  cluster: KafkaClusterClient,
  broker: Broker,
): Promise<(readonly [topic: string, bytes: number])[]> {
  const { results } = await cluster.call(broker, "DescribeLogDirs", null);
  return results.flatMap(({ topics }) =>
    topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionSize }) => [name, Number(partitionSize)] as const),
    ),
  );
}

function sumByName(entries: readonly (readonly [name: string, value: number])[]): Map<string, number> {
  const sums = new Map<string, number>();
  for (const [name, value] of entries) sums.set(name, (sums.get(name) ?? 0) + value);
  return sums;
}
