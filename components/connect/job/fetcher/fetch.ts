/** Downloads plugin archives, verifies their SHA-256, and only then unpacks them. */
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { createWriteStream } from "node:fs";
import { mkdir, rename, rm } from "node:fs/promises";
import { basename, join } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { ReadableStream } from "node:stream/web";
import { promisify } from "node:util";
import type { ArchivesByPlugin, PluginArchive } from "../../config/plugins.ts";
import { extractZipFile } from "./unzip.ts";

const run = promisify(execFile);

/**
 * Unpacks each plugin's archives into its own folder under `folder`.
 * @throws Error that names the plugin and the URL if an archive cannot be downloaded or has the wrong checksum
 */
export async function fetchPlugins(list: ArchivesByPlugin, folder: string, log: (line: string) => void): Promise<void> {
  for (const [plugin, archives] of Object.entries(list)) {
    const pluginFolder = join(folder, plugin);
    // Remove the leftovers of an earlier attempt, which may have been interrupted.
    await rm(pluginFolder, { recursive: true, force: true });
    await mkdir(pluginFolder, { recursive: true });
    for (const archive of archives) {
      try {
        await fetchArchive(archive, pluginFolder);
      } catch (error) {
        throw new Error(`${plugin}: ${archive.url}: ${describeFetchError(error)}`, { cause: error });
      }
      log(`${plugin}: ${archive.url}`);
    }
  }
}

async function fetchArchive({ url, sha256 }: PluginArchive, pluginFolder: string): Promise<void> {
  const response = await fetch(url);
  if (!response.ok || response.body === null)
    throw new Error(`found ${response.status} ${response.statusText}, expected a file`);
  const name = basename(new URL(url).pathname);
  const file = join(pluginFolder, `.${name}`);
  const hash = createHash("sha256");
  await pipeline(
    Readable.fromWeb(response.body as ReadableStream<Uint8Array>),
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
  if (name.endsWith(".jar")) return rename(file, join(pluginFolder, name));
  await (name.endsWith(".zip") ? extractZipFile(file, pluginFolder) : run("tar", ["-xzf", file, "-C", pluginFolder]));
  await rm(file);
}

/** Prefers the error's cause, because the message `fetch failed` explains nothing. */
function describeFetchError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause instanceof Error ? error.cause.message : error.message;
}
