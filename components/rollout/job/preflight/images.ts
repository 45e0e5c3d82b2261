/**
 * Checks that Kubernetes can pull the images of some pods, and that the images contain what the pods need, before any pod stops.
 *
 * The program declares a Deployment without replicas that has a container for each image. The check scales it to one pod, reads the
 * kubelet's verdict from the pod's status, and scales it back. The preflight therefore needs no permission to create pods, which would
 * give it access to every Secret of the namespace.
 */

import { setTimeout as sleep } from "node:timers/promises";
import type { V1Deployment } from "@kubernetes/client-node";
import { describeError, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { IMAGE_DOWNLOAD_MS } from "../../../shared/availability.ts";
import { IMAGE_CHECK_APP, IMAGE_CHECK_LABEL } from "../../../shared/labels.ts";
import type { KubernetesObjectJson } from "../../../shared/runtime/apiObjects.ts";
import { type ApiServerClient, responseBodyOrThrow } from "../../../shared/runtime/apiServer.ts";
import {
  type ContainerStatus,
  hasPulledImage,
  imagePullRemedy,
  isImagePullFailing,
  type PodApiResponse,
} from "../../../shared/runtime/containerState.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import {
  type CheckedPod,
  describeMissingFiles,
  hasNeeds,
  type ImageToCheck,
  readCheckedPods,
  readFailure,
  runsImage,
  withoutProvenNeeds,
} from "./imageContents.ts";

export interface ImageCheckSpec {
  /** The Deployment of the check. Defaults to the Deployment for the nodes' images. */
  readonly deployment?: string;
  readonly digest: string;
  readonly images: readonly ImageToCheck[];
  /** The `app` labels of the pods that use the images. */
  readonly apps?: readonly string[];
  readonly nodeSelector: Readonly<Record<string, string>>;
}

/** All times are in milliseconds. */
export interface ImageCheckTimeouts {
  readonly period: number;
  /** How long a failure must last. The kubelet tries again after 10 s, so a registry may fail once. */
  readonly failure: number;
  /** How long to wait for a kubelet to accept the pod of the check, if none of the checked pods exists yet. */
  readonly firstDeployment: number;
  /** How long to wait for room on a Kubernetes node before the check is skipped. */
  readonly unschedulable: number;
  /** How long the kubelet may take to create the containers before the check reports a download. */
  readonly download: number;
  /** How long an autoscaler and the downloads may take. */
  readonly longest: number;
}

const DEFAULT_TIMES: ImageCheckTimeouts = {
  period: 250,
  failure: 15_000,
  firstDeployment: 10_000,
  unschedulable: 15_000,
  download: 5_000,
  longest: IMAGE_DOWNLOAD_MS,
};
const API_WAIT_MS = 30_000;
const APPS_API_PATH = "apis/apps/v1";

/**
 * Kubernetes nodes that are cordoned, full or under pressure say nothing about the images. A node selector that
 * matches no node still fails the check.
 */
