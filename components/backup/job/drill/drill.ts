/**
 * Implements the `drill` command. It restores a sample of each topic's archive into a temporary topic and compares the
 * result with the archive and with the original topic, so that damaged or missing objects are found before anyone needs
 * them.
 */

import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeError, type RetryOptions, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import { formatBytes } from "../../../../kafka/values/units.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import { readTopicOffsetBounds } from "../archive/bounds.ts";
import { archivePartitionPrefix, type OffsetRange, padOffset } from "../archive/objects.ts";
import type { BackupStore } from "../metadata/store.ts";
import { type DrillCheckpoint, readDrillCheckpoint, writeDrillCheckpoint } from "./checkpoint.ts";
import { type ArchiveInventory, archivePartitionKey, takeArchiveInventory } from "./inventory.ts";
import { findMissingOffsetRanges } from "./offsetRanges.ts";
import { type ArchiveObjectRestorer, createObjectRestorer } from "./restoreObject.ts";
import { createDrillTopic, deleteAbandonedDrillTopics, deleteDrillTopic } from "./temporaryTopic.ts";

export interface RestoreDrillOptions {
  readonly topics: readonly string[];
  /** Roughly how many bytes of each topic's archive to restore. */
  readonly sample: number;
  /** The time in milliseconds after which the drill starts no further object. */
  readonly within: number;
  /** Records the time at which a restore of a topic was last proven. */
  readonly tell: (topic: string, at: Date) => Promise<void>;
  readonly retry: () => RetryOptions;
}

/** The output of `--json`. */
export interface RestoreDrillReport {
  readonly topics: readonly DrilledTopic[];
}
interface DrilledTopic {
  readonly topic: string;
  /** The totals count only the sampled objects that were restored exactly as archived. */
  readonly objects: number;
  readonly records: number;
  readonly bytes: number;
  /** How many of the records the original topic still has. */
  readonly compared: number;
  readonly problems: readonly string[];
}

/** Runs the drill for each topic. A failure in one topic does not stop the other topics from being tested. */
export async function runRestoreDrill(
  cluster: KafkaClusterClient,
  store: BackupStore,
  options: RestoreDrillOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const { within, retry, tell } = options;
  const until = Date.now() + within;
  for (const name of await deleteAbandonedDrillTopics(cluster, Date.now(), retry()))
    out.line(`deleted ${name}, which an interrupted drill had left`);
  const topics: DrilledTopic[] = [];
  for (const topic of options.topics) {
    const result = await drillTopic(cluster, store, topic, { ...options, until }, out);
    const problems = [...result.problems];
    if (problems.length === 0 && result.objects > 0) {
      const size = `${pluralize(result.records, "record")} of ${pluralize(result.objects, "object")}, ${formatBytes(result.bytes)}`;
      out.line(`${topic}  restored as archived: ${size}; ${result.compared} of them also match the live topic`);
      await tell(topic, new Date()).catch((error: unknown) => problems.push(describeError(error)));
    } else if (problems.length === 0) out.line(`${topic}  nothing is archived yet`);
    for (const problem of problems) out.error(`${topic}  ${problem}`);
    topics.push({ ...result, problems });
  }
  out.document({ topics } satisfies RestoreDrillReport);
  return topics.some(({ problems }) => problems.length > 0) ? AGENT_EXIT_CODES.failed : AGENT_EXIT_CODES.ok;
}

interface DrillRun extends RestoreDrillOptions {
  readonly until: number;
}

async function drillTopic(
  cluster: KafkaClusterClient,
  store: BackupStore,
  topic: string,
  { sample, retry, until }: DrillRun,
  out: Reporter,
): Promise<DrilledTopic> {
  const sum = { objects: 0, records: 0, bytes: 0, compared: 0 };
  const problems: string[] = [];
  try {
    const checkpoint = await readDrillCheckpoint(store, topic, out.line);
    const inventory = await takeArchiveInventory(store, topic, checkpoint, sample);
    // Read the offsets after listing the objects, so that records which Kafka has deleted by then do not count as lost
    // by the archive.
    const original = await retryUntilDeadline(`partitions of ${topic}`, retry(), () =>
      readTopicOffsetBounds(cluster, topic),
    );
    const retainedOffsets = (partitionKey: string): OffsetRange | undefined => {
      const found = original?.partitions.find(({ index }) => `${original.id}/${index}` === partitionKey);
      return found && { first: found.start, next: found.end };
    };
    problems.push(...findLostObjects(store, topic, checkpoint, inventory, retainedOffsets, out));

    const damaged: string[] = [];
    let last = checkpoint.last;
    const queue = [...inventory.first, ...inventory.inTurn];
    const restoreQueue = async (restore: ArchiveObjectRestorer) => {
      for (const [index, object] of queue.entries()) {
        if (Date.now() > until) {
          const remaining = queue.length - index;
          if (index === 0) problems.push("not tried, because the previous topics used up the time limit");
          else
            out.line(
              `${topic}  ${pluralize(remaining, "object")} of the sample left for the next drill, because the time limit was reached`,
            );
          return;
        }
        const { problem, ...result } = await restore(object, retainedOffsets(archivePartitionKey(object)));
        if (inventory.inTurn.includes(object)) last = object.key;
        if (problem !== undefined) {
          damaged.push(object.key);
          problems.push(problem);
          continue;
        }
        sum.objects += 1;
        sum.bytes += object.size;
        sum.records += result.records;
        sum.compared += result.compared;
      }
    };
    if (queue.length > 0) {
      const scratch = await createDrillTopic(cluster, topic, retry());
      try {
        await restoreQueue(createObjectRestorer(cluster, store, scratch, retry));
      } finally {
        await deleteDrillTopic(cluster, scratch.name, retry());
      }
    }
    await writeDrillCheckpoint(store, topic, {
      last,
      damaged: [...damaged, ...inventory.waiting],
      covered: inventory.covered,
    });
  } catch (error) {
    problems.push(describeError(error));
  }
  return { topic, ...sum, problems };
}

/**
 * Returns a problem for each object that has disappeared. Each loss is reported once, and after that `list` counts its
 * offsets as missing.
 */
function findLostObjects(
  store: BackupStore,
  topic: string,
  { covered }: DrillCheckpoint,
  inventory: ArchiveInventory,
  retainedOffsets: (partitionKey: string) => OffsetRange | undefined,
  out: Reporter,
): string[] {
  const partitionKeys = new Set([...Object.keys(covered), ...Object.keys(inventory.covered)]);
  return [...partitionKeys].flatMap((partitionKey) => {
    const [topicId = "", partition = ""] = partitionKey.split("/");
    const { lost, expired } = findMissingOffsetRanges(
      covered[partitionKey] ?? [],
      inventory.covered[partitionKey] ?? [],
      retainedOffsets(partitionKey),
    );
    for (const { first, next } of expired)
      out.line(`${topic}  offsets ${first} to ${next - 1} of partition ${partition} have expired in the bucket`);
    const folder = archivePartitionPrefix(store, { topic, topicId, partition: Number(partition) });
    return lost.map(
      ({ first, next }) =>
        `${store.bucket.name}/${folder}${padOffset(first)}-… is missing: no object has offsets ${first} to ${next - 1}`,
    );
  });
}
