/** Asks the brokers which consumer groups read which topics. */
import { isIPv6, SocketAddress } from "node:net";
import { Reader } from "@platformatic/kafka";
import {
  fetchGroups,
  type GroupPartitionOffset,
  type ObservedConsumerGroup,
} from "../../components/monitoring/job/observe.ts";
import type { KafkaClusterClient, KafkaResponse } from "../../kafka/client/connection.ts";
import { describeError } from "../../kafka/client/retry.ts";
import { summarizeList } from "../../kafka/values/messageText.ts";

/** A group that has members on a topic, or committed offsets in it. */
export interface TopicReader {
  readonly group: string;
  readonly topic: string;
  readonly members: number;
  readonly offsets: readonly GroupPartitionOffset[];
}

export interface ActiveGroup {
  readonly group: string;
  readonly members: number;
  /** The members' IP addresses. It is empty for share groups and Streams groups. */
  readonly hosts: readonly string[];
}

interface GroupSurvey {
  readonly readers: readonly TopicReader[];
  readonly active: readonly ActiveGroup[];
  /** The reasons why whole groups may be missing. */
  readonly missingGroups: readonly string[];
  /** The reasons why a group's topics may be missing. */
  readonly missingTopics: readonly string[];
}

type Broker = KafkaResponse<"Metadata">["brokers"][number];

type TopicsByMember = readonly (readonly string[])[];

/** Returns the readers of all topics, and the groups that have members. */
export async function fetchTopicReaders(
  client: KafkaClusterClient,
  { brokers, topics }: KafkaResponse<"Metadata">,
): Promise<GroupSurvey> {
  const missingGroups: string[] = [];
  const missingTopics: string[] = [];
  const askCoordinator = async (broker: Broker) => {
    const groups = await fetchGroups(client, broker, () => false);
    const active = groups.filter(({ members = 0 }) => members > 0);
    const { subscriptions, hosts } = await fetchMembers(client, broker, active);
    return groups.map((group) => ({
      ...group,
      topicsByMember: subscriptions.get(group.id),
      hosts: hosts.get(group.id),
    }));
  };
  const lists = await Promise.all(
    brokers.map((broker) =>
      askCoordinator(broker).catch((error: unknown) => {
        missingGroups.push(`The groups that broker ${broker.nodeId} coordinates are missing: ${describeError(error)}`);
        return [];
      }),
    ),
  );
  // No broker lists the groups of an offsets partition that has no leader.
  if (
    topics
      .find(({ name }) => name === "__consumer_offsets")
      ?.partitions.some(({ leaderId }) => !brokers.some(({ nodeId }) => nodeId === leaderId))
  )
    missingGroups.push("Some groups are missing, because the brokers that store their offsets are down");
  const groups = lists.flat();
  const unreadable = groups.filter(({ isIncomplete }) => isIncomplete);
  if (unreadable.length > 0) missingTopics.push(`The offsets of ${formatGroups(unreadable)} could not be read`);
  // A large cluster always has some group that rebalances, so a group's offsets are trusted to show its topics.
  const hidden = groups.filter(
    ({ members = 0, committed, topicsByMember }) => members > 0 && !topicsByMember && committed.length === 0,
  );
  if (hidden.length > 0) missingTopics.push(`The topics of ${formatGroups(hidden)} are unknown during a rebalance`);
  const active = groups.flatMap(({ id, members = 0, hosts = [] }) =>
    members > 0 ? [{ group: id, members, hosts }] : [],
  );
  return {
    readers: groups.flatMap((group) => toReaders(group, group.topicsByMember)),
    active,
    missingGroups,
    missingTopics,
  };
}

const formatGroups = (groups: readonly ObservedConsumerGroup[]): string =>
  `${groups.length === 1 ? "group" : "groups"} ${summarizeList(groups.map(({ id }) => id))}`;

function toReaders(
  { id, members = 0, committed }: ObservedConsumerGroup,
  topicsByMember: TopicsByMember | undefined,
): TopicReader[] {
  const offsets = Map.groupBy(committed, ({ topic }) => topic);
  const membersOf = new Map([...offsets.keys()].map((topic) => [topic, topicsByMember ? 0 : members]));
  for (const topics of topicsByMember ?? [])
    for (const topic of new Set(topics)) membersOf.set(topic, (membersOf.get(topic) ?? 0) + 1);
  return [...membersOf].map(([topic, count]) => ({
    group: id,
    topic,
    members: count,
    offsets: offsets.get(topic) ?? [],
  }));
}

/**
 * Returns the address and the topics of each member, by group. Offsets do not reveal the topics of a consumer that never
 * commits. A classic group has no subscriptions during a rebalance, because Kafka then withholds them.
 */
async function fetchMembers(
  client: KafkaClusterClient,
  broker: Broker,
  groups: readonly ObservedConsumerGroup[],
): Promise<{ subscriptions: Map<string, TopicsByMember>; hosts: Map<string, string[]> }> {
  const describe = async <Group extends { readonly errorCode: number }>(
    wanted: string,
    request: (ids: string[]) => Promise<{ readonly groups: readonly Group[] }>,
  ): Promise<Group[]> => {
    const ids = groups.filter(({ type = "classic" }) => type === wanted).map(({ id }) => id);
    return ids.length === 0 ? [] : (await request(ids)).groups.filter(({ errorCode }) => errorCode === 0);
  };
  const [classic, consumer, share, streams] = await Promise.all([
    describe("classic", (ids) => client.call(broker, "DescribeGroups", ids, false)),
    describe("consumer", (ids) => client.call(broker, "ConsumerGroupDescribe", ids, false)),
    describe("share", (ids) => client.call(broker, "ShareGroupDescribe", ids)),
    describe("streams", async (ids) => ({
      groups: await Promise.all(ids.map((id) => client.call(broker, "StreamsGroupDescribe", id))),
    })),
  ]);
  const subscriptions = new Map([...share, ...streams].map(({ groupId, topicsByMember }) => [groupId, topicsByMember]));
  for (const { groupId, groupState, protocolType, members } of classic) {
    // Other users of the classic protocol, such as Connect workers, subscribe to no topics.
    if (protocolType !== "consumer") subscriptions.set(groupId, []);
    else if (groupState === "Stable" || members.length === 0)
      subscriptions.set(
        groupId,
        members.map(({ memberMetadata }) => parseSubscribedTopics(memberMetadata)),
      );
  }
  for (const { groupId, members } of consumer) {
    // A member that subscribes with a pattern has the topics only in its assignment.
    const topics = members.map(({ subscribedTopicNames, assignment }) => [
      ...subscribedTopicNames,
      ...assignment.topicPartitions.map(({ topicName }) => topicName),
    ]);
    subscriptions.set(groupId, topics);
  }
  const hosts = new Map(
    [...classic, ...consumer].map(({ groupId, members }) => [
      groupId,
      members.map(({ clientHost }) => toAddress(clientHost)),
    ]),
  );
  return { subscriptions, hosts };
}

/** Java writes an address after a slash, and does not shorten an IPv6 address as Kubernetes does. */
function toAddress(clientHost: string): string {
  const address = clientHost.slice(clientHost.indexOf("/") + 1);
  return isIPv6(address) ? new SocketAddress({ address, family: "ipv6" }).address : address;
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
