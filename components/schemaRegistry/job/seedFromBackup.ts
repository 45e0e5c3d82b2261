/**
 * Restores the schemas of the newest backup that has any, before a new registry registers anything. Records refer to
 * their schema only by id, and a registry that starts counting again would give those ids to other schemas.
 */

import { describeError, type RetryOptions, retryUntilDeadline, TransientError } from "../../../kafka/client/retry.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { type BackupStore, findNewestBackupSchemas } from "../../backup/job/metadata/store.ts";
import type { SchemaRegistryContents } from "../../backup/job/schemas/contents.ts";
import {
  importSchemasWithIds,
  REGISTRY_RESET_HINT,
  readSchemasIgnoringPartialImport,
} from "../../backup/job/schemas/restore.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";

/**
 * Imports the backed-up schemas if the registry is empty.
 * @throws Error if backed-up schemas may exist but cannot be read
 */
export async function seedRegistryFromBackup(
  registry: SchemaRegistryContents,
  open: () => Promise<BackupStore>,
  retry: RetryOptions,
  out: Reporter,
): Promise<void> {
  const existing = await retryUntilDeadline("the schema registry", retry, () =>
    readSchemasIgnoringPartialImport(registry),
  );
  if (existing.length > 0) return;
  let store: BackupStore;
  try {
    store = await open();
  } catch (error) {
    // Fail after a transient error, because credentials may exist after all. Also fail after an interrupted import,
    // because some schemas are already there.
    const isTransient = error instanceof TransientError;
    if (isTransient || (await retryUntilDeadline("the schema registry", retry, () => registry.isBegun()))) throw error;
    // This is normal in the very first deployment, which creates the credentials later.
    out.error(`schemas get new ids, because no backup can be read: ${describeError(error)}`);
    out.error(`if you plan to restore the records of a lost cluster, ${REGISTRY_RESET_HINT}`);
    return;
  }
  try {
    const found = await findNewestBackupSchemas(store);
    if (found === undefined) {
      out.line("the registry is new, and no backup has schemas");
      return;
    }
    await importSchemasWithIds(registry, found.schemas, retry);
    out.line(
      `restored ${pluralize(found.schemas.length, "subject")} from backup ${found.id} to the new registry, with their original ids`,
    );
  } catch (error) {
    if (error instanceof Error && error.message.includes("NoSuchBucket")) {
      out.line("the registry is new, and the backup bucket does not exist yet");
      return;
    }
    throw new Error(
      `the new registry could not restore its schemas from a backup, which it needs because records refer to schemas by id: ${describeError(error)}. Fix the cause and deploy again, or set backup.enabled=false to start with an empty registry`,
      { cause: error },
    );
  }
}
