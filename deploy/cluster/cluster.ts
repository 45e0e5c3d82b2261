/** Kubernetes helpers for the CLI commands. They run one-off Jobs and return their logs. */

import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { CoreV1Api, V1Job, V1Pod, V1PodSpec } from "@kubernetes/client-node";
import {
  type AppLabel,
  appSelector,
  platformPodSelector,
  SERVICE_MESH_OPT_OUT,
} from "../../components/shared/labels.ts";
import { isConfirmedEffectsArg } from "../../components/shared/runtime/confirmedEffects.ts";
import { formatDuration } from "../../kafka/values/units.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { describeApiError, ignoreStatus } from "../../stacks/apiServer/retry.ts";
import { findAgentStatus } from "./logs/agentContainer.ts";
import { type ContainerLog, findUnreadyContainer, readContainerLog } from "./logs/containerLog.ts";
import { describeContainerState, readContainerLogLines } from "./logs/containerReport.ts";

export interface PodRunResult {
  readonly succeeded: boolean;
  readonly log: string;
  /** The container's exit code, or undefined if the container never ran. */
  readonly exitCode?: number | undefined;
  /** Whether the pod was stopped because it exceeded its deadline. */
  readonly tooLong?: boolean;
}

/** Identifies a Job that {@link runOneOffJob} created, and specifies how to watch it. */
export interface JobWatchOptions {
  readonly namespace: string;
  /** The Job's name. */
  readonly job: string;
  /** The pod's deadline. */
  readonly seconds: number;
  /** The time that the pod may wait for a Kubernetes node, in addition to its deadline. Defaults to one minute. */
  readonly schedulingSeconds?: number | undefined;
  /** The number of log lines to return. */
  readonly tailLines?: number | undefined;
  /** Receives a message when the API server does not respond during the wait. */
  readonly say?: ((text: string) => void) | undefined;
  /** Is called repeatedly with the pod's log so far. */
  readonly onLog?: ((log: string) => void) | undefined;
  /** Receives the scheduler's reason while it finds no Kubernetes node for the pod, whenever that reason changes. */
  readonly onUnscheduled?: ((reason: string) => void) | undefined;
}

const RUN_LABEL = "kafka-platform/run";
/** The reason that Kubernetes reports when it stops a pod or Job at its deadline. */
const DEADLINE_EXCEEDED = "DeadlineExceeded";
const POLL_MS = 300;
/** The Job's deadline is this much longer than the pod's, to allow time for scheduling. */
const SCHEDULING_GRACE_SECONDS = 60;

/**
 * Returns the pod spec of the newest Job whose name is `job` followed by a suffix.
 *
 * @throws Error if no such Job exists
 */
export async function readJobPodSpec(access: KubeconfigSource, namespace: string, job: string): Promise<V1PodSpec> {
  const { batch } = createKubernetesClient(access);
  const { items } = await batch.listNamespacedJob({ namespace });
  const [newest] = items
    .filter(({ metadata }) => metadata?.name?.startsWith(`${job}-`))
    .sort((left, right) => createdAtMs(right) - createdAtMs(left));
  const pod = newest?.spec?.template.spec;
  if (!pod)
    throw new Error(
      `Namespace ${namespace} has no Job ${job}-*. Either the stack is not deployed, or verify.enabled is false.`,
    );
  return pod;
}

/** Returns the pod specs of the namespace's CronJobs that run the given agent command. */
export async function listCronJobPodSpecs(
  access: KubeconfigSource,
  namespace: string,
  role: string,
): Promise<V1PodSpec[]> {
  const { batch } = createKubernetesClient(access);
  const { items } = await batch.listNamespacedCronJob({ namespace });
  const pods = items.flatMap(({ spec }) => spec.jobTemplate.spec?.template.spec ?? []);
  return pods.filter(({ containers }) => containers[0]?.name === role);
}

/**
 * Returns the pod spec of the only CronJob that runs the given agent command.
 *
 * @throws Error unless exactly one CronJob matches
 */
export async function requireCronJobPodSpec(
  access: KubeconfigSource,
  namespace: string,
  role: string,
): Promise<V1PodSpec> {
  const [pod, ...others] = await listCronJobPodSpecs(access, namespace, role);
  if (!pod)
    throw new Error(
      `Namespace ${namespace} has no CronJob for backups. Set backup.enabled and the settings of the bucket, and deploy the stack.`,
    );
  if (others.length > 0)
    throw new Error(
      `Namespace ${namespace} has the backup CronJobs of several stacks, so this command cannot choose one. Use \`kubectl create job --from=cronjob/<name>\` instead.`,
    );
  return pod;
}

/** Returns the platform's pods that have the given `app` label. */
export async function listPodsByApp(core: CoreV1Api, namespace: string, app: AppLabel): Promise<V1Pod[]> {
  const labels = Object.entries(platformPodSelector(appSelector(app))).map((label) => label.join("="));
  return (await core.listNamespacedPod({ namespace, labelSelector: labels.join() })).items;
}

export interface SecretKeyLocation {
  readonly namespace: string;
  readonly secret: string;
  readonly key: string;
}

