/**
 * Exports the time of the last successful restore drill of each archived topic. The drills write it into a ConfigMap
 * that the exporter mounts.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { PrometheusMetricFamily } from "./textFormat.ts";

/**
 * Reads the drill times and returns them as a metric.
 * @param folder contains one file per topic with the time as its content. Entries that start with two dots are internal
 * to Kubernetes.
 */
export function restoreDrillMetricFamily(folder: string | undefined): PrometheusMetricFamily {
  const topics = folder !== undefined && existsSync(folder) ? readdirSync(folder) : [];
  const samples = topics
    .filter((name) => !name.startsWith(".."))
    .map((topic) => [{ topic }, Date.parse(readFileSync(join(folder ?? "", topic), "utf8")) / 1000] as const);
  return {
    name: "kafka_last_proven_restore_timestamp_seconds",
    help: "When a drill last restored a topic's archived records and found them intact.",
    samples: samples.filter(([, seconds]) => Number.isFinite(seconds)),
  };
}
