/** Encodes records into new batches, with the sequence numbers that let a broker detect duplicates. */
import { compressionsAlgorithmsByBitmask, crc32c } from "@platformatic/kafka";
import {
  BATCH_FIELD_OFFSETS,
  BATCH_PREFIX_BYTES,
  type LogRecord,
  RECORD_BATCH_MAGIC,
} from "../../../../kafka/client/recordBatch.ts";

/** The producer id and epoch that brokers use to tell producers apart. */
export interface ProducerIdentity {
  readonly producer: bigint;
  readonly epoch: number;
}

/** A batch is full at this many bytes of records. A larger record gets a batch to itself. */
const FULL_BATCH_BYTES = 512 * 1024;
/** The most bytes that a record's length, attributes, timestamp and offset can take up. */
const MAX_RECORD_OVERHEAD_BYTES = 32;
/** Sequence numbers wrap around at this value. */
const SEQUENCE_MODULUS = 2 ** 31;

export class RecordBatchWriter {
  #bytes = Buffer.allocUnsafe(FULL_BATCH_BYTES + MAX_RECORD_OVERHEAD_BYTES);
  #end = 0;
  #count = 0;
  #codec = 0;
  #firstTime = 0;
  #latestTime = 0;
  readonly #maxBytes: number;

  /** @param maxBatchBytes the largest batch that the topic accepts. A record that is larger gets a batch to itself. */
  constructor(maxBatchBytes = Infinity) {
    this.#maxBytes = Math.min(FULL_BATCH_BYTES, maxBatchBytes - BATCH_FIELD_OFFSETS.records);
  }

  get count(): number {
    return this.#count;
  }

  /** Returns whether the record fits into the batch. An empty batch accepts any record. */
  fits({ content }: LogRecord): boolean {
    return this.#count === 0 || this.#end + content.length + MAX_RECORD_OVERHEAD_BYTES <= this.#maxBytes;
  }

  /**
   * Adds a record to the batch.
   * @param codec the record's original compression. The batch uses the codec of its first record.
   */
  add({ time, content }: LogRecord, codec: number): void {
    if (this.#count === 0) [this.#codec, this.#firstTime, this.#latestTime] = [codec, time, time];
    const needed = this.#end + content.length + MAX_RECORD_OVERHEAD_BYTES;
    if (needed > this.#bytes.length) {
      const larger = Buffer.allocUnsafe(2 * needed);
      this.#bytes.copy(larger, 0, 0, this.#end);
      this.#bytes = larger;
    }
    const [delta, index] = [time - this.#firstTime, this.#count];
    this.#varint(1 + varintSize(delta) + varintSize(index) + content.length);
    this.#bytes[this.#end] = 0;
    this.#end += 1;
    this.#varint(delta);
    this.#varint(index);
    this.#end += content.copy(this.#bytes, this.#end);
    this.#count += 1;
    this.#latestTime = Math.max(this.#latestTime, time);
  }

  /**
   * Returns the encoded batch and empties the writer.
   * @param sequence the position of the batch's first record among all records of the partition
   */
  take({ producer, epoch }: ProducerIdentity, sequence: number): Buffer {
    const records = this.#bytes.subarray(0, this.#end);
    const compressed = compressionsAlgorithmsByBitmask[this.#codec]?.compressSync(records) ?? records;
    const batch = Buffer.alloc(BATCH_FIELD_OFFSETS.records + compressed.length);
    batch.writeInt32BE(batch.length - BATCH_PREFIX_BYTES, BATCH_FIELD_OFFSETS.length);
    batch.writeInt8(RECORD_BATCH_MAGIC, BATCH_FIELD_OFFSETS.magic);
    batch.writeInt16BE(this.#codec, BATCH_FIELD_OFFSETS.attributes);
    batch.writeInt32BE(this.#count - 1, BATCH_FIELD_OFFSETS.lastDelta);
    batch.writeBigInt64BE(BigInt(this.#firstTime), BATCH_FIELD_OFFSETS.firstTime);
    batch.writeBigInt64BE(BigInt(this.#latestTime), BATCH_FIELD_OFFSETS.latestTime);
    batch.writeBigInt64BE(producer, BATCH_FIELD_OFFSETS.producer);
    batch.writeInt16BE(epoch, BATCH_FIELD_OFFSETS.epoch);
    batch.writeInt32BE(sequence % SEQUENCE_MODULUS, BATCH_FIELD_OFFSETS.sequence);
    batch.writeInt32BE(this.#count, BATCH_FIELD_OFFSETS.count);
    compressed.copy(batch, BATCH_FIELD_OFFSETS.records);
    batch.writeUInt32BE(crc32c(batch.subarray(BATCH_FIELD_OFFSETS.attributes)), BATCH_FIELD_OFFSETS.crc);
    this.#end = 0;
    this.#count = 0;
    return batch;
  }

  #varint(value: number): void {
    let rest = zigzag(value);
    while (rest >= 0x80) {
      this.#bytes[this.#end] = (rest % 0x80) + 0x80;
      this.#end += 1;
      rest = Math.floor(rest / 0x80);
    }
    this.#bytes[this.#end] = rest;
    this.#end += 1;
  }
}

const zigzag = (value: number): number => (value < 0 ? -2 * value - 1 : 2 * value);

function varintSize(value: number): number {
  let size = 1;
  for (let rest = zigzag(value); rest >= 0x80; rest = Math.floor(rest / 0x80)) size += 1;
  return size;
}
