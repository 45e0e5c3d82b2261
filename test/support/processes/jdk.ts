/** Finds a JDK for test servers that need a newer Java than the one on the PATH. */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { buildFolderOnce, cacheFolder } from "../../../local/cache.ts";
import { runHostCommand } from "../../../local/run.ts";

/**
 * Returns the home folder of a JDK. If the machine has none of the given releases, the last release is installed from
 * conda-forge into the cache, which needs `micromamba` on the PATH.
 * @param releases the acceptable feature releases, such as `[21, 25]`
 */
export async function findJavaHome(releases: readonly number[]): Promise<string> {
  const installed = installedJavaHomes().find((home) => releases.includes(featureRelease(home)));
  if (installed !== undefined) return installed;
  const release = String(releases.at(-1));
  const folder = await buildFolderOnce(join(cacheFolder(), `openjdk-${release}`), async (temporary) => {
    const create = ["create", "-y", "-q", "-p", join(temporary, "env"), "-c", "conda-forge", `openjdk=${release}`];
    await runHostCommand("micromamba", create).catch((cause: unknown) => {
      const remedy = "Set JAVA_HOME to such a JDK, or install micromamba.";
      throw new Error(`Found no JDK ${releases.join(" or ")}, and could not install one. ${remedy}`, { cause });
    });
  });
  return join(folder, "env/lib/jvm");
}

/** Lists `JAVA_HOME`, the JDK on the PATH and its sibling folders, because package managers install JDKs side by side. */
function installedJavaHomes(): string[] {
  const { JAVA_HOME: configured } = process.env;
  const { stderr } = spawnSync("java", ["-XshowSettings:properties", "-version"], { encoding: "utf8" });
  const onPath = /^\s*java\.home = (.+)$/m.exec(stderr)?.[1];
  const siblings = (home: string) => readdirSync(dirname(home)).map((name) => join(dirname(home), name));
  return [...(configured ? [configured] : []), ...(onPath === undefined ? [] : [onPath, ...siblings(onPath)])];
}

/** Returns NaN if the folder is not a JDK. */
function featureRelease(home: string): number {
  const file = join(home, "release");
  return Number(existsSync(file) ? /^JAVA_VERSION="(\d+)/m.exec(readFileSync(file, "utf8"))?.[1] : undefined);
}
