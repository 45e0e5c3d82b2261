/**
 * Finds out whether admission keeps refusing the pods of a workload. No pod exists in that case, so only the events of
 * the workload's controller show the reason.
 */
import type { CoreV1Event, V1Pod } from "@kubernetes/client-node";
import type { KubernetesClient } from "../../../stacks/apiServer/client.ts";

/** A workload that a deployment is waiting for. */
export interface AwaitedWorkload {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** When the wait began, in milliseconds since the epoch. */
  readonly since: number;
}

/** Built-in admission plugins and policies use the first wording, and webhooks such as Gatekeeper use the second. */
const REFUSAL = / is forbidden: |admission webhook "[^"]+" denied the request/;
/** These refusals end by themselves, once a controller or a cache of the API server has caught up. */
const PASSING_REFUSAL =
  /error looking up service account|status unknown for quota|not yet ready to handle request|at this time because|unable to find annotation openshift\.io\/sa\.scc/;
/**
 * Refusals must span this time. Their number proves nothing, because a StatefulSet tries ten times in the first three
 * seconds. It tries again after 5, 10, 20 and 41 seconds, and a Job after 3, 7, 15 and 31 seconds.
 */
const DEFAULT_GRACE_MS = 20_000;
/** Events have whole seconds, and the engine reports a step a moment after it has begun. */
const CLOCK_SLACK_MS = 5_000;
const REVISION_ANNOTATION = "deployment.kubernetes.io/revision";

/** Returns the words of the latest refusal, or undefined if there is none or if waiting may still help. */
export async function readLastingRefusal(
  { core, apps }: Pick<KubernetesClient, "core" | "apps">,
  workload: AwaitedWorkload,
  graceMs?: number,
): Promise<string | undefined> {
  const { namespace } = workload;
  const creator = workload.kind === "Deployment" ? await newestReplicaSet(apps, workload) : workload;
  if (creator === undefined) return undefined;
  const fieldSelector = `reason=FailedCreate,involvedObject.kind=${creator.kind},involvedObject.name=${creator.name}`;
  const { data: events, headers } = await core.listNamespacedEventWithHttpInfo({ namespace, fieldSelector });
  if (events.items.length === 0) return undefined;
  // The cluster dates the events, and the deployer's clock may differ from the cluster's.
  const clockOffset = Date.parse(headers["date"] ?? "") - Date.now() || 0;
  const { items: pods } = await core.listNamespacedPod({ namespace });
  return findLastingRefusal({ ...creator, since: creator.since + clockOffset }, events.items, pods, graceMs);
}

/** Older ReplicaSets are ignored, because the deployment may be the one that corrects their template. */
async function newestReplicaSet(
  apps: KubernetesClient["apps"],
  deployment: AwaitedWorkload,
): Promise<AwaitedWorkload | undefined> {
  const { items } = await apps.listNamespacedReplicaSet({ namespace: deployment.namespace });
  const [newest] = items
    .filter((set) => isOwnedBy(set, deployment))
    .map(({ metadata }) => ({ name: metadata?.name, revision: Number(metadata?.annotations?.[REVISION_ANNOTATION]) }))
    .sort((a, b) => b.revision - a.revision);
  return newest?.name === undefined ? undefined : { ...deployment, kind: "ReplicaSet", name: newest.name };
}

/**
 * @param creator the Job, StatefulSet or ReplicaSet that creates the pods, with `since` by the cluster's clock
 * @param events its `FailedCreate` events
 * @param pods all pods in its namespace
 */
export function findLastingRefusal(
  creator: AwaitedWorkload,
  events: readonly Pick<CoreV1Event, "message" | "firstTimestamp" | "lastTimestamp">[],
  pods: readonly Pick<V1Pod, "metadata" | "status">[],
  graceMs = DEFAULT_GRACE_MS,
): string | undefined {
  const ownPods = pods.filter((pod) => isOwnedBy(pod, creator));
  const lastAdmitted = Math.max(0, ...ownPods.map(({ metadata }) => metadata?.creationTimestamp?.getTime() ?? 0));
  const failures = events
    .map(({ message = "", lastTimestamp, firstTimestamp = lastTimestamp }) => ({
      message,
      first: firstTimestamp?.getTime() ?? 0,
      last: lastTimestamp?.getTime() ?? 0,
    }))
    .filter(({ last }) => last >= creator.since - CLOCK_SLACK_MS && last > lastAdmitted)
    .sort((a, b) => b.last - a.last);
  const refusals = failures.filter(({ message }) => REFUSAL.test(message) && !PASSING_REFUSAL.test(message));
  const [latest] = refusals;
  if (latest === undefined || latest !== failures[0]) return undefined;
  const refusedSince = Math.max(lastAdmitted, Math.min(...refusals.map(({ first }) => first)));
  if (latest.last - refusedSince < graceMs) return undefined;
  if (latest.message.includes("exceeded quota") && pods.some(mayFreeQuota)) return undefined;
  return latest.message.replace(/^\(combined from similar events\): /, "");
}

const isOwnedBy = ({ metadata }: Pick<V1Pod, "metadata">, { kind, name }: AwaitedWorkload): boolean =>
  metadata?.ownerReferences?.some((owner) => owner.kind === kind && owner.name === name) ?? false;

/** A pod that is starting counts too, because it may replace a pod that needs more. */
function mayFreeQuota({ metadata, status }: Pick<V1Pod, "metadata" | "status">): boolean {
  if (["Succeeded", "Failed"].includes(status?.phase ?? "")) return false;
  const isReady = status?.conditions?.some((condition) => condition.type === "Ready" && condition.status === "True");
  const belongsToJob = metadata?.ownerReferences?.some(({ kind }) => kind === "Job") ?? false;
  return metadata?.deletionTimestamp !== undefined || belongsToJob || !isReady;
}
