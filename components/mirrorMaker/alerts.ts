/** Alerts on replication between clusters. Those on its workers and connectors are in connect/alerts.ts. */
import type { Alert } from "../shared/alert.ts";
import type { MirrorMakerStack } from "./settings.ts";

export const ALERTS = {
  KafkaMirrorMakerLagHigh: {
    summary:
      "Records of {{ $labels.topic }} reach {{ $labels.target }} {{ $value | humanize }} seconds after they were written",
    runbook: "alerts.md#connectors",
    threshold: 60,
    unit: "seconds",
    for: "10m",
    severity: "warning",
    // Also while it waits for another cluster.
    when: ({ mirrorMaker }) => mirrorMaker.enabled,
    expr: ({ of }, threshold) =>
      `max by (source, target, topic) (${of("kafka_connect_mirror_mirrorsourceconnector_replication_latency_ms_avg")}) / 1000 > ${threshold}`,
  },
} as const satisfies Readonly<Record<string, Alert<MirrorMakerStack>>>;
