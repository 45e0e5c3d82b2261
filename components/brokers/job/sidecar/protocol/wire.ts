/**
 * Encodes and decodes the parts of Kafka's flexible wire format (KIP-482) that the sidecar needs. The client library
 * that the agent uses would take another 20 to 35 MB in every Kafka pod, and would build an object for every partition.
 */

export const NO_TAGGED_FIELDS = Buffer.from([0]);
export const NULL_COMPACT_STRING = Buffer.from([0]);

export function encodeInt8(value: number): Buffer {
  return Buffer.from([value & 0xff]);
}

export function encodeInt16(value: number): Buffer {
  const buffer = Buffer.alloc(2);
  buffer.writeUInt16BE(value & 0xffff);
  return buffer;
}

export function encodeInt32(value: number): Buffer {
  const buffer = Buffer.alloc(4);
  buffer.writeInt32BE(value);
  return buffer;
}

function unsignedVarint(value: number): Buffer {
  const bytes: number[] = [];
  let rest = value;
  for (; rest > 0x7f; rest >>>= 7) bytes.push((rest & 0x7f) | 0x80);
  return Buffer.from([...bytes, rest]);
}

export const encodeCompactString = (value: string): Buffer => encodeCompactBytes(Buffer.from(value));

export function encodeCompactBytes(value: Buffer): Buffer {
  return Buffer.concat([unsignedVarint(value.length + 1), value]);
}

/** Encodes a compact array. Some requests interpret null as "all". */
export function encodeCompactArray(items: readonly Buffer[] | null): Buffer {
  return items === null ? unsignedVarint(0) : Buffer.concat([unsignedVarint(items.length + 1), ...items]);
}

/** Reads a response sequentially. Each method throws a RangeError if the response is too short. */
export class KafkaResponseReader {
  readonly #buffer: Buffer;
  #offset = 0;

  constructor(buffer: Buffer) {
    this.#buffer = buffer;
  }

  int8(): number {
    return this.#buffer.readInt8(this.#advance(1));
  }
  int16(): number {
    return this.#buffer.readInt16BE(this.#advance(2));
  }
  uint16(): number {
    return this.#buffer.readUInt16BE(this.#advance(2));
  }
  int32(): number {
    return this.#buffer.readInt32BE(this.#advance(4));
  }
  int64(): number {
    return Number(this.#buffer.readBigInt64BE(this.#advance(8)));
  }
  hex(bytes: number): string {
    const start = this.#advance(bytes);
    return this.#buffer.toString("hex", start, start + bytes);
  }
  skip(bytes: number): void {
    this.#advance(bytes);
  }

  unsignedVarint(): number {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.#buffer.readUInt8(this.#advance(1));
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
  }

  /** Reads a compact string. Null is returned as "". */
  text(): string {
    const length = this.unsignedVarint() - 1;
    if (length <= 0) return "";
    const start = this.#advance(length);
    return this.#buffer.toString("utf8", start, start + length);
  }

  /** Reads a compact array. Null is returned as an empty array. */
  list<T>(item: () => T): T[] {
    const length = this.unsignedVarint() - 1;
    const items: T[] = [];
    for (let index = 0; index < length; index += 1) items.push(item());
    return items;
  }

  int32s(): number[] {
    return this.list(() => this.int32());
  }

  /**
   * Reads tagged fields and skips unknown tags.
   * @param known the reader function for each wanted tag
   */
  tags(known: Readonly<Record<number, () => void>> = {}): void {
    const count = this.unsignedVarint();
    for (let index = 0; index < count; index += 1) {
      const read = known[this.unsignedVarint()];
      const length = this.unsignedVarint();
      if (read) read();
      else this.#advance(length);
    }
  }

  #advance(bytes: number): number {
    const start = this.#offset;
    if (start + bytes > this.#buffer.length) throw new RangeError(`answer ends after ${this.#buffer.length} bytes`);
    this.#offset = start + bytes;
    return start;
  }
}
