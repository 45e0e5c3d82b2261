/**
 * Alerts for disks that are filling up and for unevenly loaded brokers. Their metrics come from
 * components/balance/job/metrics.ts.
 */
import { commandLine } from "../../kafka/values/commandLine.ts";
import type { AlertDefinition } from "../shared/alert.ts";
import { type BalanceSettingsView, DISK_GUARD_APP, hasBalanceSettings, isDiskGuardEnabled } from "./settingsView.ts";

export const BALANCE_ALERTS = {
  KafkaProducersThrottled: {
    summary:
      "A broker's disk is nearly full, so the disk guard is throttling producers to {{ $value | humanize1024 }}B/s",
    runbook: "alerts.md#disks",
    threshold: 0,
    unit: "bytes per second",
    for: "0s",
    severity: "critical",
    expr: ({ of }, threshold) => `max(${of("kafka_disk_guard_producer_byte_rate")}) > ${threshold}`,
  },
  KafkaDiskFullBeforeRetention: {
    summary:
      "The disk of broker {{ $labels.broker }} will be full in {{ $value | humanizeDuration }}, before retention frees enough space",
    runbook: "alerts.md#disks",
    threshold: 86_400,
    unit: "seconds",
    below: true,
    for: "30m",
    severity: "warning",
    expr: ({ of }, threshold) => `min by (broker) (${of("kafka_broker_disk_full_seconds")}) < ${threshold}`,
  },
  KafkaDiskGuardDown: {
    summary:
      "The disk guard is not running or cannot check the brokers, so volumes are not expanded and producers are not throttled",
    runbook: "alerts.md#disks",
    threshold: 1,
    unit: "pods",
    below: true,
    for: "15m",
    severity: "warning",
    when: (stack) => hasBalanceSettings(stack) && isDiskGuardEnabled(stack),
    expr: ({ of }, threshold) =>
      `max(${of("kube_deployment_status_replicas_available", `deployment="${DISK_GUARD_APP}"`)}) < ${threshold}`,
  },
  KafkaBrokersUneven: {
    summary: `Broker {{ $labels.broker }} is {{ $value }}% above the average load. Run \`${commandLine("rebalance <stack>")}\` to see which replicas would move`,
    runbook: "alerts.md#disks",
    // A scheduled rebalance starts at the same threshold.
    threshold: ({ kafka }) => 1.5 * kafka.rebalance.within,
    unit: "percent",
    for: "1h",
    severity: "info",
    expr: ({ of }, threshold) => `max by (broker) (${of("kafka_broker_over_average_percent")}) > ${threshold}`,
  },
} as const satisfies Readonly<Record<string, AlertDefinition<BalanceSettingsView>>>;
