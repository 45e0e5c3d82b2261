/** Prepares the value of a valid setting for display. */

import { isJsonObject } from "../../components/shared/settings/path.ts";
import { redactSecrets } from "../../kafka/values/redaction.ts";
import { isMapEntryPath } from "./schemaKeys.ts";

/**
 * Hides secrets in a setting's value. A key such as `password` marks its value as secret only in a free-form map, such
 * as a connector's config. Keys that the schema defines, such as `backup.secret`, hold at most the name of a Secret.
 */
export const redactSettingValue = (path: readonly string[], value: unknown): unknown =>
  // Pass the key as a hint only if its value is not a mapping. Otherwise a topic named "token" would be hidden.
  redactSecrets(value, isMapEntryPath(path) && !isJsonObject(value) ? path.at(-1) : "");
