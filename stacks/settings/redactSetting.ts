/** Prepares the value of a valid setting for display. */

import { isJsonObject } from "../../components/shared/settings/path.ts";
import { redactSecrets } from "../../kafka/values/redaction.ts";
import { isMapEntryPath } from "./schemaKeys.ts";

/**
 * Hides secrets in a setting's value. Keys of the schema, such as `backup.secret`, hold at most the name of a Secret,
 * but entries of free-form maps, such as a connector's config, may hold anything.
 */
export const redactSettingValue = (path: readonly string[], value: unknown): unknown =>
  // Only the key of a scalar entry indicates a secret, because a topic may be named "token".
  redactSecrets(value, isMapEntryPath(path) && !isJsonObject(value) ? path.at(-1) : "");
