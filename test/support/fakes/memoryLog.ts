/** An in-memory partition, with the interface through which the agent reads partitions during a failover. */
import type { FetchedRecord, PartitionLog } from "../../../components/mirrorMaker/job/partition.ts";

export interface MemoryLogRecord {
  readonly time: number;
  readonly value: string;
}

/**
 * @param records the records. A `null` uses up an offset without being a record, like a transaction marker.
 * @param start the offset of the first record
 */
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

/** Encodes a record without a key or headers. The value must be shorter than 64 bytes. */
const contentOf = (value: string): Buffer =>
  Buffer.concat([Buffer.from([1, 2 * value.length]), Buffer.from(value), Buffer.from([0])]);
