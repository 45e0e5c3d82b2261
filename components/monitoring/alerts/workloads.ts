/**
 * Alerts for the Deployments and CronJobs that have no alert of their own. A workload that the stack lacks has no
 * series, so the lists do not depend on which components are enabled.
 */
import { BALANCE_CRONJOB_NAME } from "../../balance/settingsView.ts";
import { connectorRestartsName } from "../../connect/autoRestart.ts";
import { FAILOVER_CRON_JOB_NAMES } from "../../mirrorMaker/names.ts";
import { REPAIR_NAME } from "../../repair/names.ts";
import { certificateRestartCronJobName } from "../../rollout/job/renewals/restarts.ts";
import { SCHEMAS_DRIFT_CRON_JOB } from "../../schemaRegistry/resolve.ts";
import { SHARED_SERVICES } from "../../shared/services.ts";
import { requestServerName } from "../../teams/request/serving.ts";
import type { AlertSettingsView, MonitoringAlert } from "./alert.ts";

const { schemaRegistry, ksqldb, ui, connect, mirrorMaker } = SHARED_SERVICES;

const watchedDeployments = ({ names }: AlertSettingsView): string[] => [
  ...[schemaRegistry, ksqldb, ui].map(({ app }) => app),
  ...[connect, mirrorMaker].map(({ app }) => connectorRestartsName(app)),
  requestServerName(names.brokers),
];

const watchedCronJobs = ({ names }: AlertSettingsView): string[] => [
  certificateRestartCronJobName(names.brokers),
  BALANCE_CRONJOB_NAME,
  REPAIR_NAME,
  SCHEMAS_DRIFT_CRON_JOB,
  FAILOVER_CRON_JOB_NAMES.status,
];

export const WORKLOAD_ALERTS = {
  KafkaDeploymentDown: {
    summary: "Deployment {{ $labels.deployment }} has no available pod",
    runbook: "alerts.md#a-deployment-is-down",
    threshold: 1,
    unit: "pods",
    below: true,
    for: "15m",
    severity: "warning",
    expr: ({ of, stack }, threshold) => {
      const [available, wanted] = ["status_replicas_available", "spec_replicas"].map(
        (metric) =>
          `max by (deployment) (${of(`kube_deployment_${metric}`, `deployment=~"${watchedDeployments(stack).join("|")}"`)})`,
      );
      return `${available} < ${threshold} and ${wanted} > 0`;
    },
  },
  KafkaCronJobFailed: {
    summary: "The last run of CronJob {{ $labels.cronjob }} has failed",
    runbook: "alerts.md#a-cronjob-has-failed",
    threshold: 0,
    unit: "seconds from the last success to the last start",
    for: "30m",
    severity: "warning",
    expr: ({ of, stack }, threshold) => {
      const series = (metric: string) => of(`kube_cronjob_${metric}`, `cronjob=~"${watchedCronJobs(stack).join("|")}"`);
      const max = (query: string) => `max by (cronjob) (${query})`;
      const started = series("status_last_schedule_time");
      const succeeded = `(${max(series("status_last_successful_time"))} or ${max(series("created"))})`;
      // A rebalance or a restart may run for hours. Runs that keep timing out are always active too, but start anew.
      const isStillRunning = `${max(`min_over_time(${series("status_active")}[15m])`)} > 0 and ${max(`changes(${started}[15m])`)} == 0`;
      return `${max(started)} - ${succeeded} > ${threshold} unless (${isStillRunning}) unless ${max(series("spec_suspend"))} == 1`;
    },
  },
} as const satisfies Readonly<Record<string, MonitoringAlert>>;
