import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { LocalSetupError } from "../errors.ts";
import { CLUSTER_RUNTIME_FOLDER, type EmbeddedClusterPaths } from "../layout.ts";

const ownerFile = join(CLUSTER_RUNTIME_FOLDER, "owner");

/**
 * Reserves the machine's addresses and sockets for this cluster, because only one embedded cluster can run at a time.
 * @throws LocalSetupError if a cluster in another cache folder has reserved them
 */
export function claimHostForCluster(paths: EmbeddedClusterPaths): void {
  assertNoOtherEmbeddedCluster(paths);
  mkdirSync(CLUSTER_RUNTIME_FOLDER, { recursive: true });
  writeFileSync(ownerFile, paths.root);
}

/**
 * Throws if another cluster has called {@link claimHostForCluster}. The claim of a cluster whose files have been
 * deleted is ignored.
 */
export function assertNoOtherEmbeddedCluster(paths: EmbeddedClusterPaths): void {
  const owner = existsSync(ownerFile) ? readFileSync(ownerFile, "utf8") : paths.root;
  if (owner === paths.root || !existsSync(owner)) return;
  throw new LocalSetupError(
    `Another local cluster, in ${owner}, is already using this machine's addresses.\nUse that cluster, or delete it with \`KAFKA_PLATFORM_CACHE=${dirname(owner)} ${commandLine("local down")}\`.`,
  );
}
