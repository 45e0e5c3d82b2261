/** The value of a setting that was accepted, as people are shown it. */

import { isTree } from "../../components/shared/settings/path.ts";
import { withoutSecrets } from "../../kafka/values/plainSecrets.ts";
import { isEntry } from "./schemaKeys.ts";

/** Keys of the schema name Secrets at most, as `backup.secret` does; entries of free maps, such as a connector's config, may be any. */
export const shownSetting = (path: readonly string[], value: unknown): unknown =>
  // A topic may be called token.
  withoutSecrets(value, isEntry(path) && !isTree(value) ? path.at(-1) : "");
