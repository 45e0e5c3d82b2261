/**
 * Tells a running restart from pods that only are outdated. Pods are compared with `updateRevision`, because Kubernetes
 * may never advance the `currentRevision` of a StatefulSet with the strategy `OnDelete`.
 */

import type { V1Job, V1Pod, V1StatefulSet } from "@kubernetes/client-node";
import { isPodOutdated } from "../../components/rollout/job/restart/revision.ts";
import { summarizeList } from "../../kafka/values/messageText.ts";
import { statefulSetOfPod } from "../../kafka/values/podNames.ts";
import { isPodReadyOrDone } from "../cluster/cluster.ts";
import { readRestartJobSets } from "../progress/restartActivity.ts";
import type { StatusContext } from "./context.ts";
import type { ChangeStatus, DeploymentProgress, StatusFinding } from "./report.ts";

interface RestartObjects {
  readonly statefulSets: readonly V1StatefulSet[];
  readonly pods: readonly V1Pod[];
  readonly jobs: readonly V1Job[];
}

interface SetRevisions {
  readonly name: string;
  readonly outdated: readonly V1Pod[];
  /** The number of pods that have the current template and are ready. */
  readonly done: number;
  readonly total: number;
  readonly isRestarting: boolean;
}

function compareRevisions({ statefulSets, pods, jobs }: RestartObjects): SetRevisions[] {
  const restartedByJobs = jobs
    .flatMap(({ spec, status }) => (status?.active ? readRestartJobSets(spec?.template.spec) : []))
    .flatMap(({ name, restart }) => (restart === "none" ? [] : name));
  return statefulSets.map(({ metadata, spec, status }) => {
    const name = metadata?.name ?? "";
    const own = pods.filter((pod) => statefulSetOfPod(pod.metadata?.name ?? "") === name);
    const outdated = own.filter((pod) => isPodOutdated(pod, status?.updateRevision));
    const done = own.filter((pod) => !outdated.includes(pod) && isPodReadyOrDone(pod)).length;
    const total = spec?.replicas ?? 0;
    // Kubernetes itself restarts ksqlDB, and the nodes of earlier releases. It then changes the current revision once the
    // last pod is ready.
    const isRestarting =
      spec?.updateStrategy?.type === "OnDelete"
        ? restartedByJobs.includes(name) && done < total
        : outdated.length > 0 || (status?.currentRevision !== status?.updateRevision && done < total);
    return { name, outdated, done, total, isRestarting };
  });
}

export const describeRollingRestarts = (objects: RestartObjects): ChangeStatus[] =>
  compareRevisions(objects).flatMap(({ name, done, total, isRestarting }): ChangeStatus[] =>
    isRestarting ? [{ kind: "restart", message: `Rolling restart of ${name}: ${done} of ${total} pods done.` }] : [],
  );

/**
 * Returns the warnings about the outdated pods that no running restart covers.
 * @param waitingSets the StatefulSets whose new template waits for a maintenance window
 */
export function describeOutdatedPods(
  objects: RestartObjects,
  progress: DeploymentProgress,
  waitingSets: readonly string[],
  { command }: Pick<StatusContext, "command">,
): StatusFinding[] {
  const sets = compareRevisions(objects).filter(({ isRestarting }) => !isRestarting);
  const warn = (
    selected: readonly SetRevisions[],
    advise: (object: string) => Omit<StatusFinding, "message">,
  ): StatusFinding[] => {
    const names = selected
      .flatMap(({ outdated }) => outdated)
      .flatMap(({ metadata }) => (metadata?.deletionTimestamp ? [] : (metadata?.name ?? [])));
    if (names.length === 0) return [];
    const [verb, owner, object] = names.length === 1 ? ["has", "its", "it"] : ["have", "their", "them"];
    return [
      {
        message: `${summarizeList(names, 6)} ${verb} another pod template than ${owner} StatefulSet.`,
        ...advise(object),
      },
    ];
  };
  // The template of a failed deployment may be the reason for the failure.
  if (progress === "unfinished" || progress === "running")
    return warn(sets, (object) => ({
      detail: `Finish the deployment first, because it may restart ${object} or restore the template.`,
    }));
  // A restart before the window would give the pods a template that the stack file no longer wants.
  const waiting = sets.filter(({ name, outdated }) => waitingSets.includes(name) && outdated.length > 0);
  const others = sets.filter((set) => !waiting.includes(set));
  const restart = (object: string): Omit<StatusFinding, "message"> =>
    waiting.length > 0
      ? { detail: `Restart ${object} after the pending changes have been deployed.` }
      : { detail: `To restart ${object}, run:`, command: command("restart", "--outdated") };
  return [
    ...warn(waiting, (object) => ({ detail: `The deployment of the pending changes restarts ${object}.` })),
    ...warn(others, restart),
  ];
}
