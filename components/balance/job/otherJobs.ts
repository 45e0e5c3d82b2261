/** Whether an `up`, a rolling restart or another balance needs the cluster: two that move replicas at once could put one on a broker that is about to go. */
import type { PreflightOrder } from "../../rollout/job.ts";
import type { BalanceOrder } from "../order.ts";

/** What is read of a Job. */
export interface Job {
  readonly metadata: { readonly name: string; readonly creationTimestamp: string; readonly deletionTimestamp?: string };
  readonly spec: {
    readonly template: { readonly spec: { readonly containers: readonly { readonly command?: readonly string[] }[] } };
  };
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}

/** What is read of a StatefulSet. */
export interface NodeSet {
  readonly metadata: { readonly name: string; readonly generation: number };
  readonly spec: { readonly replicas: number };
  readonly status?: { readonly observedGeneration?: number; readonly updatedReplicas?: number };
}

/** The name, before its suffix, of the Job that replaces the brokers' volumes one at a time. */
const NEW_VOLUMES_JOB = "kafka-new-volumes";

/** The Job that looks for renewed certificates ends within seconds, unless it has nodes to restart. */
const RENEWAL_LOOK_MS = 60_000;

/** The first of each pair comes as soon as its pod has ended. */
const [SUCCEEDED, FAILED] = [
  ["SuccessCriteriaMet", "Complete"],
  ["FailureTarget", "Failed"],
];

const has = ({ status }: Job, types: readonly string[]): boolean =>
  (status?.conditions ?? []).some((one) => one.status === "True" && types.includes(one.type));
const isActive = (job: Job): boolean =>
  job.metadata.deletionTimestamp === undefined && !has(job, [...SUCCEEDED, ...FAILED]);
const age = ({ metadata }: Job): string => `${metadata.creationTimestamp} ${metadata.name}`;

/** Brokers that the `up` of a preflight Job leads to. */
function brokersAfter({ spec }: Job): number | undefined {
  const order = spec.template.spec.containers[0]?.command?.find((arg) => arg.startsWith("{"));
  return (JSON.parse(order ?? "{}") as Partial<PreflightOrder>).replicas;
}

/** Whether a Job reconciles topics and may change their replication factors. Most topic Jobs move nothing. */
function changesReplicationFactors({ spec }: Job): boolean {
  const [, program = "", role, order = ""] = spec.template.spec.containers[0]?.command ?? [];
  if (!program.endsWith("agent.mjs") || role !== "reconcile" || !order.startsWith("{")) return false;
  return (JSON.parse(order) as { readonly replication?: unknown }).replication !== undefined;
}

/**
 * @param pod name of the pod that asks, which begins with that of its Job
 * @returns why it has to give way; undefined where it need not
 */
export function reasonToGiveWay(
  jobs: readonly Job[],
  names: NonNullable<BalanceOrder["jobs"]>,
  replicas: number,
  pod: string,
): string | undefined {
  const named = (name: string) => jobs.filter(({ metadata }) => metadata.name.startsWith(`${name}-`));
  // Brokers that were drained still run for a while, with no Job at work. The `up` gives the CronJob their new number afterwards.
  const hasDrained = (job: Job) => has(job, SUCCEEDED) && (brokersAfter(job) ?? replicas) < replicas;
  const up =
    [...named(names.preflight), ...named(names.settle)].find(isActive) ?? named(names.preflight).find(hasDrained);
  if (up) return `an \`up\` is under way (Job ${up.metadata.name})`;
  const topics = jobs.filter(isActive).find(changesReplicationFactors);
  if (topics) return `a deployment is changing replication factors (Job ${topics.metadata.name})`;
  const volumes = named(NEW_VOLUMES_JOB).find(isActive);
  if (volumes) return `brokers are getting new volumes (Job ${volumes.metadata.name})`;
  const renewal = named(names.renewals).find(
    (job) => isActive(job) && Date.now() - Date.parse(job.metadata.creationTimestamp) > RENEWAL_LOOK_MS,
  );
  if (renewal) return `nodes restart for renewed certificates (Job ${renewal.metadata.name})`;
  const [first] = named(names.balance)
    .filter(isActive)
    .sort((a, b) => (age(a) < age(b) ? -1 : 1));
  return first && !pod.startsWith(`${first.metadata.name}-`)
    ? `Job ${first.metadata.name} balances already`
    : undefined;
}

/** Between two brokers of a rolling restart Kafka looks healthy, and no Job runs: only the StatefulSet shows that more are to come. */
export function rollingRestart(sets: readonly (NodeSet | undefined)[]): string | undefined {
  const isRolling = ({ metadata, spec, status }: NodeSet) =>
    (status?.observedGeneration ?? 0) < metadata.generation || (status?.updatedReplicas ?? 0) < spec.replicas;
  const rolling = sets.find((set) => set && isRolling(set));
  return rolling && `a rolling restart is under way (StatefulSet ${rolling.metadata.name})`;
}
