/** The checks of the preflight that ask Kubernetes and not Kafka. */
import { retryUntil } from "../../../kafka/client/retry.ts";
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

const API_WAIT_MS = 60_000;

export function nodeChecks(api: ApiServer, { sets, imageCheck }: PlannedNodes, out: Output): NodeChecks {
  const observe = (): Promise<ObservedSet[]> =>
    retryUntil("the pods of the nodes", { deadline: Date.now() + API_WAIT_MS, say: out.progress }, () =>
      observeSets(api, sets),
    );
  return {
    imageProblems: async () => imageProblems(api, imageCheck, await observe(), out),
    repairPlan: async () => planRepair(await observe()),
  };
}
