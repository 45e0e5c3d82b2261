/** Installs or unpacks the Debian packages that the local cluster needs. */
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { buildFolderOnce, type ProgressCallback } from "./cache.ts";
import { createTaskQueue } from "./concurrency.ts";
import { runHostCommand } from "./run.ts";

/** Maps the name of each Debian package to a file whose presence shows that the package is installed. */
export type DebianPackages = Readonly<Record<string, string>>;

/** apt fails if another apt is running. */
const enqueue = createTaskQueue();
let isIndexCurrent = false;

async function runApt(
  args: readonly string[],
  options: { readonly log?: string; readonly cwd?: string },
): Promise<void> {
  const env = { ...process.env, DEBIAN_FRONTEND: "noninteractive" };
  if (!isIndexCurrent) await runHostCommand("apt-get", ["update", "-q"], { ...options, env });
  isIndexCurrent = true;
  await runHostCommand("apt-get", args, { ...options, env });
}

/** Installs the missing packages, and reports their names. */
export function installDebianPackages(wanted: DebianPackages, log: string, progress: ProgressCallback): Promise<void> {
  return enqueue(async () => {
    const missing = Object.keys(wanted).filter((name) => !existsSync(wanted[name] ?? ""));
    if (missing.length === 0) return;
    progress(`installing Debian packages: ${missing.join(" ")}`);
    // Debian's runc conflicts with Docker's packages, so without `--no-remove` apt would uninstall Docker.
    await runApt(["install", "-q", "-y", "--no-remove", "--no-install-recommends", ...missing], { log });
  });
}

/** Returns the cache folder that {@link unpackDebianPackage} fills. */
export const unpackedPackageFolder = (cache: string, name: string): string => join(cache, `debian-${name}`);

/**
 * Unpacks a package into the cache, without its dependencies. Use this for a package whose installation would enable a
 * system service.
 * @returns the folder that corresponds to `/`
 */
export const unpackDebianPackage = (cache: string, name: string): Promise<string> =>
  buildFolderOnce(unpackedPackageFolder(cache, name), async (folder) => {
    await enqueue(() => runApt(["download", "-q", name], { cwd: folder }));
    for (const archive of readdirSync(folder).map((file) => join(folder, file))) {
      await runHostCommand("dpkg-deb", ["-x", archive, folder]);
      rmSync(archive);
    }
  });
