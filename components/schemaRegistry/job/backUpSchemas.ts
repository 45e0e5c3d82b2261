/**
 * Makes a backup right after schemas are registered, because otherwise their ids would be in no backup until the next
 * scheduled one.
 */

import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeError } from "../../../kafka/client/retry.ts";
import { backUpMetadata } from "../../backup/job/metadata/backUp.ts";
import type { BackupStore } from "../../backup/job/metadata/store.ts";
import type { SchemaRegistryContents } from "../../backup/job/schemas/contents.ts";
import type { AgentExitCode } from "../../shared/runtime/exit.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";

const BACKUP_TIMEOUT_MS = 60_000;

/** Makes the backup. A failure is only reported, because the schemas are registered either way. */
export async function backUpAfterRegistration(
  registry: SchemaRegistryContents,
  open: () => Promise<BackupStore>,
  connected: (body: (cluster: KafkaClusterClient) => Promise<AgentExitCode>) => Promise<AgentExitCode>,
  out: Reporter,
): Promise<void> {
  try {
    const store = await open();
    const retry = { deadline: Date.now() + BACKUP_TIMEOUT_MS, say: out.progress };
    const options = { reason: "change", keep: Number.POSITIVE_INFINITY, registry, retry } as const;
    await connected((cluster) => backUpMetadata(cluster, store, options, { ...out, document: () => undefined }));
  } catch (error) {
    out.line(`the new schema ids are not backed up until the next scheduled backup: ${describeError(error)}`);
  }
}
