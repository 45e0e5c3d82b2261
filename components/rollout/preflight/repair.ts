/**
 * The role `repair` runs while a deployment updates the StatefulSets. It deletes pods that are stuck with an old template as soon as
 * their replacements would get the new one. It exits at once if no such pod exists, and it is safe to interrupt or to run twice.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { retryUntil } from "../../../kafka/client/retry.ts";
import type { ApiServer } from "../../shared/runtime/apiServer.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { deletePod, observeSets, type PlannedSet } from "./nodePods.ts";
import { awaitsRepair, stuckPods } from "./repairPlan.ts";

export interface RepairOptions {
  readonly sets: readonly PlannedSet[];
  readonly deadline: number;
  /** Milliseconds between two looks at the pods. The default is one second. */
  readonly period?: number;
}

export async function repair(api: ApiServer, options: RepairOptions, out: Output): Promise<ExitCode> {
  const { deadline, period = 1_000 } = options;
  const retry = { deadline, say: out.progress };
  const deleted: string[] = [];
  for (;;) {
    const sets = await retryUntil("the pods of the nodes", retry, () => observeSets(api, options.sets));
    for (const pod of sets.flatMap((set) => stuckPods(set, sets))) {
      await retryUntil(`the deletion of ${pod.name}`, retry, () => deletePod(api, pod));
      out.line(`Deleted ${pod.name}, which was down with the previous pod template.`);
      deleted.push(pod.name);
    }
    const waiting = sets.filter(awaitsRepair).map(({ name }) => name);
    // If the deployment stopped before it reached a StatefulSet, it has reported that failure itself.
    // The deployment after an unfinished one gives every Job a new name, and so runs this Job again.
    if (waiting.length === 0 || Date.now() + period >= deadline) {
      out.line(
        waiting.length === 0
          ? "No pod is down with a previous template."
          : `Stopped waiting for StatefulSet ${waiting.join(", ")}. If the deployment does not finish, stop it and deploy again to start a new repair Job.`,
      );
      out.document({ deleted, waiting });
      return EXIT.ok;
    }
    await sleep(period);
  }
}
