/**
 * Stores the settings of a stack's previous deployment in its state, so that the next run can compare against them.
 * They are plain values without secrets. The output `appliedShape` lists the same settings, one per line, so that
 * Pulumi's preview shows exactly which settings a change edits.
 */

import { DEFAULT_SETTINGS } from "../../components/defaults.ts";
import { type Settings, settingsFromJsonObject, settingsToJsonObject } from "../../components/settings.ts";
import { shortDigest } from "../../components/shared/digest.ts";
import { memoize } from "../../components/shared/memoize.ts";
import {
  formatSettingPath,
  getAtPath,
  isJsonObject,
  type JsonObject,
  listLeafValues,
  parseSettingPath,
} from "../../components/shared/settings/path.ts";
import { describePemCertificates } from "../../kafka/security/trustStore.ts";
import { redactSecretsInText } from "../../kafka/values/redaction.ts";
import { formatDuration } from "../../kafka/values/units.ts";
import { isDurationPath } from "../settings/durationPaths.ts";
import { redactSettingValue } from "../settings/redactSetting.ts";
import { canBeUnsetWithNull } from "../settings/schemaKeys.ts";

/**
 * The `kubernetes` section is not stored, because it does not describe the platform and differs from machine to
 * machine.
 */
const EXCLUDED_SECTION = "kubernetes";
export type AppliedSettings = Omit<Settings, typeof EXCLUDED_SECTION>;

/**
 * The settings as a map from each setting's path to its value as JSON text. A whole topic counts as one value.
 *
 * The values are text so that they keep the order of their keys. The Pulumi engine sorts the keys of stored objects,
 * and the same settings in a different order would produce different pods.
 */
export type AppliedSettingsByPath = Readonly<Record<string, string>>;

export const flattenAppliedSettings = memoize((settings: AppliedSettings): AppliedSettingsByPath => {
  const { topics, ...others } = settingsToJsonObject(settings);
  const { items, ...topicOptions } = topics as JsonObject;
  const values = [
    ...listLeafValues({ ...others, topics: topicOptions }).filter(([[first]]) => first !== EXCLUDED_SECTION),
    ...Object.entries(items as JsonObject).map(([name, topic]) => [["topics", "items", name], topic] as const),
  ].map(([path, value]) => [formatSettingPath(path), JSON.stringify(value)] as const);
  return Object.fromEntries(values);
});

/** Returns the applied value at a path, or null if it is missing or unreadable. */
export function readAppliedValue(values: AppliedSettingsByPath | undefined, path: string): unknown {
  try {
    return JSON.parse(values?.[path] ?? "null") as unknown;
  } catch {
    return null;
  }
}

/** Formats a changed setting for a plan, for example `kafka.heap: "2g" → "3g"`. */
export const formatSettingChange = (
  path: string,
  before: AppliedSettingsByPath,
  after: AppliedSettingsByPath,
): string => `${path}: ${displaySettingValue(path, before[path])} → ${displaySettingValue(path, after[path])}`;

/** Returns a stored value as JSON with its secrets hidden, as a duration such as `5m`, or as `none`. */
export function displaySettingValue(path: string, value: string | undefined): string {
  if (value === undefined) return "none";
  if (isDurationPath(path) && /^-?\d+$/.test(value)) return formatDuration(Number(value));
  try {
    const shown = redactSettingValue(parseSettingPath(path), JSON.parse(value));
    // PEM text would fill the plan without telling the reader which CA it is.
    const certificates = typeof shown === "string" ? describePemCertificates(shown) : [];
    return JSON.stringify(certificates.length > 0 ? certificates : shown);
  } catch {
    // The value or a certificate in it cannot be parsed, so it is shown as text. Nothing is compared with it.
    return redactSecretsInText(value);
  }
}

/**
 * Formats the settings as sorted `path = JSON value` lines. The format is deliberately not YAML, because Pulumi's
 * preview would print YAML text in full instead of only the changed lines.
 */
export const formatAppliedSettings = (settings: AppliedSettings): string =>
  formatAppliedValues(flattenAppliedSettings(settings));

/** Returns a digest that changes whenever any setting changes. */
export const settingsDigest = (settings: AppliedSettings): string => shortDigest(formatAppliedSettings(settings));

export const formatAppliedValues = (values: AppliedSettingsByPath): string =>
  Object.entries(values)
    .map(([path, value]) => `${path} = ${value}\n`)
    .sort()
    .join("");

