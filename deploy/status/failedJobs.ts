/**
 * Finds the Jobs and CronJobs whose last run failed. The one-off Jobs of commands such as `verify` lack the platform's
 * labels and are not considered, because the command has reported their result.
 */

import { stripVTControlCharacters } from "node:util";
import type { V1CronJob, V1Job, V1JobCondition, V1Pod } from "@kubernetes/client-node";
import { CERTIFICATE_DELIVERY_NAME } from "../../components/clientCertificates/deliveries.ts";
import { toTextLog } from "../../components/shared/logs/textLog.ts";
import { driftCronJobName } from "../../components/topics/names.ts";
import { formatAge } from "../../kafka/values/elapsedTime.ts";
import { redactLikelySecrets } from "../../kafka/values/redaction.ts";
import { listInitStatuses } from "../cluster/logs/agentContainer.ts";
import { describeExit, lastExitOf } from "../cluster/logs/containerExit.ts";
import type { StatusContext } from "./context.ts";
import type { Deployment } from "./deployed.ts";
import type { StatusFinding } from "./report.ts";
import type { Workloads } from "./workloads.ts";

/** Kubernetes sets the first condition of each pair as soon as the result is certain. */
const SUCCEEDED = ["SuccessCriteriaMet", "Complete"];
const FAILED = ["FailureTarget", "Failed"];
/** The digest in the name of a deployment's Job, and the number that follows it after an interrupted deployment. */
const RUN_SUFFIX = /-[\da-f]{8}(?:-\d{1,7})?$/;
const MAX_OUTPUT_LINES = 12;

const nameOf = ({ metadata }: Pick<V1Job, "metadata">): string => metadata?.name ?? "";
const baseNameOf = (job: V1Job): string => nameOf(job).replace(RUN_SUFFIX, "");
/** `kubectl create job --from` sets the owner too. */
const cronJobOf = ({ metadata }: V1Job): string | undefined =>
  metadata?.ownerReferences?.find(({ kind }) => kind === "CronJob")?.name;
const findCondition = ({ status }: V1Job, types: readonly string[]): V1JobCondition | undefined =>
  status?.conditions?.find((condition) => condition.status === "True" && types.includes(condition.type));
/** Returns 0 if the Job has not ended with that result. */
const endTime = (job: V1Job, result: readonly string[]): number =>
  findCondition(job, result)?.lastTransitionTime?.getTime() ?? 0;
const lastSuccessTime = (jobs: readonly V1Job[]): number => Math.max(0, ...jobs.map((job) => endTime(job, SUCCEEDED)));
const formatAgo = (time: number): string => `${formatAge(Date.now() - time)} ago`;

/** Returns the newest failure first. */
const failuresAfter = (time: number, jobs: readonly V1Job[]): V1Job[] =>
  jobs.filter((job) => endTime(job, FAILED) > time).sort((a, b) => endTime(b, FAILED) - endTime(a, FAILED));

export function findFailedJobs(
  workloads: Workloads,
  deployment: Deployment | undefined,
  context: StatusContext,
): StatusFinding[] {
  const runs = Map.groupBy(workloads.jobs, (job) => cronJobOf(job) ?? "");
  // An account may be allowed to list Jobs, but not CronJobs.
  const cronJobs = new Set([
    ...workloads.cronJobs.map(nameOf),
    ...workloads.jobs.flatMap((job) => cronJobOf(job) ?? []),
  ]);
  return [
    ...[...Map.groupBy(runs.get("") ?? [], baseNameOf).values()].flatMap((jobs) =>
      checkDeploymentJob(jobs, workloads.pods, deployment, context),
    ),
    ...[...cronJobs].flatMap((name) => checkCronJob(name, runs.get(name) ?? [], workloads, context)),
  ];
}

function checkDeploymentJob(
  runs: readonly V1Job[],
  pods: readonly V1Pod[],
  deployment: Deployment | undefined,
  context: StatusContext,
): StatusFinding[] {
  // A killed deployment leaves Jobs that the state does not contain, so the next deployment does not delete them.
  const isLeftOver = (job: V1Job): boolean =>
    deployment?.progress === "finished" &&
    !deployment.objects.some(({ kind, name }) => kind === "Job" && name === nameOf(job));
  const failures = failuresAfter(lastSuccessTime(runs), runs).filter((job) => !isLeftOver(job));
  const [last] = failures;
  if (!last) return [];
  const up = context.command("up", "--refresh");
  const isReplacedByUp = last.metadata?.annotations?.["pulumi.com/replaceUnready"] === "true";
  return [
    {
      message: `Job ${nameOf(last)} failed ${formatAgo(endTime(last, FAILED))}.`,
      output: readFailureMessage(last, pods, context),
      detail: "Fix the cause, and then run:",
      command: isReplacedByUp ? up : `${deleteCommand(failures, context)} && ${up}`,
    },
  ];
}

