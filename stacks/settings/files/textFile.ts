/** Reads a user's file as text, and never reads more than the size limit. */
import { closeSync, openSync, readSync, statSync } from "node:fs";
import { decodeYamlBytes } from "./engineYaml.ts";
import { fileSizeProblem, formatMebibytes, MAX_FILE_BYTES, type TextProblem } from "./limits.ts";

export interface TextFile {
  /** Empty if the file was not read to its end. */
  readonly text: string;
  readonly unreadable?: TextProblem;
}

const FOLDER: TextProblem = { line: 1, found: "a folder", expected: "a file", remedy: "give the path of a file" };

/**
 * Reads and decodes a file or a pipe, such as /dev/stdin, and follows links.
 * @throws the error of the file system, for example ENOENT
 */
export function readTextFile(path: string, decode: (bytes: Uint8Array) => TextFile = decodeYamlBytes): TextFile {
  const stats = statSync(path);
  const unreadable = stats.isDirectory() ? FOLDER : fileSizeProblem(stats.size);
  if (unreadable) return { text: "", unreadable };
  // The size of a pipe or a device is unknown until it has been read.
  const bytes = readAtMost(path, MAX_FILE_BYTES + 1);
  const tooLarge = fileSizeProblem(bytes.length);
  if (tooLarge === undefined) return decode(bytes);
  return { text: "", unreadable: { ...tooLarge, found: `more than ${formatMebibytes(MAX_FILE_BYTES)}` } };
}

function readAtMost(path: string, limit: number): Buffer {
  const chunks: Buffer[] = [];
  const buffer = Buffer.alloc(64 * 1024);
  const descriptor = openSync(path, "r");
  try {
    for (let remaining = limit; remaining > 0;) {
      const length = readSync(descriptor, buffer, 0, Math.min(buffer.length, remaining), null);
      if (length === 0) break;
      chunks.push(Buffer.from(buffer.subarray(0, length)));
      remaining -= length;
    }
  } finally {
    closeSync(descriptor);
  }
  return Buffer.concat(chunks);
}

/**
 * Returns the reason why a file of the project must not be opened, if there is one. It must be a regular file, because a
 * deployment reads it several times.
 * @throws the error of the file system, for example ENOENT
 */
export function findFileProblem(path: string): TextProblem | undefined {
  const stats = statSync(path);
  if (stats.isFile()) return fileSizeProblem(stats.size);
  if (stats.isDirectory()) return FOLDER;
  const remedy = "save the text in a file, and give the path of that file";
  return { line: 1, found: "a pipe or a device", expected: "a regular file", remedy };
}
