/**
 * Lists everything that a deployment takes away: records, access and safeguards. Every form of the plan begins with
 * these lines.
 */
import type { Settings } from "../../components/settings.ts";
import { formatDuration } from "../../kafka/values/units.ts";
import { DELETION_PROTECTION_OFF } from "../approvals/allowDataLoss.ts";
import type { Loss, Removals } from "../plan/types.ts";
import type { AppliedSettings } from "./appliedSettings.ts";
import { interruptedDeploymentSettings, restoreWithLeftOut } from "./history.ts";
import type { PreviousUpdate } from "./read.ts";
import { findBrokerDefaultLosses, findOffsetLosses } from "./recordLoss.ts";
import { findTieredStoreChange, findUnreadableSegments } from "./rules/tieredStorage.ts";
import { findTopicLosses } from "./topicPlan.ts";
import { findRevokedAccess } from "./users/userPlan.ts";

interface Safeguard {
  readonly setting: string;
  readonly isOn: (settings: AppliedSettings) => boolean;
  readonly line: string;
}

const SAFEGUARDS: readonly Safeguard[] = [
  {
    setting: "kafka.diskGuard",
    isOn: ({ kafka }) => kafka.diskGuard !== null,
    line: "kafka.diskGuard: the disk guard is switched off, so producers can fill a broker's disk until the broker stops",
  },
  {
    setting: "deletionProtection",
    isOn: ({ deletionProtection }) => deletionProtection,
    line: DELETION_PROTECTION_OFF,
  },
  {
    setting: "unattended",
    isOn: ({ unattended }) => unattended,
    line: "unattended: switched off, so a loss of data needs no entry in allowDataLoss",
  },
  {
    setting: "backup.enabled",
    isOn: ({ backup }) => backup.enabled,
    line: "backup.enabled: switched off, so no more backups are made",
  },
];

/** stacks/approvals/plannedLosses.ts completes these losses with what Kafka has, and turns them into approvals. */
export type DeclaredRemovals = Omit<Removals, "losses"> & {
  readonly losses: readonly Pick<Loss, "line" | "causedBy">[];
};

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
function removalsBetween(previous: AppliedSettings | undefined, next: Settings): DeclaredRemovals {
  const toLosses = (causedBy: Loss["causedBy"], lines: readonly string[]) => lines.map((line) => ({ line, causedBy }));
  const otherLosses = previous && [
    ...toLosses("restart", tieredStoreLosses(previous, next)),
    ...toLosses("reconcile", findBrokerDefaultLosses(previous, next)),
    ...toLosses("restart", findOffsetLosses(previous, next)),
    ...toLosses("backup", backupLosses(previous, next)),
  ];
  return {
    losses: [...toLosses("reconcile", findTopicLosses(previous, next)), ...(otherLosses ?? [])],
    revocations: findRevokedAccess(previous, next),
    safeguards: SAFEGUARDS.flatMap(({ isOn, ...safeguard }) =>
      previous && isOn(previous) && !isOn(next) ? safeguard : [],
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
export function findRemovals(previousUpdate: PreviousUpdate, next: Settings, hasVolumes = false): DeclaredRemovals {
  const { applied } = previousUpdate;
  const all = applied
    ? [applied, ...interruptedDeploymentSettings(previousUpdate)].map((values) => {
        const previous = restoreWithLeftOut(values, previousUpdate, next);
        return removalsBetween(previous instanceof Error ? undefined : previous, next);
      })
    : hasVolumes || previousUpdate.record !== undefined
      ? [removalsBetween(undefined, next)]
      : [];
  return {
    losses: withoutRepeatedLines(all.flatMap(({ losses }) => losses)),
    revocations: withoutRepeatedLines(all.flatMap(({ revocations }) => revocations)),
    safeguards: withoutRepeatedLines(all.flatMap(({ safeguards }) => safeguards)),
  };
}

const withoutRepeatedLines = <T extends { readonly line: string }>(items: readonly T[]): T[] => [
  ...new Map(items.map((item) => [item.line, item])).values(),
];
