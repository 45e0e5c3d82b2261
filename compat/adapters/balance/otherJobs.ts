/**
 * The released functions that detect a deployment, a rolling restart or another rebalance from Jobs and StatefulSets.
 * A rebalance now uses the Lease instead.
 */
import type { V1Job, V1StatefulSet } from "@kubernetes/client-node";
import type { BalanceInput } from "../../../components/balance/job/input.ts";
import type { HasReplicaCountSpec, KubernetesObjectJson } from "../../../components/shared/runtime/apiObjects.ts";
import { type DeclaredBrokers, declaredBrokerIds } from "../../../kafka/brokers/declared.ts";

export type JobSummary = KubernetesObjectJson<V1Job, "name" | "creationTimestamp">;

export type StatefulSetSummary = KubernetesObjectJson<V1StatefulSet, "name" | "generation"> & HasReplicaCountSpec;

/** The name prefix of the Job that replaces the brokers' volumes one at a time. */
const NEW_VOLUMES_JOB = "kafka-new-volumes";

/** The Job that checks for renewed certificates finishes within seconds, unless it has nodes to restart. */
const RENEWAL_CHECK_MS = 60_000;

/** Kubernetes sets the first condition of each pair as soon as the Job's pod has exited. */
const [SUCCEEDED, FAILED] = [
  ["SuccessCriteriaMet", "Complete"],
  ["FailureTarget", "Failed"],
];

const hasCondition = ({ status }: JobSummary, types: readonly string[]): boolean =>
  (status?.conditions ?? []).some((condition) => condition.status === "True" && types.includes(condition.type ?? ""));
const isActive = (job: JobSummary): boolean =>
  job.metadata.deletionTimestamp === undefined && !hasCondition(job, [...SUCCEEDED, ...FAILED]);
const creationSortKey = ({ metadata }: JobSummary): string => `${metadata.creationTimestamp} ${metadata.name}`;

/** Returns the ids of the brokers that the deployment of a preflight Job keeps. */
function targetBrokerIds({ spec }: JobSummary): number[] | undefined {
  const input = spec.template?.spec?.containers?.[0]?.command?.find((arg) => arg.startsWith("{"));
  const { replicas, brokers } = JSON.parse(input ?? "{}") as Partial<DeclaredBrokers>;
  return replicas === undefined ? undefined : declaredBrokerIds({ replicas, brokers });
}

/** Whether a Job reconciles topics and may change their replication factors. Most topic Jobs move nothing. */
function changesReplicationFactors({ spec }: JobSummary): boolean {
  const [, program = "", command, input = ""] = spec.template?.spec?.containers?.[0]?.command ?? [];
  if (!program.endsWith("agent.mjs") || command !== "reconcile" || !input.startsWith("{")) return false;
  return (JSON.parse(input) as { readonly replication?: unknown }).replication !== undefined;
}

/**
 * Looks for a Job that the rebalance must yield to.
 * @param declared the brokers that the rebalance expects, or their number if the stack has no pools
 * @param pod the name of the calling pod, which starts with the name of its Job
 * @returns the reason to yield, or undefined if there is none
 */
export function findConflictingJob(
  jobs: readonly JobSummary[],
  names: NonNullable<BalanceInput["jobs"]>,
  declared: DeclaredBrokers | number,
  pod: string,
): string | undefined {
  const withPrefix = (name: string) => jobs.filter(({ metadata }) => metadata.name.startsWith(`${name}-`));
  const ids = declaredBrokerIds(typeof declared === "number" ? { replicas: declared } : declared);
  // Drained brokers keep running for a while when no Job is active. The deployment gives the CronJob the new list of
  // brokers only afterwards.
  const hasDrained = (job: JobSummary) => {
    const kept = targetBrokerIds(job) ?? ids;
    return hasCondition(job, SUCCEEDED) && ids.some((id) => !kept.includes(id));
  };
  const deploymentJob =
    [...withPrefix(names.preflight), ...withPrefix(names.settle)].find(isActive) ??
    withPrefix(names.preflight).find(hasDrained);
  if (deploymentJob) return `a deployment is in progress (Job ${deploymentJob.metadata.name})`;
  const topics = jobs.filter(isActive).find(changesReplicationFactors);
  if (topics) return `a deployment is changing replication factors (Job ${topics.metadata.name})`;
  const volumes = withPrefix(NEW_VOLUMES_JOB).find(isActive);
  if (volumes) return `brokers are getting new volumes (Job ${volumes.metadata.name})`;
  const renewal = withPrefix(names.renewals).find(
    (job) => isActive(job) && Date.now() - Date.parse(job.metadata.creationTimestamp) > RENEWAL_CHECK_MS,
  );
  if (renewal) return `Kafka nodes are restarting to load renewed certificates (Job ${renewal.metadata.name})`;
  const [first] = withPrefix(names.balance)
    .filter(isActive)
    .sort((a, b) => (creationSortKey(a) < creationSortKey(b) ? -1 : 1));
  return first && !pod.startsWith(`${first.metadata.name}-`)
    ? `Job ${first.metadata.name} is already rebalancing`
    : undefined;
}

/**
 * Describes a rolling restart that is in progress, if there is one. Between two broker restarts Kafka looks healthy and
 * no Job runs, so only the StatefulSet shows that more restarts will follow.
 */
export function findRollingRestart(sets: readonly (StatefulSetSummary | undefined)[]): string | undefined {
  const isRolling = ({ metadata, spec, status }: StatefulSetSummary) =>
    (status?.observedGeneration ?? 0) < metadata.generation || (status?.updatedReplicas ?? 0) < spec.replicas;
  const rolling = sets.find((set) => set && isRolling(set));
  return rolling && `a rolling restart is under way (StatefulSet ${rolling.metadata.name})`;
}
