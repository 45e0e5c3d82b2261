/**
 * Lag of consumer groups, and resets in two runs: one plans, and the other commits exactly the offsets that a person has seen.
 * The coordinator itself takes no commit from outside while a group has members, so one that joins in between is safe too.
 */

import type { Cluster } from "../../../kafka/client/connection.ts";
import type { GroupEntry } from "../../../kafka/client/groupOffsets.ts";
import { commitOffsets, readGroups } from "../../../kafka/client/groupOffsets.ts";
import { EARLIEST, LATEST, type LedPartition, offsetsAt, partitionsIn } from "../../../kafka/client/offsets.ts";
import { groupBy } from "../../../kafka/values/lists.ts";
import { nearest } from "../../../kafka/values/nearest.ts";
import { some } from "../../../kafka/values/words.ts";

import { observe } from "../../monitoring/exporter/observe.ts";
import { partitionName } from "../../rollout/reassign/state.ts";
import type { GroupLag, GroupsOrder, GroupsReport, PartitionReset, Position, TopicChoice } from "../order.ts";

class Refusal extends Error {}

type Order<Action> = Extract<GroupsOrder, { readonly action: Action }>;

/** @throws TransientError where another try may help; a reset goes on from what it has committed */
export async function runOrder(cluster: Cluster, order: GroupsOrder): Promise<GroupsReport> {
  try {
    if (order.action === "list") return { outcome: "listed", groups: await lags(cluster) };
    if (order.action === "plan") return { outcome: "planned", partitions: await plan(cluster, order) };
    await reset(cluster, order);
    return { outcome: "reset" };
  } catch (error) {
    if (error instanceof Refusal) return { outcome: "refused", reason: error.message };
    throw error;
  }
}

async function lags(cluster: Cluster): Promise<GroupLag[]> {
  const { groups, ends, topics: existing } = await observe(cluster);
  return groups.map(({ id, state, members = 0, committed }) => {
    const byTopic = groupBy(committed, ({ topic }) => topic);
    const topics = [...byTopic]
      .filter(([topic]) => existing.has(topic))
      .map(([topic, partitions]) => {
        const each = partitions.map(
          ({ partition, offset, lag }) => lag ?? (ends.get(partitionName(topic, partition)) ?? Number.NaN) - offset,
        );
        const lag = each.reduce((sum, one) => sum + Math.max(0, one), 0);
        return { topic, lag: Number.isNaN(lag) ? null : lag };
      });
    return { group: id, state, members, topics };
  });
}

/** The committed offsets of a group without members. */
async function idleGroup(cluster: Cluster, group: string): Promise<GroupEntry["offsets"]> {
  const { entries, busy } = await readGroups(cluster);
  if (busy.has(group))
    throw new Refusal(
      `Group ${group} has members. Stop its consumers first; one that was killed counts until its session.timeout.ms has passed.`,
    );
  const found = entries.find(({ name }) => name === group);
  if (found) return found.offsets;
  const [meant] = nearest(group, [...entries.map(({ name }) => name), ...busy]);
  const remedy = meant === undefined ? "A share group is reset by kafka-share-groups.sh." : `Did you mean ${meant}?`;
  throw new Refusal(`Found ${JSON.stringify(group)}, expected a consumer group with committed offsets. ${remedy}`);
}

const committedIn = (offsets: GroupEntry["offsets"], topic: string, partition: number): number | null =>
  offsets[topic]?.[String(partition)]?.offset ?? null;

async function plan(cluster: Cluster, { group, topics: chosen, to }: Order<"plan">): Promise<PartitionReset[]> {
  const committed = await idleGroup(cluster, group);
  const all = partitionsIn(await cluster.call("any", "Metadata", null, false, false));
  const partitions =
    chosen.length > 0 ? chosenOf(all, chosen) : all.filter(({ topic }) => Object.hasOwn(committed, topic));
  if (typeof to === "object" && "offset" in to && partitions.length !== 1)
    throw new Refusal(
      `Found ${partitions.length} partitions for offset ${to.offset}, expected one, as each has offsets of its own. Name it: --topic <topic>:<partition>.`,
    );
  const at = (time: number) => offsetsAt(cluster, partitions, time);
  // The end is read before the time: where no record is new enough, one that arrives in between is not skipped.
  const [starts, ends] = [await at(EARLIEST), await at(LATEST)];
  const byTime = typeof to === "object" && "time" in to ? await at(to.time) : undefined;
  return partitions
    .toSorted((a, b) => a.topic.localeCompare(b.topic) || a.partition - b.partition)
    .map((one) => {
      const { topic, partition } = one;
      const name = partitionName(topic, partition);
      const log = { name, start: starts.get(one) ?? 0, end: ends.get(one) ?? 0, atTime: byTime?.get(one) ?? -1 };
      const [from, target] = [committedIn(committed, topic, partition), offsetOf(to, log)];
      // What retention has deleted is lost to the group with or without a reset.
      const ahead = from === null ? 0 : target - Math.min(Math.max(from, log.start), log.end);
      const counts = { readTwice: Math.max(0, -ahead), skipped: Math.max(0, ahead) };
      return { topic, partition, from, to: target, ...counts, lag: Math.max(0, log.end - target) };
    });
}

function chosenOf(all: readonly LedPartition[], chosen: readonly TopicChoice[]): LedPartition[] {
  const found = chosen.flatMap(({ topic, partitions }) => {
    const own = all.filter((one) => one.topic === topic);
    if (own.length === 0) throw new Refusal(`Found ${JSON.stringify(topic)}, expected a topic that Kafka has.`);
    const missing = partitions?.find((partition) => partition >= own.length);
    if (missing !== undefined)
      throw new Refusal(`Found partition ${missing} of ${topic}, expected one from 0 to ${own.length - 1}.`);
    return own.filter(({ partition }) => partitions?.includes(partition) ?? true);
  });
  return [...new Set(found)];
}

interface Log {
  readonly name: string;
  readonly start: number;
  readonly end: number;
  /** -1 where no record is as new as the time that was asked for. */
  readonly atTime: number;
}

function offsetOf(to: Position, { name, start, end, atTime }: Log): number {
  if (to === "earliest") return start;
  if (to === "latest") return end;
  if ("time" in to) return atTime < 0 ? end : atTime;
  // A consumer at an offset out of range would go by its auto.offset.reset.
  if (to.offset < start || to.offset > end)
    throw new Refusal(`Found offset ${to.offset}, expected one from ${start} to ${end}, which ${name} has.`);
  return to.offset;
}

async function reset(cluster: Cluster, { group, moves }: Order<"reset">): Promise<void> {
  const committed = await idleGroup(cluster, group);
  const changed = Object.entries(moves).flatMap(([topic, own]) =>
    own
      .filter(([partition, from, to]) => ![from, to].includes(committedIn(committed, topic, partition)))
      .map(([partition]) => partitionName(topic, partition)),
  );
  if (changed.length > 0)
    throw new Refusal(`Group ${group} has committed other offsets since the plan, in ${some(changed)}. Plan again.`);
  const offsets = Object.entries(moves).map(
    ([topic, own]) => [topic, Object.fromEntries(own.map(([partition, , offset]) => [partition, { offset }]))] as const,
  );
  const rejected = await commitOffsets(cluster, { name: group, offsets: Object.fromEntries(offsets) });
  if (rejected.length > 0) throw new Error(`the coordinator of group ${group} rejected ${some(rejected)}`);
}
