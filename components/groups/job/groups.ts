/**
 * Lists the lag of consumer groups and resets their offsets. A reset takes two runs. The first run plans it, and the
 * second commits exactly the offsets that the user has reviewed. The coordinator rejects external commits while a group
 * has members, so a consumer that joins between the runs is safe too.
 */

import { formatTopicPartition } from "../../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import type { ConsumerGroupOffsets } from "../../../kafka/client/groupOffsets.ts";
import { commitConsumerGroupOffsets, readConsumerGroups, readGroupTypes } from "../../../kafka/client/groupOffsets.ts";
import {
  EARLIEST_TIMESTAMP,
  fetchOffsetsAtTime,
  LATEST_TIMESTAMP,
  type PartitionWithLeader,
  partitionsFromMetadata,
} from "../../../kafka/client/offsets.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";
import { pollClusterMetrics } from "../../monitoring/job/observe.ts";
import type {
  ConsumerGroupLag,
  ConsumerGroupsInput,
  ConsumerGroupsReport,
  OffsetResetPlan,
  OffsetResetTarget,
  TopicPartitionSelection,
} from "./input.ts";

class RejectedRequestError extends Error {}

type InputForAction<Action> = Extract<ConsumerGroupsInput, { readonly action: Action }>;

/**
 * Lists the groups, plans a reset or commits a reset.
 * @throws TransientError if a retry may help. A retried reset continues from the offsets that it has already committed.
 */
export async function runConsumerGroupAction(
  cluster: KafkaClusterClient,
  input: ConsumerGroupsInput,
): Promise<ConsumerGroupsReport> {
  try {
    if (input.action === "list") return { outcome: "listed", groups: await listGroupLags(cluster) };
    if (input.action === "plan") return { outcome: "planned", ...(await planReset(cluster, input)) };
    await commitReset(cluster, input);
    return { outcome: "reset" };
  } catch (error) {
    if (error instanceof RejectedRequestError) return { outcome: "refused", reason: error.message };
    throw error;
  }
}

async function listGroupLags(cluster: KafkaClusterClient): Promise<ConsumerGroupLag[]> {
  const { groups, ends, topics: existing } = await pollClusterMetrics(cluster);
  return groups.map(({ id, state, members = 0, committed }) => {
    const byTopic = Map.groupBy(committed, ({ topic }) => topic);
    const topics = [...byTopic]
      .filter(([topic]) => existing.has(topic))
      .map(([topic, partitions]) => {
        const partitionLags = partitions.map(
          ({ partition, offset, lag }) =>
            lag ?? (ends.get(formatTopicPartition(topic, partition)) ?? Number.NaN) - offset,
        );
        const lag = partitionLags.reduce((sum, partitionLag) => sum + Math.max(0, partitionLag), 0);
        return { topic, lag: Number.isNaN(lag) ? null : lag };
      });
    return { group: id, state, members, topics };
  });
}

/** Kafka's own tools for the types of groups whose first offsets a plain commit must not create. */
const TOOLS_BY_GROUP_TYPE = new Map([
  ["share", { title: "share", tool: "kafka-share-groups.sh" }],
  ["streams", { title: "Streams", tool: "kafka-streams-groups.sh" }],
]);

/** Returns the committed offsets of a group, which are empty for a new group. It throws if the group has members. */
async function readIdleGroup(
  cluster: KafkaClusterClient,
  group: string,
): Promise<Pick<ConsumerGroupOffsets, "offsets"> & Pick<OffsetResetPlan, "newGroup">> {
  if (group.trim() === "") throw new RejectedRequestError("Found an empty name, expected the name of a group.");
  const { entries, busy } = await readConsumerGroups(cluster);
  if (busy.has(group))
    throw new RejectedRequestError(
      `Group ${group} has active members. Stop its consumers first. A consumer that was killed remains a member until its session.timeout.ms has passed.`,
    );
  const found = entries.find(({ name }) => name === group);
  if (found) return { offsets: found.offsets };
  const types = await readGroupTypes(cluster);
  const other = TOOLS_BY_GROUP_TYPE.get(types.get(group) ?? "");
  if (other)
    throw new RejectedRequestError(
      `Found the ${other.title} group ${JSON.stringify(group)}, expected a consumer group. To reset a ${other.title} group, use ${other.tool}.`,
    );
  types.delete(group);
  return { offsets: {}, newGroup: { similar: suggestSimilarWords(group, types.keys()) } };
}

const didYouMean = (names: readonly string[]): string =>
  names.length > 0 ? ` Did you mean ${names.join(" or ")}?` : "";

const committedOffset = (offsets: ConsumerGroupOffsets["offsets"], topic: string, partition: number): number | null =>
  offsets[topic]?.[String(partition)]?.offset ?? null;

