/** One look at what brokers know of topics and consumer groups: a handful of requests a broker, whatever their number. */

import { UnsupportedApiError } from "@platformatic/kafka";
import { chunks } from "../../../kafka/client/chunks.ts";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { knownOffsetsAt, LATEST, partitionsIn } from "../../../kafka/client/offsets.ts";
import { explainCode, TransientError } from "../../../kafka/client/retry.ts";
import { partitionName } from "../../rollout/reassign/state.ts";
import { isLeft } from "./groupChoice.ts";

export interface Committed {
  readonly topic: string;
  readonly partition: number;
  /** Of the record that the group reads next; of a share group, of the first one that it is not done with. */
  readonly offset: number;
  /** Records that are still to be read, where the group itself counts them: a share group is done with some beyond its offset. */
  readonly lag?: number;
}

export interface GroupState {
  readonly id: string;
  /** In Kafka's words, such as `Stable` or `Empty`. */
  readonly state: string;
  /** Undefined where the group went while it was asked for. */
  readonly members: number | undefined;
  readonly committed: readonly Committed[];
}

export interface Observation {
  /** Milliseconds since the epoch at which partitions ended as `ends` says. */
  readonly at: number;
  readonly brokers: number;
  /** Topic → number of its partitions. */
  readonly topics: ReadonlyMap<string, number>;
  /** Topic → bytes of all its replicas. */
  readonly sizes: ReadonlyMap<string, number>;
  readonly groups: readonly GroupState[];
  /** Partition that a group has read, as {@link partitionName} has it → its end; none while it has no leader. */
  readonly ends: ReadonlyMap<string, number>;
}

type Metadata = Awaited<ReturnType<typeof metadataOf>>;
type Broker = Metadata["brokers"][number];

const GROUPS_PER_REQUEST = 200;
/** Groups whose members share the records of a partition; they commit no offsets. */
const SHARE = "share";

const metadataOf = (cluster: Cluster) => cluster.call("any", "Metadata", null, false, false);

/** @param leftOut whether nothing is told of a group */
export async function observe(
  cluster: Cluster,
  now: () => number = Date.now,
  leftOut: (group: string) => boolean = () => false,
): Promise<Observation> {
  const metadata = await metadataOf(cluster);
  const [groups, sizes] = await Promise.all([
    Promise.all(metadata.brokers.map((broker) => groupsOf(cluster, broker, leftOut))),
    Promise.all(metadata.brokers.map((broker) => sizesOf(cluster, broker))),
  ]);
  const all = groups.flat();
  // After the commits: the other way round a group could be ahead of the end.
  const ends = await endsOf(cluster, metadata, new Set(all.flatMap(({ committed }) => committed.map(nameOf))));
  return {
    at: now(),
    brokers: metadata.brokers.length,
    topics: new Map(metadata.topics.map(({ name, partitions }) => [name ?? "", partitions.length])),
    sizes: summed(sizes.flat()),
    groups: all,
    ends,
  };
}

const nameOf = ({ topic, partition }: Pick<Committed, "topic" | "partition">): string =>
  partitionName(topic, partition);

/** The groups that a broker coordinates; each broker lists its own. */
async function groupsOf(cluster: Cluster, broker: Broker, leftOut: (group: string) => boolean): Promise<GroupState[]> {
  const { errorCode, groups } = await cluster.call(broker, "ListGroups", [], []);
  if (errorCode !== 0) throw new TransientError(`groups of broker ${broker.nodeId}: ${explainCode(errorCode, null)}`);
  const found = groups.filter(({ groupId }) => !leftOut(groupId));
  const batches = chunks(found, GROUPS_PER_REQUEST).map(async (batch) => {
    const ids = (shares: boolean) =>
      batch.filter(({ groupType }) => (groupType === SHARE) === shares).map(({ groupId }) => groupId);
    const [committed, shared, members] = await Promise.all([
      committedBy(cluster, broker, ids(false)),
      sharedBy(cluster, broker, ids(true)),
      membersOf(cluster, broker, batch),
    ]);
    return batch.map(({ groupId, groupState }) => ({
      id: groupId,
      state: groupState,
      members: members.get(groupId),
      committed: committed.get(groupId) ?? shared.get(groupId) ?? [],
    }));
  });
  return (await Promise.all(batches)).flat().filter(({ id, members: present }) => !isLeft(id, present));
}

