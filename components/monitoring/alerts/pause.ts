/** The alert for a forgotten pause. Every stack has it, because a pause also blocks unattended deployments. */
import { PAUSE_CONFIG_MAP_NAME } from "../../repair/names.ts";
import type { MonitoringAlert } from "./alert.ts";

export const PAUSE_ALERTS = {
  KafkaStackPaused: {
    summary: "The stack has been paused for {{ $value | humanize }} hours",
    runbook: "alerts.md#the-stack-is-paused",
    threshold: 4,
    unit: "hours",
    for: "1m",
    severity: "warning",
    // The ConfigMap's age survives a restart of Prometheus, which a long `for` may not.
    expr: ({ of }, threshold) =>
      `(time() - max(${of("kube_configmap_created", `configmap="${PAUSE_CONFIG_MAP_NAME}"`)})) / 3600 > ${threshold}`,
  },
} as const satisfies Readonly<Record<string, MonitoringAlert>>;
