/** What commands ask a cluster: run this pod once and return its log, and which pods are not ready and why. */

import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { CoreV1Api, V1Job, V1Pod, V1PodSpec } from "@kubernetes/client-node";
import { type App, ownPods, selector, WITHOUT_MESH } from "../../components/shared/labels.ts";
import { humanDuration } from "../../kafka/values/units.ts";
import { apiServer } from "../../stacks/apiServer/client.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { ignoring, problemOf } from "../../stacks/apiServer/retry.ts";

export interface PodRun {
  readonly succeeded: boolean;
  readonly log: string;
  /** Exit code of its container; undefined where it never ran. */
  readonly exitCode?: number | undefined;
  /** Whether it was stopped because it took longer than it may. */
  readonly tooLong?: boolean;
}

/** A Job that {@link runOnce} has made. */
export interface StartedRun {
  readonly namespace: string;
  /** Of the Job. */
  readonly job: string;
  /** How long it may take. */
  readonly seconds: number;
  /** How much of its log is wanted. */
  readonly tailLines?: number | undefined;
  /** Told where the API server gives no answer meanwhile. */
  readonly say?: ((text: string) => void) | undefined;
  /** Told again and again what the pod has written so far. */
  readonly heard?: ((log: string) => void) | undefined;
}

const LABEL = "kafka-platform/run";
/** Why Kubernetes has stopped a pod or a Job. */
const TOO_LONG = "DeadlineExceeded";
const POLL_MS = 300;
/** Seconds that a Job gets beyond its pod, for a node to be found. */
const TO_START = 60;

/**
 * The pod that the newest Job of this name and any suffix runs.
 *
 * @throws Error where there is none
 */
export async function agentPodOf(access: ClusterAccess, namespace: string, job: string): Promise<V1PodSpec> {
  const { batch } = apiServer(access);
  const { items } = await batch.listNamespacedJob({ namespace });
  const [newest] = items
    .filter(({ metadata }) => metadata?.name?.startsWith(`${job}-`))
    .sort((left, right) => made(right) - made(left));
  const pod = newest?.spec?.template.spec;
  if (!pod)
    throw new Error(`Namespace ${namespace} has no Job ${job}-*: the stack is not up, or its verify.enabled is false.`);
  return pod;
}

/** Pods that CronJobs of the namespace run, by the role of the agent in them. */
export async function scheduledPodsOf(access: ClusterAccess, namespace: string, role: string): Promise<V1PodSpec[]> {
  const { batch } = apiServer(access);
  const { items } = await batch.listNamespacedCronJob({ namespace });
  const pods = items.flatMap(({ spec }) => spec.jobTemplate.spec?.template.spec ?? []);
  return pods.filter(({ containers }) => containers[0]?.name === role);
}

/**
 * The one pod of that kind.
 *
 * @throws Error where there is none, or more than one
 */
export async function scheduledPodOf(access: ClusterAccess, namespace: string, role: string): Promise<V1PodSpec> {
  const [pod, ...others] = await scheduledPodsOf(access, namespace, role);
  if (!pod)
    throw new Error(
      `Namespace ${namespace} has no CronJob for backups: is backup.enabled, and does the part wait for a key?`,
    );
  if (others.length > 0)
    throw new Error(`Namespace ${namespace} has backups of several stacks; run the CronJob's own Job.`);
  return pod;
}

/** The platform's pods with this `app` label. */
export async function podsOfApp(core: CoreV1Api, namespace: string, app: App): Promise<V1Pod[]> {
  const labels = Object.entries(ownPods(selector(app))).map((label) => label.join("="));
  return (await core.listNamespacedPod({ namespace, labelSelector: labels.join() })).items;
}

export interface SecretKey {
  readonly namespace: string;
  readonly secret: string;
  readonly key: string;
}

/** Whether a Secret is there and has a key; true where the account may not see Secrets. */
export async function hasSecretKey(access: ClusterAccess, { namespace, secret, key }: SecretKey): Promise<boolean> {
  const { core } = apiServer(access);
  const read = core.readNamespacedSecret({ namespace, name: secret }).catch(ignoring(404));
  return (await read.then((found) => Object.hasOwn(found?.data ?? {}, key), ignoring(403))) ?? true;
}

function made({ metadata }: V1Job): number {
  return metadata?.creationTimestamp?.getTime() ?? 0;
}

/** Labels of such a pod: network policies let it in where they let the stack's own Jobs in. */
export function runLabels(name: string): Record<string, string> {
  return { ...ownPods(selector("kafka-agent")), [LABEL]: name, ...WITHOUT_MESH.labels };
}

/**
 * The Job of {@link runOnce} by this name that runs this command already, so that the caller watches it; undefined where none does.
 * @param conflict what a Job with another command does, where the two must not run at a time
 * @throws Error where there is such a Job
 */
export async function sameRun(
  access: ClusterAccess,
  {
    namespace,
    name,
    command,
  }: { readonly namespace: string; readonly name: string; readonly command: readonly string[] },
  conflict: (other: readonly string[]) => string | undefined,
): Promise<string | undefined> {
  const { items } = await apiServer(access).batch.listNamespacedJob({ namespace, labelSelector: `${LABEL}=${name}` });
  for (const { metadata, spec } of items.filter((one) => !hasEnded(one))) {
    const job = metadata?.name ?? "";
    const other = spec?.template.spec?.containers[0]?.command ?? [];
    if (isDeepStrictEqual(other, command)) return job;
    const does = conflict(other);
    if (does !== undefined)
      throw new Error(
        `Job ${job} ${does}. Wait for its end, or stop it: kubectl delete job ${job} --namespace ${namespace}`,
      );
  }
  return undefined;
}

