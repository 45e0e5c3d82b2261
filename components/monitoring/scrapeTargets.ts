/**
 * What Prometheus scrapes: the pods that it is let into, by the table of flows and by what parts say of their ports. With a list of its
 * own it would be let in and never ask, or ask in vain.
 */

import { METRICS_PORT } from "../../kafka/metrics.ts";
import { activeFlows, type PortsInput, partFlows } from "../networkPolicies/flows.ts";
import { ownPods, selector } from "../shared/labels.ts";
import type { PartPods } from "../shared/part.ts";

export interface ScrapeTarget {
  /** Value of its pods' label `app`. */
  readonly app: string;
  readonly relabelings: readonly Relabeling[];
}

/** As Prometheus Operator writes it; Prometheus itself has the keys in snake case. */
interface Relabeling {
  readonly sourceLabels: readonly string[];
  readonly regex: string;
  readonly targetLabel?: string;
  readonly replacement?: string;
  /** Default: the target label is replaced. */
  readonly action?: "drop";
}

const rename = (regex: string, replacement: string): Relabeling => ({
  sourceLabels: ["__name__"],
  regex,
  targetLabel: "__name__",
  replacement,
});

/** Nodes choose by names alone, and have these times for every kind of request: alerts read those of FetchConsumer. */
const OTHER_TIMES: Relabeling = {
  sourceLabels: ["__name__", "request"],
  regex: "kafka_network_requestmetrics_localtimems.*;([^F]|F[^e]|Fetch([^C]|$)).*",
  action: "drop",
};

const RELABELINGS: Readonly<Record<string, readonly Relabeling[]>> = {
  kafka: [OTHER_TIMES],
  "kafka-controller": [OTHER_TIMES],
  // Its own names could be anybody's, such as `avg_latency`; those of its JVM are the usual ones.
  zookeeper: [rename("(.+)", "zookeeper_$1"), rename("zookeeper_((?:jvm|process)_.+)", "$1")],
};

export function scrapeTargets(input: PortsInput, parts: readonly PartPods[]): ScrapeTarget[] {
  const flows = [...activeFlows(input), ...partFlows(parts, input)];
  const apps = flows.flatMap(({ from, to }) => (from.includes("prometheus") ? [to] : []));
  return [...new Set(apps)].map((app) => ({ app, relabelings: RELABELINGS[app] ?? [] }));
}

/** Prometheus gives a scrape as long as it takes to the next one, less what the answer needs to arrive. */
const timeoutOf = (interval: number): number => Math.max(1, Math.floor((interval / 1000) * 0.8));

/** Spec of the PodMonitor of a target. @param interval in milliseconds */
export const podMonitor = ({ app, relabelings }: ScrapeTarget, interval: number) => ({
  // job="kafka", where the operator would put its own object's name.
  jobLabel: "app",
  selector: { matchLabels: ownPods(selector(app)) },
  podMetricsEndpoints: [
    {
      port: METRICS_PORT,
      interval: `${interval / 1000}s`,
      scrapeTimeout: `${timeoutOf(interval)}s`,
      ...(relabelings.length > 0 ? { metricRelabelings: relabelings } : {}),
    },
  ],
});

/** The same for a Prometheus without the operator, which reads it by `scrape_config_files`. */
export function scrapeConfig(targets: readonly ScrapeTarget[], namespace: string, interval: number) {
  const label = (name: string) => `__meta_kubernetes_pod_${name}`;
  const keep = (name: string, regex: string) => ({ source_labels: [label(name)], regex, action: "keep" });
  const ofPod = (name: string) => `label_${name.replaceAll(/[./-]/g, "_")}`;
  const copy = (from: string, to: string) => ({ source_labels: [label(from)], target_label: to });
  return {
    scrape_configs: targets.map(({ app, relabelings }) => ({
      job_name: `${namespace}/${app}`,
      scrape_interval: `${interval / 1000}s`,
      scrape_timeout: `${timeoutOf(interval)}s`,
      kubernetes_sd_configs: [{ role: "pod", namespaces: { names: [namespace] } }],
      relabel_configs: [
        ...Object.entries(ownPods(selector(app))).map(([name, value]) => keep(ofPod(name), value)),
        keep("container_port_name", METRICS_PORT),
        copy("label_app", "job"),
        { source_labels: ["__meta_kubernetes_namespace"], target_label: "namespace" },
        copy("name", "pod"),
        copy("container_name", "container"),
      ],
      ...(relabelings.length > 0
        ? {
            metric_relabel_configs: relabelings.map(({ sourceLabels, regex, targetLabel, ...rest }) => ({
              source_labels: sourceLabels,
              regex,
              ...(targetLabel === undefined ? {} : { target_label: targetLabel }),
              ...rest,
            })),
          }
        : {}),
    })),
  };
}
