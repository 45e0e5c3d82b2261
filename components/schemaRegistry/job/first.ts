/**
 * Before a new registry registers anything: the schemas of the newest backup that has some come back. Records name their schema by its
 * id alone, and a registry that counts anew gives these ids to others.
 */

import { explain, type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { count } from "../../../kafka/values/words.ts";
import { newestSchemas, type Store } from "../../backup/metadata/store.ts";
import { BEGIN_ANEW, bringBack, standing } from "../../backup/schemas/bringBack.ts";
import type { RegistryContents } from "../../backup/schemas/contents.ts";
import type { Output } from "../../shared/runtime/output.ts";

/** @throws Error where there may be such schemas, and they can't be had */
export async function beginWithBackup(
  registry: RegistryContents,
  open: () => Promise<Store>,
  retry: RetryOptions,
  out: Output,
): Promise<void> {
  const there = await retryUntil("the schema registry", retry, () => standing(registry));
  if (there.length > 0) return;
  let store: Store;
  try {
    store = await open();
  } catch (error) {
    // Who gives no answer may have keys all the same; and where a try was cut short, some schemas are there already.
    const isOpen = error instanceof TransientError;
    if (isOpen || (await retryUntil("the schema registry", retry, () => registry.isBegun()))) throw error;
    // So it is at the first `up` of all, where the keys come later.
    out.error(`schemas get new ids, as no backup can be read: ${explain(error)}`);
    out.error(`where records of a lost cluster are to come back, ${BEGIN_ANEW}`);
    return;
  }
  try {
    const found = await newestSchemas(store);
    if (found === undefined) {
      out.line("the registry is new, and no backup has schemas");
      return;
    }
    await bringBack(registry, found.schemas, retry);
    out.line(`the registry begins with ${count(found.schemas.length, "subject")} of backup ${found.id}, by their ids`);
  } catch (error) {
    if (error instanceof Error && error.message.includes("NoSuchBucket")) {
      out.line("the registry is new, and so is the bucket of its backups");
      return;
    }
    throw new Error(
      `the registry is new, and begins with the schemas of a backup, or records could not be read by their ids: ${explain(error)}. Put that right and run \`up\` again; with backup.enabled=false it begins without them`,
      { cause: error },
    );
  }
}
