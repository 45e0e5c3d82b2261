/** Compares records with their copies, as many of the last ones as are asked for; nothing is written. */
import { createHash } from "node:crypto";
import { inParallel } from "../../../kafka/client/parallel.ts";
import { readVarint } from "../../../kafka/client/recordBatch.ts";
import { count } from "../../../kafka/values/words.ts";
import type { Ends } from "./arrival.ts";
import { openLogs, type PartitionLog, type Seen } from "./partition.ts";
import { firstOf, placeNear, placeOf } from "./search.ts";

export interface Compared {
  readonly what: string;
  readonly records: number;
  readonly keys: number;
  /** Of keys, values, headers and times in their order. */
  readonly checksum: string;
  /** Records that the copy has twice, as a worker was started again. */
  readonly twice: number;
  /** What is wrong, with the offset at the source. */
  readonly problem?: string;
}

const AT_A_TIME = 4;
/** A worker that is started again repeats what it has copied since it last noted how far it was. */
const REMEMBERED = 10_000;

/** @param most records of each partition */
export async function rehearsed(ends: Ends, most: number): Promise<Compared[]> {
  const sources = await openLogs(ends.from, ends.topics, ends.retry());
  const copies = await openLogs(ends.to, ends.topics.map(ends.copyOf), ends.retry());
  const noted = await ends.noted();
  const found: Compared[] = [];
  const all = [...sources].flatMap(([topic, logs]) => logs.map((log) => ({ topic, log })));
  await inParallel(all, AT_A_TIME, async ({ topic, log }) => {
    const copy = copies.get(ends.copyOf(topic))?.[log.index];
    const none = { what: log.what, records: 0, keys: 0, checksum: "", twice: 0 };
    found.push(
      copy ? await compared(log, copy, noted.get(log.what) ?? 0, most) : { ...none, problem: "there is no copy" },
    );
  });
  return found.toSorted((a, b) => a.what.localeCompare(b.what, "en", { numeric: true }));
}

/** Compares the last records that both have. @param noted the first offset that was not copied */
export async function compared(
  source: PartitionLog,
  copy: PartitionLog,
  noted: number,
  most: number,
): Promise<Compared> {
  const copied = Math.min(source.end, noted);
  const first = await firstOf(source, Math.max(source.start, copied - most));
  const begin =
    first && first.offset < copied
      ? ((await placeOf(first, source, copy)) ?? (await placeNear(first, copy, copy.end - (copied - first.offset))))
      : undefined;
  const [sum, keys] = [createHash("sha256"), new Set<string>()];
  let [records, twice] = [0, 0];
  const result = (problem?: string): Compared => ({
    what: source.what,
    records,
    keys: keys.size,
    checksum: sum.copy().digest("hex").slice(0, 12),
    twice,
    ...(problem === undefined ? {} : { problem }),
  });
  if (first === undefined || first.offset >= copied) return result();
  if (begin === undefined) return result(`the copy lacks offset ${first.offset}`);
  const withTime = !first.isTimeOfBroker && (await firstOf(copy, begin))?.isTimeOfBroker === false;
  const digestOf = ({ time, content }: Seen): string =>
    createHash("sha256")
      .update(withTime ? String(time) : "")
      .update(content)
      .digest("base64");
  const there = copy.records(begin);
  const seen = new Set<string>();
  for await (const original of source.records(first.offset - REMEMBERED, copied)) {
    const digest = digestOf(original);
    if (original.offset >= first.offset) {
      let one = await there.next();
      // What a worker had copied before it was started again comes once more.
      while (!one.done && digestOf(one.value) !== digest && seen.has(digestOf(one.value))) {
        twice += 1;
        one = await there.next();
      }
      if (one.done || digestOf(one.value) !== digest) return result(`the copy differs at offset ${original.offset}`);
      sum.update(digest);
      keys.add(keyOf(original));
      records += 1;
    }
    seen.add(digest);
    if (seen.size > REMEMBERED) seen.delete(seen.values().next().value ?? "");
  }
  return result();
}

/** Keys come first, with their length before them; -1 is none. */
function keyOf({ content }: Seen): string {
  const cursor = { bytes: content, at: 0 };
  const length = readVarint(cursor);
  return length < 0 ? "" : content.subarray(cursor.at, cursor.at + length).toString("base64");
}

export function comparedLine({ what, records, keys, checksum, twice, problem }: Compared): string {
  const text = `${what}  ${count(records, "record")}, ${count(keys, "key")}, checksum ${checksum || "none"}`;
  const extra = twice > 0 ? `; ${twice} of them twice in the copy` : "";
  return problem === undefined ? `  ${text} on both sides${extra}` : `x ${text} up to there: ${problem}`;
}
