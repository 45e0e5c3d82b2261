/** The pod of the exporter: the agent in a role that runs until it is stopped. */

import type { types } from "@pulumi/kubernetes";
import { METRICS_PORT } from "../../kafka/metrics.ts";
import { quantityBytes } from "../../kafka/values/units.ts";
import { type AgentRuntime, agentPod } from "../shared/jobs/agentPod.ts";
import { type Labels, selector } from "../shared/labels.ts";
import { CATALOGUES } from "../teams/request/catalogue.ts";
import { EXPORTER } from "./exporter/endpoint.ts";
import { exportRole } from "./job.ts";
import { EXPORTER_APP } from "./part.ts";

export interface ExporterArgs {
  readonly labels: Labels;
  /** With its own account, resources and login. */
  readonly agent: AgentRuntime;
  /** Every broker, `host:port` separated by commas. */
  readonly brokers: string;
  /** Consumer groups that nothing is told of. */
  readonly groupExclude: readonly string[];
  /** Bytes that the stack declares for each data volume, if it declares any. */
  readonly volumeBytes?: number | undefined;
  /** Listener → port at which each broker serves a certificate; default none. */
  readonly servedPorts?: Readonly<Record<string, number>> | undefined;
  /** ConfigMap that says when restores were last proven; undefined where nobody tries any. */
  readonly provenRestores: string | undefined;
  /** ConfigMaps with the catalogues of teams. */
  readonly catalogues: readonly string[];
}

const PROVEN_RESTORES = "/etc/kafka-platform/proven-restores";
const MEBIBYTE = 2 ** 20;
/** Ours: what Node takes beside its heap is about twice as much. */
const HEAP_SHARE = 1 / 3;

export function exporterSpec({
  labels,
  agent,
  brokers,
  groupExclude,
  volumeBytes,
  servedPorts,
  provenRestores,
  catalogues,
}: ExporterArgs): types.input.apps.v1.DeploymentSpec {
  const heap = Math.floor(((quantityBytes(agent.resources.limits.memory) ?? 0) * HEAP_SHARE) / MEBIBYTE);
  const probe = (path: string) => ({ httpGet: { path, port: METRICS_PORT }, timeoutSeconds: 5 });
  const pod = agentPod(agent, {
    ...exportRole.order({
      port: EXPORTER.port,
      interval: 15_000,
      excludeGroup: groupExclude,
      volumeBytes,
      servedPorts,
      ...(provenRestores !== undefined && { provenRestores: PROVEN_RESTORES }),
      ...(catalogues.length > 0 && { catalogues: CATALOGUES }),
    }),
    brokers,
    inputs: catalogues.length > 0 ? { [CATALOGUES]: catalogues } : {},
    laterInputs: provenRestores === undefined ? {} : { [PROVEN_RESTORES]: provenRestores },
    variables: { NODE_OPTIONS: `--max-old-space-size=${heap} --max-semi-space-size=4` },
    restartPolicy: "Always",
    ports: [{ name: METRICS_PORT, containerPort: EXPORTER.port }],
    probes: {
      readinessProbe: { ...probe(EXPORTER.paths.ready), periodSeconds: 5 },
      livenessProbe: { ...probe(EXPORTER.paths.live), periodSeconds: 30, failureThreshold: 4 },
    },
  });
  return {
    // A second one would tell everything twice.
    replicas: 1,
    selector: { matchLabels: selector(EXPORTER_APP) },
    template: {
      metadata: {
        labels,
        // Prometheus may be outside the mesh.
        annotations: { "traffic.sidecar.istio.io/excludeInboundPorts": String(EXPORTER.port) },
      },
      spec: pod,
    },
  };
}
