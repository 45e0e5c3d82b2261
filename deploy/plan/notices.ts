/** Collects what a plan removes, for all output formats: records, resources that hold data, access and safeguards. */
import { withoutCurrentValue } from "../../components/topics/losses.ts";
import { formatRemovalWarnings, type RemovalLines, toRemovalLines } from "../../stacks/plan/text.ts";
import { type Colors, NO_COLORS } from "../colors.ts";
import type { OperationResult, Step } from "../engine/results.ts";
import { losesData, whyItMatters } from "./dataLoss.ts";
import { formatObjectLabel } from "./objectChanges.ts";
import { parseRemovalWarnings } from "./releasedResults.ts";

export const LOST_DATA_TITLE = "Data that is lost";
const HELD_LOSSES_TITLE = "Data that is lost in the maintenance window";

export interface Losses extends RemovalLines {
  /** Whether `lostData` has any line. People must confirm such a plan by typing the stack's name. */
  readonly losesData: boolean;
}

type Plan = Pick<OperationResult, "steps" | "warnings" | "platformPlans">;

export const describeLossStep = (step: Step): string =>
  `${step.op} ${formatObjectLabel(step)}: ${whyItMatters(step.type)}`;

/** Returns what a preview would remove, or what a deployment removed. The lists are never truncated. */
export function losses({ steps, warnings, platformPlans }: Plan): Losses {
  const notices = platformPlans ? toRemovalLines(...platformPlans) : parseRemovalWarnings(warnings);
  const lostData = [...notices.lostData, ...losesData(steps).map(describeLossStep)];
  return { losesData: lostData.length > 0, ...notices, lostData };
}

/**
 * Returns the losses that somebody must confirm with this plan. They include the losses that wait for a maintenance window,
 * so that the deployment in the window needs no second confirmation.
 */
export function listUnconfirmedLosses(plan: Plan): readonly string[] {
  if (plan.platformPlans === undefined) return losses(plan).lostData;
  const ofPlatforms = plan.platformPlans.flatMap(({ losses: now, held, lastHeld }) => {
    const confirmed = new Set(lastHeld?.losses);
    return [...now.map(({ line }) => line), ...(held?.losses ?? [])].filter((line) => !confirmed.has(line));
  });
  return [...ofPlatforms, ...losesData(plan.steps).map(describeLossStep)];
}

/** Returns the sections about losses that a plan begins with. Empty sections are omitted. */
export function planDataLossSections(plan: Plan): { readonly title: string; readonly lines: readonly string[] }[] {
  const { lostData, revokedAccess, disabledSafeguards } = losses(plan);
  return [
    { title: LOST_DATA_TITLE, lines: lostData },
    { title: HELD_LOSSES_TITLE, lines: plan.platformPlans?.flatMap(({ held }) => held?.losses ?? []) ?? [] },
    { title: "Access that is revoked", lines: revokedAccess },
    { title: "Safeguards that are switched off", lines: disabledSafeguards },
  ].filter(({ lines }) => lines.length > 0);
}

/** Formats the sections about losses as lines for a terminal. */
export const formatPlanDataLosses = (plan: Plan, colors: Colors = NO_COLORS): string[] =>
  planDataLossSections(plan).flatMap(({ title, lines }) => [
    colors.heading(`${title}:`),
    ...lines.map((line) => `  ${colors.danger(line)}`),
  ]);

/** Returns the texts of the warnings, except those that repeat the sections about losses. */
export function listOtherWarnings({ warnings, platformPlans }: Plan): string[] {
  const removals = platformPlans?.map((plan) => toRemovalLines(plan)) ?? [parseRemovalWarnings(warnings)];
  const repeated = new Set(removals.flatMap(formatRemovalWarnings));
  return [...new Set(warnings.map(({ text }) => text))].filter((text) => !repeated.has(text));
}

/**
 * Returns a plan's warnings, topic lines and user lines, except the lines that {@link planDataLossSections} already
 * contains.
 */
export function planLinesWithoutLossNotices(
  plan: OperationResult,
): Readonly<Record<"warnings" | "topics" | "users", string[]>> {
  const listed = new Set(planDataLossSections(plan).flatMap(({ lines }) => lines));
  // The topic plan compares only the settings, so it may have the same loss with a value that Kafka does not have.
  const listedChanges = new Set([...listed].map(withoutCurrentValue));
  return {
    warnings: listOtherWarnings(plan).flatMap((text) =>
      text.split(/\n\s*/).map((line, index) => (index === 0 ? line : `  ${line}`)),
    ),
    topics: plan.topicPlan.filter((line) => !listedChanges.has(withoutCurrentValue(line))),
    users: (plan.userPlan ?? []).filter((line) => !listed.has(line)),
  };
}
