/** Decides which losses a plan lists, and turns those lines into the approvals of the reconcile Job. */
import type { Settings } from "../../components/settings.ts";
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import type { LossApproval, PlanApprovals } from "../../components/topics/approvals.ts";
import { subjectOfLoss, topicOfLoss, withoutCurrentValue } from "../../components/topics/losses.ts";
import { findDataAndAccessLosses } from "../state/notices.ts";
import type { DataAndAccessLossWarnings } from "../state/noticeText.ts";
import type { PreviousUpdate } from "../state/read.ts";
import { findApprovalProblems, findNewEntries } from "./allowDataLoss.ts";
import { findInheritedLosses } from "./inheritedLosses.ts";
import { type LiveTopics, NO_LIVE_TOPICS, readLiveTopicsFile } from "./liveTopics.ts";
import { nextApprovals } from "./nextApprovals.ts";
import { possibleLossMatcher } from "./possibleLosses.ts";

export interface PlannedLosses {
  readonly notices: DataAndAccessLossWarnings;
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

/**
 * The comparison of the settings assumes that nobody has changed Kafka by hand. A new entry of `allowDataLoss` can state
 * another current value, and a value that the preview has read from Kafka overrides both.
 * @param hasVolumes see {@link findDataAndAccessLosses}
 * @param live the deploy library reads Kafka only for the unnamed platform
 */
export function planLosses(
  previous: PreviousUpdate,
  settings: Settings,
  hasVolumes: boolean,
  live: LiveTopics = previous.name === undefined ? readLiveTopicsFile() : NO_LIVE_TOPICS,
): PlannedLosses {
  const notices = findDataAndAccessLosses(previous, settings, hasVolumes);
  const isPossible = possibleLossMatcher(settings);
  // Without applied settings nothing shows which entries were used before, for example before a reinstall. An unattended
  // first deployment therefore deletes nothing.
  const { applied } = previous;
  const entries = applied ? findNewEntries(applied, settings) : [];
  const declared = applied === undefined && settings.unattended ? [] : notices.lostData;
  const corrections = live.corrections.filter(isPossible);
  const corrected = correctLines(correctLines(declared, entries.filter(isPossible)), corrections);
  // If the preview has corrected a topic's line, the topic has its own value in Kafka and does not inherit the default.
  const correctedSubjects = new Set(corrections.map(subjectOfLoss));
  const declaredLines = new Set(declared);
  const inherited = new Set(
    findInheritedLosses(
      previous,
      settings,
      corrected.filter((line) => !declaredLines.has(line)),
    ).filter((line) => !correctedSubjects.has(subjectOfLoss(line))),
  );
  const lostData = correctLines(corrected, [...inherited]);
  // The Job checks an inherited loss only once, with the line about the default.
  const checked = lostData.filter((line) => isPossible(line) && !inherited.has(line));
  const topicIds = new Map(live.topicIds);
  const losses = checked.map((loss): LossApproval => {
    const topicId = topicIds.get(topicOfLoss(loss));
    return topicId === undefined ? { loss } : { loss, topicId };
  });
  return {
    notices: { ...notices, lostData },
    approvals: nextApprovals(previous, settings, losses),
    problems: findApprovalProblems(lostData, entries, settings),
  };
}
