/**
 * The entry point of the package kafka-platform-embedded, which builds and runs the embedded cluster and engine. It is
 * a separate package so that users who have a cluster need not install it. See ./embeddedPackage.ts.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { buildGoBinaries, goBinariesFolder } from "./build/go.ts";
import { type ProgressCallback, withCacheLock } from "./cache.ts";
import { findExecutable } from "./host.ts";

export { buildGoBinaries, goBinariesFolder } from "./build/go.ts";
export { CLUSTER_PROCESS_NAMES } from "./cluster/controlPlane.ts";
export { destroyEmbeddedCluster } from "./cluster/down.ts";
export { processLogFile } from "./cluster/processes.ts";
export { readEmbeddedClusterStatus } from "./cluster/status.ts";
export { clusterStartupSteps } from "./cluster/up.ts";

/** The folder with replacements for the providers that have no Go module. */
export const STAND_IN_PROVIDERS_FOLDER = join(import.meta.dirname, "providers/bin");

/** Returns the path of the user's `kubectl` or, if there is none, of the `kubectl` that is built with the cluster. */
export const findKubectl = (cache: string): string =>
  findExecutable("kubectl") ?? join(goBinariesFolder(cache, "kubectl"), "kubectl");

/** Returns the path of `kubectl`, and builds it first if it does not exist. */
export async function ensureKubectl(cache: string, progress: ProgressCallback): Promise<string> {
  const path = findKubectl(cache);
  if (!existsSync(path)) await withCacheLock(cache, progress, () => buildGoBinaries(cache, "kubectl", progress));
  return path;
}