/** Matches one `path = value` line. A quoted key or a value may contain any character, including U+2028. */
const LINE = /^((?:[^\s"]|"(?:[^"\\]|\\.)*")+) = (.+)$/s;

/**
 * Parses the `appliedShape` output, which is the only form in which the first two releases stored the settings. A
 * malformed line is kept, so that {@link toAppliedSettings} can reject it.
 */
export function parseAppliedValues(text: string): AppliedSettingsByPath {
  const lines = text.split("\n").filter((line) => line !== "");
  return Object.fromEntries(lines.map((line) => [LINE.exec(line)?.[1] ?? line, LINE.exec(line)?.[2] ?? NO_VALUE]));
}
const NO_VALUE = "";

/**
 * Rebuilds the settings from their stored values.
 * @throws Error that quotes the first line that was not `path = JSON value`
 */
export function toAppliedSettings(values: AppliedSettingsByPath): AppliedSettings {
  const tree: JsonObject = { topics: { items: {} } };
  for (const [path, value] of Object.entries(values)) {
    if (value === NO_VALUE)
      throw new Error(`${JSON.stringify(path)}, which does not have the form "path = JSON value"`);
    setAtPath(tree, parseSettingPath(path), JSON.parse(value) as unknown);
  }
  return settingsFromJsonObject(tree);
}

/**
 * Completes stored values with the settings that a newer release has introduced. Each such setting gets its value from
 * `next`, so that it does not count as a change. The exception is a setting whose default is null, which is added as
 * null. Missing map entries and optional values are not added, because the user omitted them on purpose.
 */
export function addSettingsMissingFromState(
  values: AppliedSettingsByPath,
  next: AppliedSettings,
): AppliedSettingsByPath {
  const before: JsonObject = {};
  for (const [path, value] of Object.entries(values)) setAtPath(before, parseSettingPath(path), value);
  const added = findNewValues(before, settingsToJsonObject(next));
  return {
    ...values,
    ...Object.fromEntries(added.map(([path, value]) => [formatSettingPath(path), JSON.stringify(value)])),
  };
}

type PathValue = readonly [path: readonly string[], value: unknown];

/**
 * Returns the settings in `next` that did not exist yet when `before` was stored, each with the value to fill in.
 * @param before undefined if the whole subtree is new
 */
function findNewValues(
  before: JsonObject | undefined,
  next: JsonObject,
  parentPath: readonly string[] = [],
): readonly PathValue[] {
  return Object.entries(next).flatMap(([key, value]) => {
    const path = [...parentPath, key];
    const previousValue = before !== undefined && Object.hasOwn(before, key) ? before[key] : undefined;
    if (isNeverNew(path) || (previousValue !== undefined && !isJsonObject(previousValue))) return [];
    if (previousValue === undefined) {
      const emptyValue = valueBeforeIntroduction(path);
      if (emptyValue !== undefined) return [[path, emptyValue] as const];
      if (before !== undefined && canBeUnsetWithNull(path)) return [];
      if (getAtPath(DEFAULT_SETTINGS, path) === null) return [[path, null] as const];
      if (!isJsonObject(value) || Object.keys(value).length === 0) return [[path, value] as const];
    }
    return isJsonObject(value) ? findNewValues(previousValue, value, path) : [];
  });
}

/**
 * Returns the neutral value of a setting that only users change. Pods ran with that value before the setting existed,
 * so any other value in `next` is a change.
 */
function valueBeforeIntroduction(path: readonly string[]): object | string | undefined {
  if (path.at(-1) === "jvmOptions") return [];
  if (formatSettingPath(path) === "logging.format") return "text";
  return formatSettingPath(path) === "additions" ? {} : undefined;
}

/**
 * Whether a path that is missing from the stored values must stay missing. This applies to:
 * - the `kubernetes` section, which is never stored
 * - topics, because a missing topic was not declared, and a declared topic is stored whole
 * - additional listeners, broker pools and the controllers' placement, because none of their keys has a default
 * - a user's `team`, because a user from the stack file must not silently become a team's user
 */
const isNeverNew = ([first, second, , fourth, ...below]: readonly string[]): boolean =>
  first === EXCLUDED_SECTION ||
  (first === "topics" && second === "items") ||
  (first === "listeners" && second === "additional") ||
  (first === "kafka" && second === "pools") ||
  (first === "controllers" && (second === "nodeSelector" || second === "tolerations")) ||
  (first === "users" && fourth === "team" && below.length === 0);

/**
 * Rebuilds the settings of a deployed stack from its stored values, and fills in the settings that newer releases have
 * introduced. Returns an Error if the stored values are unreadable.
 */
export function restoreAppliedSettings(values: AppliedSettingsByPath, next: AppliedSettings): AppliedSettings | Error {
  try {
    return toAppliedSettings(addSettingsMissingFromState(values, next));
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error));
  }
}

function setAtPath(tree: JsonObject, path: readonly string[], value: unknown): void {
  const keys = [...path];
  const lastKey = keys.pop() ?? "";
  let parent = tree;
  for (const key of keys) {
    const child = Object.hasOwn(parent, key) ? parent[key] : undefined;
    const next = isJsonObject(child) ? child : {};
    if (next !== child)
      Object.defineProperty(parent, key, { value: next, enumerable: true, configurable: true, writable: true });
    parent = next;
  }
  Object.defineProperty(parent, lastKey, { value, enumerable: true, configurable: true, writable: true });
}