/** Checks whether a Secret exists and contains a key. Returns true if the account is not allowed to read Secrets. */
export async function hasSecretKey(
  access: KubeconfigSource,
  { namespace, secret, key }: SecretKeyLocation,
): Promise<boolean> {
  const { core } = createKubernetesClient(access);
  const read = core.readNamespacedSecret({ namespace, name: secret }).catch(ignoreStatus(404));
  return (await read.then((found) => Object.hasOwn(found?.data ?? {}, key), ignoreStatus(403))) ?? true;
}

function createdAtMs({ metadata }: V1Job): number {
  return metadata?.creationTimestamp?.getTime() ?? 0;
}

/**
 * Returns the labels of a one-off pod. They give it the same access through network policies as the stack's own Jobs.
 */
export function oneOffPodLabels(name: string): Record<string, string> {
  return { ...platformPodSelector(appSelector("kafka-agent")), [RUN_LABEL]: name, ...SERVICE_MESH_OPT_OUT.labels };
}

/**
 * Finds an unfinished {@link runOneOffJob} Job with this name and command, so that the caller can watch it instead of
 * starting another.
 * @param conflict describes a Job with a different command if the two must not run at the same time
 * @throws Error if a conflicting Job is running
 */
export async function findIdenticalRunningJob(
  access: KubeconfigSource,
  {
    namespace,
    name,
    command,
  }: { readonly namespace: string; readonly name: string; readonly command: readonly string[] },
  conflict: (other: readonly string[]) => string | undefined,
): Promise<string | undefined> {
  const { items } = await createKubernetesClient(access).batch.listNamespacedJob({
    namespace,
    labelSelector: oneOffSelector(name),
  });
  for (const { metadata, spec } of items.filter((candidate) => !isJobFinished(candidate))) {
    const job = metadata?.name ?? "";
    const other = spec?.template.spec?.containers[0]?.command ?? [];
    if (isDeepStrictEqual(identifyingArgs(other), identifyingArgs(command))) return job;
    const conflictText = conflict(other);
    if (conflictText !== undefined)
      throw new Error(
        `Job ${job} ${conflictText}. Wait until it has finished, or stop it with: kubectl delete job ${job} --namespace ${namespace}`,
      );
  }
  return undefined;
}

/** Returns the label selector of the {@link runOneOffJob} Jobs with this name, or of the pods of one such Job. */
export const oneOffSelector = (name: string): string => `${RUN_LABEL}=${name}`;

/** Returns a {@link runOneOffJob} Job with this name that is still working. A Job's status lags behind the end of its pod. */
export async function findWorkingJob(
  access: KubeconfigSource,
  namespace: string,
  name: string,
): Promise<V1Job | undefined> {
  const { batch, core } = createKubernetesClient(access);
  const { items: jobs } = await batch.listNamespacedJob({ namespace, labelSelector: oneOffSelector(name) });
  for (const job of jobs.filter((each) => each.metadata?.labels?.[RUN_LABEL] === name && !isJobFinished(each))) {
    const { items } = await core.listNamespacedPod({
      namespace,
      labelSelector: oneOffSelector(job.metadata?.name ?? ""),
    });
    if (!items.some(({ status }) => ["Succeeded", "Failed"].includes(status?.phase ?? ""))) return job;
  }
  return undefined;
}

/** Neither the output format nor the confirmed plan changes which work a Job was asked to do. */
const identifyingArgs = (command: readonly string[]): string[] =>
  command.filter((word) => word !== "--json" && !isConfirmedEffectsArg(word));

const isJobFinished = ({ status }: V1Job): boolean =>
  (status?.conditions ?? []).some(
    (condition) => condition.status === "True" && ["Complete", "Failed"].includes(condition.type),
  );

/**
 * Runs a pod to completion in a Job, and returns its log. The Job's name is `name` with a unique suffix.
 *
 * @param seconds - the pod's deadline
 * @param tailLines - the number of log lines to return
 * @param remove - deletes the Job after its log is read. By default the Job is kept for an hour.
 * @param say - receives a message when the API server does not respond during the wait
 */
export async function runOneOffJob(
  access: KubeconfigSource,
  run: Omit<JobWatchOptions, "job"> & {
    readonly name: string;
    readonly pod: V1PodSpec;
    readonly podLabels?: Readonly<Record<string, string>>;
    readonly remove?: boolean;
  },
): Promise<PodRunResult> {
  const { namespace, name, pod, seconds, schedulingSeconds = SCHEDULING_GRACE_SECONDS, remove = false } = run;
  // The deadline is set on the pod, because such a pod keeps its log. A pod that exceeds its Job's deadline is deleted.
  const spec: object = Object.assign({}, pod, { activeDeadlineSeconds: seconds });
  const { batch } = createKubernetesClient(access);
  // Each run has a unique name, so it never has to wait for an earlier Job to be deleted.
  const job = `${name}-${Date.now().toString(36)}`;
  const labels = { ...run.podLabels, ...oneOffPodLabels(job) };
  const body: unknown = {
    metadata: { name: job, labels: { [RUN_LABEL]: name } },
    spec: {
      backoffLimit: 0,
      activeDeadlineSeconds: seconds + schedulingSeconds,
      ttlSecondsAfterFinished: 3600,
      template: { metadata: { labels, annotations: SERVICE_MESH_OPT_OUT.annotations }, spec },
    },
  };
  await batch.createNamespacedJob({ namespace, body: body as V1Job }).catch(ignoreStatus(409));
  const result = await waitForJobResult(access, { ...run, job });
  // If the deletion fails, Kubernetes removes the Job after an hour.
  if (remove)
    await batch.deleteNamespacedJob({ namespace, name: job, propagationPolicy: "Background" }).catch(() => undefined);
  return result;
}

