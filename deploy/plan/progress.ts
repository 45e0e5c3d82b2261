/** Formats an operation's plan and outputs as human-readable text. */
import { STATE_OUTPUT_NAMES } from "../../stacks/state/read.ts";
import type { Colors } from "../cli/colors.ts";
import type { OperationResult, Outputs } from "../engine/results.ts";
import { formatChangeCounts, formatStepLabel, isComponentStep } from "../progress/eventText.ts";
import { formatPlanDataLosses, planLinesWithoutLossNotices } from "./notices.ts";

export {
  formatChangeCounts,
  formatDeployEvent,
  formatOperationSummary,
  formatStepLabel,
  isComponentStep,
} from "../progress/eventText.ts";

const SIGNS: Readonly<Record<string, string>> = { create: "+", update: "~", delete: "-", replace: "±", discard: "-" };

export interface PlanFormatOptions {
  /** Lists every Kubernetes object and setting that changes. */
  readonly verbose?: boolean | undefined;
  readonly colors?: Colors | undefined;
}

/**
 * Formats a plan for the terminal: losses, warnings, one line per changed resource, the effects on topics and pods, and
 * the counts.
 */
export function formatDeployPlan(result: OperationResult, _options: PlanFormatOptions = {}): string {
  const lines = result.steps
    .filter((step) => step.op in SIGNS && !isComponentStep(step))
    .map((step) => {
      const why = step.replaceKeys.length > 0 ? ` (because of ${step.replaceKeys.join(", ")})` : "";
      const diff = step.op === "update" && step.diff.length > 0 ? `: ${step.diff.join(", ")}` : "";
      return `  ${SIGNS[step.op] ?? " "} ${formatStepLabel(step)}${diff}${why}`;
    });
  const rest = planLinesWithoutLossNotices(result);
  const lost = formatPlanDataLosses(result);
  const warnings = rest.warnings.map((text) => `  ! ${text}`);
  const section = (title: string, plan: readonly string[]) =>
    plan.length > 0 ? [title, ...plan.map((line) => `  ${line}`)] : [];
  const plans = [
    ...section("Volumes:", result.volumePlan),
    ...section("Topics:", rest.topics),
    ...section("Users:", rest.users),
    ...section("Pods:", result.restartPlan),
  ];
  // Without the empty line, the warnings and resources would look like a part of the last section.
  const first = lost.length > 0 ? [...lost, ""] : [];
  return [
    ...first,
    ...warnings,
    ...lines,
    ...plans,
    `${formatChangeCounts(result.changes, true)} (${result.seconds} s)`,
  ].join("\n");
}

/** Formats the outputs for the terminal, omitting the outputs that only the program reads. */
export function formatStackOutputs(outputs: Outputs): string {
  const shown = Object.entries(outputs).filter(([name]) => !STATE_OUTPUT_NAMES.includes(name));
  return JSON.stringify(Object.fromEntries(shown), null, 2);
}
