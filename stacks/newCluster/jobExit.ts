/**
 * Notices that a Job has done its work before Kubernetes marks the Job as complete. The kubelet reports the exit codes at once, but
 * keeps the pod's phase until it has stopped the sandbox, and the Job controller then collects changes for another second.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { Settings } from "../../components/settings.ts";
import { loadKubernetesClient } from "../apiServer/lazyClient.ts";

/**
 * Waits until all containers of a Job's pod have exited with code 0.
 * @returns false if the signal aborts first
 * @throws Error if the pods cannot be listed
 */
export type JobExitLookup = (settings: Settings, job: string, signal: AbortSignal) => Promise<boolean>;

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

const POLL_INTERVAL_MS = 200;

export const waitForJobExitInCluster: JobExitLookup = async ({ kubernetes, namespace }, job, signal) => {
  const { core } = await loadKubernetesClient(kubernetes);
  const query = { namespace: namespace.name, labelSelector: `batch.kubernetes.io/job-name=${job}` };
  return pollForSuccessfulExit(async () => (await core.listNamespacedPod(query)).items, signal);
};

export async function pollForSuccessfulExit(
  listPods: () => Promise<readonly JobPod[]>,
  signal: AbortSignal,
): Promise<boolean> {
  while (!signal.aborted) {
    if ((await listPods()).some(hasJustSucceeded)) return true;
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
