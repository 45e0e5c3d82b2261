/**
 * Where the source ended when it was last asked, kept where it survives the loss of it: as committed offsets of a group at the cluster that
 * takes over. Nobody consumes in that group, and Kafka's own tools show it.
 */

import type { Cluster } from "../../../kafka/client/connection.ts";
import type { GroupEntry } from "../../../kafka/client/groupOffsets.ts";
import { commitOffsets, readGroups } from "../../../kafka/client/groupOffsets.ts";
import { type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import type { Logs } from "./arrival.ts";

export const groupOfEnds = (from: string): string => `kafka-platform-dr.${from}`;

export interface KnownEnds {
  /** Milliseconds since the epoch; undefined where nobody has noted anything. */
  readonly time: number | undefined;
  /** `orders/0` → the offset after its last record. */
  readonly ends: ReadonlyMap<string, number>;
}

/** As a group's offsets. @param there partitions of the cluster that keeps them */
export function noteOf(from: string, sources: Logs, there: Logs, time: number): GroupEntry {
  const offsets = [...sources].map(([topic, logs]) => {
    const known = logs.filter(({ index }) => there.get(topic)?.[index] !== undefined);
    return [
      topic,
      Object.fromEntries(known.map(({ index, end }) => [index, { offset: end, note: String(time) }])),
    ] as const;
  });
  return { name: groupOfEnds(from), offsets: Object.fromEntries(offsets.filter(([topic]) => there.has(topic))) };
}

export async function keepEnds(cluster: Cluster, note: GroupEntry, retry: RetryOptions): Promise<void> {
  if (Object.keys(note.offsets).length === 0) return;
  await retryUntil("a note of where the source ends", retry, () => commitOffsets(cluster, note));
}

export function endsIn(groups: readonly GroupEntry[], from: string): KnownEnds {
  const { offsets = {} } = groups.find(({ name }) => name === groupOfEnds(from)) ?? {};
  const all = Object.entries(offsets).flatMap(([topic, partitions]) =>
    Object.entries(partitions).map(([index, { offset, note }]) => ({
      what: `${topic}/${index}`,
      offset,
      time: Number(note),
    })),
  );
  const times = all.map(({ time }) => time).filter((time) => time > 0);
  return {
    time: times.length > 0 ? Math.max(...times) : undefined,
    ends: new Map(all.map(({ what, offset }) => [what, offset])),
  };
}

export const readKnownEnds = async (cluster: Cluster, from: string, retry: RetryOptions): Promise<KnownEnds> =>
  endsIn((await retryUntil("committed offsets", retry, () => readGroups(cluster))).entries, from);
