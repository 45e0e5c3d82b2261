/** Reads the pods of brokers, controllers and ZooKeeper from the API server, with the templates that they were created from. */

import { isDeepStrictEqual } from "node:util";
import type { V1StatefulSet } from "@kubernetes/client-node";
import type { HasReplicaCountSpec, KubernetesObjectJson } from "../../../shared/runtime/apiObjects.ts";
import { type ApiServerClient, bodyOrUndefined, responseBodyOrThrow } from "../../../shared/runtime/apiServer.ts";
import { isContainerFailing, type PodApiResponse } from "./containerState.ts";
import {
  type NodePodTemplate,
  podTemplateFingerprint,
  type TemplateMetadataKeys,
  templateContainers,
  unfingerprintedPodMetadata,
} from "./podTemplate.ts";

/** The desired state of a StatefulSet after the deployment. */
export interface PlannedStatefulSet {
  readonly name: string;
  readonly role: "zookeeper" | "controllers" | "brokers";
  readonly replicas: number;
  /** The entry of `kafka.pools`. The default pool and the other roles have none. */
  readonly pool?: { readonly name: string; readonly firstId: number } | undefined;
  /** Whether its pods form the quorum or the ZooKeeper ensemble. */
  readonly votes: boolean;
  /** The fingerprint of its pod template (see components/rollout/job/preflight/podTemplate.ts). */
  readonly template: string;
  /** The keys of the labels and annotations in that template. */
  readonly metadataKeys: TemplateMetadataKeys;
  /** Set if the template was edited by hand and the deployment leaves it as it is, so that `template` does not apply. */
  readonly keepsEdits?: boolean;
  /** The number of the rollout, if it reverts manual edits. Unlike a flag, the number makes the Jobs run each time. */
  readonly revertsEditsIn?: number;
}

export interface ObservedNodePod {
  readonly name: string;
  readonly ordinal: number;
  /** Undefined if the pod does not exist at the moment. */
  readonly uid: string | undefined;
  readonly revision: string | undefined;
  readonly ready: boolean;
  readonly terminating: boolean;
  /** Whether the server has opened its port. It may serve clients even if the pod is not ready. */
  readonly serving: boolean;
  /** Whether one of its containers cannot be pulled, cannot be created or crashes while it starts. */
  readonly failing: boolean;
  readonly unschedulable: boolean;
  /** Whether the deployment changes the pod's template. */
  readonly outdated: boolean;
  /** False only if Kubernetes is certain to keep the pod. */
  readonly mayRestart: boolean;
  /** Whether its StatefulSet already has a newer template, so that Kubernetes replaces the pod even without a deployment. */
  readonly awaitsRestart: boolean;
  /** Images of its template that its Kubernetes node already has. */
  readonly images: readonly string[];
  readonly nodeSelector: Readonly<Record<string, string>>;
}

export interface ObservedStatefulSet extends PlannedStatefulSet {
  /** One entry for each replica that the StatefulSet has now. Empty if it does not exist yet. */
  readonly pods: readonly ObservedNodePod[];
  /** The revision that new pods get. Undefined until the StatefulSet controller has seen the planned template. */
  readonly plannedRevision: string | undefined;
}

type StatefulSetResponse = KubernetesObjectJson<V1StatefulSet, "generation"> &
  HasReplicaCountSpec & { readonly spec: { readonly template: NodePodTemplate } };

export const APPS_API_PATH = "apis/apps/v1";

const RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

export const readStatefulSets = (
  api: ApiServerClient,
  sets: readonly PlannedStatefulSet[],
): Promise<ObservedStatefulSet[]> => Promise.all(sets.map((set) => readStatefulSet(api, set)));

