/** Derives a deployment's approvals from those of the previous deployment, so that a retry uses none of them twice. */
import { isDeepStrictEqual } from "node:util";
import type { Settings } from "../../components/settings.ts";
import { shortDigest } from "../../components/shared/digest.ts";
import type { LossApproval, PlanApprovals } from "../../components/topics/approvals.ts";
import { settingsDigest } from "../state/appliedSettings.ts";
import type { PreviousUpdate } from "../state/read.ts";

const withoutHistory = ({ loss, topicId }: LossApproval): LossApproval =>
  topicId === undefined ? { loss } : { loss, topicId };

/** A new id runs the reconcile Job, so a plan without losses keeps the id. */
export function nextApprovals(
  previous: PreviousUpdate,
  settings: Settings,
  losses: readonly LossApproval[],
): PlanApprovals | undefined {
  const last = previous.record?.approvals;
  const isFinished = last?.id === previous.usedApprovals;
  if (losses.length === 0) {
    const isUnchanged = isFinished && previous.record?.settings === settingsDigest(settings);
    return last === undefined || isUnchanged ? last : { ...last, losses };
  }
  const id = shortDigest([last?.id, losses.map(({ loss }) => loss)]);
  if (isFinished || last?.id === undefined) return { id, losses };

  const lastId = last.id;
  const earlierByLine = new Map(last.losses.map((approval) => [approval.loss, approval]));
  const continued = losses.map((approval): LossApproval => {
    const earlier = earlierByLine.get(approval.loss);
    if (earlier === undefined) return approval;
    // Only a person who confirms a new preview can approve the loss of a topic that has replaced the approved topic.
    const isConfirmedAgain = !settings.unattended && ![undefined, earlier.topicId].includes(approval.topicId);
    return isConfirmedAgain
      ? approval
      : { ...approval, ...earlier, earlierIds: [...(earlier.earlierIds ?? []), lastId] };
  });
  return isDeepStrictEqual(continued.map(withoutHistory), last.losses.map(withoutHistory))
    ? last
    : { id, losses: continued };
}
