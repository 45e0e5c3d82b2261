/**
 * The `repair` agent command, which runs while a deployment updates the StatefulSets. It deletes pods that are stuck
 * with an old template as soon as their replacements would get the new template. It exits at once if no such pod
 * exists, and it is safe to interrupt or to run twice.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import type { ApiServerClient } from "../../../shared/runtime/apiServer.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import { deletePod, type PlannedStatefulSet, readStatefulSets } from "./nodePods.ts";
import { findStuckPods, hasPodsAwaitingRepair } from "./repairPlan.ts";

export interface PodRepairOptions {
  readonly sets: readonly PlannedStatefulSet[];
  readonly deadline: number;
  /** The polling interval in milliseconds. Defaults to one second. */
  readonly period?: number;
}

export async function repairStuckPods(
  api: ApiServerClient,
  options: PodRepairOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const { deadline, period = 1_000 } = options;
  const retry = { deadline, say: out.progress };
  const deleted: string[] = [];
  for (;;) {
    const sets = await retryUntilDeadline("the pods of the nodes", retry, () => readStatefulSets(api, options.sets));
    for (const pod of sets.flatMap((set) => findStuckPods(set, sets))) {
      await retryUntilDeadline(`the deletion of ${pod.name}`, retry, () => deletePod(api, pod));
      out.line(`Deleted ${pod.name}, which was down with the previous pod template.`);
      deleted.push(pod.name);
    }
    const waiting = sets.filter(hasPodsAwaitingRepair).map(({ name }) => name);
    // If the deployment stopped before it reached a StatefulSet, it has reported that failure itself.
    // The deployment after an unfinished one gives every Job a new name, and so runs this Job again.
    if (waiting.length === 0 || Date.now() + period >= deadline) {
      out.line(
        waiting.length === 0
          ? "No pod is down with a previous template."
          : `Stopped waiting for StatefulSet ${waiting.join(", ")}. If the deployment does not finish, stop it and deploy again to start a new repair Job.`,
      );
      out.document({ deleted, waiting });
      return AGENT_EXIT_CODES.ok;
    }
    await sleep(period);
  }
}
