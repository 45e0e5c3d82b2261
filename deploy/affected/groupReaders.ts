/** Asks the brokers which consumer groups read which topics. */
import { Reader } from "@platformatic/kafka";
import { fetchGroups, type GroupPartitionOffset } from "../../components/monitoring/job/observe.ts";
import type { KafkaClusterClient, KafkaResponse } from "../../kafka/client/connection.ts";
import { describeError } from "../../kafka/client/retry.ts";
import { groupBy } from "../../kafka/values/lists.ts";

/** A group that has members on a topic, or committed offsets in it. */
export interface TopicReader {
  readonly group: string;
  readonly topic: string;
  readonly members: number;
  readonly offsets: readonly GroupPartitionOffset[];
}

type Broker = KafkaResponse<"Metadata">["brokers"][number];

/** Returns the readers of all topics, and a problem for each broker whose groups are missing. */
export async function fetchTopicReaders(
  client: KafkaClusterClient,
  brokers: readonly Broker[],
): Promise<{ readers: TopicReader[]; problems: string[] }> {
  const problems: string[] = [];
  const readers = await Promise.all(
    brokers.map((broker) =>
      fetchCoordinatedReaders(client, broker).catch((error: unknown) => {
        problems.push(`The groups that broker ${broker.nodeId} coordinates are missing: ${describeError(error)}`);
        return [];
      }),
    ),
  );
  return { readers: readers.flat(), problems };
}

async function fetchCoordinatedReaders(client: KafkaClusterClient, broker: Broker): Promise<TopicReader[]> {
  const groups = await fetchGroups(client, broker, () => false);
  const active = groups.filter(({ members = 0 }) => members > 0).map(({ id }) => id);
  const subscriptions = await fetchSubscriptions(client, broker, active);
  return groups.flatMap(({ id, members = 0, committed }) => {
    const offsets = groupBy(committed, ({ topic }) => topic);
    const subscribed = subscriptions.get(id);
    return [...new Set([...offsets.keys(), ...(subscribed?.flat() ?? [])])].map((topic) => ({
      group: id,
      topic,
      members: subscribed?.filter((topics) => topics.includes(topic)).length ?? members,
      offsets: offsets.get(topic) ?? [],
    }));
  });
}

/**
 * Returns the topics of each member, by group, because offsets do not reveal a consumer that never commits. Share
 * groups, Kafka Streams groups and classic groups that are rebalancing are left out.
 */
async function fetchSubscriptions(
  client: KafkaClusterClient,
  broker: Broker,
  ids: readonly string[],
): Promise<Map<string, string[][]>> {
  const subscriptions = new Map<string, string[][]>();
  if (ids.length === 0) return subscriptions;
  const classic = (await client.call(broker, "DescribeGroups", [...ids], false)).groups.filter(
    ({ errorCode, groupState }) => errorCode === 0 && groupState !== "Dead",
  );
  for (const { groupId, groupState, protocolType, members } of classic) {
    if (protocolType !== "consumer" || groupState !== "Stable") continue;
    subscriptions.set(
      groupId,
      members.map(({ memberMetadata }) => parseSubscribedTopics(memberMetadata)),
    );
  }
  const classicIds = new Set(classic.map(({ groupId }) => groupId));
  const others = ids.filter((id) => !classicIds.has(id));
  if (others.length === 0) return subscriptions;
  const { groups } = await client.call(broker, "ConsumerGroupDescribe", others, false);
  for (const { groupId, members } of groups.filter(({ errorCode }) => errorCode === 0)) {
    // A member that subscribes with a pattern has the topics only in its assignment.
    const topics = members.map(({ subscribedTopicNames, assignment }) => [
      ...subscribedTopicNames,
      ...assignment.topicPartitions.map(({ topicName }) => topicName),
    ]);
    subscriptions.set(groupId, topics);
  }
  return subscriptions;
}

/** Every version of ConsumerProtocolSubscription begins with its version number and the list of topics. */
function parseSubscribedTopics(metadata: Buffer): string[] {
  try {
    const reader = Reader.from(metadata);
    reader.readInt16();
    return reader.readArray((item) => item.readString(false), false, false);
  } catch {
    // The broker does not validate these bytes, and one faulty client must not hide the other groups.
    return [];
  }
}
