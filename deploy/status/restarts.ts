/**
 * Tells a running restart from pods that only are outdated. Pods are compared with `updateRevision`, because Kubernetes
 * may never advance the `currentRevision` of a StatefulSet with the strategy `OnDelete`.
 */

import type { V1Job, V1Pod, V1StatefulSet } from "@kubernetes/client-node";
import { type PodJson, readPodStatus } from "../../components/rollout/job/restart/nodePod.ts";
import { isPodOutdated } from "../../components/rollout/job/restart/revision.ts";
import { RESTART_RUNBOOK } from "../../components/rollout/job/restart/runbook.ts";
import { type RollbackRecord, readRollbackRecord } from "../../components/rollout/job/rollback/record.ts";
import { printable, summarizeList } from "../../kafka/values/messageText.ts";
import { statefulSetOfPod } from "../../kafka/values/podNames.ts";
import { redactLikelySecrets } from "../../kafka/values/redaction.ts";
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
  /** The names of the pods that have the current template and a fault. */
  readonly failing: readonly string[];
  readonly rollback: RollbackRecord | undefined;
}

/** The Jobs read pods as JSON, whereas the Kubernetes client turns times into dates. */
const hasFault = (pod: V1Pod): boolean =>
  !pod.metadata?.deletionTimestamp && readPodStatus(JSON.parse(JSON.stringify(pod)) as PodJson).fault !== undefined;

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
    const failing = own
      .filter((pod) => !outdated.includes(pod) && hasFault(pod))
      .map((pod) => pod.metadata?.name ?? "");
    return { name, outdated, done, total, isRestarting, failing, rollback: readRollbackRecord({ metadata }) };
  });
}

export const describeRollingRestarts = (objects: RestartObjects): ChangeStatus[] =>
  compareRevisions(objects).flatMap(({ name, done, total, isRestarting, rollback }): ChangeStatus[] =>
    isRestarting && !rollback
      ? [{ kind: "restart", message: `Rolling restart of ${name}: ${done} of ${total} pods done.` }]
      : [],
  );

/** Whether the StatefulSet keeps a template that has failed, or that a deployment applied without finishing its restart. */
const hasRiskyTemplate = ({ outdated, failing, isRestarting, rollback }: SetRevisions, progress: DeploymentProgress) =>
  !isRestarting &&
  !rollback &&
  outdated.length > 0 &&
  (failing.length > 0 || progress === "unfinished" || progress === "running");

/** Returns a problem for each StatefulSet whose restart has failed, whether it was rolled back or not. */
export function describeFailedRestarts(objects: RestartObjects, progress: DeploymentProgress): StatusFinding[] {
  return compareRevisions(objects).flatMap((set): StatusFinding[] => {
    const { name, rollback, failing, outdated } = set;
    if (rollback)
      return [
        {
          message: `The restart of StatefulSet ${name} failed, and was rolled back to the last finished deployment.`,
          output: [printable(redactLikelySecrets(rollback.cause))],
          detail: "Correct or revert the change in the stack file, or fix the cause in the cluster, and deploy again.",
        },
      ];
    if (!hasRiskyTemplate(set, progress)) return [];
    const template =
      failing.length > 0
        ? `the pod template with which ${summarizeList(failing)} ${failing.length === 1 ? "fails" : "fail"}`
        : "a pod template with which no restart has finished";
    const pods = summarizeList(outdated.map(({ metadata }) => metadata?.name ?? ""));
    return [
      {
        message: `Every pod of StatefulSet ${name} that is lost returns with ${template}.`,
        detail: `Do not delete or drain ${pods} until a deployment has finished or reverted the change. See ${RESTART_RUNBOOK}`,
      },
    ];
  });
}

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
  const sets = compareRevisions(objects).filter((set) => !set.isRestarting && !hasRiskyTemplate(set, progress));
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
  // These pods have restarted before a rollback.
  if (progress === "unfinished" || progress === "running")
    return warn(sets, (object) => ({
      detail: `The next deployment restarts ${object}, unless it has the same change.`,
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
