/**
 * Notices that a Job has done its work before Kubernetes marks the Job as complete. The kubelet reports the exit codes at once, but
 * keeps the pod's phase until it has stopped the sandbox, and the Job controller then collects changes for another second.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { Settings } from "../../components/settings.ts";
import { loadKubernetesClient } from "../apiServer/lazyClient.ts";

export interface WatchedJob {
  readonly name: string;
  /** If the Job only waits for the pods of StatefulSets, their names. Otherwise the list is empty. */
  readonly statefulSets: readonly string[];
}

/**
 * Waits until all containers of a Job's pod have exited with code 0. If the Job only waits for StatefulSets, they are watched
 * instead, because the Job's exit shows more than a second after their last pod is Ready.
 * @returns false if the signal aborts first
 * @throws Error if the pods or the StatefulSets cannot be read
 */
export type JobExitLookup = (settings: Settings, job: WatchedJob, signal: AbortSignal) => Promise<boolean>;

/** The fields of a Pod that this file reads. */
export interface JobPod {
  readonly metadata?: { readonly deletionTimestamp?: Date };
  readonly status?: {
    readonly phase?: string;
    readonly containerStatuses?: readonly {
      readonly state?: { readonly terminated?: { readonly exitCode: number } };
    }[];
  };
}

/** The fields of a StatefulSet that this file reads. */
export interface ReplicaCounts {
  readonly spec?: { readonly replicas?: number };
  readonly status?: { readonly readyReplicas?: number };
}

const POLL_INTERVAL_MS = 200;

export const waitForJobExitInCluster: JobExitLookup = async (settings, { name: job, statefulSets }, signal) => {
  const { apps, core, ignoreStatus } = await loadKubernetesClient(settings.kubernetes);
  const namespace = settings.namespace.name;
  if (statefulSets.length > 0) {
    const readSet = (name: string) => apps.readNamespacedStatefulSet({ namespace, name }).catch(ignoreStatus(404));
    return pollForReadySets(statefulSets, readSet, signal);
  }
  const query = { namespace, labelSelector: `batch.kubernetes.io/job-name=${job}` };
  return pollForSuccessfulExit(async () => (await core.listNamespacedPod(query)).items, signal);
};

export const pollForSuccessfulExit = (
  listPods: () => Promise<readonly JobPod[]>,
  signal: AbortSignal,
): Promise<boolean> => pollUntil(async () => (await listPods()).some(hasJustSucceeded), signal);

/** @param readSet returns undefined if the StatefulSet does not exist yet */
export function pollForReadySets(
  names: readonly string[],
  readSet: (name: string) => Promise<ReplicaCounts | undefined>,
  signal: AbortSignal,
): Promise<boolean> {
  const areAllReady = async (): Promise<boolean> => {
    for (const name of names) {
      const set = await readSet(name);
      if (set === undefined || (set.status?.readyReplicas ?? 0) < (set.spec?.replicas ?? 1)) return false;
    }
    return true;
  };
  return pollUntil(areAllReady, signal);
}

async function pollUntil(isDone: () => Promise<boolean>, signal: AbortSignal): Promise<boolean> {
  while (!signal.aborted) {
    if (await isDone()) return true;
    // After a failed deployment, the timer must not keep the program alive.
    await sleep(POLL_INTERVAL_MS, undefined, { ref: false });
  }
  return false;
}

/** A pod in its final phase does not count, because it may be left from an earlier stack whose Job had the same name. */
function hasJustSucceeded({ metadata, status: { phase, containerStatuses = [] } = {} }: JobPod): boolean {
  return (
    metadata?.deletionTimestamp === undefined &&
    (phase === "Pending" || phase === "Running") &&
    containerStatuses.length > 0 &&
    containerStatuses.every(({ state }) => state?.terminated?.exitCode === 0)
  );
}
