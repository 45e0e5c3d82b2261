/** Checks that the settings which run until a maintenance window opens are as safe as the stack file. */
import type { Settings } from "../../components/settings.ts";
import { parseSettingPath } from "../../components/shared/settings/path.ts";
import { SettingsError, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { flattenAppliedSettings } from "../state/appliedSettings.ts";
import { unfinishedNodeSettings } from "../state/interrupted.ts";
import type { PreviousUpdate } from "../state/read.ts";
import { findRemovals } from "../state/removals.ts";
import { enforceChangeRules } from "../state/rules/check.ts";
import type { UsedIdentities } from "../state/usedIdentities/format.ts";
import { listChangedSettings } from "./changedSettings.ts";

interface Interim {
  /** The settings with which the whole change waits. */
  readonly unchanged: Settings;
  /** The settings that are deployed until the window opens. */
  readonly settings: Settings;
  readonly wanted: Settings;
  /** Runs the settings rules. */
  readonly check: (settings: Settings) => readonly SettingsProblem[];
}

const isError = ({ severity }: SettingsProblem): boolean => severity === "error";

/** The running settings may break a newer rule, or one whose override this commit removes, so their errors do not count. */
function findNewError({ unchanged, settings, check }: Interim): SettingsProblem | undefined {
  const errors = settings === unchanged ? [] : check(settings).filter(isError);
  if (errors.length === 0) return undefined;
  const identify = ({ rule, path, found }: SettingsProblem): string => [rule, path, found].join();
  const existing = new Set(check(unchanged).map(identify));
  // A rule that reads the parsed settings finds the stack file's values in the running settings too.
  const changed = listChangedSettings(unchanged, settings);
  const isAtChange = ({ path }: SettingsProblem): boolean => {
    const keys = parseSettingPath(path);
    return changed.some((change) => change.every((key, index) => key === keys[index]));
  };
  return errors.find((problem) => !existing.has(identify(problem)) || isAtChange(problem));
}

/** Checks the deployment of the interim settings, and the deployment in the window that follows it. */
function findChangeError(
  previous: PreviousUpdate,
  { settings, wanted }: Interim,
  used: UsedIdentities | undefined,
): SettingsProblem | undefined {
  try {
    enforceChangeRules(
      previous.applied,
      settings,
      unfinishedNodeSettings(previous),
      undefined,
      previous.deployed,
      used,
    );
    enforceChangeRules(flattenAppliedSettings(settings), wanted);
    return undefined;
  } catch (error) {
    if (error instanceof SettingsError) return error.problems.find(isError);
    throw error;
  }
}

/** Explains why the interim settings cannot be deployed, or returns undefined if they can. */
export function findConflict(
  previous: PreviousUpdate,
  interim: Interim,
  used: UsedIdentities | undefined,
): string | undefined {
  const listLosses = (next: Settings): string[] => findRemovals(previous, next).losses.map(({ line }) => line);
  const wantedLosses = new Set(listLosses(interim.wanted));
  const loss = listLosses(interim.settings).find((line) => !wantedLosses.has(line));
  if (loss !== undefined)
    return `undoing a part of the previous deployment, which did not finish, loses data (${loss})`;
  const error = findNewError(interim) ?? findChangeError(previous, interim, used);
  return error && `the settings without the restart would break the rule ${error.rule} at ${error.path}`;
}
