/**
 * Implements the read-only backup commands, which list the backups, show a backup's contents, and compare a backup with
 * the cluster.
 */

import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { type RetryOptions, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import type { SchemaRegistryContents } from "../schemas/contents.ts";
import { readAllSchemas } from "../schemas/restore.ts";
import { diffSnapshots, formatEntryCounts } from "./diff.ts";
import {
  type BackupManifest,
  METADATA_KINDS,
  type MetadataKind,
  type MetadataSnapshot,
  PREVIOUS_CLUSTER_SUFFIX,
} from "./format.ts";
import { readClusterMetadata } from "./observe.ts";
import { type BackupStore, isBackupOfPreviousCluster, listBackupIds, readBackup, readBackupManifest } from "./store.ts";

const REASON_LABELS: Readonly<Record<BackupManifest["reason"], string>> = {
  schedule: "by schedule",
  change: "before a change",
  hand: "by hand",
};

const formatSummary = ({ id, reason, files }: BackupManifest): string => {
  const counts = Object.entries(files).map(([file, { entries }]) => [file.replace(/\.jsonl$/, ""), entries]);
  return `${id}  ${REASON_LABELS[reason]}: ${formatEntryCounts(Object.fromEntries(counts) as Record<string, number>)}`;
};

export interface ListedBackup extends BackupManifest {
  /** Whether the next newer backup is of a cluster that replaced this backup's cluster. */
  readonly isFromPreviousCluster: boolean;
}

export async function printBackupList(store: BackupStore, out: Reporter): Promise<AgentExitCode> {
  out.document(await printBackupLines(store, out));
  return AGENT_EXIT_CODES.ok;
}

/** Prints one line per backup, and returns the backups with the newest first. */
export async function printBackupLines(store: BackupStore, out: Reporter): Promise<ListedBackup[]> {
  const listed: ListedBackup[] = [];
  const manifests: BackupManifest[] = [];
  for (const id of await listBackupIds(store)) manifests.push(await readBackupManifest(store, id));
  for (const [index, manifest] of manifests.entries()) {
    const newer = manifests[index - 1];
    const isFromPreviousCluster = newer !== undefined && (await isBackupOfPreviousCluster(store, manifest, newer));
    out.line(`${formatSummary(manifest)}${isFromPreviousCluster ? PREVIOUS_CLUSTER_SUFFIX : ""}`);
    listed.push({ ...manifest, isFromPreviousCluster });
  }
  if (manifests.length === 0) out.line(`no backup in ${store.bucket.name}/${store.prefix}`);
  return listed;
}

/**
 * Reads a backup.
 * @param id a backup id, or `latest`
 * @throws Error that says what is missing or damaged
 */
export async function readBackupOrLatest(
  store: BackupStore,
  id: string,
): Promise<{ manifest: BackupManifest; snapshot: MetadataSnapshot }> {
  const all = await listBackupIds(store);
  const found = id === "latest" ? all[0] : all.find((candidate) => candidate === id);
  if (found !== undefined) return await readBackup(store, found);
  const known = all.length === 0 ? "there is none" : `expected one of ${all.slice(0, 5).join(", ")} …`;
  throw new Error(`found no backup ${id} in ${store.bucket.name}/${store.prefix}: ${known}`);
}

/** Prints every entry as it is stored in the files. The backup is verified before anything is printed. */
export async function printBackup(
  store: BackupStore,
  id: string,
  only: ReadonlySet<MetadataKind>,
  out: Reporter,
): Promise<AgentExitCode> {
  const { manifest, snapshot } = await readBackupOrLatest(store, id);
  out.line(formatSummary(manifest));
  for (const kind of METADATA_KINDS.filter((candidate) => only.has(candidate)))
    for (const entry of snapshot[kind] ?? []) out.line(`${kind}  ${JSON.stringify(entry)}`);
  const selected = Object.entries(snapshot).filter(([kind]) => only.has(kind as MetadataKind));
  out.document({ manifest, snapshot: Object.fromEntries(selected) });
  return AGENT_EXIT_CODES.ok;
}

export interface BackupDiffOptions {
  readonly only: ReadonlySet<MetadataKind>;
  readonly registry: SchemaRegistryContents | undefined;
  readonly retry: RetryOptions;
}

export async function printBackupDiff(
  cluster: KafkaClusterClient,
  { manifest: { id }, snapshot }: { readonly manifest: BackupManifest; readonly snapshot: MetadataSnapshot },
  { only, registry, retry }: BackupDiffOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const schemas =
    registry && snapshot.schemas && only.has("schemas") ? await readAllSchemas(registry, retry) : undefined;
  const now = await retryUntilDeadline("the cluster's metadata", retry, () => readClusterMetadata(cluster));
  // A backup without schemas says nothing about the schemas that exist now, so do not compare them.
  const compared = METADATA_KINDS.filter((kind) => only.has(kind) && (kind !== "schemas" || schemas !== undefined));
  const comparedKindsOnly = (whole: MetadataSnapshot) =>
    Object.fromEntries(
      METADATA_KINDS.map((kind) => [kind, compared.includes(kind) ? whole[kind] : []]),
    ) as unknown as MetadataSnapshot;
  const lines = diffSnapshots(comparedKindsOnly(snapshot), comparedKindsOnly({ ...now, schemas }));
  for (const line of lines) out.line(line);
  out.line(lines.length === 0 ? `no difference from ${id}` : `${pluralize(lines.length, "difference")} from ${id}`);
  out.document({ id, differences: lines });
  return lines.length === 0 ? AGENT_EXIT_CODES.ok : AGENT_EXIT_CODES.drift;
}
