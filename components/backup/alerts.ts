/** Alerts on backups: whether they are made, and whether they can be restored. */

import { longestGap } from "../../kafka/values/schedule.ts";
import { durationMs } from "../../kafka/values/units.ts";
import type { Alert, Query } from "../shared/alert.ts";
import { archivedTopics, backupNames } from "./location.ts";
import type { BackupStack } from "./settings.ts";

/** Since a CronJob's last good run; before the first one, since it was made. */
const hoursSince = ({ of }: Query, name: string): string => {
  const [good, made] = ["status_last_successful_time", "created"].map(
    (what) => `max(${of(`kube_cronjob_${what}`, `cronjob="${name}"`)})`,
  );
  return `(time() - (${good} or ${made})) / 3600`;
};

/** Two hours more than a schedule has, for a run that waits for a node, and for a night that the clocks make longer. */
const hoursBetween = (schedule: string): number => Math.ceil(longestGap(schedule) / 3_600_000) + 2;

const archives = (stack: BackupStack): boolean => stack.backup.enabled && archivedTopics(stack).length > 0;

export const ALERTS = {
  KafkaBackupJobFailed: {
    summary: "The last successful backup is {{ $value | humanize }} hours old",
    runbook: "alerts.md#backups",
    threshold: ({ backup }) => hoursBetween(backup.schedule),
    unit: "hours",
    for: "0s",
    severity: "critical",
    expr: (query, threshold) => `${hoursSince(query, backupNames(query.stack.names.brokers).backup)} > ${threshold}`,
  },
  KafkaArchiveJobFailed: {
    summary: "Records of the last {{ $value | humanize }} hours are not archived yet",
    runbook: "alerts.md#backups",
    // One run may fail by itself.
    threshold: ({ backup }) => (3 * (durationMs(backup.archiveEvery) ?? 0)) / 3_600_000,
    unit: "hours",
    for: "0s",
    severity: "critical",
    when: archives,
    expr: (query, threshold) => `${hoursSince(query, backupNames(query.stack.names.brokers).archive)} > ${threshold}`,
  },
  KafkaRestoreNotProven: {
    summary: "The last proven restore of {{ $labels.topic }} is {{ $value | humanize }} hours old",
    runbook: "alerts.md#restores-that-are-not-proven",
    threshold: ({ backup }) => hoursBetween(backup.drill.schedule),
    unit: "hours",
    for: "0s",
    severity: "warning",
    when: (stack) => archives(stack) && stack.backup.drill.enabled,
    expr: (query, threshold) => {
      const topics = archivedTopics(query.stack);
      const names = topics.map((name) => name.replaceAll(".", "\\\\.")).join("|");
      const proven = `max by (topic) (${query.of("kafka_last_proven_restore_timestamp_seconds", `topic=~"${names}"`)})`;
      // Until each topic has a time of its own, that of the CronJob counts, which fails for one of them.
      const anyTopic = `label_replace(${hoursSince(query, backupNames(query.stack.names.brokers).drill)}, "topic", "archived topics", "", "")`;
      return `(time() - ${proven}) / 3600 > ${threshold} or on () (${anyTopic} > ${threshold} unless on () count(${proven}) == ${topics.length})`;
    },
  },
} as const satisfies Readonly<Record<string, Alert<BackupStack>>>;
