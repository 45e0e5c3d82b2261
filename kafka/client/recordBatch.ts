/**
 * Parses version 2 record batches (KIP-98), as brokers store and send them. Only the offset and timestamp of a record
 * are decoded. Its key, value and headers stay raw bytes.
 */
import { compressionsAlgorithmsByBitmask, crc32c } from "@platformatic/kafka";

/** The byte offset of each field in a batch. */
export const BATCH_FIELD_OFFSETS = {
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
/** The size of the offset and length fields at the start of a batch, which `length` does not include. */
export const BATCH_PREFIX_BYTES = 12;
export const RECORD_BATCH_MAGIC = 2;
export const COMPRESSION_CODEC_MASK = 0b111;
const APPEND_TIME = 1 << 3;
const TRANSACTIONAL = 1 << 4;
const CONTROL = 1 << 5;

export interface RecordBatch {
  /**
   * `first` is the offset of the first record, and `next` follows the last record. Compaction may have removed records
   * in between.
   */
  readonly first: number;
  readonly next: number;
  readonly attributes: number;
  readonly producer: bigint;
  readonly bytes: Buffer;
}

export interface LogRecord {
  readonly offset: number;
  /** The timestamp in milliseconds since the epoch. */
  readonly time: number;
  /** The raw key, value and headers, including their length prefixes. */
  readonly content: Buffer;
}

export const isTransactionalBatch = ({ attributes }: RecordBatch): boolean => (attributes & TRANSACTIONAL) !== 0;
/** Returns whether the timestamps of a batch are the time at which the broker received it. */
export const usesLogAppendTime = ({ attributes }: RecordBatch): boolean => (attributes & APPEND_TIME) !== 0;
/** Returns whether a batch marks the end of a transaction instead of holding user records. */
export const isControlBatch = ({ attributes }: RecordBatch): boolean => (attributes & CONTROL) !== 0;

/**
 * Yields the complete batches in a piece of a log, in order. A truncated batch at the end is skipped.
 * @throws Error if a batch is corrupt or has another format version
 */
export function* parseRecordBatches(bytes: Buffer): Generator<RecordBatch> {
  let position = 0;
  while (bytes.length - position >= BATCH_FIELD_OFFSETS.records) {
    const end = position + BATCH_PREFIX_BYTES + bytes.readInt32BE(position + BATCH_FIELD_OFFSETS.length);
    if (end > bytes.length) return;
    const batch = bytes.subarray(position, end);
    const first = Number(batch.readBigInt64BE(BATCH_FIELD_OFFSETS.first));
    const magic = batch.readInt8(BATCH_FIELD_OFFSETS.magic);
    if (magic !== RECORD_BATCH_MAGIC)
      throw new Error(`offset ${first}: found record format ${magic}, expected ${RECORD_BATCH_MAGIC}`);
    if (crc32c(batch.subarray(BATCH_FIELD_OFFSETS.attributes)) !== batch.readUInt32BE(BATCH_FIELD_OFFSETS.crc))
      throw new Error(`offset ${first}: the batch is corrupt, because its checksum does not match`);
    yield {
      first,
      next: first + batch.readInt32BE(BATCH_FIELD_OFFSETS.lastDelta) + 1,
      attributes: batch.readInt16BE(BATCH_FIELD_OFFSETS.attributes),
      producer: batch.readBigInt64BE(BATCH_FIELD_OFFSETS.producer),
      bytes: batch,
    };
    position = end;
  }
}

export function* parseBatchRecords(batch: RecordBatch): Generator<LogRecord> {
  const { first, attributes, bytes } = batch;
  const codec = compressionsAlgorithmsByBitmask[attributes & COMPRESSION_CODEC_MASK];
  if (!codec)
    throw new Error(
      `offset ${first}: found compression ${attributes & COMPRESSION_CODEC_MASK}, expected a codec that Kafka supports`,
    );
  const records = codec.decompressSync(bytes.subarray(BATCH_FIELD_OFFSETS.records));
  const firstTime = Number(bytes.readBigInt64BE(BATCH_FIELD_OFFSETS.firstTime));
  const appendTime = usesLogAppendTime(batch)
    ? Number(bytes.readBigInt64BE(BATCH_FIELD_OFFSETS.latestTime))
    : undefined;
  const cursor = { bytes: records, at: 0 };
  for (let left = bytes.readInt32BE(BATCH_FIELD_OFFSETS.count); left > 0; left -= 1) {
    const length = readVarint(cursor);
    const end = cursor.at + length;
    // Skip the record's attributes, which Kafka does not use.
    cursor.at += 1;
    const time = firstTime + readVarint(cursor);
    const offset = first + readVarint(cursor);
    yield { offset, time: appendTime ?? time, content: records.subarray(cursor.at, end) };
    cursor.at = end;
  }
}

/**
 * Reads a zigzag varint of up to 53 bits. It encodes 0, -1, 1, -2 and so on in groups of seven bits, lowest group
 * first.
 */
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
