/**
 * Ends the Jobs that an earlier deployment left running. Such a Job would take the Lease again if its pod were replaced,
 * and the Jobs of earlier releases do not use the Lease at all.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { V1Job } from "@kubernetes/client-node";
import { type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import type { KubernetesObjectJson } from "../../shared/runtime/apiObjects.ts";
import { type ApiServerClient, responseBodyOrThrow } from "../../shared/runtime/apiServer.ts";
import { type LeaseHolder, LeaseLostError } from "../../shared/runtime/lease.ts";
import { RENDERED_ROLLOUT_LABEL } from "../names.ts";

type Job = KubernetesObjectJson<V1Job, "name" | "uid" | "creationTimestamp">;

const JOBS = { api: "apis/batch/v1", plural: "jobs" };
/** Only earlier releases have `repair`. */
const DEPLOYMENT_COMMANDS = ["preflight", "repair", "restart-outdated", "settle"];
const OTHER_LEASE_COMMANDS = ["balance", "new-volumes", "renew"];
/** Kubernetes sets the first two conditions as soon as the Job's pod has exited. */
const END_CONDITIONS = ["SuccessCriteriaMet", "FailureTarget", "Complete", "Failed"];
/** The agents of earlier releases ignore SIGTERM, so they run for the 30 s of their grace period. */
const POD_EXIT_WAIT_MS = 45_000;

const isActive = ({ status }: Job): boolean =>
  !status?.conditions?.some(({ type = "", status: value }) => value === "True" && END_CONDITIONS.includes(type));

const agentContainers = ({ spec }: Job) =>
  (spec.template?.spec?.containers ?? []).flatMap(({ command: [, program, name = "", ...args] = [], env = [] }) =>
    program?.endsWith("/agent.mjs") ? [{ name, args, usesLease: env.some((item) => item.name === "JOB_NAME") }] : [],
  );

/** The reconcile Job counts only if it may change replication factors, which earlier releases passed as flags. */
const belongsToDeployment = (job: Job): boolean =>
  agentContainers(job).some(
    ({ name, args }) =>
      DEPLOYMENT_COMMANDS.includes(name) ||
      (name === "reconcile" && args.some((arg) => /"replication":|^--copies$/.test(arg))),
  );

const ignoresLease = (job: Job): boolean =>
  agentContainers(job).some(({ name, usesLease }) => OTHER_LEASE_COMMANDS.includes(name) && !usesLease);

const isRendered = ({ metadata }: Job): boolean => metadata.labels?.[RENDERED_ROLLOUT_LABEL] !== undefined;

/**
 * Deletes the older Jobs, and waits until their pods have exited.
 * @throws LeaseLostError if this Job is itself left from an earlier deployment
 */
export async function endOlderJobs(api: ApiServerClient, self: LeaseHolder, retry: RetryOptions): Promise<void> {
  const ended = await retryUntilDeadline("the Jobs of earlier deployments", retry, async () => {
    const { items: jobs } = responseBodyOrThrow(await api.send<{ items: Job[] }>("GET", JOBS), "Jobs");
    const own = jobs.find(({ metadata }) => metadata.uid === self.uid);
    if (own === undefined) throw new LeaseLostError(`Job ${self.name} has been deleted, so it has stopped`);
    const { creationTimestamp: start } = own.metadata;
    const newer = jobs.find((job) => job.metadata.creationTimestamp > start && belongsToDeployment(job));
    if (newer)
      throw new LeaseLostError(`Job ${newer.metadata.name} belongs to a newer deployment, so this Job has stopped`);
    const isObsolete = (job: Job): boolean =>
      job.metadata.creationTimestamp < start &&
      // `kubectl apply` never deletes a finished Job, which would then not run if its manifests were applied again.
      ((isActive(job) && belongsToDeployment(job)) || (isRendered(job) && isRendered(own)));
    const older = jobs.filter((job) => isObsolete(job) || (isActive(job) && ignoresLease(job)));
    for (const { metadata } of older) {
      const options = { propagationPolicy: "Background", preconditions: { uid: metadata.uid } };
      const answer = await api.send("DELETE", { ...JOBS, name: metadata.name }, options);
      if (answer.code !== 404) responseBodyOrThrow(answer, `Job ${metadata.name}`);
    }
    return older.filter(isActive);
  });
  if (ended.length === 0) return;
  for (const { metadata } of ended) retry.say(`Ended Job ${metadata.name}, which was still running.`);
  await waitForPodsToExit(api, ended, retry);
}

/** The wait is limited, because a pod on a dead Kubernetes node is never reported as gone. */
async function waitForPodsToExit(api: ApiServerClient, jobs: readonly Job[], retry: RetryOptions): Promise<void> {
  const labelSelector = `batch.kubernetes.io/controller-uid in (${jobs.map(({ metadata }) => metadata.uid).join()})`;
  const query = { labelSelector, fieldSelector: "status.phase!=Succeeded,status.phase!=Failed" };
  const countPods = async (): Promise<number> =>
    responseBodyOrThrow(await api.send<{ items: unknown[] }>("GET", { api: "api/v1", plural: "pods", query }), "pods")
      .items.length;
  const limit = Date.now() + POD_EXIT_WAIT_MS;
  while (Date.now() < limit && (await retryUntilDeadline("the pods of those Jobs", retry, countPods)) > 0)
    await sleep(250);
}
