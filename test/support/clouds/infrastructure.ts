/** Simulates the kubelets, a provisioner of zonal disks and load balancers by updating API objects. */
import type { V1Node, V1PersistentVolume, V1PersistentVolumeClaim, V1Pod, V1Service } from "@kubernetes/client-node";
import type { KubernetesObjectJson } from "../../../components/shared/runtime/apiObjects.ts";
import { type ApiClient, ignoreStatus } from "./apiClient.ts";
import { readRestartedSets, restartOutdatedPods } from "./restartJobs.ts";

export const ZONE_LABEL = "topology.kubernetes.io/zone";

export type NodeJson = KubernetesObjectJson<V1Node, "name" | "labels">;
export type PodJson = KubernetesObjectJson<V1Pod, "name" | "namespace">;
export type ServiceJson = KubernetesObjectJson<V1Service, "name" | "namespace">;
type ClaimJson = KubernetesObjectJson<V1PersistentVolumeClaim, "name" | "namespace" | "uid">;
type VolumeJson = KubernetesObjectJson<V1PersistentVolume, "name">;

/** The address that a Service of the type LoadBalancer gets: an IP address, a host name as on AWS, or none. */
export type LoadBalancerMode = "ip" | "hostname" | "never";

export const podPath = ({ metadata }: PodJson): string =>
  `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`;

/** Is awaited when a Job's pod starts, and before a restart Job acts on a pod. The Job fails if it throws. */
export type JobHook = (pod: PodJson) => Promise<void>;

/** Marks each scheduled pod as ready at once, or as succeeded if it belongs to a Job. Pods get no address. */
export function runKubelets(api: ApiClient, onJobStep: JobHook): void {
  const jobPodUids = new Set<string | undefined>();
  const runJob = async (pod: PodJson): Promise<void> => {
    await onJobStep(pod);
    const sets = readRestartedSets(pod.spec.containers?.[0]?.command);
    if (sets !== undefined) await restartOutdatedPods(api, pod.metadata.namespace, sets, () => onJobStep(pod));
  };
  api.watch("/api/v1/pods", async (pod: PodJson) => {
    const { metadata, spec, status } = pod;
    if (metadata.deletionTimestamp !== undefined) {
      if (metadata.deletionGracePeriodSeconds !== 0) await api.delete(podPath(pod));
      return;
    }
    if (spec.nodeName === undefined || status?.phase !== "Pending" || jobPodUids.has(metadata.uid)) return;
    if (spec.restartPolicy === "Always") {
      await reportStatus(api, pod, "Running");
      return;
    }
    jobPodUids.add(metadata.uid);
    // The watch must continue in the meantime, because it starts the pods that a restart Job waits for.
    void runJob(pod)
      .then(
        () => reportStatus(api, pod, "Succeeded"),
        (error: unknown) => reportStatus(api, pod, "Failed", String(error)),
      )
      .catch(ignoreStatus(404))
      .catch((error: unknown) => {
        console.error(`The imitation cannot finish ${metadata.name}: ${String(error)}`);
      });
  });
}

/** @param message the termination message of a failed pod */
function reportStatus(
  api: ApiClient,
  pod: PodJson,
  phase: "Running" | "Succeeded" | "Failed",
  message?: string,
): Promise<void> {
  const isRunning = phase === "Running";
  const now = new Date().toISOString();
  const condition = (type: string, isTrue: boolean) => ({
    type,
    status: isTrue ? "True" : "False",
    lastTransitionTime: now,
  });
  const terminated = { exitCode: phase === "Failed" ? 1 : 0, message };
  return api.patch(`${podPath(pod)}/status`, {
    status: {
      phase,
      conditions: [condition("PodScheduled", true), condition("Initialized", true), condition("Ready", isRunning)],
      containerStatuses: pod.spec.containers?.map(({ name, image }) => ({
        name,
        image,
        imageID: "",
        restartCount: 0,
        ready: isRunning,
        state: isRunning ? { running: { startedAt: now } } : { terminated },
      })),
    },
  });
}

/** Creates each volume in the zone of its pod's node or, with `Immediate` binding, in the zone of the first node. */
export function runProvisioner(api: ApiClient): void {
  api.watch("/api/v1/persistentvolumeclaims", async ({ metadata, spec }: ClaimJson) => {
    // The controller manager sets this annotation when the claim's class exists and the volume should be provisioned.
    const driver = metadata.annotations?.["volume.kubernetes.io/storage-provisioner"];
    if (driver === undefined || spec.volumeName !== undefined) return;
    const selected = metadata.annotations?.["volume.kubernetes.io/selected-node"];
    const nodes = await api.list<NodeJson>("/api/v1/nodes");
    const node = nodes.find((candidate) => selected === undefined || candidate.metadata.name === selected);
    const zone = node?.metadata.labels[ZONE_LABEL];
    const nodeSelectorTerms = [{ matchExpressions: [{ key: ZONE_LABEL, operator: "In", values: [zone] }] }];
    const { reclaimPolicy } = await api.get<{ reclaimPolicy: string }>(
      `/apis/storage.k8s.io/v1/storageclasses/${spec.storageClassName ?? ""}`,
    );
    await api.send("POST", "/api/v1/persistentvolumes", {
      metadata: { name: `pvc-${metadata.uid}` },
      spec: {
        capacity: spec.resources?.requests,
        accessModes: spec.accessModes,
        storageClassName: spec.storageClassName,
        persistentVolumeReclaimPolicy: reclaimPolicy,
        csi: { driver: "disk.example.com", volumeHandle: metadata.uid },
        claimRef: { namespace: metadata.namespace, name: metadata.name, uid: metadata.uid },
        ...(zone === undefined ? {} : { nodeAffinity: { required: { nodeSelectorTerms } } }),
      },
    });
  });
  api.watch("/api/v1/persistentvolumes", async ({ metadata, spec, status }: VolumeJson) => {
    const isUnused = status?.phase === "Released" || status?.phase === "Failed";
    if (isUnused && spec.persistentVolumeReclaimPolicy === "Delete" && metadata.deletionTimestamp === undefined) {
      await api.delete(`/api/v1/persistentvolumes/${metadata.name}`);
    }
  });
}

/** Gives a load balancer an address. Addresses are on loopback and names are under `.invalid`, so they lead nowhere. */
export async function assignLoadBalancer(api: ApiClient, service: ServiceJson, mode: LoadBalancerMode): Promise<void> {
  const { metadata, spec, status } = service;
  if (mode === "never" || spec.type !== "LoadBalancer" || status?.loadBalancer?.ingress) return;
  const address =
    mode === "ip"
      ? { ip: spec.clusterIP?.replace("192.0.2.", "127.0.2.") }
      : { hostname: `${metadata.name}.${metadata.namespace}.invalid` };
  await api.patch(`/api/v1/namespaces/${metadata.namespace}/services/${metadata.name}/status`, {
    status: { loadBalancer: { ingress: [address] } },
  });
}
