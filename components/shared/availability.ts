/**
 * Defines how long Kafka nodes may take to start and stop, and how many may be down at once. All times are in
 * milliseconds.
 */

import { majoritySize } from "../../kafka/quorum.ts";
import { HOUR_MS, SECOND_MS } from "../../kafka/values/units.ts";

export type NodeSetKind = "ensemble" | "broker";

/** The time within which each kind of node set must become ready when it starts on empty volumes. */
export const READY_TIMEOUT_MS: Readonly<Record<NodeSetKind, number>> = {
  ensemble: 180 * SECOND_MS,
  broker: 300 * SECOND_MS,
};
/** The time that a Kubernetes node gets to download the images of a pod, in addition to the pod's time to start. */
export const IMAGE_DOWNLOAD_MS = 600 * SECOND_MS;
/** How long Pulumi waits for a Deployment or a StatefulSet by default. */
const PULUMI_AWAIT_MS = 600 * SECOND_MS;

/**
 * Returns the longest time that a deployment waits for a StatefulSet. If a rolling restart takes longer, the next
 * deployment continues it.
 */
const maxAwaitMs = (replicas: number): number => Math.max(4, replicas / 3) * HOUR_MS;

export interface NodeSetTimings {
  readonly kind: NodeSetKind;
  readonly replicas: number;
  /** The time allowed for a controlled shutdown. */
  readonly terminationGrace: number;
  /** The time allowed for startup, including log recovery. */
  readonly startupBudget: number;
}

/**
 * Returns how long a deployment waits for the StatefulSet of a node set to be created, updated or deleted. On creation all
 * pods start together on empty volumes, so a long budget for log recovery counts only up to twice the ready timeout.
 * Updates and deletions handle one pod at a time, so their timeouts grow with the number of pods. Each pod may have to
 * download its images first, because the image check downloads them to only one Kubernetes node.
 */
export function nodeSetTimeouts(times: NodeSetTimings): { create: number; update: number; delete: number } {
  const { kind, replicas, terminationGrace, startupBudget } = times;
  const ready = READY_TIMEOUT_MS[kind];
  const bounded = (time: number) => Math.min(maxAwaitMs(replicas), Math.max(ready, time));
  return {
    create: bounded(Math.min(startupBudget, 2 * ready)) + IMAGE_DOWNLOAD_MS,
    update: bounded(replicas * (terminationGrace + IMAGE_DOWNLOAD_MS + startupBudget)),
    delete: bounded(replicas * terminationGrace),
  };
}

/** Returns Pulumi's `customTimeouts` for the other Deployments and StatefulSets, which may also update one pod at a time. */
export function workloadTimeouts(replicas: number): { create: string; update: string } {
  const afterDownloads = (count: number): string =>
    `${toSecondsRoundedUp(PULUMI_AWAIT_MS + count * IMAGE_DOWNLOAD_MS)}s`;
  return { create: afterDownloads(1), update: afterDownloads(replicas) };
}

/** Converts milliseconds to whole seconds, rounding up, for Pulumi's `customTimeouts` and for Kubernetes fields. */
export function toSecondsRoundedUp(milliseconds: number): number {
  return Math.ceil(milliseconds / SECOND_MS);
}

/**
 * Returns the PodDisruptionBudget's policy for evicting an unready pod. With several replicas, the pod is protected
 * while too few pods are ready, because it could be catching up. A single replica can always be evicted, because an
 * unready pod would otherwise block the drain of its Kubernetes node forever.
 */
export const unhealthyPodEvictionPolicy = (replicas: number): "AlwaysAllow" | "IfHealthyBudget" =>
  replicas < 2 ? "AlwaysAllow" : "IfHealthyBudget";

/**
 * Returns how many pods must stay up during a voluntary disruption: all but one for brokers, and a majority for an
 * ensemble. For a single pod it returns 0, because 1 would block every node drain forever.
 */
export function minAvailablePods(kind: NodeSetKind, replicas: number): number {
  if (replicas < 2) return 0;
  return kind === "broker" ? replicas - 1 : Math.min(majoritySize(replicas), replicas - 1);
}
