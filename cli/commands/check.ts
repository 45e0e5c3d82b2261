/** Implements `check` and `explain`, which validate the settings or show where each value comes from. */

import { formatWindowLength, formatWindowTime, nextWindowStart } from "../../components/maintenance/windows.ts";
import type { Settings } from "../../components/settings.ts";
import { formatSettingPath, parseSettingPath } from "../../components/shared/settings/path.ts";
import { omitSimilarProblems } from "../../components/shared/settings/similarProblems.ts";
import { colorsFor } from "../../deploy/colors.ts";
import type { LoadedStackSettings, SettingChooser } from "../../deploy/stackSettings.ts";
import { alignTableRows, pluralize } from "../../kafka/values/messageText.ts";
import { suggestSimilarWords } from "../../kafka/values/suggestions.ts";
import { formatBytes } from "../../kafka/values/units.ts";
import { stackImages } from "../../stacks/images.ts";
import { stackResourceDemand } from "../../stacks/resourceDemand.ts";
import { explainSettings, formatExplainedSettings } from "../../stacks/settings/explain.ts";
import { SettingsError, type SettingsProblem } from "../../stacks/settings/load.ts";
import { isSettingPath, settingKeysAt } from "../../stacks/settings/schemaKeys.ts";
import { LATEST_POD_DEFAULTS, podDefaultsOverride } from "../../stacks/state/automaticSettings.ts";
import type { ExitCodeBehavior } from "../parser/behavior.ts";
import { type OutputFlags, printResult, printResultVerbatim, printStderr } from "./output.ts";
import { exitCodeForProblems, formatProblemsFor } from "./problems.ts";
import { loadSettingsFromFlags, type SettingsFlags } from "./settingsFlags.ts";

type ConfigInput = SettingsFlags & OutputFlags & ExitCodeBehavior;

/** Returns the settings, or prints their problems as the command's result. */
function loadOrReport(input: ConfigInput, choose?: SettingChooser): LoadedStackSettings | undefined {
  try {
    return loadSettingsFromFlags(input, process.cwd(), choose);
  } catch (error) {
    if (!(error instanceof SettingsError)) throw error;
    printResult(error.problems, formatReport(error.problems).join("\n"), input);
    process.exitCode = input.problemsExitCode ?? exitCodeForProblems(error.problems);
    return undefined;
  }
}

export function runCheck(input: ConfigInput): void {
  // `check` reads no state, so it treats every stack as new.
  const loaded = loadOrReport(input, (stackFile) => podDefaultsOverride(stackFile, LATEST_POD_DEFAULTS));
  if (loaded === undefined) return;
  const { settings, warnings } = loaded;
  const requests = [...formatAssumptions(loaded), ...formatResourceRequests(settings)];
  const lines = [
    ...formatReport(warnings),
    "",
    ...formatImages(settings),
    "",
    ...formatWindows(settings, new Date()),
    ...requests,
  ];
  printResult(warnings, lines.join("\n"), input);
}

export function runExplain(input: ConfigInput & { readonly setting?: string }): void {
  const loaded = loadOrReport(input);
  if (loaded === undefined) return;
  const explanations = explainSettings(loaded, input.setting ?? "");
  if (explanations.length === 0) printStderr(describeMissingSetting(input.setting ?? ""));
  printResultVerbatim(explanations, formatExplainedSettings(explanations), input);
}

function describeMissingSetting(setting: string): string {
  const path = parseSettingPath(setting);
  if (isSettingPath(path)) return `${setting} has no value in this stack.`;
  const [guess] = suggestSimilarWords(path.at(-1) ?? "", settingKeysAt(path.slice(0, -1)));
  const advice = guess === undefined ? "" : ` Did you mean ${formatSettingPath(path.with(-1, guess))}?`;
  return `warning: ${setting} is not a known setting.${advice}`;
}

function formatReport(problems: readonly SettingsProblem[]): string[] {
  const colors = colorsFor(process.stdout);
  if (problems.length === 0) return [colors.success("The settings are valid.")];
  const errors = problems.filter(({ severity }) => severity === "error").length;
  const warnings = pluralize(problems.length - errors, "warning");
  const summary =
    errors === 0 ? `The settings are valid, with ${warnings}.` : `Found ${pluralize(errors, "error")} and ${warnings}.`;
  const hint = omitSimilarProblems(problems).length < problems.length ? " To list all of them, add --json." : "";
  return [formatProblemsFor(process.stdout, problems), "", summary + hint];
}

function formatImages(settings: Settings): string[] {
  return alignTableRows([
    ["IMAGE", "PODS"],
    ...stackImages(settings).map(({ image, apps }) => [image, apps.join(", ")]),
  ]);
}

export function formatWindows({ maintenance }: Pick<Settings, "maintenance">, now: Date): string[] {
  const rows = maintenance.windows.map((window) => {
    const next = nextWindowStart({ ...maintenance, windows: [window] }, now);
    const opening = next === undefined ? "always open" : formatWindowTime(maintenance, next);
    return [`${window.days.join(", ")} ${window.from} to ${window.to}`, formatWindowLength(window), opening];
  });
  return rows.length === 0 ? [] : [...alignTableRows([["MAINTENANCE WINDOW", "LENGTH", "NEXT OPENING"], ...rows]), ""];
}

/** `podDefaults` affects the requests only if anti-affinity is required, so other stacks need no note. */
function formatAssumptions({ settings, chosenPaths }: LoadedStackSettings): string[] {
  if (!chosenPaths.includes("podDefaults") || settings.scheduling.antiAffinity !== "required") return [];
  return ["These requests are for a new stack. For a stack from before release 0.5.0, add --set podDefaults=1.", ""];
}

function formatResourceRequests(settings: Settings): string[] {
  const { total, byApp } = stackResourceDemand(settings);
  const rows = [...byApp, ["total", total] as const].map(([app, { pods, cpu, memory, storage }]) => [
    app,
    String(pods),
    String(Number(cpu.toFixed(2))),
    formatBytes(memory),
    storage === 0 ? "-" : formatBytes(storage),
  ]);
  return alignTableRows([["REQUESTS", "PODS", "CORES", "MEMORY", "DISK"], ...rows]);
}
