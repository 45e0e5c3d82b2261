/**
 * Implements the `backup` command, which reads the cluster's metadata, writes it to the bucket and deletes old backups.
 */

import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeError, type RetryOptions, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import type { SchemaRegistryContents } from "../schemas/contents.ts";
import { schemasToBackUp } from "../schemas/toBackUp.ts";
import { formatEntryCounts } from "./diff.ts";
import { type BackupReason, createBackupId, METADATA_KINDS } from "./format.ts";
import { readClusterMetadata } from "./observe.ts";
import { type BackupStore, pruneOldBackups, writeBackup } from "./store.ts";

export interface MetadataBackupOptions {
  readonly reason: BackupReason;
  /** How long backups are kept, in milliseconds. */
  readonly keep: number;
  /** The registry whose schemas are included in the backup. */
  readonly registry: SchemaRegistryContents | undefined;
  readonly retry: RetryOptions;
}

/**
 * Writes a backup and deletes old backups.
 * @throws the last error if the cluster or the bucket does not respond. If only the registry fails, everything else is
 * written before the error is thrown.
 */
export async function backUpMetadata(
  cluster: KafkaClusterClient,
  store: BackupStore,
  { reason, keep, registry, retry }: MetadataBackupOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const time = new Date();
  const { schemas, problem } = await schemasToBackUp(registry, store, retry);
  const { snapshot, clusterId } = await retryUntilDeadline("the cluster's metadata", retry, async () => ({
    clusterId: (await cluster.call("any", "Metadata", [], false, false)).clusterId ?? null,
    snapshot: { ...(await readClusterMetadata(cluster)), schemas },
  }));
  const header = { id: createBackupId(time), taken: time.toISOString(), reason, cluster: clusterId };
  const manifest = await writeBackup(store, snapshot, header);
  const counts = METADATA_KINDS.flatMap((kind) =>
    snapshot[kind] === undefined ? [] : [[kind, snapshot[kind].length]],
  );
  const sizes = formatEntryCounts(Object.fromEntries(counts) as Record<string, number>);
  const pruned = await pruneOldBackups(store, keep, Date.now());
  const prunedText = pruned.length > 0 ? `; ${pluralize(pruned.length, "old backup")} deleted` : "";
  out.line(`backup ${header.id} is in ${store.bucket.name}/${store.prefix}: ${sizes}${prunedText}`);
  out.document({ outcome: "written", manifest, pruned });
  if (problem !== undefined)
    throw new Error(`backup ${header.id} has no schemas: ${describeError(problem)}`, { cause: problem });
  return AGENT_EXIT_CODES.ok;
}
