/** The alert that fires when the drift check keeps failing. */
import { type AlertDefinition, hoursSinceCronJobSuccessQuery, maxHoursBetweenRuns } from "../shared/alert.ts";
import { driftCronJobName } from "./names.ts";

export interface DriftSettingsView {
  readonly names: { readonly topicsJob: string };
  /** A program that uses KafkaMonitoring alone may omit `drift`. */
  readonly topics: { readonly drift?: { readonly schedule: string | null } };
}

export const hasDriftCheck = ({ topics }: DriftSettingsView): boolean => typeof topics.drift?.schedule === "string";

export const DRIFT_ALERTS = {
  KafkaDriftCheckFailed: {
    summary: "The drift check of topics, users and broker configs has not succeeded for {{ $value | humanize }} hours",
    runbook: "alerts.md#the-drift-check-fails",
    threshold: ({ topics }) => maxHoursBetweenRuns(topics.drift?.schedule ?? "@hourly"),
    unit: "hours",
    for: "0s",
    severity: "warning",
    expr: (query, threshold) =>
      `${hoursSinceCronJobSuccessQuery(query, driftCronJobName(query.stack.names.topicsJob))} > ${threshold}`,
  },
} as const satisfies Readonly<Record<string, AlertDefinition<DriftSettingsView>>>;
