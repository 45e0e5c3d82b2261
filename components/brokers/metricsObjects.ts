/**
 * What lets nodes tell Prometheus their metrics, as parts of their pod. Without monitoring there is none of it, so that switching it
 * on is what rolls the nodes, and nothing else.
 */
import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { stringify } from "yaml";
import {
  jmxMap,
  METRICS_PORT,
  type MetricsInput,
  NODE_METRICS,
  REPORTER_DIGEST,
  reporterMap,
} from "../../kafka/metrics.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { type ContainerResources, hardenedContainer, scratch } from "../shared/pod.ts";
import { jmxExporterConfig } from "./config/jmxExporter.ts";

/** What pods mount. */
export interface NodeMetrics {
  readonly configMap: string;
  /** Image and path of the JMX exporter's agent; default: nodes have the reporter. */
  readonly jmx?: { readonly image: string; readonly jar: string };
}

/** @param brokers name of the brokers' set, with which the ConfigMap's begins */
export function nodeMetrics({ monitoring }: MetricsInput, brokers: string): NodeMetrics | undefined {
  const { exporter, jmx } = monitoring.nodes;
  if (!monitoring.enabled) return undefined;
  return exporter === "jmx"
    ? { configMap: jmxMap(brokers), jmx: { image: jmx.image ?? "", jar: jmx.jar } }
    : { configMap: reporterMap(brokers) };
}

interface MetricsParts {
  /** Of the server's JVM. */
  readonly agents: readonly string[];
  readonly mounts: readonly types.input.core.v1.VolumeMount[];
  readonly ports: readonly types.input.core.v1.ContainerPort[];
  readonly volumes: readonly types.input.core.v1.Volume[];
  readonly initContainers: readonly types.input.core.v1.Container[];
}

const { folder, reporter, port, jmxConfig, agentFolder } = NODE_METRICS;
const AGENT = `${agentFolder}/agent.jar`;

/** Parts of the server's container and its pod. @param resources of a container that copies a file */
export function metricsParts(metrics: NodeMetrics | undefined, resources: ContainerResources): MetricsParts {
  if (!metrics) return { agents: [], mounts: [], ports: [], volumes: [], initContainers: [] };
  const { configMap, jmx } = metrics;
  const agentMount = { name: "jmx-exporter", mountPath: agentFolder };
  return {
    agents: [jmx ? `${AGENT}=${port}:${folder}/${jmxConfig}` : `${folder}/${reporter}`],
    mounts: [
      { name: "metrics", mountPath: folder, readOnly: true },
      ...(jmx ? [{ ...agentMount, readOnly: true }] : []),
    ],
    ports: [{ name: METRICS_PORT, containerPort: port }],
    volumes: [{ name: "metrics", configMap: { name: configMap } }, ...(jmx ? [scratch("jmx-exporter", "16Mi")] : [])],
    initContainers: jmx
      ? [
          {
            ...hardenedContainer,
            name: "jmx-exporter",
            image: jmx.image,
            command: ["cp", jmx.jar, AGENT],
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
  /** MBeans that the JMX exporter tells beside those that the platform reads. */
  readonly include: readonly string[];
}

/** The ConfigMaps that bring the reporter, or tell the JMX exporter what to tell: nothing is fetched when a pod starts. */
export const nodeMetricsObjects = (args: Omit<KafkaNodeMetricsArgs, "namespace">): PlatformObject[] =>
  args.names.map((name) => {
    // The reporter is a resource of its own for each release of it: pods of before mount the former one until they have rolled.
    const brings = name.endsWith(REPORTER_DIGEST);
    return {
      kind: "ConfigMap",
      id: brings ? REPORTER_DIGEST : "jmx",
      name,
      labels: args.labels,
      body: brings
        ? { immutable: true, binaryData: { [reporter]: args.reporter } }
        : // The exporter reads it anew when it changes.
          { data: { [jmxConfig]: stringify(jmxExporterConfig(args.include), { lineWidth: 0 }) } },
    };
  });
