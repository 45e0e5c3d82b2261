/** A partition in memory, as the agent looks into those of clusters that change over. */
import type { FetchedRecord, PartitionLog } from "../../../components/mirrorMaker/job/partition.ts";

export interface MemoryLogRecord {
  readonly time: number;
  readonly value: string;
}

/** @param start offset of the first record; `null` takes an offset and is no record, as the marker of a transaction */
export function memoryLog(
  records: readonly (MemoryLogRecord | null)[],
  start = 0,
  isTimeOfBroker = false,
): PartitionLog {
  const seen = records.flatMap((record, index): FetchedRecord[] =>
    record === null
      ? []
      : [{ offset: start + index, time: record.time, isTimeOfBroker, content: contentOf(record.value) }],
  );
  const end = start + records.length;
  return {
    what: "orders/0",
    index: 0,
    start,
    end,
    isOpen: false,
    since: (time) => Promise.resolve(seen.find((record) => record.time >= time)?.offset),
    records: async function* (from, to = end) {
      await Promise.resolve();
      yield* seen.filter(({ offset }) => offset >= from && offset < to);
    },
  };
}

/** No key, a value of less than 64 bytes, no headers. */
const contentOf = (value: string): Buffer =>
  Buffer.concat([Buffer.from([1, 2 * value.length]), Buffer.from(value), Buffer.from([0])]);
