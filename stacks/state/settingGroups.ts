/**
 * Stores a large map of settings as several small maps. Pulumi 3.280 copies a map once for each of its keys whenever it
 * reports a resource, so the cost of a single map grows with the square of the number of topics.
 *
 * A list would avoid that too, but `pulumi preview --diff` compares lists by position, and one new topic would change
 * every later entry. In a text, Pulumi would redact any path that contains the value of a secret.
 */
import { shortDigest } from "../../components/shared/digest.ts";
import type { AppliedSettingsByPath } from "./appliedSettings.ts";

/** Smaller maps keep the format of release 0.6.0, which is easier to read in a diff. */
const MAX_UNGROUPED_SETTINGS = 1_000;

/** Either the settings by path, or groups of them by the first two digits of each path's digest. */
export type StoredSettings = AppliedSettingsByPath | Readonly<Record<string, AppliedSettingsByPath>>;

export function groupSettings(values: AppliedSettingsByPath): StoredSettings {
  const entries = Object.entries(values);
  if (entries.length <= MAX_UNGROUPED_SETTINGS) return values;
  const groups = Map.groupBy(entries, ([path]) => shortDigest(path).slice(0, 2));
  return Object.fromEntries([...groups].map(([key, members]) => [key, Object.fromEntries(members)]));
}

/** Reverses {@link groupSettings}. Grouped paths are sorted, as the engine sorts the keys of a single map. */
export function ungroupSettings(stored: StoredSettings): AppliedSettingsByPath {
  if (isUngrouped(stored)) return stored;
  const entries = Object.values(stored).flatMap((group) => Object.entries(group));
  return Object.fromEntries(entries.sort(([first], [second]) => (first < second ? -1 : 1)));
}

const isUngrouped = (stored: StoredSettings): stored is AppliedSettingsByPath =>
  Object.values(stored).every((value) => typeof value === "string");
