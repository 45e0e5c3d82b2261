/** Values of properties that Connect's workers and MirrorMaker's connectors don't start with. */
import { wrongClientValue } from "../../../kafka/catalogue/wrongValue.ts";
import { isReference } from "../../../kafka/values/plainSecrets.ts";

/** By the ends of their names: plugins bring keys of their own, which keep to them as well. */
const ENDINGS: readonly (readonly [ending: RegExp, form: RegExp, expected: string])[] = [
  [/\.(?:ms|seconds|bytes)$|^offset\.lag\.max$/, /^[+-]?\d+$/, "a whole number"],
  [/\.enabled?$/, /^(?:true|false)$/i, "true or false"],
];

/** What a key takes where the value is none of it; undefined for one that may do. */
export function wrongConnectValue(key: string, value: string): string | undefined {
  if (isReference(value)) return undefined;
  const [, client, property = ""] = /^(producer|consumer)\.(.+)$/.exec(key) ?? [];
  if (client === "producer" || client === "consumer") return wrongClientValue(client, property, value);
  const row = ENDINGS.find(([ending]) => ending.test(key));
  return row === undefined || row[1].test(value.trim()) ? undefined : row[2];
}
