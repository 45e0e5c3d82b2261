/** Builds the exporter's Deployment, which runs the agent with its long-running `export` command. */

import type { types } from "@pulumi/kubernetes";
import { METRICS_PORT_NAME } from "../../kafka/metrics.ts";
import { parseQuantityBytes } from "../../kafka/values/units.ts";
import type { DeclaredVolume } from "../balance/job/brokerVolumes.ts";
import { type AgentRuntime, agentPodSpec } from "../shared/jobs/agentPod.ts";
import { appSelector, type Labels } from "../shared/labels.ts";
import { CATALOGUES_DIR } from "../teams/request/catalogue.ts";
import { EXPORTER_ENDPOINT } from "./job/endpoint.ts";
import { exportMetricsCommand } from "./job/index.ts";
import { EXPORTER_APP_LABEL } from "./names.ts";

export interface ExporterArgs {
  readonly labels: Labels;
  /** The agent runtime, with the exporter's ServiceAccount, resources and credentials. */
  readonly agent: AgentRuntime;
  /** The `host:port` addresses of all brokers, separated by commas. */
  readonly brokers: string;
  /** The consumer groups for which no metrics are exported. */
  readonly groupExclude: readonly string[];
  /** The declared size of each data volume in bytes, if the stack declares one. */
  readonly volumeBytes?: number | undefined;
  /** The size of each broker's data volume. Only stacks with pools have this list. */
  readonly volumes?: readonly DeclaredVolume[] | undefined;
  /** Maps each listener to the port on which the brokers serve a certificate. Defaults to none. */
  readonly servedPorts?: Readonly<Record<string, number>> | undefined;
  /** The port of the brokers' sidecars. It is set only if a listener uses an existing Secret. */
  readonly sidecarPort?: number | undefined;
  /** The ConfigMap that records the last successful restore drills, or undefined if there are no drills. */
  readonly provenRestores: string | undefined;
  /** The ConfigMaps that contain the teams' catalogues. */
  readonly catalogues: readonly string[];
}

const PROVEN_RESTORES_DIR = "/etc/kafka-platform/proven-restores";
const MEBIBYTE = 2 ** 20;
/**
 * The heap gets a third of the memory limit, because we estimate that Node.js needs about twice as much outside the
 * heap.
 */
const HEAP_SHARE = 1 / 3;

export function exporterDeploymentSpec({
  labels,
  agent,
  brokers,
  groupExclude,
  volumeBytes,
  volumes,
  servedPorts,
  sidecarPort,
  provenRestores,
  catalogues,
}: ExporterArgs): types.input.apps.v1.DeploymentSpec {
  const heap = Math.floor(((parseQuantityBytes(agent.resources.limits.memory) ?? 0) * HEAP_SHARE) / MEBIBYTE);
  const probe = (path: string) => ({ httpGet: { path, port: METRICS_PORT_NAME }, timeoutSeconds: 5 });
  const pod = agentPodSpec(agent, {
    ...exportMetricsCommand.withInput({
      port: EXPORTER_ENDPOINT.port,
      interval: 15_000,
      excludeGroup: groupExclude,
      volumeBytes,
      ...(volumes && { volumes }),
      servedPorts,
      ...(sidecarPort !== undefined && { sidecarPort }),
      ...(provenRestores !== undefined && { provenRestores: PROVEN_RESTORES_DIR }),
      ...(catalogues.length > 0 && { catalogues: CATALOGUES_DIR }),
    }),
    brokers,
    inputs: catalogues.length > 0 ? { [CATALOGUES_DIR]: catalogues } : {},
    laterInputs: provenRestores === undefined ? {} : { [PROVEN_RESTORES_DIR]: provenRestores },
    variables: { NODE_OPTIONS: `--max-old-space-size=${heap} --max-semi-space-size=4` },
    restartPolicy: "Always",
    ports: [{ name: METRICS_PORT_NAME, containerPort: EXPORTER_ENDPOINT.port }],
    probes: {
      readinessProbe: { ...probe(EXPORTER_ENDPOINT.paths.ready), periodSeconds: 5 },
      livenessProbe: { ...probe(EXPORTER_ENDPOINT.paths.live), periodSeconds: 30, failureThreshold: 4 },
    },
  });
  return {
    // A second replica would export every series twice.
    replicas: 1,
    selector: { matchLabels: appSelector(EXPORTER_APP_LABEL) },
    template: {
      metadata: {
        labels,
        // The port bypasses Istio, because Prometheus may run outside the mesh.
        annotations: {
          "traffic.sidecar.istio.io/excludeInboundPorts": String(EXPORTER_ENDPOINT.port),
          // The brokers keep this port out of the mesh, so it does not accept the proxy's TLS.
          ...(sidecarPort !== undefined && { "traffic.sidecar.istio.io/excludeOutboundPorts": String(sidecarPort) }),
        },
      },
      spec: pod,
    },
  };
}
