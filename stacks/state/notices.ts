/**
 * Lists everything that a deployment takes away: records, access and safeguards. Every form of the plan begins with
 * these lines.
 */
import type { Settings } from "../../components/settings.ts";
import { formatDuration } from "../../kafka/values/units.ts";
import { type AppliedSettings, restoreAppliedSettings } from "./appliedSettings.ts";
import { interruptedDeploymentSettings, withUnmanagedTopics } from "./history.ts";
import { type DataAndAccessLossWarnings, DELETION_PROTECTION_OFF } from "./noticeText.ts";
import type { PreviousUpdate } from "./read.ts";
import { findBrokerConfigLosses } from "./recordLoss.ts";
import { findTieredStoreChange, findUnreadableSegments } from "./rules/tieredStorage.ts";
import { findTopicLosses } from "./topicPlan.ts";
import { findRevokedAccess } from "./userPlan.ts";

const SAFEGUARDS: readonly (readonly [isOn: (settings: AppliedSettings) => boolean, line: string])[] = [
  [
    ({ kafka }) => kafka.diskGuard !== null,
    "kafka.diskGuard: the disk guard is switched off, so producers can fill a broker's disk until the broker stops",
  ],
  [({ deletionProtection }) => deletionProtection, DELETION_PROTECTION_OFF],
  [({ unattended }) => unattended, "unattended: switched off, so a loss of data needs no entry in allowDataLoss"],
  [({ backup }) => backup.enabled, "backup.enabled: switched off, so no more backups are made"],
];

function tieredStoreLosses(previous: AppliedSettings, next: Settings): string[] {
  const { before, topics = [] } = findTieredStoreChange(previous, next) ?? {};
  return [
    ...topics.map((topic) => `${topic}: tiered storage leaves ${before}: the records there can no longer be read`),
    ...findUnreadableSegments(previous, next).map(
      ({ path, found }) => `tiered storage: ${path} is ${found}: older remote records can no longer be read`,
    ),
  ];
}

function backupLosses({ backup: before }: AppliedSettings, { backup: after }: Settings): string[] {
  if (!before.enabled || !after.enabled || after.keep >= before.keep) return [];
  return [
    `backups: backup.keep ${formatDuration(before.keep)} → ${formatDuration(after.keep)}: older backups are deleted`,
  ];
}

/**
 * Lists the data, access and safeguards that are lost when the settings change from `previous` to `next`.
 * @param previous undefined if the cluster may have topics and users, but the settings that created them are unknown
 */
function noticesBetween(previous: AppliedSettings | undefined, next: Settings): DataAndAccessLossWarnings {
  const otherLosses = previous
    ? [tieredStoreLosses, findBrokerConfigLosses, backupLosses].flatMap((findLosses) => findLosses(previous, next))
    : [];
  return {
    lostData: [...findTopicLosses(previous, next), ...otherLosses],
    revokedAccess: findRevokedAccess(previous, next),
    disabledSafeguards: SAFEGUARDS.filter(([isOn]) => previous && isOn(previous) && !isOn(next)).map(
      ([, line]) => line,
    ),
  };
}

/**
 * Lists the data, access and safeguards that deploying `next` takes away. The new settings are compared with the last
 * applied settings. They are also compared with those of interrupted deployments, because even a failed deployment may
 * have created a topic or raised its retention.
 * @param hasVolumes whether a first deployment found existing volumes, or could not check for them. The deployment
 * takes over the topics and users on such volumes, so it can delete them too.
 */
export function findDataAndAccessLosses(
  previousUpdate: PreviousUpdate,
  next: Settings,
  hasVolumes = false,
): DataAndAccessLossWarnings {
  const { applied } = previousUpdate;
  const all = applied
    ? [applied, ...interruptedDeploymentSettings(previousUpdate)].map((values) => {
        const previous = restoreAppliedSettings(withUnmanagedTopics(values, previousUpdate), next);
        return noticesBetween(previous instanceof Error ? undefined : previous, next);
      })
    : hasVolumes || previousUpdate.record !== undefined
      ? [noticesBetween(undefined, next)]
      : [];
  const merged = (kind: keyof DataAndAccessLossWarnings): string[] => [
    ...new Set(all.flatMap((notices) => notices[kind])),
  ];
  return {
    lostData: merged("lostData"),
    revokedAccess: merged("revokedAccess"),
    disabledSafeguards: merged("disabledSafeguards"),
  };
}
