/** Combines the applied settings with those sections of the stack file that need not wait for a maintenance window. */
import { SETTINGS_SECTIONS } from "../../components/schema.ts";
import type { Settings } from "../../components/settings.ts";
import { parseSettingPath } from "../../components/shared/settings/path.ts";
import {
  type AppliedSettingsByPath,
  flattenAppliedSettings,
  restoreAppliedSettings,
} from "../state/appliedSettings.ts";

/** These sections control the deployment itself. `allowDataLoss` is filtered afterwards (see heldApprovals.ts). */
const CONTROL_SECTIONS = ["kubernetes", "maintenance", "unattended", "allowUnsafe", "allowDataLoss", "repair"];
/** A team's declarations are resolved into the other three sections, so the four are never separated. */
const ACCESS_SECTIONS = ["topics", "users", "clients", "teams"];

const sectionOf = (path: string): string => String(parseSettingPath(path)[0]);

/** Returns the paths of the settings that differ. */
export function listChangedPaths(before: Settings, after: Settings): string[] {
  const [old, next] = [flattenAppliedSettings(before), flattenAppliedSettings(after)];
  return Object.keys({ ...old, ...next })
    .filter((path) => old[path] !== next[path])
    .sort();
}

function takeSections(base: Settings, source: Settings, sections: readonly string[]): Settings {
  const entries = [
    ...Object.entries(base).filter(([key]) => !sections.includes(key)),
    ...Object.entries(source).filter(([key]) => sections.includes(key)),
  ];
  return Object.fromEntries(entries) as unknown as Settings;
}

/** Returns the settings with which every change waits, or undefined if the applied settings are unreadable. */
export function holdEverything(applied: AppliedSettingsByPath, wanted: Settings): Settings | undefined {
  const restored = restoreAppliedSettings(applied, wanted);
  if (restored instanceof Error) return undefined;
  // A stack without teams stores no such section, which must not be mistaken for a setting of a newer release.
  const { teams: _, ...withoutTeams } = restored;
  const hadTeams = Object.keys(applied).some((path) => sectionOf(path) === "teams");
  const running: Settings = { ...(hadTeams ? restored : withoutTeams), kubernetes: wanted.kubernetes };
  // The state does not keep the order of keys, so an unchanged section comes from the stack file as in any deployment.
  const changed = new Set(listChangedPaths(running, wanted).map(sectionOf));
  const unchanged = SETTINGS_SECTIONS.map(({ key }) => key).filter((key) => !changed.has(key));
  return takeSections(running, wanted, [...unchanged, ...CONTROL_SECTIONS]);
}

/**
 * Adds as many sections of `wanted` to `held` as possible.
 * @param restarts whether settings restart a pod
 * @param isSafe whether settings pass the rules
 */
export function takeSafeSections(
  held: Settings,
  wanted: Settings,
  restarts: (settings: Settings) => boolean,
  isSafe: (settings: Settings) => boolean,
): Settings {
  const changed = [...new Set(listChangedPaths(held, wanted).map(sectionOf))];
  const groups = [
    ...(changed.some((key) => ACCESS_SECTIONS.includes(key)) ? [ACCESS_SECTIONS] : []),
    ...changed.filter((key) => !ACCESS_SECTIONS.includes(key)).map((key) => [key]),
  ].filter((group) => !restarts(takeSections(held, wanted, group)));

  const takeFrom = (mixed: Settings, remaining: readonly string[][]): Settings => {
    // Sections can be valid only together, such as a connector and its topic, so first try them all at once.
    for (const sections of remaining.length > 1 ? [remaining.flat(), ...remaining] : remaining) {
      const candidate = takeSections(mixed, wanted, sections);
      if (restarts(candidate) || !isSafe(candidate)) continue;
      return takeFrom(
        candidate,
        remaining.filter((group) => !group.some((key) => sections.includes(key))),
      );
    }
    return mixed;
  };
  return takeFrom(held, groups);
}
