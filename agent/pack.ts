/**
 * Compresses a program to a third of its size. That matters because it is stored in a ConfigMap and three times in the
 * stack's state, which the engine rewrites after each step. The result is a module that extracts the program to a
 * temporary folder and runs it.
 */
import { brotliCompressSync, constants } from "node:zlib";

/** A higher quality would take seconds and save only a few percent. */
const BROTLI_QUALITY = 9;

/**
 * Returns a self-extracting module.
 * @param code ESM source; its extracted file becomes `process.argv[1]`, so that it can start worker threads from itself
 */
export function packSelfExtracting(code: string): string {
  const params = { [constants.BROTLI_PARAM_QUALITY]: BROTLI_QUALITY, [constants.BROTLI_PARAM_LGWIN]: 24 };
  const packed = brotliCompressSync(code, { params }).toString("base64");
  return [
    'import { mkdtempSync, writeFileSync } from "node:fs";',
    'import { tmpdir } from "node:os";',
    'import { join } from "node:path";',
    'import { pathToFileURL } from "node:url";',
    'import { brotliDecompressSync } from "node:zlib";',
    'const file = join(mkdtempSync(join(tmpdir(), "agent-")), "agent.mjs");',
    `writeFileSync(file, brotliDecompressSync(Buffer.from("${packed}", "base64")));`,
    "process.argv[1] = file;",
    "await import(pathToFileURL(file).href);",
    "",
  ].join("\n");
}
