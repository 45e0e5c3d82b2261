/**
 * Serves the metrics of kube-state-metrics, cert-manager and the kubelet for one namespace, because the embedded
 * cluster does not provide them to Prometheus. Each scrape computes them from the same objects and volumes.
 */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { promisify } from "node:util";
import {
  AppsV1Api,
  BatchV1Api,
  CoreV1Api,
  CustomObjectsApi,
  type KubeConfig,
  type V1PersistentVolumeClaim,
} from "@kubernetes/client-node";
import { parseQuantityBytes } from "../../../kafka/values/units.ts";

export interface ClusterMetrics {
  /** The `host:port` that serves `/metrics`. */
  readonly target: string;
  stop(): void;
}

type Line = readonly [name: string, labels: Readonly<Record<string, string>>, value: number | undefined];

const seconds = (date: Date | string | undefined): number | undefined =>
  date === undefined ? undefined : Math.floor(new Date(date).getTime() / 1000);

export async function startClusterMetrics(kubeconfig: KubeConfig, namespace: string): Promise<ClusterMetrics> {
  const [apps, batch, core, custom] = [
    kubeconfig.makeApiClient(AppsV1Api),
    kubeconfig.makeApiClient(BatchV1Api),
    kubeconfig.makeApiClient(CoreV1Api),
    kubeconfig.makeApiClient(CustomObjectsApi),
  ];

  const sets = async (): Promise<Line[]> =>
    (await apps.listNamespacedStatefulSet({ namespace })).items.flatMap(({ metadata, status }): Line[] => {
      const statefulset = metadata?.name ?? "";
      const revision = (of: string | undefined) => ({ statefulset, revision: of ?? "" });
      return [
        ["kube_statefulset_status_replicas_updated", { statefulset }, status?.updatedReplicas ?? 0],
        ["kube_statefulset_status_replicas_ready", { statefulset }, status?.readyReplicas ?? 0],
        ["kube_statefulset_status_observed_generation", { statefulset }, status?.observedGeneration],
        ["kube_statefulset_status_current_revision", revision(status?.currentRevision), 1],
        ["kube_statefulset_status_update_revision", revision(status?.updateRevision), 1],
      ];
    });
  const jobs = async (): Promise<Line[]> =>
    (await batch.listNamespacedCronJob({ namespace })).items.flatMap(({ metadata, status }): Line[] => {
      const cronjob = metadata?.name ?? "";
      return [
        ["kube_cronjob_created", { cronjob }, seconds(metadata?.creationTimestamp)],
        ["kube_cronjob_status_last_successful_time", { cronjob }, seconds(status?.lastSuccessfulTime)],
      ];
    });
  const activeJobs = async (): Promise<Line[]> =>
    (await batch.listNamespacedJob({ namespace })).items.map(({ metadata, status }) => [
      "kube_job_status_active",
      { job_name: metadata?.name ?? "" },
      status?.active ?? 0,
    ]);
  const certificates = async (): Promise<Line[]> => {
    const kind = { group: "cert-manager.io", version: "v1", plural: "certificates", namespace };
    const { items } = (await custom.listNamespacedCustomObject(kind)) as {
      items: { metadata: { name: string }; status?: { notAfter?: string } }[];
    };
    return items.map(({ metadata: { name }, status }) => [
      "certmanager_certificate_expiration_timestamp_seconds",
      { name },
      seconds(status?.notAfter),
    ]);
  };
  /** The capacity is the claim's requested size, because the embedded cluster's volumes are plain folders. */
  const volume = async (claim: V1PersistentVolumeClaim): Promise<Line[]> => {
    const name = claim.spec?.volumeName;
    if (name === undefined) return [];
    const { spec } = await core.readPersistentVolume({ name });
    const folder = spec?.hostPath?.path ?? spec?.local?.path;
    const capacity = parseQuantityBytes(claim.spec?.resources?.requests?.["storage"] ?? "");
    if (folder === undefined || capacity === undefined) return [];
    // Errors are ignored, because files may be deleted while `du` runs.
    const { stdout } = await promisify(execFile)("sh", ["-c", 'du -s -B1 "$1" 2>/dev/null || true', "sh", folder]);
    const labels = { persistentvolumeclaim: claim.metadata?.name ?? "" };
    return [
      ["kubelet_volume_stats_capacity_bytes", labels, capacity],
      ["kubelet_volume_stats_available_bytes", labels, Math.max(0, capacity - Number.parseInt(stdout, 10))],
    ];
  };
  const volumes = async (): Promise<Line[]> => {
    const { items } = await core.listNamespacedPersistentVolumeClaim({ namespace });
    return (await Promise.all(items.map(volume))).flat();
  };

  const server = createServer((_, response) => {
    Promise.all([sets(), jobs(), activeJobs(), certificates(), volumes()]).then(
      (lines) => response.writeHead(200, { "content-type": "text/plain; version=0.0.4" }).end(text(lines.flat())),
      (error: unknown) => response.writeHead(500).end(String(error)),
    );
  });
  const text = (lines: readonly Line[]): string =>
    lines
      .flatMap(([name, labels, value]) => {
        const pairs = Object.entries({ namespace, ...labels }).map(([label, one]) => `${label}="${one}"`);
        return value === undefined ? [] : [`${name}{${pairs.join(",")}} ${value}\n`];
      })
      .join("");
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    target: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    stop: () => {
      server.closeAllConnections();
      server.close();
    },
  };
}
