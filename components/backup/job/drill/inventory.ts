/**
 * Chooses the archive objects that a drill tests: the newest object, those that were damaged last time, and a rotating
 * sample of the rest.
 */
import {
  type ArchiveObject,
  type ArchivePartitionId,
  listArchiveObjects,
  type OffsetRange,
} from "../archive/objects.ts";
import type { BackupStore } from "../metadata/store.ts";
import type { CoveredOffsetRanges, DrillCheckpoint } from "./checkpoint.ts";
import { mergeOffsetRanges } from "./offsetRanges.ts";

export type SampledArchiveObject = ArchivePartitionId & ArchiveObject;

export interface ArchiveInventory {
  /** The number of objects that hold records. */
  readonly objects: number;
  /** The objects that are tested out of turn: the previously damaged objects and the newest object. */
  readonly first: readonly SampledArchiveObject[];
  /** The objects whose turn it is in the rotation. */
  readonly inTurn: readonly SampledArchiveObject[];
  /** The keys of damaged objects that must wait for a later drill. */
  readonly waiting: readonly string[];
  readonly covered: CoveredOffsetRanges;
}

/** Limits the number of objects in a sample, because hundreds of small objects take longer than their size suggests. */
const MAX_SAMPLED_OBJECTS = 200;

/** Returns a sampler that accepts objects until their total size reaches `bytes`. */
function createSampler(bytes: number) {
  const taken: SampledArchiveObject[] = [];
  let size = 0;
  const take = (object: SampledArchiveObject): boolean => {
    if (size >= bytes || taken.length >= MAX_SAMPLED_OBJECTS) return false;
    taken.push(object);
    size += object.size;
    return true;
  };
  return { taken, take };
}

export const archivePartitionKey = ({ topicId, partition }: ArchivePartitionId): string => `${topicId}/${partition}`;

/**
 * Lists a topic's archive and chooses the objects to test.
 * @param bytes the size limit of the rotating sample, and separately of the previously damaged objects
 */
export async function takeArchiveInventory(
  store: BackupStore,
  topic: string,
  checkpoint: DrillCheckpoint,
  bytes: number,
): Promise<ArchiveInventory> {
  const damaged = new Set(checkpoint.damaged);
  const [retests, before, after] = [createSampler(bytes), createSampler(bytes), createSampler(bytes)];
  const waiting: string[] = [];
  const covered = new Map<string, readonly OffsetRange[]>();
  let objects = 0;
  let newest: SampledArchiveObject | undefined;
  for await (const object of listArchiveObjects(store, topic)) {
    const partitionKey = archivePartitionKey(object);
    covered.set(
      partitionKey,
      mergeOffsetRanges([...(covered.get(partitionKey) ?? []), { first: object.first, next: object.next }]),
    );
    if (object.records === 0) continue;
    objects += 1;
    if (newest === undefined || object.latest > newest.latest) newest = object;
    if (!damaged.has(object.key)) (object.key > checkpoint.last ? after : before).take(object);
    else if (!retests.take(object)) waiting.push(object.key);
  }
  const first = [...retests.taken, ...(newest && !damaged.has(newest.key) ? [newest] : [])];
  const turn = createSampler(bytes);
  for (const object of [...after.taken, ...before.taken]) turn.take(object);
  const inTurn = turn.taken.filter((object) => object !== newest);
  return { objects, first, inTurn, waiting, covered: Object.fromEntries(covered) };
}
