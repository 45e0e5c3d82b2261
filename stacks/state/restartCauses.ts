/** Works out which of the changed settings give a pod set a new template. */

import { parseSettingPath } from "../../components/shared/settings/path.ts";
import { type AppliedSettingsByPath, formatSettingChange, toAppliedSettings } from "./appliedSettings.ts";
import { findPodSet, type LabelledPodSet } from "./pools/podSetLabels.ts";

const SECTIONS_WITHOUT_PODS: readonly string[] = ["topics", "users", "allowUnsafe", "unattended", "allowDataLoss"];

/** The stored values of an empty map and of a disabled section. */
const PLACEHOLDERS: readonly string[] = ["{}", "null"];

/** Returns a pod set for unvalidated settings, or undefined if no template can be built from them. */
export function tryFindPodSet(values: AppliedSettingsByPath, label: string): LabelledPodSet | undefined {
  try {
    return findPodSet(toAppliedSettings(values), label);
  } catch {
    return undefined;
  }
}

export const podTemplateDigest = (values: AppliedSettingsByPath, label: string): string | undefined =>
  tryFindPodSet(values, label)?.digest;

/** Returns the paths of the changed settings that may affect brokers, controllers or ZooKeeper. */
export const listChangedNodeSettings = (before: AppliedSettingsByPath, after: AppliedSettingsByPath): string[] =>
  Object.keys({ ...before, ...after })
    .filter((path) => before[path] !== after[path] && !SECTIONS_WITHOUT_PODS.includes(parseSettingPath(path)[0] ?? ""))
    .sort();

/** Returns the settings `after`, with the values from `before` at the given paths. */
export function revertPaths(
  before: AppliedSettingsByPath,
  after: AppliedSettingsByPath,
  paths: readonly string[],
): AppliedSettingsByPath {
  const mixed = { ...after, ...Object.fromEntries(paths.map((path) => [path, before[path]])) };
  const entries = Object.entries(mixed).filter((entry): entry is [string, string] => entry[1] !== undefined);
  const hasEntries = (path: string): boolean =>
    entries.some(([other]) => other.startsWith(`${path}.`) || other.startsWith(`${path}[`));
  return Object.fromEntries(entries.filter(([path, value]) => !(PLACEHOLDERS.includes(value) && hasEntries(path))));
}

/** Whether the image changes only because it follows `kafka.version`, which is the setting that the user knows. */
function isImageOfNewVersion(before: AppliedSettingsByPath, after: AppliedSettingsByPath): boolean {
  // Both values are JSON strings, so the version's closing quote anchors it at the end of the image.
  const withoutVersion = (values: AppliedSettingsByPath): string | undefined =>
    values["kafka.image"]?.replace(`:${values["kafka.version"]?.slice(1)}`, "");
  return before["kafka.version"] !== after["kafka.version"] && withoutVersion(before) === withoutVersion(after);
}

/**
 * Returns the setting changes that restart the pod set with this label, each as `setting: old → new`. A change is ruled
 * out if reverting it leaves the new pod template the same. Whole sections are reverted before single keys, because some
 * keys only make sense together.
 */
export function findRestartCauses(
  before: AppliedSettingsByPath,
  after: AppliedSettingsByPath,
  label: string,
): string[] {
  const digest = podTemplateDigest(after, label);
  const changed = listChangedNodeSettings(before, after);
  const irrelevant: string[] = [];
  const findRelevant = (paths: readonly string[], depth: number): readonly string[] => {
    if (podTemplateDigest(revertPaths(before, after, [...irrelevant, ...paths]), label) === digest) {
      irrelevant.push(...paths);
      return [];
    }
    if (paths.length <= 1) return paths;
    const keys = paths.map((path) => parseSettingPath(path)[depth]);
    const groups = [...new Set(keys)].map((key) => paths.filter((_, index) => keys[index] === key));
    return groups.flatMap((group) => findRelevant(group, depth + 1));
  };
  const toUserSetting = (path: string): string =>
    path === "kafka.image" && isImageOfNewVersion(before, after) ? "kafka.version" : path;
  const causes = [...new Set(findRelevant(changed, 0).map(toUserSetting))];
  // Adding the first entry of a map, or removing the last, also shows up as a change of the empty map. Prefer the
  // entry, which is more informative.
  const informative = causes.filter((path) => ![before[path], after[path]].includes("{}"));
  return (informative.length > 0 ? informative : causes).map((path) => formatSettingChange(path, before, after));
}
