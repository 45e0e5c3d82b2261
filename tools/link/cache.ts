/**
 * Keeps the linked form of a checkout up to date. Linked files are named after their content, appear through a rename
 * and never change. An interrupted link, or another process that links at the same time, therefore does no harm.
 */

import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type BuildResult, bundleCacheDir, cachedBuild } from "../../agent/bundleCache.ts";
import type { VariantPrefix } from "./bundle.ts";

/** A process imports some modules long after it has started, so outdated files are kept for a day after their last use. */
const KEEP_MS = 86_400_000;
const MARK_INTERVAL_MS = 3_600_000;

const LINKER_FILES = ["cache.ts", "bundle.ts", "../../agent/kafkaLibrary.ts"].map((file) =>
  join(import.meta.dirname, file),
);

/** The names in the cache folder that one link consists of. The first name is the folder of the modules. */
type LinkedNames = readonly [string, ...string[]];

const temporaryPath = (cache: string): string => join(cache, `temporary-${randomUUID()}`);

/** @param write creates a file or a folder at the given path */
function publish(cache: string, name: string, write: (path: string) => void): void {
  if (existsSync(join(cache, name))) return;
  const temporary = temporaryPath(cache);
  try {
    write(temporary);
    renameSync(temporary, join(cache, name));
  } catch (error) {
    rmSync(temporary, { recursive: true, force: true });
    // Another process may have published the same content in the meantime.
    if (!existsSync(join(cache, name))) throw error;
  }
}

function markAsUsed(cache: string, names: readonly string[]): void {
  try {
    for (const name of names) utimesSync(join(cache, name), new Date(), new Date());
  } catch {
    // The cache is read-only, or belongs to another user.
  }
}

function removeUnused(cache: string): void {
  for (const name of readdirSync(cache)) {
    try {
      if (Date.now() - statSync(join(cache, name)).mtimeMs < KEEP_MS) continue;
      // Rename first, so that an interruption cannot leave half a folder under a name that a later link would trust.
      const temporary = temporaryPath(cache);
      renameSync(join(cache, name), temporary);
      rmSync(temporary, { recursive: true });
    } catch {
      // Another process has removed it.
    }
  }
}

async function link(root: string, cache: string, variant: VariantPrefix): Promise<BuildResult<LinkedNames>> {
  // If the cache is read-only, fail before the work is done.
  mkdirSync(cache, { recursive: true });
  const probe = temporaryPath(cache);
  writeFileSync(probe, "");
  rmSync(probe);

  const { linkProgram, packageFoldersOf, shortDigest } = await import("./bundle.ts");
  // npm rewrites its hidden lock file in each installation, which may change the file that an import resolves to.
  const withToolInputs = (inputs: readonly string[]): string[] => {
    const packages = [...packageFoldersOf(inputs), join(root, "node_modules", "esbuild")];
    const manifests = packages.map((folder) => join(folder, "package.json"));
    const others = [...manifests, join(root, "node_modules", ".package-lock.json")].filter((file) => existsSync(file));
    return [...new Set([...inputs, ...LINKER_FILES, ...others])];
  };
  const { modules, libraries, inputs } = await linkProgram({
    root,
    extension: ".ts",
    variants: [variant],
    rootUrl: `${pathToFileURL(root).href}/`,
    cacheLibrary: (key, linkLibrary) => {
      markAsUsed(cache, [`${key}.json`]);
      return cachedBuild(join(cache, `${key}.json`), async () => {
        const made = await linkLibrary();
        return { made, inputs: withToolInputs(made.inputs) };
      });
    },
  });
  for (const [name, code] of libraries)
    publish(cache, name, (path) => {
      writeFileSync(path, code);
    });
  const folder = shortDigest(JSON.stringify([...modules]));
  publish(cache, folder, (path) => {
    mkdirSync(path);
    for (const [name, code] of modules) writeFileSync(join(path, name), code);
  });
  const made = [folder, ...libraries.keys()] as const;
  markAsUsed(cache, made);
  removeUnused(cache);
  return { made, inputs: withToolInputs(inputs) };
}

/**
 * Returns the folder of a checkout's linked modules, and links them first if any of their input files has changed.
 * @param root the real path of the checkout
 * @param variant each variant is linked separately, so that `check` does not have to test the inputs of all commands
 * @throws Error if a module has a syntax error, or if the cache is outdated and read-only
 */
export async function ensureLinked(root: string, variant: VariantPrefix = ""): Promise<string> {
  const cache = join(bundleCacheDir(root), "linked");
  const manifest = join(cache, `${variant}manifest.json`);
  let names = await cachedBuild(manifest, () => link(root, cache, variant));
  if (!names.every((name) => existsSync(join(cache, name)))) {
    rmSync(manifest, { force: true });
    names = await cachedBuild(manifest, () => link(root, cache, variant));
  }
  markAsUsed(cache, names);
  // A command such as a port forward can run for days, and must still find its files afterwards.
  setInterval(markAsUsed, MARK_INTERVAL_MS, cache, names).unref();
  return join(cache, names[0]);
}
