/** What lets workers tell Prometheus their metrics, as parts of their pod. Without monitoring there is none of it. */
import type { types } from "@pulumi/kubernetes";
import { METRICS_PORT, NODE_METRICS, reporterMap } from "../../kafka/metrics.ts";
import type { Properties } from "../../kafka/properties.ts";
import type { PartStack } from "../shared/part.ts";
import { WORKER_METRICS } from "./config/workerMetrics.ts";

interface WorkerMetrics {
  readonly properties: Properties;
  /** Of the JVM. */
  readonly options: readonly string[];
  readonly ports: readonly types.input.core.v1.ContainerPort[];
  readonly mounts: readonly types.input.core.v1.VolumeMount[];
  readonly volumes: readonly types.input.core.v1.Volume[];
  /** What the workers' own policy lets in. */
  readonly ingress: readonly types.input.networking.v1.NetworkPolicyIngressRule[];
}

const { folder, reporter, port } = NODE_METRICS;

export function workerMetrics({ monitoring, security, names }: PartStack): WorkerMetrics {
  if (!monitoring.enabled) return { properties: [], options: [], ports: [], mounts: [], volumes: [], ingress: [] };
  return {
    properties: [WORKER_METRICS],
    options: [`-javaagent:${folder}/${reporter}`],
    ports: [{ name: METRICS_PORT, containerPort: port }],
    mounts: [{ name: "metrics", mountPath: folder, readOnly: true }],
    volumes: [{ name: "metrics", configMap: { name: reporterMap(names.brokers) } }],
    // With the stack's policies Prometheus alone is let in, by one of them.
    ingress: security.networkPolicies ? [] : [{ ports: [{ protocol: "TCP", port }] }],
  };
}
