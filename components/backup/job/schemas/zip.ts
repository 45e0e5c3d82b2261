/** Reads and writes the ZIP archives of Apicurio Registry's export and import, entirely in memory. */
import { FlateErrorCode, unzipSync, zipSync } from "fflate";
import { getErrorMessage } from "../../../../kafka/values/messageText.ts";

/** A fixed date keeps archives reproducible. This is the earliest one that the format can represent. */
const MODIFICATION_TIME = new Date(1980, 0, 1);
/** Without ZIP64, the entry count also holds this value for any larger count. */
const MAX_PLAIN_ENTRY_COUNT = 0xffff;
const ZIP64_LOCATOR_SIGNATURE = "PK\x06\x07";

/** Returns a ZIP archive that stores the files without compression. */
export function createZipBuffer(files: ReadonlyMap<string, string>): Buffer {
  const entries = Object.fromEntries([...files].map(([name, text]) => [name, Buffer.from(text)]));
  return toBuffer(zipSync(entries, { level: 0, mtime: MODIFICATION_TIME }));
}

/**
 * Returns the files of a ZIP archive by name. Checksums are not verified.
 * @throws Error if the data is not a ZIP archive or is truncated
 */
export function extractZipBuffer(archive: Buffer): Map<string, Buffer> {
  const entries = Object.entries(unzip(archive));
  // fflate trusts the entry count, so it would drop the remaining files without an error.
  if (entries.length === MAX_PLAIN_ENTRY_COUNT && !archive.includes(ZIP64_LOCATOR_SIGNATURE))
    throw new Error(`found a ZIP with ${MAX_PLAIN_ENTRY_COUNT} or more files, expected it in the ZIP64 format`);
  return new Map(entries.map(([name, data]) => [name, toBuffer(data)]));
}

function unzip(archive: Buffer): Record<string, Uint8Array> {
  try {
    // By default, fflate reads a name as Latin-1 unless its entry is marked as UTF-8.
    return unzipSync(archive, { filenameDecoder: (name) => toBuffer(name).toString() });
  } catch (error) {
    const isInvalid = (error as { code?: unknown }).code === FlateErrorCode.InvalidZipData;
    const found = isInvalid
      ? "the file is not a ZIP archive, or is truncated"
      : `a damaged ZIP (${getErrorMessage(error)})`;
    throw new Error(`found ${found}`, { cause: error });
  }
}

const toBuffer = ({ buffer, byteOffset, byteLength }: Uint8Array): Buffer =>
  Buffer.from(buffer, byteOffset, byteLength);
