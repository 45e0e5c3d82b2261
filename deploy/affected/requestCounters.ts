/** Reads from a broker's metrics how many requests it has received that Kafka 4 would reject. */
import { get, type IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import type { KubeConfig } from "@kubernetes/client-node";
import { KAFKA_4_REQUEST_LIMITS, REQUEST_COUNT_METRIC } from "../../kafka/catalogue/removedRequests.ts";
import { NODE_METRICS_CONFIG } from "../../kafka/metrics.ts";
import { openPortForward } from "../cluster/direct/portForward.ts";
import { formatRequest } from "./requestLog.ts";

/** The name and version of a request, such as `Produce v2`, and how often it was received. */
export type RequestCount = readonly [request: string, count: number];

/** @throws Error if the metrics have no request counters at all, because that would look like "no old clients" */
export function parseOldRequestCounts(metrics: string): RequestCount[] {
  const lines = metrics.split("\n").filter((line) => line.startsWith(`${REQUEST_COUNT_METRIC}{`));
  if (lines.length === 0) throw new Error(`its metrics do not include ${REQUEST_COUNT_METRIC}`);
  return lines.flatMap((line): RequestCount[] => {
    const label = (name: string): string => new RegExp(`[{,]${name}="([^"]*)"`).exec(line)?.[1] ?? "";
    const [name, version] = [label("request"), Number.parseInt(label("version"), 10)];
    const count = Number(/\} (\S+)/.exec(line)?.[1]);
    const limit = KAFKA_4_REQUEST_LIMITS.find((known) => known.name === name);
    return limit && version < limit.minVersion && count > 0 ? [[formatRequest(name, version), count]] : [];
  });
}

/** It uses a port-forward, because network policies admit only Prometheus to the metrics port. */
export async function fetchBrokerMetrics(
  kubeconfig: KubeConfig,
  namespace: string,
  pod: string,
  signal: AbortSignal,
): Promise<string> {
  const tunnel = await openPortForward(kubeconfig, { namespace, pod, port: NODE_METRICS_CONFIG.port }, signal);
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      get({ path: "/metrics", createConnection: () => tunnel, signal }, resolve).on("error", reject);
    });
    if (response.statusCode !== 200) throw new Error(`its metrics port answered with status ${response.statusCode}`);
    return await text(response);
  } finally {
    tunnel.destroy();
  }
}
