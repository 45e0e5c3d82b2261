/**
 * Alerts on replication between clusters. The alerts on MirrorMaker's workers and connectors are in
 * components/connect/alerts.ts.
 */
import type { AlertDefinition } from "../shared/alert.ts";
import type { MirrorMakerSettingsView } from "./settings.ts";

export const MIRROR_MAKER_ALERTS = {
  KafkaMirrorMakerLagHigh: {
    summary:
      "Records of topic {{ $labels.topic }} take {{ $value | humanize }} seconds to reach cluster {{ $labels.target }}",
    runbook: "alerts.md#connectors",
    threshold: 60,
    unit: "seconds",
    for: "10m",
    severity: "warning",
    // The alert also exists while MirrorMaker is enabled but has no remote cluster yet.
    when: ({ mirrorMaker }) => mirrorMaker.enabled,
    expr: ({ of }, threshold) =>
      `max by (source, target, topic) (${of("kafka_connect_mirror_mirrorsourceconnector_replication_latency_ms_avg")}) / 1000 > ${threshold}`,
  },
} as const satisfies Readonly<Record<string, AlertDefinition<MirrorMakerSettingsView>>>;
