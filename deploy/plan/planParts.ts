/**
 * Organises a plan into sections for terminals, web pages and comments. Refusals and losses come first, then restarts
 * and their causes, topics, users and other settings, then warnings, and the Kubernetes objects last.
 */

import { formatOverride, formatProblemBlock } from "../../components/shared/settings/problem.ts";
import { omitSimilarProblems } from "../../components/shared/settings/similarProblems.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { SHARED_PART_TITLES } from "../../stacks/plan/text.ts";
import type { Connection } from "../cluster/connections.ts";
import type { RefusedProblem } from "../engine/errors.ts";
import type { OperationResult } from "../engine/results.ts";
import { formatUndoneChanges } from "./manualChanges.ts";
import { planDataLossSections, planLinesWithoutLossNotices } from "./notices.ts";
import {
  changedResources,
  formatDeletedObjects,
  formatObjectChange,
  formatObjectsByKind,
  keptObjects,
  mainNamespace,
} from "./objectChanges.ts";
import { formatPodChanges } from "./podChanges.ts";
import { formatOtherSettings } from "./settingChanges.ts";
import { groupWarnings } from "./warningGroups.ts";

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

/** The titles of the parts that a formatter treats specially. */
export const PART_TITLES = {
  ...SHARED_PART_TITLES,
  settings: "Other settings",
  /** This part is never truncated either, although it loses no data. */
  deleted: "Objects that are deleted",
  warnings: "Warnings",
  standingWarnings: "Warnings about unchanged settings",
} as const;

/** A new stack is pointed out, because using the wrong backend looks the same. */
function newStackLines({ steps, newStackPlan = [] }: OperationResult): string[] {
  const creates = (created: string): boolean => steps.some(({ op, type }) => op === "create" && type === created);
  // A first deployment that was stopped before its first resource leaves only the stack's own resource in the state.
  const isEmpty = creates("pulumi:pulumi:Stack") || (newStackPlan.length > 0 && creates("pulumi:providers:kubernetes"));
  return [...newStackPlan, ...(isEmpty ? ["The stack's state is empty, so everything is created."] : [])];
}

/**
 * Explains why such a plan changes nearly every object (see `forceFullUpdate` in stacks/state/interrupted.ts). The annotation
 * alone proves nothing, because the state of a single object may have an old value. A full update also runs the preflight Job.
 */
const resumptionLines = ({ steps }: OperationResult): string[] =>
  steps.some(
    ({ type, diff }) => type.endsWith(":Service") && diff.some((path) => path.includes("kafka-platform/resumed")),
  ) && steps.some(({ type, name }) => type.endsWith(":Job") && name.endsWith("preflight-check"))
    ? ["The previous deployment did not finish, or nodes were added by hand. All objects are applied and all Jobs run."]
    : [];

/** Returns the section on the change that waits for a maintenance window. It has no lines if nothing waits. */
export const pendingPart = ({ pending }: OperationResult): PlanPart => ({
  kind: "change",
  title: PART_TITLES.pending,
  lines: pending ? [...pending, "To deploy this at once, add --now."] : [],
});

/**
 * Returns the non-empty sections of a plan, without the list of all objects.
 * @param isShort see {@link formatOtherSettings}
 */
export function summaryParts(plan: OperationResult, isShort: boolean): PlanPart[] {
  const rest = planLinesWithoutLossNotices(plan);
  const parts: PlanPart[] = [
    ...planDataLossSections(plan).map((section) => ({ kind: "danger" as const, ...section })),
    { kind: "change", title: "New stack", lines: newStackLines(plan) },
    { kind: "change", title: PART_TITLES.pods, lines: formatPodChanges(plan) },
    pendingPart(plan),
    { kind: "change", title: "Manual changes that are undone", lines: formatUndoneChanges(plan) },
    { kind: "change", title: "Topics", lines: rest.topics },
    { kind: "change", title: "Users", lines: rest.users },
    { kind: "change", title: "Volumes", lines: plan.volumePlan },
    { kind: "change", title: PART_TITLES.settings, lines: formatOtherSettings(plan, isShort) },
    { kind: "change", title: "Full update", lines: resumptionLines(plan) },
    { kind: "change", title: PART_TITLES.deleted, lines: formatDeletedObjects(plan.steps) },
    { kind: "change", title: "Objects that are kept", lines: formatObjectsByKind(keptObjects(plan.steps)) },
    { kind: "change", title: PART_TITLES.warnings, lines: rest.warnings },
  ];
  return parts.filter(({ lines }) => lines.length > 0);
}

/**
 * Returns the non-empty sections of a plan.
 * @param closing the connections that the plan closes, as returned by {@link connections}
 */
export function planParts(plan: OperationResult, closing: readonly Connection[] | "unknown" = []): PlanPart[] {
  const clients =
    closing === "unknown"
      ? [
          `A listener closes, and its clients could not be listed. To list them, run: ${commandLine(`connections ${plan.stack}`)}`,
        ]
      : closing.map(({ from, port }) => `${from}, port ${port}`);
  const changed = changedResources(plan.steps);
  const namespace = mainNamespace(changed);
  const summary = summaryParts(plan, false).filter(({ title }) => title !== PART_TITLES.warnings);
  const warnings = groupWarnings(plan);
  const parts: PlanPart[] = [
    ...summary.filter(({ kind }) => kind === "danger"),
    { kind: "danger", title: "Clients that are cut off", lines: clients },
    ...summary.filter(({ kind }) => kind !== "danger"),
    { kind: "change", title: PART_TITLES.warnings, lines: warnings.aboutChange },
    { kind: "change", title: PART_TITLES.standingWarnings, lines: warnings.aboutUnchangedSettings },
    {
      kind: "detail",
      title: "Resources",
      lines: changed.map((step) => `${step.op} ${formatObjectChange(step, namespace)}`),
    },
  ];
  return parts.filter(({ lines }) => lines.length > 0);
}

/** Returns one section for each violated rule, including its remedy, and one on how to override the rules. */
export function problemParts(problems: readonly RefusedProblem[]): PlanPart[] {
  const override = formatOverride(problems);
  return [
    ...omitSimilarProblems(problems).map(
      (problem): PlanPart => ({
        kind: "danger",
        title: `Refused by rule ${problem.rule}`,
        lines: formatProblemBlock(problem).split("\n"),
      }),
    ),
    ...(override.length > 0 ? [{ kind: "change", title: "To deploy anyway", lines: override } as const] : []),
  ];
}