/** The backup before a change does not stand in for the scheduled backup, because its Job succeeds even without a backup. */
const doesWorkOfCronJob = (job: V1Job, cronJob: string): boolean =>
  cronJob === CERTIFICATE_DELIVERY_NAME ? baseNameOf(job) === cronJob : driftCronJobName(baseNameOf(job)) === cronJob;

function checkCronJob(
  name: string,
  runs: readonly V1Job[],
  { cronJobs, jobs, pods }: Workloads,
  context: StatusContext,
): StatusFinding[] {
  const cronJob = cronJobs.find((candidate) => nameOf(candidate) === name);
  const succeededAt = Math.max(
    lastSuccessTime([...runs, ...jobs.filter((job) => doesWorkOfCronJob(job, name))]),
    cronJob?.status?.lastSuccessfulTime?.getTime() ?? 0,
  );
  // A suspended CronJob may restore a backup or switch clusters, which nobody should repeat just to clear a problem.
  const isScheduled = cronJob !== undefined && !cronJob.spec.suspend;
  const runAgain = context.kubectl(`create job --from=cronjob/${name} retry-$(date +%s)`);
  const failures = failuresAfter(succeededAt, runs);
  const [last] = failures;
  if (last)
    return [
      {
        message: `The last run of CronJob ${name} failed ${formatAgo(endTime(last, FAILED))} (Job ${nameOf(last)}).`,
        output: readFailureMessage(last, pods, context),
        detail: isScheduled
          ? "Fix the cause, and then wait for the next run or start a run now:"
          : "When you have dealt with the failure, delete the Job:",
        command: isScheduled ? runAgain : deleteCommand(failures, context),
      },
    ];
  if (!isScheduled || lastEndedRunStart(cronJob) <= succeededAt) return [];
  return [
    {
      message: `The last run of CronJob ${name}, which started ${formatAgo(lastEndedRunStart(cronJob))}, did not succeed.`,
      detail: "Its Job was deleted or could not be read. Wait for the next run, or start a run now:",
      command: runAgain,
    },
  ];
}

/** Returns 0 before the first scheduled run, and during a run. */
const lastEndedRunStart = ({ status }: V1CronJob): number =>
  status?.active?.length ? 0 : (status?.lastScheduleTime?.getTime() ?? 0);

const deleteCommand = (jobs: readonly V1Job[], { kubectl }: StatusContext): string =>
  kubectl(`delete job ${jobs.map(nameOf).join(" ")}`);

/** Uses the termination message in the pod's status, which needs no permission to read logs. */
function readFailureMessage(job: V1Job, pods: readonly V1Pod[], { kubectl }: StatusContext): string[] {
  const [exit] = pods
    .filter(({ metadata }) => metadata?.ownerReferences?.some(({ uid }) => uid === job.metadata?.uid))
    .flatMap((pod) => [...listInitStatuses(pod), ...(pod.status?.containerStatuses ?? [])])
    .flatMap((container) => lastExitOf(container) ?? [])
    .filter(({ exitCode }) => exitCode !== 0)
    .sort((a, b) => (b.finishedAt?.getTime() ?? 0) - (a.finishedAt?.getTime() ?? 0));
  // Kubernetes deletes the pod of a Job that exceeds its deadline.
  if (!exit) return [`Its pod left no message. Kubernetes reports: ${findCondition(job, FAILED)?.message ?? "failed"}`];
  const lines = redactLikelySecrets(stripVTControlCharacters(toTextLog(exit.message ?? "")))
    .split(/[\r\n]+/)
    .filter((line) => line.trim() !== "");
  if (lines.length === 0 || exit.reason === "OOMKilled") return [`Its container ${describeExit(exit)}.`];
  if (lines.length <= MAX_OUTPUT_LINES) return lines;
  return [`… (for the earlier lines, run: ${kubectl(`logs job/${nameOf(job)}`)})`, ...lines.slice(-MAX_OUTPUT_LINES)];
}
