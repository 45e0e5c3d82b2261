/**
 * Imports a backup's schemas into an empty registry, so that they keep the ids that records refer to. The registry's
 * mode marks the import as unfinished until it completes, even if it is interrupted.
 */

import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";
import type { SubjectBackupEntry } from "../metadata/format.ts";
import { findChangedSchemaIds, formatChangedSchemaId } from "./compare.ts";
import type { SchemaRegistryContents } from "./contents.ts";

/** The advice for a registry that has different schemas under the backup's ids. */
export const REGISTRY_RESET_HINT =
  'to reset the registry to the backup, see "Schema ids changed after a restore" in docs/backup.md';

/**
 * Reads every schema in the registry.
 * @throws TransientError while an import is in progress, because the contents are incomplete until it ends
 */
export async function readAllSchemas(
  registry: SchemaRegistryContents,
  retry: RetryOptions,
): Promise<SubjectBackupEntry[]> {
  return retryUntilDeadline("the schema registry", retry, async () => {
    if (await registry.isBegun()) throw new TransientError("an import of schemas is in progress");
    return registry.read();
  });
}

/**
 * Returns the schemas that a restore could conflict with. The leftovers of an interrupted import do not count, because
 * they will be imported again.
 */
export const readSchemasIgnoringPartialImport = async (
  registry: SchemaRegistryContents,
): Promise<SubjectBackupEntry[]> => ((await registry.isBegun()) ? [] : registry.read());

/**
 * Imports the schemas and waits until each has its original id.
 * @throws Error that names a schema that was not imported with its id
 */
export async function importSchemasWithIds(
  registry: SchemaRegistryContents,
  entries: readonly SubjectBackupEntry[],
  retry: RetryOptions,
): Promise<void> {
  await retryUntilDeadline("the schema registry", retry, () => registry.begin());
  // The registry continues the import even if its response is lost.
  await registry.bringIn(entries).catch((error: unknown) => {
    if (!(error instanceof TransientError)) throw error;
    retry.say(error.message);
  });
  await retryUntilDeadline("the imported schemas", retry, async () => {
    const [first, ...others] = findChangedSchemaIds(entries, await registry.read());
    if (first === undefined) return;
    const rest = others.length === 0 ? "" : `, and ${others.length} more`;
    throw new TransientError(
      `some schemas of the backup were not imported: ${formatChangedSchemaId(first)}${rest}; ${REGISTRY_RESET_HINT}`,
    );
  });
  await retryUntilDeadline("the schema registry", retry, () => registry.end());
}
