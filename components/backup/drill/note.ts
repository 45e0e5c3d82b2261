/** What one drill leaves to the next about a topic's archive, in the bucket beside it. Without it a drill begins anew, and finds less. */
import type { Gap } from "../archive/objects.ts";
import type { Store } from "../metadata/store.ts";

/** `<topic id>/<partition>` → offsets that objects stand for, in order. */
export type Covered = Readonly<Record<string, readonly Gap[]>>;

export interface Note {
  /** Key of the object that was looked at last: the next ones have their turn. */
  readonly last: string;
  /** Keys of objects that were found damaged. */
  readonly damaged: readonly string[];
  readonly covered: Covered;
}

const NOTHING: Note = { last: "", damaged: [], covered: {} };

const keyOf = ({ prefix }: Store, topic: string): string => `${prefix}drills/v1/${topic}.json`;

/** @param say is told if the note is damaged, because the drill then misses objects that were lost since the previous drill */
export async function readNote(store: Store, topic: string, say?: (line: string) => void): Promise<Note> {
  const text = await store.bucket.get(keyOf(store, topic));
  try {
    return text === undefined ? NOTHING : { ...NOTHING, ...(JSON.parse(text) as Partial<Note>) };
  } catch {
    say?.(`! ${keyOf(store, topic)} is damaged, so this drill cannot compare the archive with the previous drill`);
    return NOTHING;
  }
}

export const writeNote = (store: Store, topic: string, note: Note): Promise<void> =>
  store.bucket.put(keyOf(store, topic), `${JSON.stringify(note)}\n`);
