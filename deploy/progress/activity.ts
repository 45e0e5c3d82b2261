/** Works out how far a Job or a rollout has come, from the Job's log or from the workload's pods. */
import { printable } from "../../kafka/values/messageText.ts";
import type { Activity } from "../engine/results.ts";

/** The fields of a StatefulSet or Deployment that this file reads. */
export interface Workload {
  readonly metadata?: { readonly name?: string; readonly generation?: number };
  readonly spec?: { readonly replicas?: number };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly updateRevision?: string;
    readonly replicas?: number;
    readonly updatedReplicas?: number;
    readonly readyReplicas?: number;
  };
}

/** The fields of a Pod that this file reads. */
export interface WorkloadPod {
  readonly metadata?: {
    readonly name?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly deletionTimestamp?: Date;
  };
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}

/** Matches the progress of a reassignment (components/rollout/job/reassign/mover.ts). */
const PARTITIONS_MOVED = /^([A-Z][^:]*): (\d+ of \d+ partitions?) \(\d+ s\)/;
/** Matches the progress of a large batch of topics (components/topics/job/apply.ts). */
const TOPICS_APPLIED = /^([a-z]+) (\d+)\/(\d+) topics$/;
/** Matches the wait of the image check (components/rollout/job/preflight/images.ts). */
const DOWNLOADING = /^waiting for Kubernetes to finish downloading (.+) \(\d+ s\)/;
/** Matches the line that a Job prints while it retries (kafka/client/retry.ts). */
const RETRYING = /^(waiting for .+?) \(\d+ s\): (.*)$/;
const WAITING = /^waiting for [^:]+/;

/**
 * Returns the activity that the last line of a Job's log reports. Other lines are the Job's results, which would be out
 * of context in the progress.
 */
export function parseJobActivity(log: string): Activity {
  const line = printable(log.trimEnd().split("\n").at(-1) ?? "");
  const [, stage, partitions] = PARTITIONS_MOVED.exec(line) ?? [];
  if (stage !== undefined && partitions !== undefined) return { stage, detail: partitions };
  const [, verb, done, total] = TOPICS_APPLIED.exec(line) ?? [];
  if (verb !== undefined) return { detail: `${done} of ${total} topics ${verb}` };
  const [, images] = DOWNLOADING.exec(line) ?? [];
  if (images !== undefined) return { stage: `Kubernetes is downloading ${images}` };
  const [, goal, retrying] = RETRYING.exec(line) ?? [];
  if (goal !== undefined && retrying !== undefined) return { detail: goal, retrying };
  const [detail] = WAITING.exec(line) ?? [];
  return detail === undefined ? {} : { detail };
}

export const isReady = (pod: WorkloadPod | undefined): boolean =>
  pod?.metadata?.deletionTimestamp === undefined &&
  (pod?.status?.conditions ?? []).some(({ type, status }) => type === "Ready" && status === "True");

export const countReadyPods = (count: number, total: number): Activity =>
  total === 1 ? {} : { detail: `${count} of ${total} pods ready` };

/**
 * Returns the pod that Kubernetes' own rolling update has reached, or else how many pods are ready.
 * @param restarting the pods that have been seen with the previous template. This function adds to the set, because a
 * restarted pod looks like a new pod afterwards.
 */
export function describeStatefulSetRollout(
  { metadata, spec, status }: Workload,
  pods: readonly WorkloadPod[],
  restarting: Set<string>,
): Activity {
  if (status?.observedGeneration !== metadata?.generation) return {};
  const replicas = spec?.replicas ?? 1;
  const podByName = new Map(pods.map((pod) => [pod.metadata?.name ?? "", pod]));
  // Kubernetes restarts the pods from the highest ordinal down.
  const names = Array.from({ length: replicas }, (_, index) => `${metadata?.name}-${replicas - 1 - index}`);
  const isOutdated = (name: string): boolean =>
    podByName.has(name) &&
    podByName.get(name)?.metadata?.labels?.["controller-revision-hash"] !== status?.updateRevision;
  for (const name of names.filter(isOutdated)) restarting.add(name);

  const surplus = [...podByName.keys()].filter((name) => !names.includes(name));
  if (surplus.length > 0) return { detail: `stopping ${surplus.sort().join(", ")}` };
  const unready = names.filter((name) => !isReady(podByName.get(name)));
  const position = names.findIndex((name) => isOutdated(name) || unready.includes(name));
  const current = names[position];
  if (current === undefined || restarting.size === 0) return countReadyPods(replicas - unready.length, replicas);
  const others = unready.filter((name) => name !== current);
  return {
    stage: `${restarting.has(current) ? "Restarting" : "Starting"} ${current}${replicas > 1 ? ` (${position + 1} of ${replicas})` : ""}`,
    ...(others.length > 0 ? { detail: `also waiting for ${others.join(", ")}` } : {}),
  };
}

export function describeDeploymentRollout({ metadata, spec, status = {} }: Workload): Activity {
  if (status.observedGeneration !== metadata?.generation) return {};
  const { replicas = 0, updatedReplicas = 0, readyReplicas = 0 } = status;
  // The ready pods include those with the previous template, which are assumed to be ready until they are gone.
  const ready = Math.max(0, readyReplicas - (replicas - updatedReplicas));
  return countReadyPods(ready, spec?.replicas ?? 1);
}