async function committedBy(
  cluster: Cluster,
  broker: Broker,
  ids: readonly string[],
): Promise<Map<string, Committed[]>> {
  if (ids.length === 0) return new Map();
  const asked = ids.map((groupId) => ({ groupId, memberId: null, memberEpoch: -1, topics: null }));
  const { groups } = await cluster.call(broker, "OffsetFetch", asked, false);
  return new Map(
    groups.map(({ groupId, topics }) => [
      groupId,
      topics.flatMap(({ name, partitions }) =>
        partitions
          .filter(({ errorCode, committedOffset }) => errorCode === 0 && committedOffset >= 0n)
          .map((one) => ({ topic: name, partition: one.partitionIndex, offset: Number(one.committedOffset) })),
      ),
    ]),
  );
}

/** How far share groups are. Kafka 4.2 may not count their lag yet. */
async function sharedBy(cluster: Cluster, broker: Broker, ids: readonly string[]): Promise<Map<string, Committed[]>> {
  if (ids.length === 0) return new Map();
  const { groups } = await cluster.call(broker, "ShareGroupOffsets", ids).catch((error: unknown) => {
    if (!(error instanceof UnsupportedApiError)) throw error;
    return cluster.call(broker, "FormerShareGroupOffsets", ids);
  });
  return new Map(
    groups.map(({ groupId, topics }) => [
      groupId,
      topics.flatMap(({ name, partitions }) =>
        partitions
          .filter(({ errorCode, startOffset }) => errorCode === 0 && startOffset >= 0n)
          .map(({ partitionIndex, startOffset, lag }) => ({
            topic: name,
            partition: partitionIndex,
            offset: Number(startOffset),
            ...(lag < 0n ? {} : { lag: Number(lag) }),
          })),
      ),
    ]),
  );
}

/** A request for each kind, as none is told by that of another. */
async function membersOf(
  cluster: Cluster,
  broker: Broker,
  groups: readonly { readonly groupId: string; readonly groupType?: string }[],
): Promise<Map<string, number>> {
  const idsOf = (type: string) =>
    groups.filter(({ groupType = "classic" }) => groupType === type).map(({ groupId }) => groupId);
  const [classic, consumer, share] = [idsOf("classic"), idsOf("consumer"), idsOf(SHARE)];
  const [listed, counted] = await Promise.all([
    Promise.all([
      classic.length > 0 ? cluster.call(broker, "DescribeGroups", classic, false) : { groups: [] },
      consumer.length > 0 ? cluster.call(broker, "ConsumerGroupDescribe", consumer, false) : { groups: [] },
    ]),
    Promise.all([
      share.length > 0 ? cluster.call(broker, "ShareGroupDescribe", share).then((answer) => answer.groups) : [],
      ...idsOf("streams").map((id) => cluster.call(broker, "StreamsGroupDescribe", id)),
    ]),
  ]);
  const told = listed.flatMap(({ groups: some }): readonly Described[] => some);
  const all = [...told.map((group) => ({ ...group, members: group.members.length })), ...counted.flat()];
  return new Map(all.filter(({ errorCode }) => errorCode === 0).map(({ groupId, members }) => [groupId, members]));
}

interface Described {
  readonly errorCode: number;
  readonly groupId: string;
  readonly members: readonly unknown[];
}

async function endsOf(cluster: Cluster, metadata: Metadata, wanted: ReadonlySet<string>): Promise<Map<string, number>> {
  const partitions = partitionsIn(metadata).filter((one) => wanted.has(nameOf(one)));
  const ends = await knownOffsetsAt(cluster, partitions, LATEST);
  return new Map([...ends].map(([one, end]) => [nameOf(one), end]));
}

async function sizesOf(cluster: Cluster, broker: Broker): Promise<(readonly [topic: string, bytes: number])[]> {
  const { results } = await cluster.call(broker, "DescribeLogDirs", null);
  return results.flatMap(({ topics }) =>
    topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionSize }) => [name, Number(partitionSize)] as const),
    ),
  );
}

function summed(entries: readonly (readonly [name: string, value: number])[]): Map<string, number> {
  const sums = new Map<string, number>();
  for (const [name, value] of entries) sums.set(name, (sums.get(name) ?? 0) + value);
  return sums;
}
