/**
 * Organises a plan into sections for terminals, web pages and comments. Refusals and losses come first, then affected
 * clients, then restarts and their causes, and resources last.
 */
import type { Connection } from "../cluster/connections.ts";
import type { RefusedProblem } from "../engine/errors.ts";
import type { OperationResult } from "../engine/results.ts";
import { planDataLossSections, planLinesWithoutLossNotices } from "./notices.ts";
import { formatStepLabel, isComponentStep } from "./progress.ts";

export interface PlanPart {
  readonly title: string;
  /** A line that starts with two spaces belongs to the line above it. */
  readonly lines: readonly string[];
  /**
   * A `danger` part describes a loss and is never truncated. A `detail` part is only needed if the other parts leave
   * questions.
   */
  readonly kind: "danger" | "change" | "detail";
}

/** Whether the plan closes a listener. */
export const planClosesListener = ({ warnings }: OperationResult): boolean =>
  warnings.some(({ text }) => text.includes("[clients-cut-off]"));

/**
 * Returns the non-empty sections of a plan.
 * @param closing the connections that the plan closes, as returned by {@link connections}
 */
export function planParts(plan: OperationResult, closing: readonly Connection[] | "unknown" = []): PlanPart[] {
  const rest = planLinesWithoutLossNotices(plan);
  const shown = plan.steps.filter((step) => !isComponentStep(step));
  // Deletions come first, because a comment may have no room for the end of this list.
  const resources = [...shown.filter(({ op }) => op === "delete"), ...shown.filter(({ op }) => op !== "delete")].map(
    (step) => `${step.op} ${formatStepLabel(step)}${step.diff.length > 0 ? `: ${step.diff.join(", ")}` : ""}`,
  );
  // Settings that the pod and topic sections already cover are not repeated.
  const isAlreadyListed = (line: string) => line.startsWith("topics.items") || plan.restartPlan.includes(`  ${line}`);
  const settings = plan.settingsPlan?.filter((line) => !isAlreadyListed(line)) ?? [];
  const clients =
    closing === "unknown"
      ? [`A listener closes, and its clients could not be listed. See them by: deploy connections ${plan.stack}`]
      : closing.map(({ from, port }) => `${from}, port ${port}`);
  // A new stack is pointed out, because it has no previous settings to compare with, and using the wrong backend looks
  // the same.
  const isNew = plan.steps.some(({ op, type }) => op === "create" && type === "pulumi:pulumi:Stack");
  const newStackLines = isNew ? [`Its state is empty: all ${resources.length} resources are created`] : [];
  const parts: PlanPart[] = [
    ...planDataLossSections(plan).map((section) => ({ kind: "danger" as const, ...section })),
    { kind: "danger", title: "Clients that are cut off", lines: clients },
    { kind: "change", title: "New stack", lines: newStackLines },
    { kind: "change", title: "Pods", lines: plan.restartPlan },
    { kind: "change", title: "Topics", lines: rest.topics },
    { kind: "change", title: "Users", lines: rest.users },
    { kind: "change", title: "Volumes", lines: plan.volumePlan },
    { kind: "change", title: "Other settings", lines: settings },
    { kind: "change", title: "Warnings", lines: rest.warnings },
    { kind: "detail", title: "Resources", lines: resources },
  ];
  return parts.filter(({ lines }) => lines.length > 0);
}

/** Returns one section for each violated rule, including its remedy. */
export const problemParts = (problems: readonly RefusedProblem[]): PlanPart[] =>
  problems.map(({ rule, path, found, expected, remedy }) => ({
    kind: "danger",
    title: `Refused by rule ${rule}`,
    lines: [`${path}: found ${found}, expected ${expected}`, remedy],
  }));
