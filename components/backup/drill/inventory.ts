/** Which objects of an archive a drill looks at: the newest one, those that were damaged, and all others in turn, so many a time. */
import { type ArchiveObject, archived, type BucketLocation, type Gap } from "../archive/objects.ts";
import type { Store } from "../metadata/store.ts";
import type { Covered, Note } from "./note.ts";
import { merged } from "./spans.ts";

export type Sampled = BucketLocation & ArchiveObject;

export interface Inventory {
  /** How many hold records. */
  readonly objects: number;
  /** Those that are looked at for another reason than their turn. */
  readonly first: readonly Sampled[];
  readonly inTurn: readonly Sampled[];
  /** Keys of damaged ones that have to wait. */
  readonly waiting: readonly string[];
  readonly covered: Covered;
}

/** Objects at a time: hundreds of small ones take longer than their bytes tell. */
const MOST = 200;

/** Takes objects until they have so many bytes. */
function sampler(bytes: number) {
  const taken: Sampled[] = [];
  let size = 0;
  const take = (object: Sampled): boolean => {
    if (size >= bytes || taken.length >= MOST) return false;
    taken.push(object);
    size += object.size;
    return true;
  };
  return { taken, take };
}

export const placeOf = ({ topicId, partition }: BucketLocation): string => `${topicId}/${partition}`;

/** @param bytes of those whose turn it is, and again of those that were damaged */
export async function takeInventory(store: Store, topic: string, note: Note, bytes: number): Promise<Inventory> {
  const damaged = new Set(note.damaged);
  const [again, before, after] = [sampler(bytes), sampler(bytes), sampler(bytes)];
  const waiting: string[] = [];
  const covered = new Map<string, readonly Gap[]>();
  let objects = 0;
  let newest: Sampled | undefined;
  for await (const object of archived(store, topic)) {
    const place = placeOf(object);
    covered.set(place, merged([...(covered.get(place) ?? []), { first: object.first, next: object.next }]));
    if (object.records === 0) continue;
    objects += 1;
    if (newest === undefined || object.latest > newest.latest) newest = object;
    if (!damaged.has(object.key)) (object.key > note.last ? after : before).take(object);
    else if (!again.take(object)) waiting.push(object.key);
  }
  const first = [...again.taken, ...(newest && !damaged.has(newest.key) ? [newest] : [])];
  const turn = sampler(bytes);
  for (const object of [...after.taken, ...before.taken]) turn.take(object);
  const inTurn = turn.taken.filter((object) => object !== newest);
  return { objects, first, inTurn, waiting, covered: Object.fromEntries(covered) };
}
