/** The checks of the preflight that ask Kubernetes and not Kafka. */
import { explain, retryUntil } from "../../../kafka/client/retry.ts";
import type { ApiServer } from "../../shared/runtime/apiServer.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { type ImageCheck, imageProblems } from "./images.ts";
import { type ObservedSet, observeSets, type PlannedSet } from "./nodePods.ts";
import { planRepair, type RepairPlan } from "./repairPlan.ts";

export interface PlannedNodes {
  /** In the order in which the deployment updates them. */
  readonly sets: readonly PlannedSet[];
  readonly imageCheck: ImageCheck;
}

export interface NodeChecks {
  readonly imageProblems: () => Promise<readonly string[]>;
  /** Reads the pods again on each call, because a crashing pod is up at one moment and down at the next. */
  readonly repairPlan: () => Promise<RepairPlan>;
}

const API_WAIT_MS = 10_000;

/**
 * If the API server is out of reach or denies access, the checks warn and find nothing, so that Kafka's own state decides.
 * @param wait how long to retry a request, in milliseconds
 */
export function nodeChecks(
  api: ApiServer,
  { sets, imageCheck }: PlannedNodes,
  out: Output,
  wait: number = API_WAIT_MS,
): NodeChecks {
  let isAvailable = true;
  const warn = (skipped: string, error: unknown): void => {
    out.line(`Warning: ${skipped} (${explain(error)}). The preflight needs its Role and egress to the API server.`);
  };
  async function observe(): Promise<ObservedSet[] | undefined> {
    if (!isAvailable) return undefined;
    try {
      const retry = { deadline: Date.now() + wait, say: out.progress };
      return await retryUntil("the pods of the nodes", retry, () => observeSets(api, sets));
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
      return imageProblems(api, imageCheck, observed, out).catch((error: unknown) => {
        warn("continuing without the image check", error);
        return [];
      });
    },
    repairPlan: async () => planRepair((await observe()) ?? []),
  };
}
