/**
 * Schemas of a backup come into a registry that has none yet, so that they keep the ids by which records name them. The registry's
 * mode says meanwhile that it is not done, whatever cuts it short.
 */

import { type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import type { SchemaEntry } from "../metadata/format.ts";
import { changedIds, changedText } from "./compare.ts";
import type { RegistryContents } from "./contents.ts";

/** How to go on where a registry has other schemas under these ids. */
export const BEGIN_ANEW =
  'docs/backup.md says under "Schema ids changed after a restore" how the registry begins anew with those of the backup';

/** @throws TransientError while somebody brings schemas in: what there is then is not all */
export async function allSchemas(registry: RegistryContents, retry: RetryOptions): Promise<SchemaEntry[]> {
  return retryUntil("the schema registry", retry, async () => {
    if (await registry.isBegun()) throw new TransientError("schemas are being brought in");
    return registry.read();
  });
}

/** What schemas that come back could contradict; what a try that was cut short has left is to come back itself. */
export const standing = async (registry: RegistryContents): Promise<SchemaEntry[]> =>
  (await registry.isBegun()) ? [] : registry.read();

/** @throws Error that names what did not come with its id */
export async function bringBack(
  registry: RegistryContents,
  entries: readonly SchemaEntry[],
  retry: RetryOptions,
): Promise<void> {
  await retryUntil("the schema registry", retry, () => registry.begin());
  // An answer that is lost does not end what the registry does.
  await registry.bringIn(entries).catch((error: unknown) => {
    if (!(error instanceof TransientError)) throw error;
    retry.say(error.message);
  });
  await retryUntil("the schemas to be there", retry, async () => {
    const [first, ...others] = changedIds(entries, await registry.read());
    if (first === undefined) return;
    const rest = others.length === 0 ? "" : `, and ${others.length} more`;
    throw new TransientError(`not all schemas of the backup came: ${changedText(first)}${rest}; ${BEGIN_ANEW}`);
  });
  await retryUntil("the schema registry", retry, () => registry.end());
}
