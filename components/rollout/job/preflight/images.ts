/**
 * Checks that Kubernetes can pull the images of the node pods before any node stops.
 *
 * The program declares a Deployment without replicas that has one container for each image. The check scales it to one pod, reads the
 * kubelet's verdict from the pod's status, and scales it back. The preflight therefore needs no permission to create pods, which would
 * give it access to every Secret of the namespace.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { V1Deployment } from "@kubernetes/client-node";
import { describeError, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { IMAGE_CHECK_APP, IMAGE_CHECK_LABEL } from "../../../shared/labels.ts";
import type { KubernetesObjectJson } from "../../../shared/runtime/apiObjects.ts";
import { type ApiServerClient, responseBodyOrThrow } from "../../../shared/runtime/apiServer.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import {
  type ContainerStatus,
  hasPulledImage,
  imagePullRemedy,
  isImagePullFailing,
  type PodApiResponse,
} from "./containerState.ts";
import { APPS_API_PATH, type ObservedStatefulSet } from "./nodePods.ts";

export interface ImageToPullCheck {
  readonly container: string;
  readonly image: string;
  readonly setting: string;
}

export interface ImageCheckSpec {
  readonly digest: string;
  readonly images: readonly ImageToPullCheck[];
  readonly nodeSelector: Readonly<Record<string, string>>;
}

/** All times are in milliseconds. */
export interface ImageCheckTimeouts {
  readonly period: number;
  /** How long a failure must last. The kubelet tries again after 10 s, so a registry may fail once. */
  readonly failure: number;
  /** How long to wait if no node exists yet. A wrong name fails within this time, and a slow download does not delay the deployment. */
  readonly firstDeployment: number;
  /** How long to wait for room on a Kubernetes node before the check is skipped. */
  readonly unschedulable: number;
  /** How long an autoscaler and the downloads may take. */
  readonly longest: number;
}

const DEFAULT_TIMES: ImageCheckTimeouts = {
  period: 250,
  failure: 15_000,
  firstDeployment: 10_000,
  unschedulable: 15_000,
  longest: 600_000,
};
const API_WAIT_MS = 30_000;

/** Limits of the namespace that reject the pod of the check say nothing about the images. */
const NAMESPACE_LIMITS = /exceeded quota|failed quota|usage per (?:Container|Pod)|limit to request ratio/;
/**
 * Kubernetes nodes that are cordoned, full or under pressure say nothing about the images either. A node selector that
 * matches no node still fails the check.
 */
