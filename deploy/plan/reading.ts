/** A plan as people read it: what is refused or lost, who is hurt, what restarts and why; resources last. For terminals, pages and comments. */
import type { Connection } from "../cluster/connections.ts";
import type { RefusedProblem } from "../engine/errors.ts";
import type { OperationResult } from "../engine/results.ts";
import { lossSections, withoutLosses } from "./notices.ts";
import { isComponent, label } from "./progress.ts";

export interface PlanPart {
  readonly title: string;
  /** Those that begin with two spaces belong to the line above. */
  readonly lines: readonly string[];
  /** `danger`: somebody loses something; such a part is never shortened. `detail`: of use where the rest leaves questions. */
  readonly kind: "danger" | "change" | "detail";
}

/** Whether the plan closes a listener. */
export const cutsClientsOff = ({ warnings }: OperationResult): boolean =>
  warnings.some(({ text }) => text.includes("[clients-cut-off]"));

/** @param closing connections that the plan ends, of {@link connections} */
export function planParts(plan: OperationResult, closing: readonly Connection[] | "unknown" = []): PlanPart[] {
  const rest = withoutLosses(plan);
  const shown = plan.steps.filter((step) => !isComponent(step));
  // Deletions come first, because a comment may have no room for the end of this list.
  const resources = [...shown.filter(({ op }) => op === "delete"), ...shown.filter(({ op }) => op !== "delete")].map(
    (step) => `${step.op} ${label(step)}${step.diff.length > 0 ? `: ${step.diff.join(", ")}` : ""}`,
  );
  // What the plans of pods and topics have said is not said again.
  const isSaid = (line: string) => line.startsWith("topics.items") || plan.restartPlan.includes(`  ${line}`);
  const settings = plan.settingsPlan?.filter((line) => !isSaid(line)) ?? [];
  const clients =
    closing === "unknown"
      ? [`A listener closes, and its clients could not be listed. See them by: deploy connections ${plan.stack}`]
      : closing.map(({ from, port }) => `${from}, port ${port}`);
  // Nothing else says so: a first `up` has no former settings to compare with, and a wrong backend looks the same.
  const isNew = plan.steps.some(({ op, type }) => op === "create" && type === "pulumi:pulumi:Stack");
  const first = isNew ? [`Its state is empty: all ${resources.length} resources are created`] : [];
  const parts: PlanPart[] = [
    ...lossSections(plan).map((section) => ({ kind: "danger" as const, ...section })),
    { kind: "danger", title: "Clients that are cut off", lines: clients },
    { kind: "change", title: "New stack", lines: first },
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

/** A refusal, with what to type in. */
export const problemParts = (problems: readonly RefusedProblem[]): PlanPart[] =>
  problems.map(({ rule, path, found, expected, remedy }) => ({
    kind: "danger",
    title: `Refused by rule ${rule}`,
    lines: [`${path}: found ${found}, expected ${expected}`, remedy],
  }));