async function planReset(
  cluster: KafkaClusterClient,
  { group, topics: chosen, to }: InputForAction<"plan">,
): Promise<OffsetResetPlan> {
  const { offsets: committed, newGroup } = await readIdleGroup(cluster, group);
  if (newGroup && chosen.length === 0)
    throw new RejectedRequestError(
      `Group ${JSON.stringify(group)} has no committed offsets.${didYouMean(newGroup.similar)} To create offsets for a group that has not started yet, add --topic <topic>.`,
    );
  const all = partitionsFromMetadata(await cluster.call("any", "Metadata", null, false, false));
  const partitions =
    chosen.length > 0 ? selectPartitions(all, chosen) : all.filter(({ topic }) => Object.hasOwn(committed, topic));
  if (typeof to === "object" && "offset" in to && partitions.length !== 1)
    throw new RejectedRequestError(
      `Found ${partitions.length} partitions for offset ${to.offset}, expected one, because each partition has its own offsets. Select one with --topic <topic>:<partition>.`,
    );
  const readOffsets = (time: number) => fetchOffsetsAtTime(cluster, partitions, time);
  // Read the end offsets before looking up the timestamp. If no record is new enough, a record that arrives between the
  // two requests is then not skipped.
  const [starts, ends] = [await readOffsets(EARLIEST_TIMESTAMP), await readOffsets(LATEST_TIMESTAMP)];
  const byTime = typeof to === "object" && "time" in to ? await readOffsets(to.time) : undefined;
  const resets = partitions
    .toSorted((a, b) => a.topic.localeCompare(b.topic) || a.partition - b.partition)
    .map((entry) => {
      const { topic, partition } = entry;
      const name = formatTopicPartition(topic, partition);
      const log = { name, start: starts.get(entry) ?? 0, end: ends.get(entry) ?? 0, atTime: byTime?.get(entry) ?? -1 };
      const [from, target] = [committedOffset(committed, topic, partition), resolveTargetOffset(to, log)];
      // Records that retention has deleted are lost to the group with or without a reset, so they are not counted.
      const ahead = from === null ? 0 : target - Math.min(Math.max(from, log.start), log.end);
      const counts = { readTwice: Math.max(0, -ahead), skipped: Math.max(0, ahead) };
      return { topic, partition, from, to: target, ...counts, lag: Math.max(0, log.end - target) };
    });
  return { partitions: resets, ...(newGroup && { newGroup }) };
}

function selectPartitions(
  all: readonly PartitionWithLeader[],
  chosen: readonly TopicPartitionSelection[],
): PartitionWithLeader[] {
  const found = chosen.flatMap(({ topic, partitions }) => {
    const topicPartitions = all.filter((entry) => entry.topic === topic);
    if (topicPartitions.length === 0) {
      const similar = suggestSimilarWords(topic, new Set(all.map((entry) => entry.topic)));
      throw new RejectedRequestError(
        `Found ${JSON.stringify(topic)}, expected an existing topic.${didYouMean(similar)}`,
      );
    }
    const missing = partitions?.find((partition) => partition >= topicPartitions.length);
    if (missing !== undefined)
      throw new RejectedRequestError(
        `Found partition ${missing} of ${topic}, expected one from 0 to ${topicPartitions.length - 1}.`,
      );
    return topicPartitions.filter(({ partition }) => partitions?.includes(partition) ?? true);
  });
  return [...new Set(found)];
}

interface LogOffsets {
  readonly name: string;
  readonly start: number;
  readonly end: number;
  /** The first offset at the requested time, or -1 if no record is that new. */
  readonly atTime: number;
}

function resolveTargetOffset(to: OffsetResetTarget, { name, start, end, atTime }: LogOffsets): number {
  if (to === "earliest") return start;
  if (to === "latest") return end;
  if ("time" in to) return atTime < 0 ? end : atTime;
  // A consumer at an out-of-range offset would fall back to its auto.offset.reset.
  if (to.offset < start || to.offset > end)
    throw new RejectedRequestError(
      `Found offset ${to.offset}, expected an offset from ${start} to ${end}, which is the range of ${name}.`,
    );
  return to.offset;
}

async function commitReset(cluster: KafkaClusterClient, { group, moves }: InputForAction<"reset">): Promise<void> {
  const { offsets: committed } = await readIdleGroup(cluster, group);
  const changed = Object.entries(moves).flatMap(([topic, changes]) =>
    changes
      .filter(([partition, from, to]) => ![from, to].includes(committedOffset(committed, topic, partition)))
      .map(([partition]) => formatTopicPartition(topic, partition)),
  );
  if (changed.length > 0)
    throw new RejectedRequestError(
      `Group ${group} has committed new offsets since the plan was made, in ${summarizeList(changed)}. Run the command again.`,
    );
  const offsets = Object.entries(moves).map(
    ([topic, changes]) =>
      [topic, Object.fromEntries(changes.map(([partition, , offset]) => [partition, { offset }]))] as const,
  );
  const rejected = await commitConsumerGroupOffsets(cluster, { name: group, offsets: Object.fromEntries(offsets) });
  if (rejected.length > 0) throw new Error(`the coordinator of group ${group} rejected ${summarizeList(rejected)}`);
}
