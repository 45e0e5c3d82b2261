/** Checks that records, volumes and retentions are lost only with a confirmation. */
import type { TopicState } from "../levels/level.ts";
import { subjectOf } from "../observations/printedPlan.ts";
import { keyOf, listKind } from "../observations/snapshot.ts";
import { isManual } from "../transition.ts";
import type { PropertyCheck } from "./property.ts";

/** A trial is too short for records to expire, so a setting that would delete them counts as a loss too. */
function describeLoss(before: TopicState, after: TopicState | undefined): string | undefined {
  if (after?.id !== before.id) return "was deleted";
  if (after.retentionMs < before.retentionMs)
    return `got retention.ms=${after.retentionMs} instead of ${before.retentionMs}`;
  if (after.retentionBytes < before.retentionBytes) return `got retention.bytes=${after.retentionBytes}`;
  const added = after.cleanupPolicy.find((policy) => !before.cleanupPolicy.includes(policy));
  return added && `got the cleanup policy ${added}`;
}

export const checkRecords: PropertyCheck = ({ step, deployment, before, after }, { history }) => {
  const confirmed = [...history.confirmedLosses];
  const { state, lostRecords, approvedLosses } = after.kafka;
  // The plan lists a lower default of the brokers once, instead of each topic that somebody has created by hand.
  const isConfirmed = (topic: string): boolean =>
    confirmed.some(
      (line) => subjectOf(line) === topic || (topic.startsWith("manual") && /brokers|default/.test(subjectOf(line))),
    );
  const changedTopics = state === undefined || isManual(step) ? [] : [...(history.kafka?.topics ?? [])];
  const lostClaims = listKind(before.snapshot, "PersistentVolumeClaim").filter(
    (claim) => after.snapshot.get(keyOf(claim))?.metadata.uid !== claim.metadata.uid,
  );
  const listedLosses = deployment?.end === "finished" ? deployment.plan.losses : [];
  return [
    ...listedLosses
      .filter((line) => !confirmed.includes(line))
      .map((line) => `The deployment has finished with a loss that nobody confirmed: ${line}`),
    ...approvedLosses
      .filter((line) => !confirmed.includes(line))
      .map((line) => `The reconcile Job may cause a loss that nobody confirmed: ${line}`),
    ...[...lostRecords].map(([topic, count]) => `Topic ${topic} has lost ${count} acknowledged records.`),
    ...changedTopics.flatMap(([topic, old]) => {
      const loss = describeLoss(old, state?.topics.get(topic));
      return loss === undefined || isConfirmed(topic) ? [] : `Topic ${topic} ${loss}, which nobody confirmed.`;
    }),
    ...(confirmed.some((line) => /volume|namespace/i.test(line))
      ? []
      : lostClaims.map((claim) => `${keyOf(claim)} was deleted, which nobody confirmed.`)),
  ];
};
