/** Renders the properties of the generated trials, and the results of their long runs in test/plan.yaml. */
import { join } from "node:path";
import { PROPERTIES } from "../../test/support/trials/properties/property.ts";
import { SEQUENCE_LENGTH } from "../../test/support/trials/steps.ts";
import { readPlan } from "../testPlan/plan.ts";
import { renderMarkdownTable } from "./table.ts";

const LONG_RUNS = {
  "endurance/trialsOnNewStacks": "Without containers, from a new stack",
  "endurance/trialsOnReleasedStacks": "Without containers, from a stack of the previous release",
  "endurance/trialsOnPods": "On pods, from both kinds of stack",
};

export const renderTrialProperties = (): string =>
  renderMarkdownTable(
    ["Name", "Property"],
    Object.entries(PROPERTIES).map(([name, sentence]) => [`\`${name}\``, sentence]),
  );

export function renderTrialRuns(): string {
  const plan = readPlan(join(import.meta.dirname, "..", ".."));
  const rows = Object.entries(LONG_RUNS).map(([name, title]) => {
    const run = plan.find((entry) => entry.name === name)?.last;
    if (run === undefined || run.modified) return [title, "Not run yet", "–", "–"];
    return [title, String(run.passed * SEQUENCE_LENGTH), String(run.failed ?? 0), `\`${run.commit}\``];
  });
  return renderMarkdownTable(["Run", "Steps in sequences that passed", "Sequences that failed", "Commit"], rows);
}
