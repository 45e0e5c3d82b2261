/** Decides which losses a plan lists, and turns those lines into the approvals of the reconcile Job. */
import type { Settings } from "../../components/settings.ts";
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import type { LossApproval, PlanApprovals } from "../../components/topics/approvals.ts";
import { subjectOfLoss, withoutCurrentValue } from "../../components/topics/losses.ts";
import type { Loss, Removals } from "../plan/types.ts";
import type { PreviousUpdate } from "../state/read.ts";
import { type DeclaredRemovals, findRemovals } from "../state/removals.ts";
import { findApprovalProblems, findNewEntries } from "./allowDataLoss.ts";
import { findInheritedLosses } from "./inheritedLosses.ts";
import { nextApprovals } from "./nextApprovals.ts";
import { possibleLossMatcher } from "./possibleLosses.ts";

export interface PlannedLosses extends Removals {
  /** The approvals for the rollout record, or undefined if no plan of the stack has ever had any. */
  readonly approvals: PlanApprovals | undefined;
  readonly problems: readonly SettingsProblem[];
}

/** Adds `corrections`, and drops the lines that describe the same changes with other current values. */
function correctLines(lines: readonly string[], corrections: readonly string[]): string[] {
  const [exact, changes] = [new Set(corrections), new Set(corrections.map(withoutCurrentValue))];
  return [
    ...new Set([...lines.filter((line) => exact.has(line) || !changes.has(withoutCurrentValue(line))), ...corrections]),
  ];
}

export interface LossSources {
  /** The losses that the preview has read from Kafka. */
  readonly corrections?: readonly string[] | undefined;
  /** The losses that somebody has confirmed. They replace all other sources. */
  readonly confirmed?: readonly Loss[] | undefined;
}

/** @param hasVolumes see {@link findRemovals} */
export function planLosses(
  previous: PreviousUpdate,
  settings: Settings,
  hasVolumes: boolean,
  { corrections = [], confirmed }: LossSources = {},
): PlannedLosses {
  const { losses: declared, ...others } = findRemovals(previous, settings, hasVolumes);
  // Without applied settings nothing shows which entries were used before, for example before a reinstall. An unattended
  // first deployment therefore deletes nothing.
  const { applied } = previous;
  const entries = applied ? findNewEntries(applied, settings) : [];
  const deletesNothing = applied === undefined && settings.unattended;
  const losses =
    confirmed ?? completeLosses(previous, settings, { declared: deletesNothing ? [] : declared, entries, corrections });
  const approvals = losses
    .filter(({ isApproval }) => isApproval)
    .map(({ line: loss, topicId }): LossApproval => (topicId === undefined ? { loss } : { loss, topicId }));
  const lines = losses.map(({ line }) => line);
  return {
    ...others,
    losses,
    approvals: nextApprovals(previous, settings, approvals),
    problems: findApprovalProblems(lines, entries, settings),
  };
}

interface KnownLosses {
  readonly declared: DeclaredRemovals["losses"];
  /** The new entries of `allowDataLoss`. */
  readonly entries: readonly string[];
  readonly corrections: readonly string[];
}

/**
 * The comparison of the settings assumes that nobody has changed Kafka by hand. A new entry of `allowDataLoss` can state
 * another current value, and a value that the preview has read from Kafka overrides both.
 */
function completeLosses(previous: PreviousUpdate, settings: Settings, known: KnownLosses): Loss[] {
  const isPossible = possibleLossMatcher(settings);
  const causes = new Map(known.declared.map(({ line, causedBy }) => [line, causedBy]));
  const corrections = known.corrections.filter(isPossible);
  const corrected = correctLines(correctLines([...causes.keys()], known.entries.filter(isPossible)), corrections);
  // If the preview has corrected a topic's line, the topic has its own value in Kafka and does not inherit the default.
  const correctedSubjects = new Set(corrections.map(subjectOfLoss));
  const undeclared = corrected.filter((line) => !causes.has(line));
  const inherited = new Set(
    findInheritedLosses(previous, settings, undeclared).filter((line) => !correctedSubjects.has(subjectOfLoss(line))),
  );
  return correctLines(corrected, [...inherited]).map((line) => ({
    line,
    causedBy: causes.get(line) ?? "reconcile",
    // The Job checks an inherited loss only once, with the line about the default.
    isApproval: isPossible(line) && !inherited.has(line),
  }));
}
