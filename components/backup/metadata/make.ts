/** The role `backup`: reads the cluster, writes what it holds, and deletes backups that are old. */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { explain, type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { count } from "../../../kafka/values/words.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import type { RegistryContents } from "../schemas/contents.ts";
import { schemasToBackUp } from "../schemas/toBackUp.ts";
import { contents } from "./diff.ts";
import { KINDS, newId, type Reason } from "./format.ts";
import { readCluster } from "./observe.ts";
import { prune, type Store, writeBackup } from "./store.ts";

export interface BackupOptions {
  readonly reason: Reason;
  /** How old a backup may become, in milliseconds. */
  readonly keep: number;
  /** Whose schemas belong to it. */
  readonly registry: RegistryContents | undefined;
  readonly retry: RetryOptions;
}

/** @throws the last error where cluster or bucket give no answer; where the registry gives none, once all else is written */
export async function backup(
  cluster: Cluster,
  store: Store,
  { reason, keep, registry, retry }: BackupOptions,
  out: Output,
): Promise<ExitCode> {
  const time = new Date();
  const { schemas, problem } = await schemasToBackUp(registry, store, retry);
  const { snapshot, clusterId } = await retryUntil("what the cluster holds", retry, async () => ({
    clusterId: (await cluster.call("any", "Metadata", [], false, false)).clusterId ?? null,
    snapshot: { ...(await readCluster(cluster)), schemas },
  }));
  const about = { id: newId(time), taken: time.toISOString(), reason, cluster: clusterId };
  const manifest = await writeBackup(store, snapshot, about);
  const counts = KINDS.flatMap((kind) => (snapshot[kind] === undefined ? [] : [[kind, snapshot[kind].length]]));
  const sizes = contents(Object.fromEntries(counts) as Record<string, number>);
  const pruned = await prune(store, keep, Date.now());
  const gone = pruned.length > 0 ? `; ${count(pruned.length, "older one")} deleted` : "";
  out.line(`backup ${about.id} is in ${store.bucket.name}/${store.prefix}: ${sizes}${gone}`);
  out.document({ outcome: "written", manifest, pruned });
  if (problem !== undefined)
    throw new Error(`backup ${about.id} has no schemas: ${explain(problem)}`, { cause: problem });
  return EXIT.ok;
}