const NO_ROOM = /were unschedulable|Too many pods|Insufficient |taint \{node\.kubernetes\.io\//;

interface Verdict {
  readonly state: "pulled" | "pending" | "unschedulable" | "failed" | "skipped";
  readonly lines: readonly string[];
}

/** Images that a node already uses need no check, so a registry outage does not block other changes. */
function newImages(check: ImageCheckSpec, sets: readonly ObservedStatefulSet[]): ImageToPullCheck[] {
  const selected = sets
    .flatMap((set) => set.pods)
    .filter((pod) => isDeepStrictEqual(pod.nodeSelector, check.nodeSelector));
  // A pool may have its own node selector, so its pods count once other pods have proved the selector of the check.
  const pooled = selected.length > 0 ? sets.flatMap((set) => (set.pool ? set.pods : [])) : [];
  const pods = [...selected, ...pooled];
  return check.images.filter(({ image }) => !pods.some(({ images }) => images.includes(image)));
}

/** @returns one line for each problem, or none if the deployment may continue */
export async function findImagePullProblems(
  api: ApiServerClient,
  check: ImageCheckSpec,
  sets: readonly ObservedStatefulSet[],
  out: Reporter,
  times: ImageCheckTimeouts = DEFAULT_TIMES,
): Promise<readonly string[]> {
  const images = newImages(check, sets);
  const withRetry = <T>(request: () => Promise<T>): Promise<T> =>
    retryUntilDeadline("the image check", { deadline: Date.now() + API_WAIT_MS, say: out.progress }, request);
  try {
    if (images.length === 0) return [];
    out.progress(`Checking that ${images.map(({ image }) => image).join(", ")} can be pulled.`);
    await withRetry(() => scale(api, 1));
    const hasNodes = sets.some(({ pods }) => pods.length > 0);
    const start = Date.now();
    const limit = start + (hasNodes ? times.longest : times.firstDeployment);
    let failingSince: number | undefined;
    for (;;) {
      const { state, lines } = await withRetry(() => readVerdict(api, check.digest, images));
      if (state === "pulled") return [];
      failingSince = state === "failed" ? (failingSince ?? Date.now()) : undefined;
      if (failingSince !== undefined && Date.now() - failingSince >= times.failure) return lines;
      const isOverdue = Date.now() >= limit;
      const lacksRoom = state === "unschedulable" && (isOverdue || Date.now() - start >= times.unschedulable);
      if (state === "skipped" || lacksRoom || (isOverdue && !hasNodes && state === "pending")) {
        out.line(`Continuing without the result of the image check. ${lines.join(" ")}`);
        return [];
      }
      if (isOverdue && hasNodes) return lines;
      await sleep(times.period);
    }
  } finally {
    // This also removes the pod of an earlier check that was killed.
    await withRetry(() => scale(api, 0)).catch((error: unknown) => {
      out.line(`Warning: Deployment ${IMAGE_CHECK_APP} was not scaled to zero (${describeError(error)}).`);
    });
  }
}

async function scale(api: ApiServerClient, replicas: number): Promise<void> {
  const place = { api: APPS_API_PATH, plural: "deployments", name: IMAGE_CHECK_APP, subresource: "scale" };
  const answer = await api.send("PATCH", place, { spec: { replicas } });
  if (answer.code === 404 && replicas === 0) return;
  responseBodyOrThrow(answer, `Deployment ${IMAGE_CHECK_APP}`);
}

async function readVerdict(
  api: ApiServerClient,
  digest: string,
  images: readonly ImageToPullCheck[],
): Promise<Verdict> {
  const query = { labelSelector: `${IMAGE_CHECK_LABEL}=${digest}` };
  const { items } = responseBodyOrThrow(
    await api.send<{ items: PodApiResponse[] }>("GET", { api: "api/v1", plural: "pods", query }),
    "pods",
  );
  const pod = items.find(({ metadata }) => metadata.deletionTimestamp === undefined);
  if (pod === undefined) return verdictWithoutPod(api, digest);
  const scheduled = pod.status?.conditions?.find(({ type }) => type === "PodScheduled");
  if (scheduled?.status === "False") {
    const { message = "" } = scheduled;
    if (NO_ROOM.test(message))
      return { state: "unschedulable", lines: [`No Kubernetes node has room for its pod: ${message}`] };
    const remedy = "Check scheduling.nodeSelector and scheduling.tolerations, or add a Kubernetes node.";
    return { state: "pending", lines: [`No Kubernetes node accepts the pod: ${message} ${remedy}`] };
  }
  const statusOf = ({ container }: ImageToPullCheck): ContainerStatus =>
    pod.status?.containerStatuses?.find(({ name }) => name === container) ?? { name: container };
  const failed = images.filter((checked) => isImagePullFailing(statusOf(checked)));
  if (failed.length > 0) {
    const lines = failed.map((checked) => {
      const { reason = "", message = reason } = statusOf(checked).state?.waiting ?? {};
      return `${checked.setting}: found "${checked.image}", expected an image that can be pulled (${message}). ${imagePullRemedy(checked.setting)}`;
    });
    return { state: "failed", lines };
  }
  const lines = images
    .filter((checked) => !hasPulledImage(statusOf(checked)))
    .map(({ setting, image }) => `${setting}: the download of "${image}" has not finished.`);
  return { state: lines.length === 0 ? "pulled" : "pending", lines };
}

/** The preflight of an interrupted deployment may still be running, so two checks can share the Deployment for a moment. */
async function verdictWithoutPod(api: ApiServerClient, digest: string): Promise<Verdict> {
  const answer = await api.send<KubernetesObjectJson<V1Deployment>>("GET", {
    api: APPS_API_PATH,
    plural: "deployments",
    name: IMAGE_CHECK_APP,
  });
  const { spec, status: { conditions = [] } = {} } = responseBodyOrThrow(answer, `Deployment ${IMAGE_CHECK_APP}`);
  if (spec.template?.metadata?.labels?.[IMAGE_CHECK_LABEL] !== digest) {
    return { state: "failed", lines: [`Another deployment has changed the images of Deployment ${IMAGE_CHECK_APP}.`] };
  }
  if (spec.replicas === 0) await scale(api, 1);
  const rejection = conditions.find(({ type, status }) => type === "ReplicaFailure" && status === "True")?.message;
  if (rejection === undefined) return { state: "pending", lines: [`Deployment ${IMAGE_CHECK_APP} has no pod yet.`] };
  // An admission policy that rejects an image here would reject the pods of the nodes too.
  const lines = [`Kubernetes rejects a pod with the images of the nodes: ${rejection}`];
  return { state: NAMESPACE_LIMITS.test(rejection) ? "skipped" : "failed", lines };
}
