/** Compares the verdict of `status` with what the trial sees in the cluster. */
import { isDeepStrictEqual } from "node:util";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { listMissingPodReferences } from "../observations/podReferences.ts";
import {
  hasCondition,
  isNode,
  isReady,
  keyOf,
  listKind,
  listNodePods,
  type Snapshot,
  takeSnapshot,
} from "../observations/snapshot.ts";
import type { Trial } from "../trial.ts";
import type { PropertyCheck } from "./property.ts";

export interface StatusReport {
  /** Undefined if the command printed no report, for example because it cannot read the stack file. */
  readonly isHealthy: boolean | undefined;
  readonly text: string;
}

interface StatusJson {
  readonly health: string;
  readonly problems: readonly Readonly<Record<string, unknown>>[];
}

const UNDELIVERED_CERTIFICATE = /^No client certificate has been delivered/;

export async function runStatus({ project, level }: Trial): Promise<StatusReport> {
  const { stdout, output } = await project.run("status", "--json");
  if (stdout === "") return { isHealthy: undefined, text: output };
  const { health, problems: all } = JSON.parse(stdout) as StatusJson;
  // Without containers, Kafka does not respond and no Job delivers certificates, so the health is unknown at best.
  const problems = all.filter(({ message }) => level.hasContainers || !UNDELIVERED_CERTIFICATE.test(String(message)));
  const isHealthy = level.hasContainers ? health === "healthy" : problems.length === 0;
  return {
    isHealthy,
    text: problems.flatMap((problem) => Object.values(problem).flat()).join("\n") || `The health is ${health}.`,
  };
}

/** Lists what certainly needs attention. */
export function listTroubles({ history, observation }: Trial, snapshot: Snapshot): string[] {
  const deployed = history.isUnfinished === false ? history.deployed : new Map<string, never>();
  const needed = [...listKind(deployed, "Service", "ConfigMap", "Secret"), ...listNodePods(deployed)].filter(
    ({ kind, metadata }) =>
      kind === "Pod" || metadata.managedFields?.some(({ manager }) => manager.startsWith("pulumi")),
  );
  const components = listKind(deployed, "Deployment", "StatefulSet").filter(
    (workload) => !isNode(workload) && workload.spec?.replicas,
  );
  return [
    ...(history.isUnfinished === true ? ["the last deployment has not finished"] : []),
    ...(observation.kafka.canWrite === false ? ["clients cannot write"] : []),
    ...needed.filter((object) => !snapshot.has(keyOf(object))).map((object) => `${keyOf(object)} is missing`),
    ...listMissingPodReferences(snapshot).map((key) => `pods need ${key}, which does not exist`),
    ...listNodePods(snapshot)
      .filter((pod) => !isReady(pod))
      .map((pod) => `${keyOf(pod)} is not Ready`),
    ...components
      .filter((workload) => !snapshot.get(keyOf(workload))?.status?.readyReplicas)
      .map((workload) => `${keyOf(workload)} has no Ready pod`),
  ];
}

const NAMING_PATHS = [["namespace", "name"], ["names"]];

/** In these states, either verdict is accepted, because the trial cannot tell whether anything needs attention. */
const isInDoubt = ({ history, project }: Trial, snapshot: Snapshot): boolean =>
  NAMING_PATHS.some(
    (path) => !isDeepStrictEqual(getAtPath(project.file.settings, path), getAtPath(history.acceptedFile, path)),
  ) ||
  history.isUnfinished === "perhaps" ||
  history.editedObjects.size > 0 ||
  listKind(snapshot, "Job").some((job) => hasCondition(job, "Failed"));

export const checkStatus: PropertyCheck = async ({ after }, trial) => {
  const { isHealthy, text } = await runStatus(trial);
  if (isHealthy === undefined)
    return /was refused|error: .*\n +\[/.test(text) ? [] : [`status printed no report: ${text}`];
  // The repair may act while the command runs, so the verdict must be wrong both before and after it.
  const snapshots = [after.snapshot, await takeSnapshot(trial.level.api, (name) => trial.level.isOwnNamespace(name))];
  const troubles = snapshots.map((snapshot) => listTroubles(trial, snapshot));
  if (isHealthy)
    return troubles.every(({ length }) => length > 0) ? [`status is healthy, but ${troubles[0]?.join(", and ")}.`] : [];
  const isFine = troubles.flat().length === 0 && !snapshots.some((snapshot) => isInDoubt(trial, snapshot));
  return isFine ? [`Nothing needs attention, but status is not healthy: ${text}`] : [];
};
