/**
 * Chooses the schemas for a backup. They are left out if they conflict with the schemas of earlier backups, because the
 * registry may still have to be restored from those.
 */

import type { RetryOptions } from "../../../../kafka/client/retry.ts";
import type { SubjectBackupEntry } from "../metadata/format.ts";
import { type BackupStore, findNewestBackupSchemas } from "../metadata/store.ts";
import { findChangedSchemaIds, formatChangedSchemaId } from "./compare.ts";
import type { SchemaRegistryContents } from "./contents.ts";
import { REGISTRY_RESET_HINT, readAllSchemas } from "./restore.ts";

/** The share of the remaining time that an unresponsive registry may use up. */
const REGISTRY_TIME_SHARE = 1 / 3;

/**
 * Returns the registry's schemas, or the problem that prevents backing them up. Returns neither if there is no
 * registry.
 */
export async function schemasToBackUp(
  registry: SchemaRegistryContents | undefined,
  store: BackupStore,
  { deadline, say }: RetryOptions,
): Promise<{ readonly schemas?: readonly SubjectBackupEntry[]; readonly problem?: unknown }> {
  if (registry === undefined) return {};
  const now = Date.now();
  try {
    const schemas = await readAllSchemas(registry, { deadline: now + (deadline - now) * REGISTRY_TIME_SHARE, say });
    const before = (await findNewestBackupSchemas(store))?.schemas ?? [];
    // A schema that was permanently deleted is not a conflict.
    const conflict = findChangedSchemaIds(before, schemas).find(({ is }) => is !== undefined);
    if (conflict === undefined) return { schemas };
    return {
      problem: new Error(
        `${formatChangedSchemaId(conflict)}, so consumers cannot read older records; ${REGISTRY_RESET_HINT}`,
      ),
    };
  } catch (problem) {
    return { problem };
  }
}
