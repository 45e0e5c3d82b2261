/** Finds the consumer groups that read a topic, with their members and lag. */
import { decodeConsumerProtocolAssignment } from "@platformatic/kafka";
import { fetchShareGroupOffsets } from "../../../components/monitoring/job/observe.ts";
import { chunkBySize } from "../../../kafka/client/chunks.ts";
import type { KafkaClusterClient, KafkaResponse } from "../../../kafka/client/connection.ts";
import { readConsumerGroups } from "../../../kafka/client/groupOffsets.ts";
import {
  fetchAvailableOffsetsAtTime,
  LATEST_TIMESTAMP,
  partitionsFromMetadata,
} from "../../../kafka/client/offsets.ts";
import { assertNoKafkaError, isRetriableErrorCode, TransientError } from "../../../kafka/client/retry.ts";
import { printable } from "../../../kafka/values/messageText.ts";
import type { GroupTopicUsage } from "./usage.ts";

type Broker = KafkaResponse<"Metadata">["brokers"][number];
type ListedGroup = KafkaResponse<"ListGroups">["groups"][number];
/** A group's offsets in one topic, by partition. Only a share group reports its own lag. */
type Offsets = Readonly<Record<string, { readonly offset: number; readonly lag?: number }>>;

const GROUPS_PER_REQUEST = 200;
/** Other users of the classic protocol, such as Connect workers, encode their assignments differently. */
const CONSUMER_PROTOCOL = "consumer";

/** Returns the groups that have committed offsets in the topic or are assigned one of its partitions, sorted by name. */
export async function listReadingGroups(
  client: KafkaClusterClient,
  topic: string,
  metadata: KafkaResponse<"Metadata">,
): Promise<GroupTopicUsage[]> {
  const askCoordinator = async (broker: Broker) => {
    const { errorCode, groups } = await client.call(broker, "ListGroups", [], []);
    assertNoKafkaError(errorCode, "consumer groups");
    return {
      assigned: await countAssignedMembers(client, broker, groups, topic),
      shared: await readShareOffsets(client, broker, groups, topic),
    };
  };
  const [{ entries }, ...coordinators] = await Promise.all([
    readConsumerGroups(client),
    ...metadata.brokers.map(askCoordinator),
  ]);
  const members = new Map(coordinators.flatMap(({ assigned }) => assigned).filter(([, count]) => count > 0));
  const committed = new Map<string, Offsets | undefined>([
    ...entries.flatMap(({ name, offsets }) => (Object.hasOwn(offsets, topic) ? [[name, offsets[topic]] as const] : [])),
    ...coordinators.flatMap(({ shared }) => shared),
  ]);
  // The end offsets are read last, because a group could otherwise appear to be ahead of the end.
  const partitions = partitionsFromMetadata(metadata).filter((partition) => partition.topic === topic);
  const ends = [...(await fetchAvailableOffsetsAtTime(client, partitions, LATEST_TIMESTAMP))];
  return [...new Set([...committed.keys(), ...members.keys()])].sort().map((group) => {
    const lags = ends.flatMap(([{ partition }, end]) => {
      const entry = committed.get(group)?.[String(partition)];
      return entry === undefined ? [] : [entry.lag ?? Math.max(0, end - entry.offset)];
    });
    const lag = lags.length === 0 ? null : lags.reduce((sum, partitionLag) => sum + partitionLag);
    return { group, members: members.get(group) ?? 0, lag };
  });
}

async function readShareOffsets(
  client: KafkaClusterClient,
  broker: Broker,
  groups: readonly ListedGroup[],
  topic: string,
): Promise<(readonly [group: string, offsets: Offsets])[]> {
  const ids = groups.filter(({ groupType }) => groupType === "share").map(({ groupId }) => groupId);
  return [...(await fetchShareGroupOffsets(client, broker, ids))].flatMap(([group, { committed, isIncomplete }]) => {
    if (isIncomplete) throw new TransientError(`broker ${broker.nodeId} did not return the offsets of a share group`);
    const own = committed.filter((entry) => entry.topic === topic);
    return own.length === 0 ? [] : [[group, Object.fromEntries(own.map((entry) => [entry.partition, entry]))] as const];
  });
}

/**
 * Counts the members that are assigned a partition of the topic, for each group that the broker coordinates. In a share
 * group or a Streams group, every member that subscribes to the topic counts.
 */
async function countAssignedMembers(
  client: KafkaClusterClient,
  broker: Broker,
  groups: readonly ListedGroup[],
  topic: string,
): Promise<(readonly [group: string, members: number])[]> {
  const active = groups.filter(({ groupState }) => groupState !== "Empty");
  // Brokers before Kafka 3.8 report no type, and have only classic groups.
  const batchesOf = (type: string): string[][] =>
    chunkBySize(
      active.filter(({ groupType }) => (groupType || "classic") === type).map(({ groupId }) => groupId),
      GROUPS_PER_REQUEST,
    );
  const counts: (readonly [string, number])[] = [];
  const count = (
    group: { groupId: string; errorCode: number },
    topicsByMember: readonly (readonly string[])[],
  ): void => {
    // Any other error means that the group was deleted after it was listed.
    if (isRetriableErrorCode(group.errorCode)) assertNoKafkaError(group.errorCode, `group ${printable(group.groupId)}`);
    counts.push([group.groupId, topicsByMember.filter((topics) => topics.includes(topic)).length]);
  };
  for (const ids of batchesOf("classic")) {
    for (const group of (await client.call(broker, "DescribeGroups", ids, false)).groups) {
      const members = group.protocolType === CONSUMER_PROTOCOL ? group.members : [];
      count(
        group,
        members.map(({ memberAssignment }) => assignedTopics(memberAssignment)),
      );
    }
  }
  for (const ids of batchesOf("consumer")) {
    for (const group of (await client.call(broker, "ConsumerGroupDescribe", ids, false)).groups)
      count(
        group,
        group.members.map(({ assignment }) => assignment.topicPartitions.map(({ topicName }) => topicName)),
      );
  }
  for (const ids of batchesOf("share")) {
    for (const group of (await client.call(broker, "ShareGroupDescribe", ids)).groups)
      count(group, group.topicsByMember);
  }
  const streams = batchesOf("streams").flat();
  for (const group of await Promise.all(streams.map((id) => client.call(broker, "StreamsGroupDescribe", id))))
    count(group, group.topicsByMember);
  return counts;
}

/** The assignment is empty during a rebalance. Brokers do not validate it, so one faulty client must not hide the rest. */
function assignedTopics(assignment: Buffer): string[] {
  try {
    const { assignedPartitions } = decodeConsumerProtocolAssignment(assignment);
    return assignedPartitions.filter(({ partitions }) => partitions.length > 0).map(({ topic }) => topic);
  } catch {
    return [];
  }
}
