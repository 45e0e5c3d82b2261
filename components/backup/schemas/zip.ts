/** ZIP files, which Apicurio Registry exports and imports, as far as it needs them: whole in memory, without encryption. */
import { crc32, inflateRawSync } from "node:zlib";

const LOCAL = 0x04034b50;
const CENTRAL = 0x02014b50;
const END = 0x06054b50;
/** Names are in UTF-8. */
const UTF8 = 0x0800;
const STORED = 0;
const DEFLATED = 8;
/** Stands for any number above it. */
const MANY = 0xffff;
/** 1980-01-01, the first day that the format knows. */
const DATE = 0x21;

/** @returns files as they are, not compressed */
export function zip(files: ReadonlyMap<string, string>): Buffer {
  const [entries, directory]: [Buffer[], Buffer[]] = [[], []];
  let offset = 0;
  for (const [file, text] of files) {
    const [name, data] = [Buffer.from(file), Buffer.from(text)];
    const facts = Buffer.alloc(26);
    facts.writeUInt16LE(20, 0);
    facts.writeUInt16LE(UTF8, 2);
    facts.writeUInt16LE(STORED, 4);
    facts.writeUInt16LE(DATE, 8);
    facts.writeUInt32LE(crc32(data), 10);
    facts.writeUInt32LE(data.length, 14);
    facts.writeUInt32LE(data.length, 18);
    facts.writeUInt16LE(name.length, 22);
    const rest = Buffer.alloc(14);
    rest.writeUInt32LE(offset, 10);
    entries.push(uint32(LOCAL), facts, name, data);
    directory.push(uint32(CENTRAL), facts.subarray(0, 2), facts, rest, name);
    offset += 4 + facts.length + name.length + data.length;
  }
  const size = directory.reduce((sum, { length }) => sum + length, 0);
  const end = Buffer.alloc(18);
  const shown = Math.min(files.size, MANY);
  end.writeUInt16LE(shown, 4);
  end.writeUInt16LE(shown, 6);
  end.writeUInt32LE(size, 8);
  end.writeUInt32LE(offset, 12);
  return Buffer.concat([...entries, ...directory, uint32(END), end]);
}

/** @throws Error where it is no ZIP, or ends early */
export function unzip(archive: Buffer): Map<string, Buffer> {
  const end = archive.lastIndexOf(uint32(END));
  if (end < 0) throw new Error("found no ZIP, or one that was cut short");
  const files = new Map<string, Buffer>();
  let at = archive.readUInt32LE(end + 16);
  while (archive.readUInt32LE(at) === CENTRAL) {
    const [method, size] = [archive.readUInt16LE(at + 10), archive.readUInt32LE(at + 20)];
    const [name, extra, comment] = [28, 30, 32].map((field) => archive.readUInt16LE(at + field)) as [
      number,
      number,
      number,
    ];
    const local = archive.readUInt32LE(at + 42);
    const begin = local + 30 + archive.readUInt16LE(local + 26) + archive.readUInt16LE(local + 28);
    const data = archive.subarray(begin, begin + size);
    files.set(
      archive.toString("utf8", at + 46, at + 46 + name),
      method === DEFLATED ? inflateRawSync(data) : Buffer.from(data),
    );
    at += 46 + name + extra + comment;
  }
  return files;
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32LE(value);
  return bytes;
}
