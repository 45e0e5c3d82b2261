/** Finds the consumer groups and writers that lose a topic, and the groups that lose unread records to a lower retention. */
import { ConfigSources } from "@platformatic/kafka";
import type { KafkaClusterClient } from "../../kafka/client/connection.ts";
import { type PartitionWithLeader, partitionsFromMetadata } from "../../kafka/client/offsets.ts";
import { describeError } from "../../kafka/client/retry.ts";
import { describeTopicConfigs } from "../../kafka/client/topicConfigs.ts";
import { summarizeList } from "../../kafka/values/messageText.ts";
import { effectiveTopicConfig } from "../../stacks/state/recordLoss.ts";
import { withBrokerClient } from "../cluster/direct/brokerClient.ts";
import { findLowerRetention, type LowerRetention, type TopicChange, UNDECLARED_TOPICS } from "./changes.ts";
import { fetchTopicReaders, type TopicReader } from "./groupReaders.ts";
import { asSentence, brokerClientOptions, formatCount, type LookupContext, type LookupResult } from "./lookup.ts";
import { fetchDeletedRanges, type OffsetRange } from "./partitionLogs.ts";
import type { AffectedClient } from "./result.ts";
import { findPermittedWriters } from "./users.ts";

type Settings = Pick<LookupContext, "running" | "planned" | "ownerOf">;

/** A topic that a change deletes records from. Without `limits`, all its records are deleted. */
interface Deletion {
  readonly change: TopicChange;
  readonly topic: string;
  readonly limits?: LowerRetention;
}

export function lookUpGroups(changes: readonly TopicChange[], context: LookupContext): Promise<LookupResult> {
  return withBrokerClient(
    context.stack,
    (client) => findAffectedGroups(client, changes, context),
    brokerClientOptions(context),
  );
}

export async function findAffectedGroups(
  client: KafkaClusterClient,
  changes: readonly TopicChange[],
  settings: Settings,
): Promise<LookupResult> {
  const metadata = await client.call("any", "Metadata", null, false, false);
  const partitions = Map.groupBy(partitionsFromMetadata(metadata), ({ topic }) => topic);
  const { readers, missingGroups, missingTopics } = await fetchTopicReaders(client, metadata);
  const problems = [...missingGroups, ...missingTopics];
  const readersOf = Map.groupBy(readers, ({ topic }) => topic);
  const read = [...readersOf.keys()].filter((topic) => partitions.has(topic));
  const deletions = (await Promise.all(changes.map((change) => listDeletions(client, change, read, settings))))
    .flat()
    .filter(({ change, topic }) => {
      const count = partitions.get(topic)?.length ?? 0;
      return count > (change.kind === "topic-recreated" ? change.partitions : 0);
    });
  const listWriters = ({ topic }: Deletion): Promise<AffectedClient[]> =>
    findPermittedWriters(client, topic, settings).catch((error: unknown) => {
      problems.push(`The users that may write are missing: ${describeError(error)}`);
      return [];
    });
  const wholeTopics = deletions.filter(({ limits }) => limits === undefined);
  const [ranges, writers] = await Promise.all([
    fetchRanges(
      client,
      deletions.filter(({ topic }) => readersOf.has(topic)),
      partitions,
    ),
    Promise.all(wholeTopics.map(async (deletion) => [deletion.change, await listWriters(deletion)] as const)),
  ]);
  const writersOf = new Map(writers);

  const unknown = new Set<string>();
  const clientsOf = (deletion: Deletion): AffectedClient[] =>
    (readersOf.get(deletion.topic) ?? []).flatMap((reader) => {
      const records = countUnread(reader, ranges.get(deletion));
      if (records === undefined && reader.offsets.length > 0) unknown.add(deletion.topic);
      const effect = describeEffect(deletion, reader, records);
      if (effect === undefined) return [];
      const { group, members } = reader;
      const counts = { members, ...(records === undefined ? {} : { records }) };
      return [{ kind: "group", name: group, effect, ...counts, ...settings.ownerOf({ group }) }];
    });
  const byChange = Map.groupBy(deletions, ({ change }) => change);
  const found = new Map(
    changes.map((change) => {
      const own = byChange.get(change) ?? [];
      const clients = [...own.flatMap(clientsOf).sort(byUrgency), ...(writersOf.get(change) ?? [])];
      const isCounted = !own.some(({ topic, limits }) => limits && unknown.has(topic));
      return [change, { clients, isComplete: problems.length === 0 && isCounted }] as const;
    }),
  );
  if (unknown.size > 0) problems.push(`The unread records of ${summarizeList([...unknown])} could not be counted`);
  const blindSpot = "Running producers, and consumers without a group, cannot be seen.";
  return { found, notes: [...problems.map(asSentence), blindSpot] };
}

