/** Everything that a deployment takes away: records, access and safeguards. Every form of the plan begins with these lines. */
import type { Settings } from "../../components/settings.ts";
import { humanDuration } from "../../kafka/values/units.ts";
import { type AppliedSettings, settingsBefore } from "./appliedSettings.ts";
import { interruptedSettings, withLeftOutTopics } from "./history.ts";
import type { Notices } from "./noticeText.ts";
import type { LastUp } from "./read.ts";
import { clusterLosses } from "./recordLoss.ts";
import { changedStore } from "./rules/tieredStorage.ts";
import { topicLosses } from "./topicPlan.ts";
import { revokedUsers } from "./userPlan.ts";

const SAFEGUARDS: readonly (readonly [isOn: (settings: AppliedSettings) => boolean, line: string])[] = [
  [
    ({ kafka }) => kafka.diskGuard !== null,
    "kafka.diskGuard: the disk guard is switched off, so producers can fill a broker's disk until the broker stops",
  ],
  [({ deletionProtection }) => deletionProtection, "deletionProtection: switched off, so the stack can be destroyed"],
  [({ backup }) => backup.enabled, "backup.enabled: switched off, so no more backups are made"],
];

function storeLosses(previous: AppliedSettings, next: Settings): string[] {
  const { before, topics = [] } = changedStore(previous, next) ?? {};
  return topics.map((topic) => `${topic}: tiered storage leaves ${before}: the records there can no longer be read`);
}

function backupLosses({ backup: before }: AppliedSettings, { backup: after }: Settings): string[] {
  if (!before.enabled || !after.enabled || after.keep >= before.keep) return [];
  return [
    `backups: backup.keep ${humanDuration(before.keep)} → ${humanDuration(after.keep)}: older backups are deleted`,
  ];
}

/** @param previous undefined if the cluster may have topics and users, but the settings that created them are unknown */
function noticesBetween(previous: AppliedSettings | undefined, next: Settings): Notices {
  const others = previous ? [storeLosses, clusterLosses, backupLosses].flatMap((of) => of(previous, next)) : [];
  return {
    lostData: [...topicLosses(previous, next), ...others],
    revokedAccess: revokedUsers(previous, next),
    disabledSafeguards: SAFEGUARDS.filter(([isOn]) => previous && isOn(previous) && !isOn(next)).map(
      ([, line]) => line,
    ),
  };
}

/**
 * Compares the settings with those that were applied last, and with those of interrupted deployments, which may have created a topic
 * or raised its retention. A first deployment that failed may have created topics too.
 * @param hasVolumes whether the first deployment of a stack finds volumes, or cannot look for any; it takes over their topics and users
 */
export function noticesOf(last: LastUp, next: Settings, hasVolumes = false): Notices {
  const { applied } = last;
  const all = applied
    ? [applied, ...interruptedSettings(last)].map((values) => {
        const previous = settingsBefore(withLeftOutTopics(values, last), next);
        return noticesBetween(previous instanceof Error ? undefined : previous, next);
      })
    : hasVolumes || last.record !== undefined
      ? [noticesBetween(undefined, next)]
      : [];
  const merged = (kind: keyof Notices): string[] => [...new Set(all.flatMap((notices) => notices[kind]))];
  return {
    lostData: merged("lostData"),
    revokedAccess: merged("revokedAccess"),
    disabledSafeguards: merged("disabledSafeguards"),
  };
}
