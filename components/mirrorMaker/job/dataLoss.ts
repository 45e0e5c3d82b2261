/**
 * Supports a failover after the source is lost, by reporting which records reached the target and which are known to be
 * missing.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { fetchApiVersions, type KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeError } from "../../../kafka/client/retry.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import { isAuthenticationFailure } from "../../users/job/changes.ts";
import type { MirrorClusterPair, PartitionLogsByTopic } from "./catchUp.ts";
import { openPartitionLogs } from "./partition.ts";
import { readLastRecord } from "./recordSearch.ts";
import { type EndOffsetsSnapshot, readEndOffsetsSnapshot } from "./sourceEndOffsets.ts";

const MAX_ATTEMPTS = 3;
const PAUSE_MS = 2_000;

/**
 * Thrown if the source rejects the credentials. Such a cluster is running, so it must not be mistaken for a lost
 * cluster.
 */
export class LoginRejectedError extends Error {}

/**
 * Whether any broker of a cluster responds within a few attempts.
 * @throws LoginRejectedError if a broker responds but rejects the credentials
 */
export async function isClusterReachable(cluster: KafkaClusterClient): Promise<boolean> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      await fetchApiVersions(cluster);
      return true;
    } catch (error) {
      if (attempt === MAX_ATTEMPTS && isAuthenticationFailure(error)) {
        throw new LoginRejectedError(
          `the source cluster is running, but rejects the login (${describeError(error)}). Correct the Secret of that cluster in mirrorMaker.clusters`,
        );
      }
      if (attempt === MAX_ATTEMPTS) return false;
      await sleep(PAUSE_MS);
    }
  }
}

export interface TopicDataLoss {
  readonly topic: string;
  /** The first unreplicated offset of each source partition. */
  readonly copied: readonly number[];
  /**
   * The number of known source offsets that were not replicated. It includes transaction markers as well as records.
   */
  readonly missing: number;
}

/**
 * Compares the replicated offsets of a topic with the last known end offsets of the source.
 * @param copied the first unreplicated offset of each partition, keyed like `orders/0`
 */
export function computeTopicDataLoss(
  topic: string,
  partitions: number,
  copied: ReadonlyMap<string, number>,
  { ends }: EndOffsetsSnapshot,
): TopicDataLoss {
  const each = Array.from({ length: partitions }, (_, index) => `${topic}/${index}`);
  const missing = each.reduce((sum, what) => sum + Math.max(0, (ends.get(what) ?? 0) - (copied.get(what) ?? 0)), 0);
  return { topic, copied: each.map((what) => copied.get(what) ?? 0), missing };
}

/** Describes the time of the newest record of each topic on the target. */
export async function describeNewestRecords(
  { to, retry }: Pick<MirrorClusterPair, "to" | "retry">,
  topics: readonly string[],
): Promise<{ readonly topic: string; readonly partitions: number; readonly newest: string }[]> {
  const logs: PartitionLogsByTopic = await openPartitionLogs(to, topics, retry());
  const rows = [...logs].sort(([a], [b]) => (a < b ? -1 : 1));
  return Promise.all(
    rows.map(async ([topic, partitionLogs]) => {
      const times = await Promise.all(partitionLogs.map(async (log) => (await readLastRecord(log))?.time ?? 0));
      const time = Math.max(0, ...times);
      return {
        topic,
        partitions: partitionLogs.length,
        newest: time === 0 ? "no record" : `a record of ${formatTimestamp(time)}`,
      };
    }),
  );
}

const formatTimestamp = (time: number): string => new Date(time).toISOString();

export interface DataLossReport {
  readonly lost: readonly TopicDataLoss[];
  /** When the source's end offsets were last recorded, in milliseconds since the epoch. */
  readonly known: number | undefined;
}

/**
 * Prints which offsets of each topic were lost.
 * @param copied the first unreplicated offset of each partition when the flow stopped, keyed like `orders/0`
 */
export async function reportDataLoss(
  clusters: Pick<MirrorClusterPair, "to" | "retry">,
  { name, topics }: { readonly name: string; readonly topics: readonly string[] },
  copied: ReadonlyMap<string, number>,
  out: Reporter,
): Promise<DataLossReport> {
  const snapshot = await readEndOffsetsSnapshot(clusters.to, name, clusters.retry());
  // Any other topic was created on this cluster and has nothing to lose.
  const mirroredTopics = new Set(
    [...copied.keys(), ...snapshot.ends.keys()].map((what) => what.slice(0, what.lastIndexOf("/"))),
  );
  const copies = topics.filter((topic) => mirroredTopics.has(topic));
  const losses = (await describeNewestRecords(clusters, copies)).map((row) => ({
    ...row,
    ...computeTopicDataLoss(row.topic, row.partitions, copied, snapshot),
  }));
  for (const { topic, newest, copied: from } of losses)
    out.line(`  ${topic}  copied up to ${newest}; first missing offset of each partition: ${from.join(", ")}`);
  const missing = losses.filter((loss) => loss.missing > 0);
  const sum = missing.reduce((total, loss) => total + loss.missing, 0);
  const snapshotNote =
    snapshot.time === undefined
      ? `the end offsets of ${name} were never recorded`
      : `records that reached ${name} after ${formatTimestamp(snapshot.time)} are not counted`;
  const summary =
    sum === 0
      ? "no record is known to be missing"
      : `${pluralize(sum, "offset")} of ${summarizeList(missing.map(({ topic }) => topic))} missing, including transaction markers`;
  out.line(`${summary}: ${snapshotNote}`);
  return { lost: losses, known: snapshot.time };
}
