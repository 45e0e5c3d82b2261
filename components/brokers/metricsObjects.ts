/**
 * The parts of a Kafka pod that expose its metrics to Prometheus. They exist only if monitoring is enabled, so enabling
 * it is the only thing here that restarts the Kafka nodes.
 */
import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { stringify } from "yaml";
import {
  jmxExporterConfigMapName,
  METRICS_PORT_NAME,
  type MetricsSettingsView,
  NODE_METRICS_CONFIG,
  REPORTER_JAR_DIGEST,
  reporterConfigMapName,
} from "../../kafka/metrics.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { type ContainerResources, emptyDirVolume, HARDENED_CONTAINER_SPEC } from "../shared/pod.ts";
import { jmxExporterConfig } from "./config/jmxExporter.ts";

/** The metrics files that a Kafka pod mounts. */
export interface NodeMetricsConfig {
  readonly configMap: string;
  /** The image and path of the JMX exporter's Java agent. If unset, the nodes use the platform's metrics reporter. */
  readonly jmx?: { readonly image: string; readonly jar: string };
}

/**
 * Returns the metrics files to mount, or undefined if monitoring is disabled.
 * @param brokers the name of the brokers' StatefulSet, which is the prefix of the ConfigMap's name
 */
export function nodeMetricsConfig({ monitoring }: MetricsSettingsView, brokers: string): NodeMetricsConfig | undefined {
  const { exporter, jmx } = monitoring.nodes;
  if (!monitoring.enabled) return undefined;
  return exporter === "jmx"
    ? { configMap: jmxExporterConfigMapName(brokers), jmx: { image: jmx.image ?? "", jar: jmx.jar } }
    : { configMap: reporterConfigMapName(brokers) };
}

interface MetricsPodParts {
  /** The Java agents for the Kafka JVM. */
  readonly agents: readonly string[];
  readonly mounts: readonly types.input.core.v1.VolumeMount[];
  readonly ports: readonly types.input.core.v1.ContainerPort[];
  readonly volumes: readonly types.input.core.v1.Volume[];
  readonly initContainers: readonly types.input.core.v1.Container[];
}

const { folder, reporter, port, jmxConfig, agentFolder } = NODE_METRICS_CONFIG;
const JMX_AGENT_JAR = `${agentFolder}/agent.jar`;

/**
 * Returns the additions to the Kafka container and its pod that metrics need.
 * @param resources the resources of the init container that copies the JMX exporter's jar
 */
export function metricsPodParts(
  metrics: NodeMetricsConfig | undefined,
  resources: ContainerResources,
): MetricsPodParts {
  if (!metrics) return { agents: [], mounts: [], ports: [], volumes: [], initContainers: [] };
  const { configMap, jmx } = metrics;
  const agentMount = { name: "jmx-exporter", mountPath: agentFolder };
  return {
    agents: [jmx ? `${JMX_AGENT_JAR}=${port}:${folder}/${jmxConfig}` : `${folder}/${reporter}`],
    mounts: [
      { name: "metrics", mountPath: folder, readOnly: true },
      ...(jmx ? [{ ...agentMount, readOnly: true }] : []),
    ],
    ports: [{ name: METRICS_PORT_NAME, containerPort: port }],
    volumes: [
      { name: "metrics", configMap: { name: configMap } },
      ...(jmx ? [emptyDirVolume("jmx-exporter", "16Mi")] : []),
    ],
    initContainers: jmx
      ? [
          {
            ...HARDENED_CONTAINER_SPEC,
            name: "jmx-exporter",
            image: jmx.image,
            command: ["cp", jmx.jar, JMX_AGENT_JAR],
            resources,
            volumeMounts: [agentMount],
          },
        ]
      : [],
  };
}

export interface KafkaNodeMetricsArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Labels;
  /** Names of the ConfigMaps. */
  readonly names: readonly string[];
  /** The reporter's jar, in base64. */
  readonly reporter: string;
  /** The MBeans that the JMX exporter exposes in addition to those that the platform uses. */
  readonly include: readonly string[];
}

/**
 * Returns the ConfigMaps that contain the reporter's jar or the JMX exporter's configuration, so that a starting pod
 * downloads nothing.
 */
export const nodeMetricsObjects = (args: Omit<KafkaNodeMetricsArgs, "namespace">): PlatformObject[] =>
  args.names.map((name) => {
    // Each version of the reporter is a separate resource, because old pods mount the previous version until they
    // restart.
    const isReporter = name.endsWith(REPORTER_JAR_DIGEST);
    return {
      kind: "ConfigMap",
      id: isReporter ? REPORTER_JAR_DIGEST : "jmx",
      name,
      labels: args.labels,
      body: isReporter
        ? { immutable: true, binaryData: { [reporter]: args.reporter } }
        : // The exporter reloads this file when it changes.
          { data: { [jmxConfig]: stringify(jmxExporterConfig(args.include), { lineWidth: 0 }) } },
    };
  });
