/** Whether an `up` or another balance needs the cluster: two that move replicas at once could put one on a broker that is about to go. */
import type { BalanceOrder } from "../order.ts";

/** What is read of a Job. */
export interface Job {
  readonly metadata: { readonly name: string; readonly creationTimestamp: string; readonly deletionTimestamp?: string };
  readonly status?: {
    readonly completionTime?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

/** An `up` that has not reached its last Job so long after its first has failed, or rolls brokers, which the mover sees for itself. */
const BETWEEN_MS = 30 * 60_000;

/** The first two come as soon as its pod has ended. */
const ENDED = ["SuccessCriteriaMet", "FailureTarget", "Complete", "Failed"];

const isActive = ({ metadata, status }: Job): boolean =>
  metadata.deletionTimestamp === undefined &&
  !status?.conditions?.some((one) => one.status === "True" && ENDED.includes(one.type));
const made = ({ metadata }: Job): number => Date.parse(metadata.creationTimestamp);

/**
 * @param pod name of the pod that asks, which begins with that of its Job
 * @returns why it has to give way; undefined where it need not
 */
export function reasonToGiveWay(
  jobs: readonly Job[],
  names: NonNullable<BalanceOrder["jobs"]>,
  pod: string,
  now: number,
) {
  const named = (name: string) => jobs.filter(({ metadata }) => metadata.name.startsWith(`${name}-`));
  const [preflights, settles, balances] = [named(names.preflight), named(names.settle), named(names.balance)];
  const isUnsettled = (job: Job) =>
    now - Date.parse(job.status?.completionTime ?? "") < BETWEEN_MS && !settles.some((one) => made(one) >= made(job));
  const up = [...preflights, ...settles].find(isActive) ?? preflights.find(isUnsettled);
  if (up) return `an \`up\` is under way (Job ${up.metadata.name})`;
  const [first] = balances
    .filter(isActive)
    .sort((a, b) => made(a) - made(b) || a.metadata.name.localeCompare(b.metadata.name));
  return first && !pod.startsWith(`${first.metadata.name}-`)
    ? `Job ${first.metadata.name} balances already`
    : undefined;
}
