/** Which of the changed settings are the reason why a set of pods gets another template. */
import { parsePath } from "../../components/shared/settings/path.ts";
import { podSets } from "../podSets.ts";
import { type AppliedValues, changeLine, settingsOf } from "./appliedSettings.ts";

const OF_NO_POD: readonly string[] = ["topics", "users", "allowUnsafe"];

/** What stands in the place of a map without entries, or of a section that is switched off. */
const PLACEHOLDERS: readonly string[] = ["{}", "null"];

/** The digest of a set's pod template under settings that nobody has checked; undefined if they make no sense. */
export function templateDigest(values: AppliedValues, role: string): string | undefined {
  try {
    return podSets(settingsOf(values)).find((set) => set.role === role)?.digest;
  } catch {
    return undefined;
  }
}

/** The settings `after`, with the previous values at some paths. */
function undone(before: AppliedValues, after: AppliedValues, paths: readonly string[]): AppliedValues {
  const mixed = { ...after, ...Object.fromEntries(paths.map((path) => [path, before[path]])) };
  const entries = Object.entries(mixed).filter((entry): entry is [string, string] => entry[1] !== undefined);
  const hasEntries = (path: string): boolean =>
    entries.some(([other]) => other.startsWith(`${path}.`) || other.startsWith(`${path}[`));
  return Object.fromEntries(entries.filter(([path, value]) => !(PLACEHOLDERS.includes(value) && hasEntries(path))));
}

/**
 * Takes back each change that the new template does not need, and returns the others as `setting: old → new`. Whole sections are tried
 * before their keys, because some keys only make sense together.
 */
export function restartCauses(before: AppliedValues, after: AppliedValues, role: string): string[] {
  const digest = templateDigest(after, role);
  const changed = Object.keys({ ...before, ...after })
    .filter((path) => before[path] !== after[path] && !OF_NO_POD.includes(parsePath(path)[0] ?? ""))
    .sort();
  const needless: string[] = [];
  const needed = (paths: readonly string[], depth: number): readonly string[] => {
    if (templateDigest(undone(before, after, [...needless, ...paths]), role) === digest) {
      needless.push(...paths);
      return [];
    }
    if (paths.length <= 1) return paths;
    const keys = paths.map((path) => parsePath(path)[depth]);
    const groups = [...new Set(keys)].map((key) => paths.filter((_, index) => keys[index] === key));
    return groups.flatMap((group) => needed(group, depth + 1));
  };
  const causes = needed(changed, 0);
  // The last entry of a map leaves an empty map behind, and the first entry replaces one. The entry itself tells more.
  const telling = causes.filter((path) => ![before[path], after[path]].includes("{}"));
  return (telling.length > 0 ? telling : causes).map((path) => changeLine(path, before, after));
}
