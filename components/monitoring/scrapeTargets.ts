/**
 * Derives the scrape targets from the network flows and component ports that admit Prometheus. A separate list could
 * drift, so that Prometheus would skip a reachable pod or scrape a blocked one.
 */

import { METRICS_PORT_NAME } from "../../kafka/metrics.ts";
import { activeNetworkFlows, componentNetworkFlows } from "../networkPolicies/activeFlows.ts";
import type { ComponentPods } from "../shared/componentContext.ts";
import { appSelector, platformPodSelector } from "../shared/labels.ts";
import type { PortsSettingsView } from "../shared/ports.ts";

export interface ScrapeTarget {
  /** The value of the `app` label on the target's pods. */
  readonly app: string;
  readonly relabelings: readonly Relabeling[];
}

/** A relabeling rule in Prometheus Operator's form. Prometheus itself uses the same keys in snake case. */
interface Relabeling {
  readonly sourceLabels: readonly string[];
  readonly regex: string;
  readonly targetLabel?: string;
  readonly replacement?: string;
  /** By default, the rule replaces the target label. */
  readonly action?: "drop";
}

const renameMetric = (regex: string, replacement: string): Relabeling => ({
  sourceLabels: ["__name__"],
  regex,
  targetLabel: "__name__",
  replacement,
});

/**
 * Kafka nodes can filter metrics only by name, so they export this timing for every request type. The alerts need only
 * FetchConsumer.
 */
const DROP_OTHER_LOCAL_TIMES: Relabeling = {
  sourceLabels: ["__name__", "request"],
  regex: "kafka_network_requestmetrics_localtimems.*;([^F]|F[^e]|Fetch([^C]|$)).*",
  action: "drop",
};

const RELABELINGS: Readonly<Record<string, readonly Relabeling[]>> = {
  kafka: [DROP_OTHER_LOCAL_TIMES],
  "kafka-controller": [DROP_OTHER_LOCAL_TIMES],
  // ZooKeeper's metrics get a prefix, because names such as `avg_latency` are too generic. Its JVM metrics keep their
  // usual names.
  zookeeper: [renameMetric("(.+)", "zookeeper_$1"), renameMetric("zookeeper_((?:jvm|process)_.+)", "$1")],
};

export function prometheusScrapeTargets(input: PortsSettingsView, parts: readonly ComponentPods[]): ScrapeTarget[] {
  const flows = [...activeNetworkFlows(input), ...componentNetworkFlows(parts, input)];
  const apps = flows.flatMap(({ from, to }) => (from.includes("prometheus") ? [to] : []));
  return [...new Set(apps)].map((app) => ({ app, relabelings: RELABELINGS[app] ?? [] }));
}

/** A scrape may take up to the scrape interval, minus a margin for the response to arrive. */
const scrapeTimeoutSeconds = (interval: number): number => Math.max(1, Math.floor((interval / 1000) * 0.8));

/**
 * Returns the spec of a target's PodMonitor.
 * @param interval the scrape interval in milliseconds
 */
export const podMonitorSpec = ({ app, relabelings }: ScrapeTarget, interval: number) => ({
  // This yields job="kafka". By default, the operator would use the name of the PodMonitor.
  jobLabel: "app",
  selector: { matchLabels: platformPodSelector(appSelector(app)) },
  podMetricsEndpoints: [
    {
      port: METRICS_PORT_NAME,
      interval: `${interval / 1000}s`,
      scrapeTimeout: `${scrapeTimeoutSeconds(interval)}s`,
      ...(relabelings.length > 0 ? { metricRelabelings: relabelings } : {}),
    },
  ],
});

/** Returns the scrape config for a Prometheus without the operator, which loads it through `scrape_config_files`. */
export function prometheusScrapeConfig(targets: readonly ScrapeTarget[], namespace: string, interval: number) {
  const label = (name: string) => `__meta_kubernetes_pod_${name}`;
  const keep = (name: string, regex: string) => ({ source_labels: [label(name)], regex, action: "keep" });
  const podLabel = (name: string) => `label_${name.replaceAll(/[./-]/g, "_")}`;
  const copy = (from: string, to: string) => ({ source_labels: [label(from)], target_label: to });
  return {
    scrape_configs: targets.map(({ app, relabelings }) => ({
      job_name: `${namespace}/${app}`,
      scrape_interval: `${interval / 1000}s`,
      scrape_timeout: `${scrapeTimeoutSeconds(interval)}s`,
      kubernetes_sd_configs: [{ role: "pod", namespaces: { names: [namespace] } }],
      relabel_configs: [
        ...Object.entries(platformPodSelector(appSelector(app))).map(([name, value]) => keep(podLabel(name), value)),
        keep("container_port_name", METRICS_PORT_NAME),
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
