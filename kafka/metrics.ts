/**
 * Configures how brokers and controllers expose metrics to Prometheus. They use either Strimzi's reporter, which reads
 * each metric's name and value directly, or the JMX exporter. They never use both, because the two share classes and
 * would both return errors.
 */
import type { KafkaProperty, PropertyGroup } from "./properties.ts";

/** The subset of {@link Settings} that determines how metrics are exposed. */
export interface MetricsSettingsView {
  readonly monitoring: {
    readonly enabled: boolean;
    readonly nodes: {
      readonly exporter: "reporter" | "jmx";
      /** The metrics to expose in addition to those that the platform's rules and dashboards use. */
      readonly include: readonly string[];
      /** The location of the JMX exporter's Java agent. It only applies to the `jmx` exporter. */
      readonly jmx: { readonly image: string | null; readonly jar: string };
    };
  };
}

/** The name of the port that Prometheus scrapes in every pod. */
export const METRICS_PORT_NAME = "http-metrics";

export const NODE_METRICS_CONFIG = {
  port: 7071,
  /** The mount path of the ConfigMap that holds the reporter. */
  folder: "/opt/metrics",
  reporter: "reporter.jar",
  jmxConfig: "jmx.yaml",
  /** The folder into which the JMX exporter's Java agent is copied from its image. */
  agentFolder: "/opt/jmx-exporter",
} as const;

/**
 * The digest of components/monitoring/reporter/reporter.jar. A change restarts the nodes, because a JVM does not reload
 * classes.
 */
export const REPORTER_JAR_DIGEST = "78caad8a";

/**
 * Returns the name of the ConfigMap that holds the reporter.
 * @param brokers the name of the brokers' StatefulSet
 */
export const reporterConfigMapName = (brokers: string): string => `${brokers}-metrics-${REPORTER_JAR_DIGEST}`;

/** Returns the name of the ConfigMap with the JMX exporter's configuration. */
export const jmxExporterConfigMapName = (brokers: string): string => `${brokers}-metrics-jmx`;

/**
 * The settings that decide which exporters are needed. Kafka nodes use either exporter, and Kafka Connect workers
 * always use the reporter.
 */
export interface ReporterSettingsView extends MetricsSettingsView {
  readonly connect: { readonly enabled: boolean };
  readonly mirrorMaker: { readonly enabled: boolean };
}

/** Returns the names of the reporter and JMX exporter ConfigMaps that a stack needs. */
export function metricsConfigMapNames(
  { monitoring, connect, mirrorMaker }: ReporterSettingsView,
  brokers: string,
): string[] {
  if (!monitoring.enabled) return [];
  if (monitoring.nodes.exporter === "reporter") return [reporterConfigMapName(brokers)];
  return [
    jmxExporterConfigMapName(brokers),
    ...(connect.enabled || mirrorMaker.enabled ? [reporterConfigMapName(brokers)] : []),
  ];
}

/** The only metrics key that can change without a restart. It applies to all nodes at once. */
export const METRICS_ALLOWLIST_KEY = "prometheus.metrics.reporter.allowlist";

/**
 * Regular expressions for the exposed metrics, which come to about 1,600 series per broker. The omitted metrics have
 * one series per partition, or per request type and stage. Only the request stage that alerts need is kept.
 */
const DEFAULT_METRICS_ALLOWLIST: readonly string[] = [
  "kafka_server_replicamanager_.*",
  "kafka_server_brokertopicmetrics_.*",
  "kafka_server_kafkarequesthandlerpool.*",
  "kafka_server_kafkaserver_.*",
  "kafka_server_replicafetchermanager.*",
  "kafka_server_raft_metrics.*",
  "kafka_server_broker_metadata_metrics.*",
  "kafka_server_sessionexpirelistener.*",
  "kafka_controller_.*",
  "kafka_network_requestmetrics_(totaltimems|localtimems|requestspersec|errorspersec).*",
  "kafka_network_socketserver.*",
  "kafka_network_requestchannel.*",
  "kafka_log_logmanager.*",
  "kafka_log_logcleaner.*",
];

const PACKAGE = "io.strimzi.kafka.metrics.prometheus";
/** The reporter class for processes other than Kafka nodes, such as Kafka Connect workers. */
export const CLIENT_METRICS_REPORTER_CLASS = `${PACKAGE}.ClientMetricsReporter`;
/** The reporter classes for each of Kafka's two metrics registries. */
const REPORTERS: Readonly<Record<string, readonly string[]>> = {
  // JmxReporter is Kafka's default, and JMX tools depend on it.
  "metric.reporters": [`${PACKAGE}.ServerKafkaMetricsReporter`, "org.apache.kafka.common.metrics.JmxReporter"],
  "kafka.metrics.reporters": [`${PACKAGE}.ServerYammerMetricsReporter`],
};

/**
 * Returns whether a value refers to the reporter's classes. A running node cannot apply such a value unless its pod was
 * started with the reporter.
 */
export const referencesReporterClass = (value: string): boolean => value.includes(`${PACKAGE}.`);

const usesReporter = ({ monitoring }: MetricsSettingsView): boolean =>
  monitoring.enabled && monitoring.nodes.exporter === "reporter";

/** Returns the broker properties that configure the reporter. */
export function metricsReporterProperties(input: MetricsSettingsView): PropertyGroup {
  const lists = Object.entries(REPORTERS).map(([key, classes]): KafkaProperty => [key, classes.join(",")]);
  return {
    why: "Metrics: what rules and dashboards read, and nothing that there is one of for each partition.",
    entries: usesReporter(input)
      ? [
          ...lists,
          ["prometheus.metrics.reporter.listener", `http://:${NODE_METRICS_CONFIG.port}`],
          [METRICS_ALLOWLIST_KEY, [...DEFAULT_METRICS_ALLOWLIST, ...input.monitoring.nodes.include].join(",")],
        ]
      : [],
  };
}

/** Adds the platform's reporters to a property that lists the stack's custom reporters. */
export function withPlatformReporters(input: MetricsSettingsView, [key, value]: KafkaProperty): KafkaProperty {
  const configured = value.split(",").map((name) => name.trim());
  const missing = (REPORTERS[key] ?? []).filter((name) => !configured.includes(name));
  return usesReporter(input) && missing.length > 0 ? [key, [...configured, ...missing].join(",")] : [key, value];
}
