/** Renders the properties of the generated trials, and the results of their long run in test/trials.yaml. */
import { join } from "node:path";
import { PROPERTIES } from "../../test/support/trials/properties/property.ts";
import { LEVEL_NAMES, type LevelName } from "../../test/support/trials/steps.ts";
import { countPassedSteps, readTrialResults } from "../testPlan/trialResults.ts";
import { renderMarkdownTable } from "./table.ts";

const LEVEL_TITLES: Readonly<Record<LevelName, string>> = { api: "Without containers", pods: "On pods" };

export const renderTrialProperties = (): string =>
  renderMarkdownTable(
    ["Name", "Property"],
    Object.entries(PROPERTIES).map(([name, sentence]) => [`\`${name}\``, sentence]),
  );

export function renderTrialRuns(): string {
  const { requiredSteps, sequences } = readTrialResults(join(import.meta.dirname, "..", ".."));
  const rows = LEVEL_NAMES.map((level) => {
    const recorded = sequences.filter((sequence) => sequence.level === level);
    const failed = recorded.filter((sequence) => sequence.failed).length;
    const counts = [requiredSteps[level] ?? 0, countPassedSteps(recorded), recorded.length - failed, failed];
    const commits = new Set(recorded.map(({ commit }) => `\`${commit}\``));
    return [LEVEL_TITLES[level], ...counts.map((count) => count.toLocaleString("en")), [...commits].join(", ") || "–"];
  });
  const headings = ["Level", "Required steps", "Passed steps", "Passed sequences", "Failed sequences", "Commit"];
  return renderMarkdownTable(headings, rows);
}