const NO_ROOM = /were unschedulable|Too many pods|Insufficient |taint \{node\.kubernetes\.io\//;

interface Verdict {
  readonly state: "passed" | "incomplete" | "pending" | "starting" | "unschedulable" | "failed" | "skipped";
  readonly lines: readonly string[];
  /** The images that the kubelet has yet to provide. */
  readonly downloads?: readonly string[];
}

/** Returns the images that no pod uses yet. Only these must be pulled, so that a registry outage does not block other changes. */
function newImages({ images, nodeSelector }: ImageCheckSpec, pods: readonly CheckedPod[]): string[] {
  const hasSelector = (pod: CheckedPod): boolean =>
    Object.entries(nodeSelector).every(([label, value]) => pod.nodeSelector[label] === value);
  // A pool may have its own node selector, so its pods count once other pods have proved the selector of the check.
  const used = pods.some((pod) => hasSelector(pod) && pod.images.length > 0) ? pods.flatMap((pod) => pod.images) : [];
  return images.map(({ image }) => image).filter((image) => !used.some((other) => runsImage(other, image)));
}

/**
 * @returns one line for each problem, or none if the deployment may continue
 */
export async function findImagePullProblems(
  api: ApiServerClient,
  check: ImageCheckSpec,
  out: Reporter,
  times: ImageCheckTimeouts = DEFAULT_TIMES,
): Promise<readonly string[]> {
  const { deployment = IMAGE_CHECK_APP, digest, apps = [] } = check;
  const withRetry = <T>(request: () => Promise<T>): Promise<T> =>
    retryUntilDeadline("the image check", { deadline: Date.now() + API_WAIT_MS, say: out.progress }, request);
  const skip = (lines: readonly string[]): string[] => {
    out.line(`Continuing without the result of the image check. ${lines.join(" ")}`);
    return [];
  };
  try {
    const pods = await withRetry(() => readCheckedPods(api, apps));
    const ready = pods.flatMap(({ readyContainers }) => readyContainers);
    const toPull = newImages(check, pods);
    const images = check.images
      .map((checked) => withoutProvenNeeds(checked, ready))
      .filter((checked) => toPull.includes(checked.image) || hasNeeds(checked));
    if (images.length === 0) return [];
    out.progress(`Checking ${listDistinct(images.map(({ image }) => image))}.`);
    await withRetry(() => scale(api, deployment, 1));
    const hasPods = pods.length > 0;
    const start = Date.now();
    let nextReport = times.download;
    let failingSince: number | undefined;
    for (;;) {
      const {
        state,
        lines,
        downloads = [],
      } = await withRetry(() => readVerdict(api, deployment, digest, images, toPull));
      if (state === "incomplete") return lines;
      if (state === "passed") {
        for (const line of lines) out.line(line);
        return [];
      }
      if (state === "skipped" || (state === "failed" && toPull.length === 0)) return skip(lines);
      failingSince = state === "failed" ? (failingSince ?? Date.now()) : undefined;
      if (failingSince !== undefined && Date.now() - failingSince >= times.failure) return lines;
      const elapsed = Date.now() - start;
      const isOverdue = elapsed >= (hasPods || state === "starting" ? times.longest : times.firstDeployment);
      if (state === "unschedulable" && (isOverdue || elapsed >= times.unschedulable)) return skip(lines);
      if (isOverdue && hasPods && toPull.length > 0) return lines;
      if (isOverdue && state !== "failed") return skip(lines);
      if (downloads.length > 0 && elapsed >= nextReport) {
        nextReport = 2 * elapsed;
        out.progress(
          `waiting for Kubernetes to finish downloading ${listDistinct(downloads)} (${Math.round(elapsed / 1000)} s): the check allows ${times.longest / 1000} s for this`,
        );
      }
      await sleep(times.period);
    }
  } finally {
    // This also removes the pod of an earlier check that was killed.
    await withRetry(() => scale(api, deployment, 0)).catch((error: unknown) => {
      out.line(`Warning: Deployment ${deployment} was not scaled to zero (${describeError(error)}).`);
    });
  }
}

const listDistinct = (images: readonly string[]): string => [...new Set(images)].join(", ");

async function scale(api: ApiServerClient, deployment: string, replicas: number): Promise<void> {
  const place = { api: APPS_API_PATH, plural: "deployments", name: deployment, subresource: "scale" };
  const answer = await api.send("PATCH", place, { spec: { replicas } });
  if (answer.code === 404 && replicas === 0) return;
  responseBodyOrThrow(answer, `Deployment ${deployment}`);
}

async function readVerdict(
  api: ApiServerClient,
  deployment: string,
  digest: string,
  images: readonly ImageToCheck[],
  toPull: readonly string[],
): Promise<Verdict> {
  const query = { labelSelector: `${IMAGE_CHECK_LABEL}=${digest}` };
  const { items } = responseBodyOrThrow(
    await api.send<{ items: PodApiResponse[] }>("GET", { api: "api/v1", plural: "pods", query }),
    "pods",
  );
  const pod = items.find(({ metadata }) => metadata.deletionTimestamp === undefined);
  if (pod === undefined) return verdictWithoutPod(api, deployment, digest, toPull);
  const scheduled = pod.status?.conditions?.find(({ type }) => type === "PodScheduled");
  if (scheduled?.status === "False") {
    const { message = "" } = scheduled;
    if (NO_ROOM.test(message))
      return { state: "unschedulable", lines: [`No Kubernetes node has room for its pod: ${message}`] };
    const remedy = "Check scheduling.nodeSelector and scheduling.tolerations, or add a Kubernetes node.";
    return { state: "pending", lines: [`No Kubernetes node accepts the pod: ${message} ${remedy}`] };
  }
  const statusOf = ({ container }: ImageToCheck): ContainerStatus =>
    pod.status?.containerStatuses?.find(({ name }) => name === container) ?? { name: container };
  const missing = images.flatMap((checked) => describeMissingFiles(checked, readFailure(statusOf(checked)) ?? ""));
  if (missing.length > 0) return { state: "incomplete", lines: missing };
  const failed = images.filter((checked) => toPull.includes(checked.image) && isImagePullFailing(statusOf(checked)));
  if (failed.length > 0) {
    const lines = failed.map((checked) => {
      const { reason = "", message = reason } = statusOf(checked).state?.waiting ?? {};
      return `${checked.setting}: found "${checked.image}", expected an image that can be pulled (${message}). ${imagePullRemedy(checked.setting)}`;
    });
    return { state: "failed", lines };
  }
  const unfinished = images.filter((checked) => {
    const status = statusOf(checked);
    return (
      !isImagePullFailing(status) && (hasNeeds(checked) ? readFailure(status) === undefined : !hasPulledImage(status))
    );
  });
  if (unfinished.length === 0) {
    const lines = images.filter(hasNeeds).flatMap((checked) => {
      const failure = readFailure(statusOf(checked)) ?? "it cannot be pulled";
      return failure === "" ? [] : [`The paths in "${checked.image}" were not checked: ${failure}`];
    });
    return { state: "passed", lines };
  }
  // The kubelet updates the status only after it has pulled all images, so some of these may already be present.
  const isAccepted = pod.status?.containerStatuses !== undefined;
  return {
    state: isAccepted ? "starting" : "pending",
    lines: unfinished.map(({ setting, image }) => `${setting}: the download of "${image}" has not finished.`),
    downloads: unfinished.flatMap((checked) =>
      isAccepted && !hasPulledImage(statusOf(checked)) ? [checked.image] : [],
    ),
  };
}

/** The preflight of an interrupted deployment may still be running, so two checks can share the Deployment for a moment. */
async function verdictWithoutPod(
  api: ApiServerClient,
  deployment: string,
  digest: string,
  toPull: readonly string[],
): Promise<Verdict> {
  const answer = await api.send<KubernetesObjectJson<V1Deployment>>("GET", {
    api: APPS_API_PATH,
    plural: "deployments",
    name: deployment,
  });
  const { spec, status: { conditions = [] } = {} } = responseBodyOrThrow(answer, `Deployment ${deployment}`);
  if (spec.template?.metadata?.labels?.[IMAGE_CHECK_LABEL] !== digest) {
    return { state: "failed", lines: [`Another deployment has changed the images of Deployment ${deployment}.`] };
  }
  if (spec.replicas === 0) await scale(api, deployment, 1);
  const rejection = conditions.find(({ type, status }) => type === "ReplicaFailure" && status === "True")?.message;
  if (rejection === undefined) return { state: "pending", lines: [`Deployment ${deployment} has no pod yet.`] };
  // A policy that rejects an image would reject the checked pods too. Any other rejection may concern only this pod, which
  // has no probes and no resource requests.
  return toPull.some((image) => rejection.includes(image))
    ? { state: "failed", lines: [`Kubernetes rejects a pod with the new images: ${rejection}`] }
    : { state: "skipped", lines: [`Kubernetes rejects its pod: ${rejection}`] };
}
