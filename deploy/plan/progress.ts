/** Formats an operation's events and results as human-readable text. */
import type { OpMap } from "@pulumi/pulumi/automation/stack.js";
import { STATE_OUTPUT_NAMES } from "../../stacks/state/read.ts";
import type { DeployEvent, OperationResult, Outputs, Step } from "../engine/results.ts";
import { formatPlanDataLosses, planLinesWithoutLossNotices } from "./notices.ts";

/** The verbs for each step type, while the step runs and after it has finished. */
export const STEP_VERBS: Readonly<Record<string, readonly [during: string, after: string]>> = {
  create: ["creating", "created"],
  update: ["updating", "updated"],
  delete: ["deleting", "deleted"],
  replace: ["replacing", "replaced"],
  "create-replacement": ["creating", "created"],
  "delete-replaced": ["deleting", "deleted"],
  refresh: ["reading", "read"],
  // The resource is only removed from the state, and the object stays in the cluster.
  discard: ["keeping", "kept"],
};

/**
 * Returns a short label, such as `StatefulSet kafka` for the type `kubernetes:apps/v1:StatefulSet` and the name
 * `kafka`.
 */
export function formatStepLabel({ type, name }: Pick<Step, "type" | "name">): string {
  return `${type.slice(type.lastIndexOf(":") + 1)} ${name}`;
}

/** Checks whether a resource only groups other resources. Such steps are hidden, because their children are shown. */
export function isComponentStep({ type }: Pick<Step, "type">): boolean {
  return type.startsWith("kafka:") || type.startsWith("pulumi:");
}

/**
 * Formats a finished step, failure or warning as one line. Returns undefined for events that belong only in the live
 * status.
 */
export function formatDeployEvent(event: DeployEvent): string | undefined {
  switch (event.kind) {
    case "done":
      if (isComponentStep(event.step)) return undefined;
      return `${STEP_VERBS[event.step.op]?.[1] ?? event.step.op} ${formatStepLabel(event.step)} (${event.seconds.toFixed(1)} s)`;
    case "failed":
      return `FAILED ${formatStepLabel(event.step)} (${event.seconds.toFixed(1)} s)`;
    case "message":
      return event.message.severity === "warning" ? `warning: ${event.message.text}` : undefined;
    default:
      return undefined;
  }
}

/** Returns a summary such as `2 created, 1 updated, 40 unchanged`. */
export function formatChangeCounts(changes: OpMap, planned: boolean): string {
  const words: Readonly<Record<string, string>> = {
    same: "unchanged",
    replace: planned ? "to replace" : "replaced",
    ...(planned ? { discard: "to keep" } : {}),
  };
  const verb = (op: string): string => words[op] ?? (planned ? `to ${op}` : (STEP_VERBS[op]?.[1] ?? op));
  const parts = Object.entries(changes).map(([op, count]) => `${count} ${verb(op)}`);
  return parts.length > 0 ? parts.join(", ") : "nothing to do";
}

const SIGNS: Readonly<Record<string, string>> = { create: "+", update: "~", delete: "-", replace: "±", discard: "-" };

/**
 * Formats a plan for the terminal: losses, warnings, one line per changed resource, the effects on topics and pods, and
 * the counts.
 */
export function formatDeployPlan(result: OperationResult): string {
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

/** Returns the closing summary of an operation. The live progress has already shown the details. */
export function formatOperationSummary({ stack, operation, changes, seconds }: OperationResult): string {
  return `${operation} of stack "${stack}": ${formatChangeCounts(changes, false)} (${seconds} s)`;
}

/** Formats the outputs for the terminal, omitting the outputs that only the program reads. */
export function formatStackOutputs(outputs: Outputs): string {
  const shown = Object.entries(outputs).filter(([name]) => !STATE_OUTPUT_NAMES.includes(name));
  return JSON.stringify(Object.fromEntries(shown), null, 2);
}
