/** Pairs the running StatefulSets with their pods, for the parts of the plan that depend on what runs. */

import type { V1Pod, V1StatefulSetSpec, V1StatefulSetStatus } from "@kubernetes/client-node";
import { NODE_ROLES, restartJobName } from "../../../components/rollout/names.ts";
import { SHARED_SERVICES } from "../../../components/shared/services.ts";
import { statefulSetOfPod } from "../../../kafka/values/podNames.ts";
import { isProvider } from "../../apiServer/fieldConflicts.ts";
import { getField } from "../../apiServer/fieldValues.ts";
import type { LiveKubernetesObject } from "../manualEdits/objects.ts";

export interface LiveStatefulSet {
  readonly name: string;
  readonly spec: V1StatefulSetSpec | undefined;
  readonly status: V1StatefulSetStatus | undefined;
  /** Whether `status` describes the latest change of the StatefulSet. */
  readonly isObserved: boolean;
  /** The number of replicas, if somebody other than the provider has set it. */
  readonly manualSize: number | undefined;
  /** The list is empty if the account may not list pods. */
  readonly pods: readonly V1Pod[];
}

interface PodTemplate {
  readonly metadata?: unknown;
  readonly spec?: unknown;
}

/** The template from which the pods of a StatefulSet were created. */
export interface RolledOutTemplate extends PodTemplate {
  /** The other templates, if the pods differ. For example, only some of them may have a manual fix. */
  readonly others?: readonly PodTemplate[];
  readonly hasUnreadyPods?: boolean;
  /** See {@link LiveStatefulSet.manualSize}. */
  readonly manualSize?: number | undefined;
}

/** The key is the name of the StatefulSet. A StatefulSet is missing if its pods may still change, or are unknown. */
export type RolledOutTemplates = Readonly<Partial<Record<string, RolledOutTemplate>>>;

function listPods(objects: readonly LiveKubernetesObject[]): V1Pod[] {
  const pods: unknown = objects.filter(({ kind }) => kind === "Pod");
  return pods as V1Pod[];
}

export const listPodsOfSet = (objects: readonly LiveKubernetesObject[], set: string): V1Pod[] =>
  listPods(objects).filter(({ metadata }) => statefulSetOfPod(metadata?.name ?? "") === set);

export function isScaledByHand({ metadata }: Pick<LiveKubernetesObject, "metadata">): boolean {
  const entries = (metadata?.managedFields ?? []).filter(isProvider);
  return entries.length > 0 && !entries.some(({ fieldsV1 }) => getField(getField(fieldsV1, "f:spec"), "f:replicas"));
}

export function listLiveStatefulSets(objects: readonly LiveKubernetesObject[]): LiveStatefulSet[] {
  const sets: (LiveKubernetesObject & Partial<Pick<LiveStatefulSet, "spec" | "status">>)[] = objects.filter(
    ({ kind }) => kind === "StatefulSet",
  );
  return sets.map(({ spec, status, ...set }) => {
    const [name, generation] = [set.metadata?.name ?? "", set.metadata?.generation];
    const pods = listPodsOfSet(objects, name);
    const isObserved = status !== undefined && status.observedGeneration === generation;
    return { name, spec, status, pods, isObserved, manualSize: isScaledByHand(set) ? spec?.replicas : undefined };
  });
}

const isRunningRestartJob = ({ metadata, status }: V1Pod): boolean =>
  NODE_ROLES.some((role) => metadata?.labels?.["job-name"]?.startsWith(restartJobName(role))) &&
  !["Succeeded", "Failed"].includes(status?.phase ?? "");

/** @param isRestarting whether the Job of an interrupted deployment may still replace outdated pods */
function listPodTemplates(
  { spec, status, pods, isObserved, manualSize }: LiveStatefulSet,
  isRestarting: boolean,
): PodTemplate[] {
  if (!isObserved || status === undefined) return [];
  // The API server omits `updatedReplicas` if it is zero.
  if (status.updatedReplicas === status.replicas || (manualSize === 0 && status.replicas === 0))
    return spec ? [spec.template] : [];
  const running = pods.filter(({ metadata }) => metadata?.deletionTimestamp === undefined);
  const byRevision = new Map(running.map((pod) => [pod.metadata?.labels?.["controller-revision-hash"], pod]));
  // The StatefulSet no longer has the template of its pods, but each pod has all fields of that template.
  return !isRestarting && running.length === spec?.replicas ? [...byRevision.values()] : [];
}

/**
 * Pulumi does not wait for the pods of Kafka's nodes, so its state cannot show whether they have restarted.
 * @param stored the objects in Pulumi's state. Only ksqlDB is read from them, because a deployment restarts its pods
 * when the stored template differs.
 */
export function readRolledOutTemplates(
  live: readonly LiveKubernetesObject[],
  stored: readonly LiveKubernetesObject[] = [],
): RolledOutTemplates {
  const isKsqldb = ({ name }: LiveStatefulSet): boolean => name === SHARED_SERVICES.ksqldb.app;
  const isRestarting = listPods(live).some(isRunningRestartJob);
  const sets = [
    ...listLiveStatefulSets(live).filter((set) => !isKsqldb(set)),
    ...listLiveStatefulSets(stored).filter(isKsqldb),
  ];
  return Object.fromEntries(
    sets.flatMap((set): [string, RolledOutTemplate][] => {
      const [template, ...others] = listPodTemplates(set, isRestarting).map(({ metadata, spec }) => ({
        metadata,
        spec,
      }));
      if (template === undefined) return [];
      const hasUnreadyPods = set.status?.readyReplicas !== set.spec?.replicas;
      return [
        [set.name, { ...template, ...(others.length > 0 && { others }), hasUnreadyPods, manualSize: set.manualSize }],
      ];
    }),
  );
}
