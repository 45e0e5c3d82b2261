/** Finds the consumer groups that read a topic, with their members and lag. */
import { decodeConsumerProtocolAssignment } from "@platformatic/kafka";
import { chunkBySize } from "../../../kafka/client/chunks.ts";
import type { BrokerTarget, KafkaClusterClient, KafkaResponse } from "../../../kafka/client/connection.ts";
import { readConsumerGroups } from "../../../kafka/client/groupOffsets.ts";
import {
  fetchAvailableOffsetsAtTime,
  LATEST_TIMESTAMP,
  partitionsFromMetadata,
} from "../../../kafka/client/offsets.ts";
import { assertNoKafkaError, isRetriableErrorCode } from "../../../kafka/client/retry.ts";
import type { GroupTopicUsage } from "./usage.ts";

const GROUPS_PER_REQUEST = 200;
/** Other users of the classic protocol, such as Connect workers, encode their assignments differently. */
const CONSUMER_PROTOCOL = "consumer";

/** Returns the groups that have committed offsets in the topic or are assigned one of its partitions, sorted by name. */
export async function listReadingGroups(
  client: KafkaClusterClient,
  topic: string,
  metadata: KafkaResponse<"Metadata">,
): Promise<GroupTopicUsage[]> {
  const [{ entries }, ...assigned] = await Promise.all([
    readConsumerGroups(client),
    ...metadata.brokers.map((broker) => countAssignedMembers(client, broker, topic)),
  ]);
  const members = new Map(assigned.flat().filter(([, count]) => count > 0));
  const committed = new Map(
    entries.flatMap(({ name, offsets }) => (Object.hasOwn(offsets, topic) ? [[name, offsets[topic]] as const] : [])),
  );
  // The end offsets are read last, because a group could otherwise appear to be ahead of the end.
  const partitions = partitionsFromMetadata(metadata).filter((partition) => partition.topic === topic);
  const ends = [...(await fetchAvailableOffsetsAtTime(client, partitions, LATEST_TIMESTAMP))];
  return [...new Set([...committed.keys(), ...members.keys()])].sort().map((group) => {
    const lags = ends.flatMap(([{ partition }, end]) => {
      const offset = committed.get(group)?.[String(partition)]?.offset;
      return offset === undefined ? [] : [Math.max(0, end - offset)];
    });
    const lag = lags.length === 0 ? null : lags.reduce((sum, partitionLag) => sum + partitionLag);
    return { group, members: members.get(group) ?? 0, lag };
  });
}

/** Counts the members that are assigned a partition of the topic, for each group that the broker coordinates. */
async function countAssignedMembers(
  client: KafkaClusterClient,
  broker: BrokerTarget,
  topic: string,
): Promise<(readonly [group: string, members: number])[]> {
  const listed = await client.call(broker, "ListGroups", [], []);
  assertNoKafkaError(listed.errorCode, "consumer groups");
  const active = listed.groups.filter(({ groupState }) => groupState !== "Empty");
  // Brokers before Kafka 3.8 report no type, and have only classic groups.
  const batchesOf = (type: string): string[][] =>
    chunkBySize(
      active.filter(({ groupType }) => (groupType || "classic") === type).map(({ groupId }) => groupId),
      GROUPS_PER_REQUEST,
    );
  const counts: (readonly [string, number])[] = [];
  const count = (group: { groupId: string; errorCode: number }, topicsByMember: readonly string[][]): void => {
    // Any other error means that the group was deleted after it was listed.
    if (isRetriableErrorCode(group.errorCode)) assertNoKafkaError(group.errorCode, `group ${group.groupId}`);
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