const hasEnded = ({ status }: V1Job): boolean =>
  (status?.conditions ?? []).some((one) => one.status === "True" && ["Complete", "Failed"].includes(one.type));

/**
 * Runs a pod to its end as a Job of this name and a suffix, and returns what it wrote.
 *
 * @param seconds - how long it may take
 * @param tailLines - how much of its log is wanted
 * @param remove - take the Job away once its log is read; default it stays for an hour
 * @param say - told where the API server gives no answer meanwhile
 */
export async function runOnce(
  access: ClusterAccess,
  run: Omit<StartedRun, "job"> & { readonly name: string; readonly pod: V1PodSpec; readonly remove?: boolean },
): Promise<PodRun> {
  const { namespace, name, pod, seconds, remove = false } = run;
  // A pod that its own deadline ends keeps its log; one that its Job's ends is deleted.
  const spec: object = Object.assign({}, pod, { activeDeadlineSeconds: seconds });
  const { batch } = apiServer(access);
  // A name of its own a run: nothing to wait for where an earlier one is still being deleted.
  const job = `${name}-${Date.now().toString(36)}`;
  const labels = runLabels(job);
  const body: unknown = {
    metadata: { name: job, labels: { [LABEL]: name } },
    spec: {
      backoffLimit: 0,
      activeDeadlineSeconds: seconds + TO_START,
      ttlSecondsAfterFinished: 3600,
      template: { metadata: { labels, annotations: WITHOUT_MESH.annotations }, spec },
    },
  };
  await batch.createNamespacedJob({ namespace, body: body as V1Job }).catch(ignoring(409));
  const ended = await watchRun(access, { ...run, job });
  if (remove)
    await batch.deleteNamespacedJob({ namespace, name: job, propagationPolicy: "Background" }).catch(ignoring(404));
  return ended;
}

/**
 * Waits for the end of a Job and returns what its pod wrote.
 *
 * @throws Error where the API server refuses to tell, with the Job's name, as that goes on
 */
export async function watchRun(access: ClusterAccess, run: StartedRun): Promise<PodRun> {
  const { namespace, job, seconds, tailLines } = run;
  const retryMs = (seconds + TO_START + 10) * 1000;
  const until = Date.now() + retryMs;
  const say = (problem: string): void => run.say?.(`${problem}; Job ${job} goes on meanwhile`);
  const { core, batch } = apiServer(access, { retryMs, say });
  // A log that can't be read is no reason to wait.
  const logs = apiServer(access).core;
  try {
    for (;;) {
      const labelSelector = `${LABEL}=${job}`;
      const { items } = await core.listNamespacedPod({ namespace, labelSelector });
      // The Job counts its pod only seconds after that has ended.
      const status = items[0]?.status;
      const phase = status?.phase ?? "";
      const found = await batch.readNamespacedJob({ namespace, name: job });
      const isOver = ["Succeeded", "Failed"].includes(phase) || (found.status?.failed ?? 0) > 0 || hasEnded(found);
      if (isOver || Date.now() > until) {
        const said = items[0] ? await logOf(logs, items[0], tailLines) : "its pod is gone, or was never made";
        const exitCode = items[0]?.status?.containerStatuses?.[0]?.state?.terminated?.exitCode;
        const tooLong =
          status?.reason === TOO_LONG ||
          (found.status?.conditions ?? []).some((condition) => condition.reason === TOO_LONG);
        const end = tooLong ? `\nstopped after ${humanDuration(seconds * 1000)}, the longest that it may take` : "";
        return { succeeded: phase === "Succeeded", log: `${said}${end}`, exitCode, tooLong };
      }
      if (run.heard && items[0] && phase === "Running") run.heard(await logOf(logs, items[0], tailLines));
      await sleep(POLL_MS);
    }
  } catch (error) {
    throw new Error(`${problemOf(error)}. Job ${job} in namespace ${namespace} may go on.`, { cause: error });
  }
}

async function logOf(core: CoreV1Api, pod: V1Pod, tailLines = 50): Promise<string> {
  const name = pod.metadata?.name ?? "";
  const namespace = pod.metadata?.namespace ?? "";
  try {
    return (await core.readNamespacedPodLog({ name, namespace, tailLines })).trimEnd();
  } catch {
    // A container that never started has no log; its state says why.
    const states = [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])];
    const waiting = states.map(({ state }) => [state?.waiting?.reason, state?.waiting?.message].join(" ").trim());
    return waiting.filter((reason) => reason !== "").join("\n") || `pod is ${pod.status?.phase ?? "unknown"}`;
  }
}

export const isReady = (pod: V1Pod): boolean =>
  pod.status?.phase === "Succeeded" ||
  (pod.status?.conditions ?? []).some(({ type, status }) => type === "Ready" && status === "True");

/** Each pod of the namespace that is neither ready nor done, with the end of its log. */
export async function illPods(access: ClusterAccess, namespace: string): Promise<string[]> {
  const { core } = apiServer(access);
  const { items } = await core.listNamespacedPod({ namespace });
  const ill = items.filter((pod) => !isReady(pod));
  return Promise.all(
    ill.map(async (pod) => {
      const scheduling = (pod.status?.conditions ?? []).find(({ type }) => type === "PodScheduled");
      const placed = scheduling?.status === "False" ? `${scheduling.message ?? "not scheduled"}\n` : "";
      return `Pod ${pod.metadata?.name ?? ""} (${pod.status?.phase ?? "unknown"}):\n${placed}${await logOf(core, pod, 20)}`;
    }),
  );
}