async function readStatefulSet(api: ApiServerClient, planned: PlannedStatefulSet): Promise<ObservedStatefulSet> {
  const { name, metadataKeys } = planned;
  const answer = await api.send<StatefulSetResponse>("GET", { api: APPS_API_PATH, plural: "statefulsets", name });
  const set = bodyOrUndefined(answer, `StatefulSet ${name}`);
  if (set === undefined) return { ...planned, pods: [], plannedRevision: undefined };
  const current = podTemplateFingerprint(set.spec.template, metadataKeys);
  const target = planned.keepsEdits ? current : planned.template;
  const templates = new Map<string, NodePodTemplate | undefined>();
  const pods: ObservedNodePod[] = [];
  for (let ordinal = 0; ordinal < set.spec.replicas; ordinal += 1) {
    const podName = `${name}-${ordinal}`;
    const found = await api.send<PodApiResponse>("GET", { api: "api/v1", plural: "pods", name: podName });
    const pod = bodyOrUndefined(found, `pod ${podName}`);
    const revision = pod?.metadata.labels?.["controller-revision-hash"];
    if (revision !== undefined && !templates.has(revision))
      templates.set(revision, await readRevisionTemplate(api, revision));
    // A pod that is missing will be created from the template that the StatefulSet has now.
    const template = templates.get(revision ?? "") ?? set.spec.template;
    const outdated = podTemplateFingerprint(template, metadataKeys) !== target;
    const awaitsRestart = revision !== undefined && revision !== (set.status?.updateRevision ?? revision);
    // The fingerprint does not cover every field that can be edited, so each pod with the edited template counts.
    const mayRestart =
      outdated ||
      (planned.revertsEditsIn === undefined
        ? !keepsMetadata(template, set.spec.template, metadataKeys)
        : !awaitsRestart || Object.keys(unfingerprintedPodMetadata(template, metadataKeys)).length > 0);
    pods.push({ name: podName, ordinal, revision, outdated, mayRestart, awaitsRestart, ...podState(pod, template) });
  }
  const isObserved = (set.status?.observedGeneration ?? 0) >= set.metadata.generation;
  const isApplied = isObserved && current === target;
  return { ...planned, pods, plannedRevision: isApplied ? set.status?.updateRevision : undefined };
}

/** A key that the planned template lacks may belong to somebody else, or the deployment may be about to remove it. */
function keepsMetadata(
  podTemplate: NodePodTemplate,
  setTemplate: NodePodTemplate,
  keys: TemplateMetadataKeys,
): boolean {
  const other = unfingerprintedPodMetadata(podTemplate, keys);
  return (
    Object.keys(other).every((key) => key === RESTARTED_AT) &&
    isDeepStrictEqual(other, unfingerprintedPodMetadata(setTemplate, keys))
  );
}

/**
 * Reads the template of a revision. The pod itself cannot be compared, because admission webhooks and LimitRanges
 * change it.
 */
async function readRevisionTemplate(api: ApiServerClient, revision: string): Promise<NodePodTemplate | undefined> {
  const place = { api: APPS_API_PATH, plural: "controllerrevisions", name: revision };
  const answer = await api.send<{ data: { spec: { template: NodePodTemplate } } }>("GET", place);
  return bodyOrUndefined(answer, `revision ${revision}`)?.data.spec.template;
}

function podState(
  pod: PodApiResponse | undefined,
  template: NodePodTemplate,
): Omit<ObservedNodePod, "name" | "ordinal" | "revision" | "outdated" | "mayRestart" | "awaitsRestart"> {
  const { conditions = [], containerStatuses = [], initContainerStatuses = [] } = pod?.status ?? {};
  const statuses = [...containerStatuses, ...initContainerStatuses];
  const statusOf = (container: string | undefined) => statuses.find(({ name }) => name === container);
  const terminating = pod?.metadata.deletionTimestamp !== undefined;
  return {
    uid: pod?.metadata.uid,
    terminating,
    ready: !terminating && conditions.some(({ type, status }) => type === "Ready" && status === "True"),
    serving: statusOf(template.spec.containers[0]?.name)?.started === true,
    failing: statuses.some(isContainerFailing),
    unschedulable: conditions.some(({ type, status }) => type === "PodScheduled" && status === "False"),
    images: templateContainers(template)
      .filter(({ name }) => Boolean(statusOf(name)?.imageID))
      .map(({ image }) => image),
    nodeSelector: template.spec.nodeSelector ?? {},
  };
}

/** Returns the pods that are not ready, without those that the deployment removes. */
export const unreadyPods = ({ pods, replicas }: ObservedStatefulSet): ObservedNodePod[] =>
  pods.filter(({ ready, ordinal }) => !ready && ordinal < replicas);

export const formatPodNames = (pods: readonly ObservedNodePod[]): string => pods.map(({ name }) => name).join(", ");

/** Deletes the pod that was observed, and never a newer pod with the same name. */
export async function deletePod(api: ApiServerClient, { name, uid }: ObservedNodePod): Promise<void> {
  const answer = await api.send("DELETE", { api: "api/v1", plural: "pods", name }, { preconditions: { uid } });
  // Both codes mean that the StatefulSet controller has already replaced the pod.
  if (answer.code !== 404 && answer.code !== 409) responseBodyOrThrow(answer, `pod ${name}`);
}
