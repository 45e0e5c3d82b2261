/** Archives of plugins: fetched, compared with their SHA-256, and only then unpacked. */
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { createWriteStream } from "node:fs";
import { mkdir, rename, rm } from "node:fs/promises";
import { basename, join } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { ReadableStream } from "node:stream/web";
import { promisify } from "node:util";
import type { Archive, ArchiveList } from "../config/plugins.ts";
import { unzip } from "./unzip.ts";

const run = promisify(execFile);

/**
 * Makes a folder of each plugin's archives below `folder`.
 * @throws Error that names plugin and URL where an archive cannot be had, or is another one than was named
 */
export async function fetchPlugins(list: ArchiveList, folder: string, say: (line: string) => void): Promise<void> {
  for (const [plugin, archives] of Object.entries(list)) {
    const place = join(folder, plugin);
    // Of a try before, which may have been cut short.
    await rm(place, { recursive: true, force: true });
    await mkdir(place, { recursive: true });
    for (const archive of archives) {
      try {
        await fetchArchive(archive, place);
      } catch (error) {
        throw new Error(`${plugin}: ${archive.url}: ${reasonOf(error)}`, { cause: error });
      }
      say(`${plugin}: ${archive.url}`);
    }
  }
}

async function fetchArchive({ url, sha256 }: Archive, place: string): Promise<void> {
  const answer = await fetch(url);
  if (!answer.ok || answer.body === null)
    throw new Error(`found ${answer.status} ${answer.statusText}, expected a file`);
  const name = basename(new URL(url).pathname);
  const file = join(place, `.${name}`);
  const hash = createHash("sha256");
  await pipeline(
    Readable.fromWeb(answer.body as ReadableStream<Uint8Array>),
    async function* (parts: AsyncIterable<Buffer>) {
      for await (const part of parts) {
        hash.update(part);
        yield part;
      }
    },
    createWriteStream(file),
  );
  const found = hash.digest("hex");
  if (found !== sha256) {
    await rm(file);
    throw new Error(`found SHA-256 ${found}, expected ${sha256}: refused`);
  }
  if (name.endsWith(".jar")) return rename(file, join(place, name));
  await (name.endsWith(".zip") ? unzip(file, place) : run("tar", ["-xzf", file, "-C", place]));
  await rm(file);
}

/** `fetch failed` says nothing; its cause does. */
function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause instanceof Error ? error.cause.message : error.message;
}
