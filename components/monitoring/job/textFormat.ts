/** Writes Prometheus' text format (prometheus.io/docs/instrumenting/exposition_formats). */

/** One metric with its series. */
export interface PrometheusMetricFamily {
  readonly name: string;
  readonly help: string;
  readonly samples: readonly PrometheusSample[];
}
export type PrometheusSample = readonly [labels: Readonly<Record<string, string>>, value: number];

export const PROMETHEUS_CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

/** Formats the metrics, declaring each as a gauge. */
export function formatPrometheusMetrics(families: readonly PrometheusMetricFamily[]): string {
  const lines = families
    .filter(({ samples }) => samples.length > 0)
    .flatMap(({ name, help, samples }) => [
      `# HELP ${name} ${help}`,
      `# TYPE ${name} gauge`,
      ...samples.map(([labels, value]) => `${name}${formatLabels(labels)} ${value}`),
    ]);
  return lines.map((line) => `${line}\n`).join("");
}

function formatLabels(labels: Readonly<Record<string, string>>): string {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}="${escapeLabelValue(value)}"`);
  return pairs.length > 0 ? `{${pairs.join(",")}}` : "";
}

/** Label values must be escaped, because a group id can contain any character. */
const escapeLabelValue = (value: string): string =>
  value.replaceAll("\\", "\\\\").replaceAll('"', '\\"').replaceAll("\n", "\\n");
