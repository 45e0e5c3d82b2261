/**
 * Unpacks a ZIP archive, because the Node image has no program for that. It follows PKWARE's APPNOTE.TXT, without ZIP64
 * and encryption.
 *
 * fflate cannot do this job. Its `unzipSync` needs the whole archive in memory, which exceeds the container's limit for
 * a large plugin, and its streaming reader mistakes the entries of a nested jar for entries of the archive.
 */
import { createReadStream, createWriteStream } from "node:fs";
import { mkdir, open, writeFile } from "node:fs/promises";
import { dirname, join, normalize } from "node:path";
import { PassThrough } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createInflateRaw } from "node:zlib";

const END = { signature: 0x06054b50, size: 22, entries: 10, directorySize: 12, directoryStart: 16 };
const ENTRY = { signature: 0x02014b50, size: 46, method: 10, packed: 20, name: 28, extra: 30, comment: 32, start: 42 };
const LOCAL = { size: 30, name: 26, extra: 28 };
/** The size of the end record plus the longest comment that can follow it. */
const MAX_TAIL_BYTES = END.size + 0xffff;
const STORED = 0;
const DEFLATED = 8;

/**
 * Extracts a ZIP file into a folder.
 * @throws Error if the file is not a supported archive, or has an entry outside the folder
 */
export async function extractZipFile(file: string, folder: string): Promise<void> {
  const handle = await open(file);
  try {
    const { size } = await handle.stat();
    const read = async (start: number, length: number): Promise<Buffer> => {
      const part = Buffer.alloc(length);
      await handle.read(part, 0, length, start);
      return part;
    };
    const tail = await read(Math.max(0, size - MAX_TAIL_BYTES), Math.min(size, MAX_TAIL_BYTES));
    const signature = Buffer.alloc(4);
    signature.writeUInt32LE(END.signature);
    const end = tail.lastIndexOf(signature);
    if (end < 0) throw new Error("found no ZIP archive");
    const directory = await read(
      tail.readUInt32LE(end + END.directoryStart),
      tail.readUInt32LE(end + END.directorySize),
    );

    let at = 0;
    for (let remaining = tail.readUInt16LE(end + END.entries); remaining > 0; remaining--) {
      if (directory.readUInt32LE(at) !== ENTRY.signature) throw new Error("found a ZIP archive that is damaged");
      const nameLength = directory.readUInt16LE(at + ENTRY.name);
      const name = directory.toString("utf8", at + ENTRY.size, at + ENTRY.size + nameLength);
      const method = directory.readUInt16LE(at + ENTRY.method);
      const packed = directory.readUInt32LE(at + ENTRY.packed);
      const start = directory.readUInt32LE(at + ENTRY.start);
      at +=
        ENTRY.size + nameLength + directory.readUInt16LE(at + ENTRY.extra) + directory.readUInt16LE(at + ENTRY.comment);
      const path = normalize(name);
      if (path.startsWith("/") || path.split("/")[0] === "..") throw new Error(`found ${name}, expected a file inside`);
      if (name.endsWith("/")) continue;
      if (method !== STORED && method !== DEFLATED) throw new Error(`found ${name} packed by method ${method}`);
      const local = await read(start, LOCAL.size);
      const data = start + LOCAL.size + local.readUInt16LE(LOCAL.name) + local.readUInt16LE(LOCAL.extra);
      await mkdir(dirname(join(folder, path)), { recursive: true });
      if (packed === 0) await writeFile(join(folder, path), "");
      else {
        await pipeline(
          createReadStream(file, { start: data, end: data + packed - 1 }),
          method === STORED ? new PassThrough() : createInflateRaw(),
          createWriteStream(join(folder, path)),
        );
      }
    }
  } finally {
    await handle.close();
  }
}
