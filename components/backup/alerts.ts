/** Alerts that fire when backups are not being made or cannot be restored. */

import { parseDurationMs } from "../../kafka/values/units.ts";
import { type AlertDefinition, hoursSinceCronJobSuccessQuery, maxHoursBetweenRuns } from "../shared/alert.ts";
import { archivedTopics, backupObjectNames } from "./location.ts";
import type { BackupSettingsView } from "./settings.ts";

const hasArchivedTopics = (stack: BackupSettingsView): boolean =>
  stack.backup.enabled && archivedTopics(stack).length > 0;

export const BACKUP_ALERTS = {
  KafkaBackupJobFailed: {
    summary: "The last successful backup is {{ $value | humanize }} hours old",
    runbook: "alerts.md#backups",
    threshold: ({ backup }) => maxHoursBetweenRuns(backup.schedule),
    unit: "hours",
    for: "0s",
    severity: "critical",
    expr: (query, threshold) =>
      `${hoursSinceCronJobSuccessQuery(query, backupObjectNames(query.stack.names.brokers).backup)} > ${threshold}`,
  },
  KafkaArchiveJobFailed: {
    summary: "No records have been archived for {{ $value | humanize }} hours",
    runbook: "alerts.md#backups",
    // Allow three intervals, because a single failed run is no cause for alarm.
    threshold: ({ backup }) => (3 * (parseDurationMs(backup.archiveEvery) ?? 0)) / 3_600_000,
    unit: "hours",
    for: "0s",
    severity: "critical",
    when: hasArchivedTopics,
    expr: (query, threshold) =>
      `${hoursSinceCronJobSuccessQuery(query, backupObjectNames(query.stack.names.brokers).archive)} > ${threshold}`,
  },
  KafkaRestoreNotProven: {
    summary: "The last successful restore drill for {{ $labels.topic }} was {{ $value | humanize }} hours ago",
    runbook: "alerts.md#restores-that-are-not-proven",
    threshold: ({ backup }) => maxHoursBetweenRuns(backup.drill.schedule),
    unit: "hours",
    for: "0s",
    severity: "warning",
    when: (stack) => hasArchivedTopics(stack) && stack.backup.drill.enabled,
    expr: (query, threshold) => {
      const topics = archivedTopics(query.stack);
      const names = topics.map((name) => name.replaceAll(".", "\\\\.")).join("|");
      const proven = `max by (topic) (${query.of("kafka_last_proven_restore_timestamp_seconds", `topic=~"${names}"`)})`;
      // Until every topic has its own timestamp, use the CronJob's last success. The CronJob fails if any topic fails.
      const anyTopic = `label_replace(${hoursSinceCronJobSuccessQuery(query, backupObjectNames(query.stack.names.brokers).drill)}, "topic", "archived topics", "", "")`;
      return `(time() - ${proven}) / 3600 > ${threshold} or on () (${anyTopic} > ${threshold} unless on () count(${proven}) == ${topics.length})`;
    },
  },
} as const satisfies Readonly<Record<string, AlertDefinition<BackupSettingsView>>>;
