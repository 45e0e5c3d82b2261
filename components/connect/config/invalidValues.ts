/** Detects property values that would stop Connect workers or MirrorMaker connectors from starting. */
import { validateClientConfigValue } from "../../../kafka/catalogue/validateValue.ts";
import { isConfigProviderReference } from "../../../kafka/values/redaction.ts";

/** Keys are matched by their suffix, because plugins add their own keys that follow the same conventions. */
const FORMATS_BY_KEY_SUFFIX: readonly (readonly [ending: RegExp, form: RegExp, expected: string])[] = [
  [/\.(?:ms|seconds|bytes)$|^offset\.lag\.max$/, /^[+-]?\d+$/, "a whole number"],
  [/\.enabled?$/, /^(?:true|false)$/i, "true or false"],
];

/** Returns what the key expects if the value is invalid, or undefined if the value may be valid. */
export function checkConnectPropertyValue(key: string, value: string): string | undefined {
  if (isConfigProviderReference(value)) return undefined;
  const [, client, property = ""] = /^(producer|consumer)\.(?:override\.)?(.+)$/.exec(key) ?? [];
  if (client === "producer" || client === "consumer") return validateClientConfigValue(client, property, value);
  const row = FORMATS_BY_KEY_SUFFIX.find(([ending]) => ending.test(key));
  return row === undefined || row[1].test(value.trim()) ? undefined : row[2];
}
