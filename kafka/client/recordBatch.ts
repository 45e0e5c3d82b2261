/**
 * Kafka's record batches in their second format (KIP-98), as brokers store and send them. Records are not taken apart beyond their
 * offset and time: key, value and headers stay the bytes that they were, whatever these hold.
 */
import { compressionsAlgorithmsByBitmask, crc32c } from "@platformatic/kafka";

/** Where the fields of a batch begin. */
export const AT = {
  first: 0,
  length: 8,
  magic: 16,
  crc: 17,
  attributes: 21,
  lastDelta: 23,
  firstTime: 27,
  latestTime: 35,
  producer: 43,
  epoch: 51,
  sequence: 53,
  count: 57,
  records: 61,
} as const;
/** What `length` does not count. */
export const HEAD = 12;
export const FORMAT = 2;
export const CODEC = 0b111;
const APPEND_TIME = 1 << 3;
const TRANSACTIONAL = 1 << 4;
const CONTROL = 1 << 5;

export interface Batch {
  /** Offset of its first record, and the one after its last; records in between may be gone by compaction. */
  readonly first: number;
  readonly next: number;
  readonly attributes: number;
  readonly producer: bigint;
  readonly bytes: Buffer;
}

export interface LogRecord {
  readonly offset: number;
  /** Milliseconds since the epoch. */
  readonly time: number;
  /** Key, value and headers with their lengths. */
  readonly content: Buffer;
}

export const isTransactional = ({ attributes }: Batch): boolean => (attributes & TRANSACTIONAL) !== 0;
/** Whether the time of its records is that at which a broker got them. */
export const isAppended = ({ attributes }: Batch): boolean => (attributes & APPEND_TIME) !== 0;
/** Whether it marks the end of a transaction, and holds no records of anybody. */
export const isControl = ({ attributes }: Batch): boolean => (attributes & CONTROL) !== 0;

/**
 * The whole batches of some bytes of a log, in order; what an answer cuts off at its end is left out.
 * @throws Error where one is damaged or of another format
 */
export function* batchesOf(bytes: Buffer): Generator<Batch> {
  let at = 0;
  while (bytes.length - at >= AT.records) {
    const end = at + HEAD + bytes.readInt32BE(at + AT.length);
    if (end > bytes.length) return;
    const batch = bytes.subarray(at, end);
    const first = Number(batch.readBigInt64BE(AT.first));
    const magic = batch.readInt8(AT.magic);
    if (magic !== FORMAT) throw new Error(`offset ${first}: found record format ${magic}, expected ${FORMAT}`);
    if (crc32c(batch.subarray(AT.attributes)) !== batch.readUInt32BE(AT.crc))
      throw new Error(`offset ${first}: the batch is damaged, as its checksum does not fit`);
    yield {
      first,
      next: first + batch.readInt32BE(AT.lastDelta) + 1,
      attributes: batch.readInt16BE(AT.attributes),
      producer: batch.readBigInt64BE(AT.producer),
      bytes: batch,
    };
    at = end;
  }
}

export function* recordsOf(batch: Batch): Generator<LogRecord> {
  const { first, attributes, bytes } = batch;
  const codec = compressionsAlgorithmsByBitmask[attributes & CODEC];
  if (!codec) throw new Error(`offset ${first}: found compression ${attributes & CODEC}, expected one of Kafka's`);
  const records = codec.decompressSync(bytes.subarray(AT.records));
  const firstTime = Number(bytes.readBigInt64BE(AT.firstTime));
  const appended = isAppended(batch) ? Number(bytes.readBigInt64BE(AT.latestTime)) : undefined;
  const cursor = { bytes: records, at: 0 };
  for (let left = bytes.readInt32BE(AT.count); left > 0; left -= 1) {
    const length = readVarint(cursor);
    const end = cursor.at + length;
    // Attributes of single records are unused.
    cursor.at += 1;
    const time = firstTime + readVarint(cursor);
    const offset = first + readVarint(cursor);
    yield { offset, time: appended ?? time, content: records.subarray(cursor.at, end) };
    cursor.at = end;
  }
}

/** Numbers of up to 53 bits in Kafka's zigzag form: 0, -1, 1, -2 … in groups of seven bits, the lowest first. */
export function readVarint(cursor: { readonly bytes: Buffer; at: number }): number {
  let [value, scale] = [0, 1];
  for (;;) {
    const byte = cursor.bytes.readUInt8(cursor.at);
    cursor.at += 1;
    value += (byte & 0x7f) * scale;
    if (byte < 0x80) return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
    scale *= 128;
  }
}
