/** Records as new batches, with the sequence numbers by which a broker knows what it has taken already. */
import { compressionsAlgorithmsByBitmask, crc32c } from "@platformatic/kafka";
import { AT, FORMAT, HEAD, type LogRecord } from "../../../kafka/client/recordBatch.ts";

/** Who writes: a number of their own, by which brokers keep writers apart. */
export interface Writer {
  readonly producer: bigint;
  readonly epoch: number;
}

/** Bytes of records from which a batch is full; a larger record comes alone. */
const FULL = 512 * 1024;
/** A record's own length, attributes, time and offset take no more. */
const MOST_FRAME = 32;
/** Sequence numbers begin anew after so many. */
const SEQUENCES = 2 ** 31;

export class BatchWriter {
  #bytes = Buffer.allocUnsafe(FULL + MOST_FRAME);
  #end = 0;
  #count = 0;
  #codec = 0;
  #firstTime = 0;
  #latestTime = 0;
  readonly #full: number;

  /** @param most bytes of a batch that the topic takes; a record that is larger comes alone, too */
  constructor(most = Infinity) {
    this.#full = Math.min(FULL, most - AT.records);
  }

  get count(): number {
    return this.#count;
  }

  /** Whether the record fits in; an empty batch takes any. */
  fits({ content }: LogRecord): boolean {
    return this.#count === 0 || this.#end + content.length + MOST_FRAME <= this.#full;
  }

  /** @param codec the compression that the record had; the batch gets that of its first one */
  add({ time, content }: LogRecord, codec: number): void {
    if (this.#count === 0) [this.#codec, this.#firstTime, this.#latestTime] = [codec, time, time];
    const needed = this.#end + content.length + MOST_FRAME;
    if (needed > this.#bytes.length) {
      const larger = Buffer.allocUnsafe(2 * needed);
      this.#bytes.copy(larger, 0, 0, this.#end);
      this.#bytes = larger;
    }
    const [delta, index] = [time - this.#firstTime, this.#count];
    this.#varint(1 + sizeOf(delta) + sizeOf(index) + content.length);
    this.#bytes[this.#end] = 0;
    this.#end += 1;
    this.#varint(delta);
    this.#varint(index);
    this.#end += content.copy(this.#bytes, this.#end);
    this.#count += 1;
    this.#latestTime = Math.max(this.#latestTime, time);
  }

  /** The batch; the writer is empty afterwards. @param sequence number of its first record among all of the partition */
  take({ producer, epoch }: Writer, sequence: number): Buffer {
    const records = this.#bytes.subarray(0, this.#end);
    const compressed = compressionsAlgorithmsByBitmask[this.#codec]?.compressSync(records) ?? records;
    const batch = Buffer.alloc(AT.records + compressed.length);
    batch.writeInt32BE(batch.length - HEAD, AT.length);
    batch.writeInt8(FORMAT, AT.magic);
    batch.writeInt16BE(this.#codec, AT.attributes);
    batch.writeInt32BE(this.#count - 1, AT.lastDelta);
    batch.writeBigInt64BE(BigInt(this.#firstTime), AT.firstTime);
    batch.writeBigInt64BE(BigInt(this.#latestTime), AT.latestTime);
    batch.writeBigInt64BE(producer, AT.producer);
    batch.writeInt16BE(epoch, AT.epoch);
    batch.writeInt32BE(sequence % SEQUENCES, AT.sequence);
    batch.writeInt32BE(this.#count, AT.count);
    compressed.copy(batch, AT.records);
    batch.writeUInt32BE(crc32c(batch.subarray(AT.attributes)), AT.crc);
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

function sizeOf(value: number): number {
  let size = 1;
  for (let rest = zigzag(value); rest >= 0x80; rest = Math.floor(rest / 0x80)) size += 1;
  return size;
}
