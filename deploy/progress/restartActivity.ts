/** Works out how far the restart Job of a deployment has come, from its log and from the revisions of the pods. */
import { restartOutdatedCommand } from "../../components/rollout/job/index.ts";
import type { RestartOutdatedInput } from "../../components/rollout/job/inputs.ts";
import type { DeployedNodeSet } from "../../components/rollout/job/restart/outdated.ts";
import { isPodOutdated } from "../../components/rollout/job/restart/revision.ts";
import { pluralize, printable, summarizeList } from "../../kafka/values/messageText.ts";
import type { Activity } from "../engine/results.ts";
import { countReadyPods, isReady, parseJobActivity, type Workload, type WorkloadPod } from "./activity.ts";

interface Container {
  readonly command?: readonly string[];
}

/** The fields of a Job's pod that this file reads. */
interface JobPodSpec {
  readonly containers: readonly Container[];
  readonly initContainers?: readonly Container[];
}

/** These patterns match the lines of components/rollout/job/restart/loop.ts. */
const STOPPED = /^(?:Restarting|Replacing) ([^\s,]+),/;
const RETURNED = /^(\S+) is Ready again /;
const WAITING = /^waiting: (.+)$/;

/** Returns the StatefulSets that a restart Job works on, or none for any other Job. */
export const readRestartJobSets = (pod: JobPodSpec | undefined): DeployedNodeSet[] =>
  [...(pod?.initContainers ?? []), ...(pod?.containers ?? [])].flatMap(({ command: [, , name, input] = [] }) =>
    name === restartOutdatedCommand.name && input !== undefined ? (JSON.parse(input) as RestartOutdatedInput).sets : [],
  );

export interface RestartObservation {
  /** The result of {@link readRestartJobSets}. */
  readonly sets: readonly DeployedNodeSet[];
  readonly statefulSets: readonly Workload[];
  readonly pods: readonly WorkloadPod[];
  /** Undefined if the account may not read logs. */
  readonly log: string | undefined;
}

function parseRestartLog(log: string): { stopped: Set<string>; away: Set<string>; waiting: string | undefined } {
  const [stopped, away] = [new Set<string>(), new Set<string>()];
  const lines = log.trimEnd().split("\n").map(printable);
  for (const line of lines) {
    const pod = STOPPED.exec(line)?.[1];
    if (pod !== undefined) for (const set of [stopped, away]) set.add(pod);
    away.delete(RETURNED.exec(line)?.[1] ?? "");
  }
  return { stopped, away, waiting: WAITING.exec(lines.at(-1) ?? "")?.[1] ?? parseJobActivity(log).detail };
}

export function describeRestartJob({ sets, statefulSets, pods, log }: RestartObservation): Activity {
  const nodes = sets.flatMap(({ name: set, replicas, restart }) => {
    const revision = statefulSets.find(({ metadata }) => metadata?.name === set)?.status?.updateRevision;
    return Array.from({ length: replicas }, (_, ordinal) => {
      const name = `${set}-${ordinal}`;
      const pod = pods.find(({ metadata }) => metadata?.name === name);
      return { name, pod, isDue: restart !== "none" && pod !== undefined && isPodOutdated(pod, revision) };
    });
  });
  const { stopped, away, waiting } = parseRestartLog(log ?? "");
  const left = nodes.filter(({ name, isDue }) => isDue && !stopped.has(name)).length;
  const total = stopped.size + left;
  const withPosition = (stage: string, position: number): Activity => ({
    stage: total > 1 ? `${stage} (${position} of ${total})` : stage,
    ...(waiting === undefined ? {} : { detail: waiting }),
  });
  if (away.size > 0) return withPosition(`Restarting ${summarizeList([...away])}`, stopped.size);
  if (left > 0)
    return waiting === undefined
      ? { detail: `${pluralize(left, "pod")} left to restart` }
      : withPosition("Waiting to restart the next pod", stopped.size + 1);
  const ready: Activity =
    nodes.length > 0 ? countReadyPods(nodes.filter(({ pod }) => isReady(pod)).length, nodes.length) : {};
  const details = [ready.detail ?? [], waiting ?? []].flat();
  return details.length > 0 ? { detail: details.join("; ") } : {};
}
