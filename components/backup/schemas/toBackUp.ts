/** The schemas that belong into a backup: none that contradict those of the backups before, which the registry may yet begin with. */

import type { RetryOptions } from "../../../kafka/client/retry.ts";
import type { SchemaEntry } from "../metadata/format.ts";
import { newestSchemas, type Store } from "../metadata/store.ts";
import { allSchemas, BEGIN_ANEW } from "./bringBack.ts";
import { changedIds, changedText } from "./compare.ts";
import type { RegistryContents } from "./contents.ts";

/** Of the time that there is, what a registry that gives no answer may take. */
const SHARE = 1 / 3;

/** @returns why there are none, where there is a registry */
export async function schemasToBackUp(
  registry: RegistryContents | undefined,
  store: Store,
  { deadline, say }: RetryOptions,
): Promise<{ readonly schemas?: readonly SchemaEntry[]; readonly problem?: unknown }> {
  if (registry === undefined) return {};
  const now = Date.now();
  try {
    const schemas = await allSchemas(registry, { deadline: now + (deadline - now) * SHARE, say });
    const before = (await newestSchemas(store))?.schemas ?? [];
    // One that was deleted for good is no contradiction.
    const other = changedIds(before, schemas).find(({ is }) => is !== undefined);
    if (other === undefined) return { schemas };
    return { problem: new Error(`${changedText(other)}, so that older records could not be read; ${BEGIN_ANEW}`) };
  } catch (problem) {
    return { problem };
  }
}
