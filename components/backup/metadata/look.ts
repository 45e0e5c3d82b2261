/** The roles that only look: which backups there are, what one holds, and how the cluster differs from it. */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { count } from "../../../kafka/values/words.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { allSchemas } from "../schemas/bringBack.ts";
import type { RegistryContents } from "../schemas/contents.ts";
import { contents, differences } from "./diff.ts";
import { FORMER_CLUSTER, KINDS, type Kind, type Manifest, type Snapshot } from "./format.ts";
import { readCluster } from "./observe.ts";
import { isOfFormerCluster, listBackups, readBackup, readBackupManifest, type Store } from "./store.ts";

const REASON: Readonly<Record<Manifest["reason"], string>> = {
  schedule: "by schedule",
  change: "before a change",
  hand: "by hand",
};

const about = ({ id, reason, files }: Manifest): string => {
  const counts = Object.entries(files).map(([file, { entries }]) => [file.replace(/\.jsonl$/, ""), entries]);
  return `${id}  ${REASON[reason]}: ${contents(Object.fromEntries(counts) as Record<string, number>)}`;
};

export async function list(store: Store, out: Output): Promise<ExitCode> {
  const manifests: Manifest[] = [];
  for (const id of await listBackups(store)) manifests.push(await readBackupManifest(store, id));
  for (const [index, manifest] of manifests.entries()) {
    const newer = manifests[index - 1];
    const isFormer = newer !== undefined && (await isOfFormerCluster(store, manifest, newer));
    out.line(`${about(manifest)}${isFormer ? FORMER_CLUSTER : ""}`);
  }
  if (manifests.length === 0) out.line(`no backup in ${store.bucket.name}/${store.prefix}`);
  out.document(manifests);
  return EXIT.ok;
}

/**
 * @param id of a backup, or `latest`
 * @throws Error that says what is missing or damaged
 */
export async function open(store: Store, id: string): Promise<{ manifest: Manifest; snapshot: Snapshot }> {
  const all = await listBackups(store);
  const found = id === "latest" ? all[0] : all.find((one) => one === id);
  if (found !== undefined) return await readBackup(store, found);
  const known = all.length === 0 ? "there is none" : `expected one of ${all.slice(0, 5).join(", ")} …`;
  throw new Error(`found no backup ${id} in ${store.bucket.name}/${store.prefix}: ${known}`);
}

/** Prints every entry, as the files have them; whatever is printed was found whole. */
export async function show(store: Store, id: string, only: ReadonlySet<Kind>, out: Output): Promise<ExitCode> {
  const { manifest, snapshot } = await open(store, id);
  out.line(about(manifest));
  for (const kind of KINDS.filter((one) => only.has(one)))
    for (const entry of snapshot[kind] ?? []) out.line(`${kind}  ${JSON.stringify(entry)}`);
  out.document({ manifest, snapshot });
  return EXIT.ok;
}

export interface DiffOptions {
  readonly only: ReadonlySet<Kind>;
  readonly registry: RegistryContents | undefined;
  readonly retry: RetryOptions;
}

export async function diff(
  cluster: Cluster,
  { manifest: { id }, snapshot }: { readonly manifest: Manifest; readonly snapshot: Snapshot },
  { only, registry, retry }: DiffOptions,
  out: Output,
): Promise<ExitCode> {
  const schemas = registry && snapshot.schemas && only.has("schemas") ? await allSchemas(registry, retry) : undefined;
  const now = await retryUntil("what the cluster holds", retry, () => readCluster(cluster));
  // A backup without schemas says nothing of those that are there.
  const compared = KINDS.filter((kind) => only.has(kind) && (kind !== "schemas" || schemas !== undefined));
  const part = (whole: Snapshot) =>
    Object.fromEntries(KINDS.map((kind) => [kind, compared.includes(kind) ? whole[kind] : []])) as unknown as Snapshot;
  const lines = differences(part(snapshot), part({ ...now, schemas }));
  for (const line of lines) out.line(line);
  out.line(lines.length === 0 ? `no difference from ${id}` : `${count(lines.length, "difference")} from ${id}`);
  out.document({ id, differences: lines });
  return lines.length === 0 ? EXIT.ok : EXIT.drift;
}
