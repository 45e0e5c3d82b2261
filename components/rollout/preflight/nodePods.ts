/** Reads the pods of brokers, controllers and ZooKeeper from the API server, with the templates that they were created from. */
import { isDeepStrictEqual } from "node:util";
import { type ApiServer, accepted, acceptedOrNone } from "../../shared/runtime/apiServer.ts";
import { type ContainerStatus, isFailing } from "./containerState.ts";
import {
  containersOf,
  type MetadataKeys,
  type NodeTemplate,
  otherMetadata,
  templateFingerprint,
} from "./podTemplate.ts";

/** A StatefulSet as the deployment is going to leave it. */
export interface PlannedSet {
  readonly name: string;
  readonly role: "zookeeper" | "controllers" | "brokers";
  readonly replicas: number;
  /** Whether its pods form the quorum or the ZooKeeper ensemble. */
  readonly votes: boolean;
  /** The fingerprint of its pod template, see podTemplate.ts. */
  readonly template: string;
  /** The keys of the labels and annotations in that template. */
  readonly metadataKeys: MetadataKeys;
}

export interface NodePod {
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
  /** Whether the deployment gives it another template. */
  readonly outdated: boolean;
  /** False only if Kubernetes is certain to keep the pod. */
  readonly mayRestart: boolean;
  /** Images of its template that its Kubernetes node already has. */
  readonly images: readonly string[];
  readonly nodeSelector: Readonly<Record<string, string>>;
}

export interface ObservedSet extends PlannedSet {
  /** One entry for each replica that the StatefulSet has now. Empty if it does not exist yet. */
  readonly pods: readonly NodePod[];
  /** The revision that new pods get. Undefined until the StatefulSet controller has seen the planned template. */
  readonly plannedRevision: string | undefined;
}

export interface ApiPod {
  readonly metadata: {
    readonly name: string;
    readonly uid: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly deletionTimestamp?: string;
  };
  readonly status?: {
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
    readonly containerStatuses?: readonly ContainerStatus[];
    readonly initContainerStatuses?: readonly ContainerStatus[];
  };
}

interface ApiSet {
  readonly metadata: { readonly generation: number };
  readonly spec: { readonly replicas: number; readonly template: NodeTemplate };
  readonly status?: { readonly observedGeneration?: number; readonly updateRevision?: string };
}

export const APPS_API = "apis/apps/v1";

const RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

export const observeSets = (api: ApiServer, sets: readonly PlannedSet[]): Promise<ObservedSet[]> =>
  Promise.all(sets.map((set) => observeSet(api, set)));

async function observeSet(api: ApiServer, planned: PlannedSet): Promise<ObservedSet> {
  const { name, metadataKeys } = planned;
  const answer = await api.send<ApiSet>("GET", { api: APPS_API, plural: "statefulsets", name });
  const set = acceptedOrNone(answer, `StatefulSet ${name}`);
  if (set === undefined) return { ...planned, pods: [], plannedRevision: undefined };
  const templates = new Map<string, NodeTemplate | undefined>();
  const pods: NodePod[] = [];
  for (let ordinal = 0; ordinal < set.spec.replicas; ordinal += 1) {
    const podName = `${name}-${ordinal}`;
    const found = await api.send<ApiPod>("GET", { api: "api/v1", plural: "pods", name: podName });
    const pod = acceptedOrNone(found, `pod ${podName}`);
    const revision = pod?.metadata.labels?.["controller-revision-hash"];
    if (revision !== undefined && !templates.has(revision)) templates.set(revision, await templateOf(api, revision));
    // A pod that is missing will be created from the template that the StatefulSet has now.
    const template = templates.get(revision ?? "") ?? set.spec.template;
    const outdated = templateFingerprint(template, metadataKeys) !== planned.template;
    const mayRestart = outdated || !keepsMetadata(template, set.spec.template, metadataKeys);
    pods.push({ name: podName, ordinal, revision, outdated, mayRestart, ...stateOf(pod, template) });
  }
  const isObserved = (set.status?.observedGeneration ?? 0) >= set.metadata.generation;
  const isApplied = isObserved && templateFingerprint(set.spec.template, metadataKeys) === planned.template;
  return { ...planned, pods, plannedRevision: isApplied ? set.status?.updateRevision : undefined };
}

/** A key that the planned template lacks may belong to somebody else, or the deployment may be about to remove it. */
function keepsMetadata(ofPod: NodeTemplate, ofSet: NodeTemplate, keys: MetadataKeys): boolean {
  const other = otherMetadata(ofPod, keys);
  return (
    Object.keys(other).every((key) => key === RESTARTED_AT) && isDeepStrictEqual(other, otherMetadata(ofSet, keys))
  );
}

/** The pod itself is no use for a comparison, because admission webhooks and LimitRanges change it. */
async function templateOf(api: ApiServer, revision: string): Promise<NodeTemplate | undefined> {
  const place = { api: APPS_API, plural: "controllerrevisions", name: revision };
  const answer = await api.send<{ data: { spec: { template: NodeTemplate } } }>("GET", place);
  return acceptedOrNone(answer, `revision ${revision}`)?.data.spec.template;
}

function stateOf(
  pod: ApiPod | undefined,
  template: NodeTemplate,
): Omit<NodePod, "name" | "ordinal" | "revision" | "outdated" | "mayRestart"> {
  const { conditions = [], containerStatuses = [], initContainerStatuses = [] } = pod?.status ?? {};
  const statuses = [...containerStatuses, ...initContainerStatuses];
  const statusOf = (container: string | undefined) => statuses.find(({ name }) => name === container);
  const terminating = pod?.metadata.deletionTimestamp !== undefined;
  return {
    uid: pod?.metadata.uid,
    terminating,
    ready: !terminating && conditions.some(({ type, status }) => type === "Ready" && status === "True"),
    serving: statusOf(template.spec.containers[0]?.name)?.started === true,
    failing: statuses.some(isFailing),
    unschedulable: conditions.some(({ type, status }) => type === "PodScheduled" && status === "False"),
    images: containersOf(template)
      .filter(({ name }) => Boolean(statusOf(name)?.imageID))
      .map(({ image }) => image),
    nodeSelector: template.spec.nodeSelector ?? {},
  };
}

/** Deletes the pod that was observed, and never a newer pod with the same name. */
export async function deletePod(api: ApiServer, { name, uid }: NodePod): Promise<void> {
  const answer = await api.send("DELETE", { api: "api/v1", plural: "pods", name }, { preconditions: { uid } });
  // With either code, the StatefulSet controller has replaced the pod first.
  if (answer.code !== 404 && answer.code !== 409) accepted(answer, `pod ${name}`);
}
