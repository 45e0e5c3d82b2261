/**
 * The checkpoint that a drill leaves for the next drill, stored in the bucket next to the topic's archive. Without it,
 * a drill starts over and detects fewer problems.
 */
import type { OffsetRange } from "../archive/objects.ts";
import type { BackupStore } from "../metadata/store.ts";

/** Maps `<topic id>/<partition>` to the offset ranges that archive objects cover, in order. */
export type CoveredOffsetRanges = Readonly<Record<string, readonly OffsetRange[]>>;

export interface DrillCheckpoint {
  /** The key of the last object that was tested. The next drill continues after it. */
  readonly last: string;
  /** The keys of the objects that were found to be damaged. */
  readonly damaged: readonly string[];
  readonly covered: CoveredOffsetRanges;
}

const EMPTY_CHECKPOINT: DrillCheckpoint = { last: "", damaged: [], covered: {} };

const checkpointKey = ({ prefix }: BackupStore, topic: string): string => `${prefix}drills/v1/${topic}.json`;

/**
 * Returns a topic's checkpoint, or an empty checkpoint if it is missing or damaged.
 * @param warn called if the checkpoint is damaged, because the drill then misses objects that were lost since the
 * previous drill
 */
export async function readDrillCheckpoint(
  store: BackupStore,
  topic: string,
  warn?: (line: string) => void,
): Promise<DrillCheckpoint> {
  const text = await store.bucket.get(checkpointKey(store, topic));
  try {
    return text === undefined
      ? EMPTY_CHECKPOINT
      : { ...EMPTY_CHECKPOINT, ...(JSON.parse(text) as Partial<DrillCheckpoint>) };
  } catch {
    warn?.(
      `! ${checkpointKey(store, topic)} is damaged, so this drill cannot compare the archive with the previous drill`,
    );
    return EMPTY_CHECKPOINT;
  }
}

export const writeDrillCheckpoint = (store: BackupStore, topic: string, checkpoint: DrillCheckpoint): Promise<void> =>
  store.bucket.put(checkpointKey(store, topic), `${JSON.stringify(checkpoint)}\n`);
