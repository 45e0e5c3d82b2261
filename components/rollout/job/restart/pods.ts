/** Reads and stops the pods of StatefulSets through the API server. */
import type { CoreV1Event } from "@kubernetes/client-node";
import { TransientError } from "../../../../kafka/client/retry.ts";
import type { ApiJson } from "../../../shared/runtime/apiObjects.ts";
import { type ApiServerClient, bodyOrUndefined, responseBodyOrThrow } from "../../../shared/runtime/apiServer.ts";
import { type PodJson, type PodStatus, readPodStatus } from "./nodePod.ts";

const podRef = (name: string) => ({ api: "api/v1", plural: "pods", name });

export const readPod = async (api: ApiServerClient, name: string): Promise<PodJson | undefined> =>
  bodyOrUndefined(await api.send<PodJson>("GET", podRef(name)), `pod ${name}`);

/** An ordinary start takes less time, so it costs no requests for events. */
const EXPLAIN_AFTER_MS = 30_000;
/** The StatefulSet controller repeats a failed creation less and less often, up to every 1,000 s. */
const EVENT_AGE_MS = 1_200_000;

/**
 * Returns the status of a pod. Only events show why a pod is not created, or why its volume is not mounted.
 * @param missingSince when the caller first saw that the pod does not exist
 */
export async function explainPodStatus(
  api: ApiServerClient,
  { name, statefulSet }: { readonly name: string; readonly statefulSet: string },
  pod: PodJson | undefined,
  missingSince: number | undefined,
): Promise<PodStatus> {
  const status = readPodStatus(pod);
  if (pod !== undefined && status.fault === "unschedulable" && (await isGettingNode(api, pod)))
    return {
      ...status,
      fault: undefined,
      isBusy: true,
      condition: "is waiting for a Kubernetes node that is being prepared",
    };
  const since = pod === undefined ? missingSince : status.unreadySince;
  const isExplained = status.isServing || status.fault !== undefined || pod?.metadata.deletionTimestamp !== undefined;
  if (isExplained || since === undefined || Date.now() - since < EXPLAIN_AFTER_MS) return status;
  if (pod === undefined) {
    const warnings = await readEvents(api, `involvedObject.name=${statefulSet},reason=FailedCreate`);
    const rejection = warnings.findLast(({ message }) => message.includes(name))?.message;
    return rejection ? { ...status, fault: "rejected", condition: `cannot be created: ${rejection}` } : status;
  }
  const ofPod = `involvedObject.uid=${pod.metadata.uid}`;
  const warning = (await readEvents(api, `${ofPod},type=Warning,reason!=Unhealthy`)).at(-1);
  const isBusy = status.isBusy === true || (await readEvents(api, `${ofPod},type=Normal`)).at(-1)?.reason === "Pulling";
  return { ...status, isBusy, condition: warning ? `${status.condition}: ${warning.message}` : status.condition };
}

/** The reasons of the events with which Cluster Autoscaler and Karpenter announce a Kubernetes node for a pod. */
const SCALE_UP_REASONS = ["TriggeredScaleUp", "Nominated"];

async function isGettingNode(api: ApiServerClient, { metadata, status }: PodJson): Promise<boolean> {
  if (status?.nominatedNodeName) return true;
  const events = await readEvents(api, `involvedObject.uid=${metadata.uid},type=Normal`);
  return events.some(({ reason }) => SCALE_UP_REASONS.includes(reason));
}

/** Returns the recent events with the newest last, or none if the account may not list events. */
async function readEvents(api: ApiServerClient, fieldSelector: string): Promise<{ reason: string; message: string }[]> {
  const query = { fieldSelector };
  const { code, body } = await api.send<{ items: ApiJson<CoreV1Event>[] }>("GET", {
    api: "api/v1",
    plural: "events",
    query,
  });
  return (code === 200 ? body.items : [])
    .map(({ series, lastTimestamp, eventTime, reason = "", message = "" }) => {
      // An event that was written through the API group events.k8s.io has no `lastTimestamp`.
      return { at: Date.parse(series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? ""), reason, message };
    })
    .filter(({ at }) => Date.now() - at < EVENT_AGE_MS)
    .sort((a, b) => a.at - b.at);
}

/**
 * Evicts a pod as a node drain does, so that a drain and a restart cannot stop two pods at once. Like
 * {@link deletePod}, it never affects a newer pod with the same name.
 * @returns the reason why the pod cannot be evicted now, or undefined if the eviction was accepted
 * @throws Error with the API server's message if retrying cannot help
 */
export async function evictPod(api: ApiServerClient, name: string, uid: string): Promise<string | undefined> {
  const metadata = { name, namespace: api.namespace };
  const eviction = { apiVersion: "policy/v1", kind: "Eviction", metadata, deleteOptions: { preconditions: { uid } } };
  try {
    const answer = await api.send("POST", { ...podRef(name), subresource: "eviction" }, eviction);
    if (answer.code === 404) return `pod ${name} has already been deleted`;
    responseBodyOrThrow(answer, `pod ${name}`);
    return undefined;
  } catch (error) {
    if (error instanceof TransientError) return error.message;
    throw error;
  }
}

/** Kubernetes refuses to evict a pod that two PodDisruptionBudgets select, even if both would allow it. */
export const isEvictionUnsupported = (refusal: string | undefined): boolean =>
  refusal?.includes("more than one PodDisruptionBudget") === true;

/** @returns the reason why the pod was not deleted, or undefined if it was */
export async function deletePod(api: ApiServerClient, name: string, uid: string): Promise<string | undefined> {
  const answer = await api.send("DELETE", podRef(name), { preconditions: { uid } });
  if (answer.code === 404 || answer.code === 409) return `pod ${name} has already been deleted`;
  responseBodyOrThrow(answer, `pod ${name}`);
  return undefined;
}