export const byUrgency = (a: AffectedClient, b: AffectedClient): number =>
  Math.sign(b.members ?? 0) - Math.sign(a.members ?? 0) ||
  (b.records ?? 0) - (a.records ?? 0) ||
  a.name.localeCompare(b.name);

/** @param read the topics that any group reads */
async function listDeletions(
  client: KafkaClusterClient,
  change: TopicChange,
  read: readonly string[],
  { running, planned }: Settings,
): Promise<Deletion[]> {
  if (change.kind !== "retention") return [{ change, topic: change.subject }];
  if (change.subject !== UNDECLARED_TOPICS) return [{ change, topic: change.subject, limits: change.limits }];
  const declared = new Set(planned.topics.items.map(({ name }) => name));
  const undeclared = read.filter((topic) => !declared.has(topic));
  return (await describeTopicConfigs(client, undeclared, null)).flatMap(({ resourceName: topic, configs }) => {
    const overrides = configs.filter(({ configSource }) => configSource === ConfigSources.DYNAMIC_TOPIC_CONFIG);
    const own = Object.fromEntries(overrides.map(({ name, value }) => [name, value ?? ""]));
    const limits = findLowerRetention(effectiveTopicConfig(running, own), effectiveTopicConfig(planned, own));
    return limits ? [{ change, topic, limits }] : [];
  });
}

/** Returns the deleted offsets by partition number. Topics with equal limits share their requests. */
async function fetchRanges(
  client: KafkaClusterClient,
  deletions: readonly Deletion[],
  partitions: ReadonlyMap<string, readonly PartitionWithLeader[]>,
): Promise<Map<Deletion, (OffsetRange | undefined)[]>> {
  const partitionsOf = ({ topic }: Deletion) => partitions.get(topic) ?? [];
  const batches = [...Map.groupBy(deletions, ({ limits }) => JSON.stringify(limits ?? null)).values()].map(
    async (batch) => {
      const ranges = await fetchDeletedRanges(client, batch.flatMap(partitionsOf), batch[0]?.limits);
      return batch.map((deletion) => [deletion, partitionsOf(deletion).map((entry) => ranges.get(entry))] as const);
    },
  );
  return new Map((await Promise.all(batches)).flat());
}

/** Returns undefined if the group has no offsets, or if a partition's leader did not answer. */
function countUnread({ offsets }: TopicReader, ranges: readonly (OffsetRange | undefined)[] = []): number | undefined {
  let unread = 0;
  for (const { partition, offset } of offsets) {
    const range = ranges[partition];
    if (range === undefined) return undefined;
    // The records before the start are already gone, with or without this change.
    unread += Math.max(0, range.end - Math.max(offset, range.start));
  }
  return offsets.length > 0 ? unread : undefined;
}

export function describeReader(members: number, records?: number): string {
  const activity = members > 0 ? formatCount(members, "active member") : "no active members";
  return records === undefined ? activity : `${activity}, ${formatCount(records, "unread record")}`;
}

/** Returns undefined if the group is not affected. */
function describeEffect(
  { change, topic, limits }: Deletion,
  { members }: TopicReader,
  records: number | undefined,
): string | undefined {
  if (limits === undefined) return describeReader(members, records);
  if (!records) return undefined;
  // Kafka deletes whole segments, so some of these records may last longer.
  const amount = `${limits.bytes === undefined ? "up to" : "about"} ${formatCount(records, "unread record")}`;
  return `${describeReader(members)}, loses ${amount}${change.subject === topic ? "" : ` of ${topic}`}`;
}