/**
 * Waits for a Job to finish and returns its pod's log.
 *
 * @throws Error if the API server rejects a request. The message includes the Job's name, because the Job keeps
 * running.
 */
export async function waitForJobResult(access: KubeconfigSource, run: JobWatchOptions): Promise<PodRunResult> {
  const { namespace, job, seconds, tailLines = 50 } = run;
  const retryMs = (seconds + SCHEDULING_GRACE_SECONDS + 10) * 1000;
  const until = Date.now() + retryMs;
  const say = (problem: string): void => run.say?.(`${problem}; Job ${job} keeps running in the meantime`);
  const { core, batch } = createKubernetesClient(access, { retryMs, say });
  // Logs use a client without the long retries, because an unreadable log is not worth waiting for.
  const logs = createKubernetesClient(access).core;
  // Kubernetes deletes a pending pod at the Job's deadline, and the scheduler's reason goes with it.
  let schedulingProblem: string | undefined;
  try {
    for (;;) {
      const labelSelector = oneOffSelector(job);
      const { items } = await core.listNamespacedPod({ namespace, labelSelector });
      // The pod's phase is checked too, because the Job's status lags several seconds behind it.
      const status = items[0]?.status;
      const phase = status?.phase ?? "";
      const found = await batch.readNamespacedJob({ namespace, name: job });
      const isOver = ["Succeeded", "Failed"].includes(phase) || (found.status?.failed ?? 0) > 0 || isJobFinished(found);
      const container = found.spec?.template.spec?.containers[0]?.name;
      const readLog = ({ metadata }: V1Pod): Promise<ContainerLog> =>
        readContainerLog(logs, { namespace, pod: metadata?.name ?? "", container, tailLines });
      const reportedProblem = schedulingProblem;
      if (items[0]) schedulingProblem = findSchedulingProblem(items[0]);
      if (schedulingProblem !== undefined && schedulingProblem !== reportedProblem)
        run.onUnscheduled?.(schedulingProblem);
      if (isOver || Date.now() > until) {
        if (schedulingProblem !== undefined)
          return { succeeded: false, log: `The pod of Job ${job} could not be scheduled: ${schedulingProblem}` };
        const podLog = items[0]
          ? await readFinalJobLog(logs, items[0], readLog)
          : "the Job's pod was deleted, or was never created";
        const exitCode = items[0] && findAgentStatus(items[0])?.state?.terminated?.exitCode;
        const tooLong =
          status?.reason === DEADLINE_EXCEEDED ||
          (found.status?.conditions ?? []).some((condition) => condition.reason === DEADLINE_EXCEEDED);
        const end = tooLong ? `\nstopped after ${formatDuration(seconds * 1000)}, which is the Job's time limit` : "";
        return { succeeded: phase === "Succeeded", log: `${podLog}${end}`, exitCode, tooLong };
      }
      if (run.onLog && items[0] && phase === "Running") {
        const { text, problem } = await readLog(items[0]);
        if (problem === undefined) run.onLog(text);
      }
      await sleep(POLL_MS);
    }
  } catch (error) {
    throw new Error(`${describeApiError(error)}. Job ${job} in namespace ${namespace} may still be running.`, {
      cause: error,
    });
  }
}

/** Returns the scheduler's reason if it has found no Kubernetes node for the pod. */
export function findSchedulingProblem(pod: V1Pod): string | undefined {
  const condition = (pod.status?.conditions ?? []).find(({ type }) => type === "PodScheduled");
  return condition?.status === "False" ? (condition.message ?? "not scheduled") : undefined;
}

/** Returns the log of a Job's own container, or explains why there is none. */
async function readFinalJobLog(
  core: CoreV1Api,
  pod: V1Pod,
  readLog: (pod: V1Pod) => Promise<ContainerLog>,
): Promise<string> {
  const hasNotStarted = pod.status?.containerStatuses?.every(({ state }) => state?.waiting !== undefined);
  const blocking = hasNotStarted ? findUnreadyContainer(pod) : undefined;
  if (blocking) {
    const lines = await readContainerLogLines(core, pod, blocking);
    return [`The Job did not start, because ${describeContainerState(blocking)}.`, ...lines].join("\n");
  }
  const { text, problem } = await readLog(pod);
  return problem ?? text;
}

export const isPodReadyOrDone = (pod: V1Pod): boolean =>
  pod.status?.phase === "Succeeded" ||
  (pod.status?.conditions ?? []).some(({ type, status }) => type === "Ready" && status === "True");
