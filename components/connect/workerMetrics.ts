/** The parts of a worker pod that expose its metrics to Prometheus. They are empty if monitoring is disabled. */
import type { types } from "@pulumi/kubernetes";
import { METRICS_PORT_NAME, NODE_METRICS_CONFIG, reporterConfigMapName } from "../../kafka/metrics.ts";
import type { GroupedProperties } from "../../kafka/properties.ts";
import type { BaseSettings } from "../shared/componentContext.ts";
import { WORKER_METRICS_PROPERTIES } from "./config/workerMetrics.ts";

interface WorkerMetricsPodParts {
  readonly properties: GroupedProperties;
  /** The JVM options. */
  readonly options: readonly string[];
  readonly ports: readonly types.input.core.v1.ContainerPort[];
  readonly mounts: readonly types.input.core.v1.VolumeMount[];
  readonly volumes: readonly types.input.core.v1.Volume[];
  /** The ingress rules to add to the workers' own network policy. */
  readonly ingress: readonly types.input.networking.v1.NetworkPolicyIngressRule[];
}

const { folder, reporter, port } = NODE_METRICS_CONFIG;

export function workerMetricsPodParts({ monitoring, security, names }: BaseSettings): WorkerMetricsPodParts {
  if (!monitoring.enabled) return { properties: [], options: [], ports: [], mounts: [], volumes: [], ingress: [] };
  return {
    properties: [WORKER_METRICS_PROPERTIES],
    options: [`-javaagent:${folder}/${reporter}`],
    ports: [{ name: METRICS_PORT_NAME, containerPort: port }],
    mounts: [{ name: "metrics", mountPath: folder, readOnly: true }],
    volumes: [{ name: "metrics", configMap: { name: reporterConfigMapName(names.brokers) } }],
    // If the stack's network policies are enabled, one of them already admits Prometheus and nobody else.
    ingress: security.networkPolicies ? [] : [{ ports: [{ protocol: "TCP", port }] }],
  };
}
