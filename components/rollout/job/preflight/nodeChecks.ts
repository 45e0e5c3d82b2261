/** The preflight checks that query Kubernetes rather than Kafka. */
import { describeError, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import type { ApiServerClient } from "../../../shared/runtime/apiServer.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import { findImagePullProblems, type ImageCheckSpec } from "./images.ts";
import { type ObservedStatefulSet, type PlannedStatefulSet, readStatefulSets } from "./nodePods.ts";
import { type PodRepairPlan, planPodRepair } from "./repairPlan.ts";

export interface KubernetesPreflightPlan {
  /** The StatefulSets, in the order in which the deployment updates them. */
  readonly sets: readonly PlannedStatefulSet[];
  readonly imageCheck: ImageCheckSpec;
  /** The value of `kafka.restartTogether`. */
  readonly restartTogether?: boolean | undefined;
}

export interface KubernetesNodeChecks {
  readonly imageProblems: () => Promise<readonly string[]>;
  /** Reads the pods again on each call, because a crashing pod is up at one moment and down at the next. */
  readonly repairPlan: () => Promise<PodRepairPlan>;
}

const API_WAIT_MS = 10_000;

/**
 * If the API server is out of reach or denies access, the checks warn and find nothing, so that Kafka's own state decides.
 * @param wait how long to retry a request, in milliseconds
 */
export function createNodeChecks(
  api: ApiServerClient,
  { sets, imageCheck, restartTogether }: KubernetesPreflightPlan,
  out: Reporter,
  wait: number = API_WAIT_MS,
): KubernetesNodeChecks {
  let isAvailable = true;
  const warn = (skipped: string, error: unknown): void => {
    out.line(
      `Warning: ${skipped} (${describeError(error)}). The preflight needs its Role and egress to the API server.`,
    );
  };
  async function observe(): Promise<ObservedStatefulSet[] | undefined> {
    if (!isAvailable) return undefined;
    try {
      const retry = { deadline: Date.now() + wait, say: out.progress };
      return await retryUntilDeadline("the pods of the nodes", retry, () => readStatefulSets(api, sets));
    } catch (error) {
      isAvailable = false;
      warn("continuing without checking images or recognising a repair", error);
      return undefined;
    }
  }
  return {
    async imageProblems() {
      const observed = await observe();
      if (observed === undefined) return [];
      return findImagePullProblems(api, imageCheck, observed, out).catch((error: unknown) => {
        warn("continuing without the image check", error);
        return [];
      });
    },
    repairPlan: async () => planPodRepair((await observe()) ?? [], restartTogether),
  };
}
