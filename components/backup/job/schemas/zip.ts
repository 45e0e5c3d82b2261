/**
 * A minimal ZIP reader and writer for Apicurio Registry's export and import. It works entirely in memory and does not
 * support encryption.
 */
import { crc32, inflateRawSync } from "node:zlib";

const LOCAL_HEADER_SIGNATURE = 0x04034b50;
const CENTRAL_HEADER_SIGNATURE = 0x02014b50;
const END_RECORD_SIGNATURE = 0x06054b50;
/** Marks file names as UTF-8. */
const UTF8_FLAG = 0x0800;
const STORED = 0;
const DEFLATED = 8;
/** The entry count field also holds this value for any larger count. */
const MAX_ENTRY_COUNT = 0xffff;
/** 1980-01-01, the earliest date that the format can represent. */
const EARLIEST_DATE = 0x21;

/** Returns a ZIP archive that stores the files without compression. */
export function createZipBuffer(files: ReadonlyMap<string, string>): Buffer {
  const [entries, directory]: [Buffer[], Buffer[]] = [[], []];
  let offset = 0;
  for (const [file, text] of files) {
    const [name, data] = [Buffer.from(file), Buffer.from(text)];
    const header = Buffer.alloc(26);
    header.writeUInt16LE(20, 0);
    header.writeUInt16LE(UTF8_FLAG, 2);
    header.writeUInt16LE(STORED, 4);
    header.writeUInt16LE(EARLIEST_DATE, 8);
    header.writeUInt32LE(crc32(data), 10);
    header.writeUInt32LE(data.length, 14);
    header.writeUInt32LE(data.length, 18);
    header.writeUInt16LE(name.length, 22);
    const rest = Buffer.alloc(14);
    rest.writeUInt32LE(offset, 10);
    entries.push(uint32(LOCAL_HEADER_SIGNATURE), header, name, data);
    directory.push(uint32(CENTRAL_HEADER_SIGNATURE), header.subarray(0, 2), header, rest, name);
    offset += 4 + header.length + name.length + data.length;
  }
  const size = directory.reduce((sum, { length }) => sum + length, 0);
  const end = Buffer.alloc(18);
  const entryCount = Math.min(files.size, MAX_ENTRY_COUNT);
  end.writeUInt16LE(entryCount, 4);
  end.writeUInt16LE(entryCount, 6);
  end.writeUInt32LE(size, 8);
  end.writeUInt32LE(offset, 12);
  return Buffer.concat([...entries, ...directory, uint32(END_RECORD_SIGNATURE), end]);
}

/**
 * Returns the files of a ZIP archive by name.
 * @throws Error if the data is not a ZIP archive or is truncated
 */
export function extractZipBuffer(archive: Buffer): Map<string, Buffer> {
  const end = archive.lastIndexOf(uint32(END_RECORD_SIGNATURE));
  if (end < 0) throw new Error("found no ZIP, or one that was cut short");
  const files = new Map<string, Buffer>();
  let at = archive.readUInt32LE(end + 16);
  while (archive.readUInt32LE(at) === CENTRAL_HEADER_SIGNATURE) {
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
