/**
 * Runs the agent's `balance` command in a stack's cluster. Each run is a Job created from the CronJob, so it continues
 * after the CLI exits.
 */

import { ApiException, type V1Job } from "@kubernetes/client-node";
import type { BalanceReport } from "../../components/balance/job/balance.ts";
import type { BalanceInput, BalanceScope } from "../../components/balance/job/input.ts";
import { BALANCE_CRONJOB_NAME } from "../../components/balance/settingsView.ts";
import type { Settings } from "../../components/settings.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { ignoreStatus } from "../../stacks/apiServer/retry.ts";
import { type PodRunResult, runOneOffJob, waitForJobResult } from "./cluster.ts";
import { createLineForwarder, splitJobLog } from "./jobReport.ts";

export interface BalanceJobLocation {
  readonly access: KubeconfigSource;
  readonly settings: Pick<Settings, "namespace">;
  /** Receives each log line once, as it is written. */
  readonly say: (line: string) => void;
}

const FULL_LOG_LINES = 1_000_000;
const PLAN_DEADLINE_SECONDS = 600;

/**
 * Starts a balance Job and returns its report.
 * @throws Error if the stack is not deployed, or if the Job finishes without a report
 */
export async function runBalanceJob(
  target: BalanceJobLocation,
  action: BalanceInput["action"],
  confirmed?: BalanceScope,
): Promise<BalanceReport> {
  const [namespace, name] = [target.settings.namespace.name, BALANCE_CRONJOB_NAME];
  const cronJob = await createKubernetesClient(target.access)
    .batch.readNamespacedCronJob({ namespace, name })
    .catch(ignoreStatus(404));
  const job = cronJob?.spec.jobTemplate.spec;
  const [container] = job?.template.spec?.containers ?? [];
  if (!job?.template.spec || !container?.command)
    throw new Error(`Namespace ${namespace} has no CronJob ${name}. Run \`up\` first.`);
  const withAction = (arg: string) =>
    arg.startsWith("{") ? JSON.stringify({ ...JSON.parse(arg), action, confirmed }) : arg;
  container.command = [...container.command.map(withAction), "--json"];
  // Only Jobs that move replicas are named after the CronJob, because `--pause` and a second command find them by that name.
  const run =
    action === "plan"
      ? { name: "kafka-plan", seconds: PLAN_DEADLINE_SECONDS, remove: true }
      : { name, seconds: job.activeDeadlineSeconds ?? PLAN_DEADLINE_SECONDS };
  const pod = job.template.spec;
  return streamBalanceJob(target, (watch) => runOneOffJob(target.access, { ...run, ...watch, namespace, pod }));
}

/** Returns the unfinished balance Jobs, including scheduled Jobs. */
async function listActiveBalanceJobs({
  access,
  settings,
}: BalanceJobLocation): Promise<{ name: string; job: V1Job }[]> {
  const { items } = await createKubernetesClient(access).batch.listNamespacedJob({
    namespace: settings.namespace.name,
  });
  return items
    .filter(({ status }) => !status?.conditions?.some(({ type }) => type === "Complete" || type === "Failed"))
    .map((job) => ({ name: job.metadata?.name ?? "", job }))
    .filter(({ name }) => name.startsWith(`${BALANCE_CRONJOB_NAME}-`));
}

/** Follows the Job that an earlier command started. Returns undefined if no such Job is running. */
export async function followBalanceJob(target: BalanceJobLocation): Promise<BalanceReport | undefined> {
  // Scheduled Jobs, which the CronJob owns, are skipped because they write no report. A new run is then rejected with
  // that Job's name.
  const active = (await listActiveBalanceJobs(target)).find(
    ({ job }) => !job.metadata?.ownerReferences && job.status?.ready === 1,
  );
  if (!active) return undefined;
  target.say(`Job ${active.name} is already rebalancing. Following its log:`);
  const run = {
    namespace: target.settings.namespace.name,
    job: active.name,
    seconds: active.job.spec?.activeDeadlineSeconds ?? 0,
  };
  return streamBalanceJob(target, (watch) => waitForJobResult(target.access, { ...watch, ...run }));
}

/**
 * Deletes the running balance Jobs. Kafka still finishes the reassignments that are in progress.
 * @returns the names of the deleted Jobs
 */
export async function stopBalanceJobs(target: BalanceJobLocation): Promise<string[]> {
  const names = (await listActiveBalanceJobs(target)).map(({ name }) => name);
  const place = { namespace: target.settings.namespace.name, propagationPolicy: "Background" };
  for (const name of names)
    await createKubernetesClient(target.access)
      .batch.deleteNamespacedJob({ ...place, name })
      .catch(ignoreStatus(404));
  return names;
}

async function streamBalanceJob(
  { say }: BalanceJobLocation,
  run: (watch: { onLog: (log: string) => void; say: typeof say; tailLines: number }) => Promise<PodRunResult>,
): Promise<BalanceReport> {
  const printNewLines = createLineForwarder(say);
  const result = await run({ onLog: printNewLines, say, tailLines: FULL_LOG_LINES }).catch((error: unknown) => {
    const { cause } = error as Error;
    if (cause instanceof ApiException && cause.code === 404) return undefined;
    throw error;
  });
  if (!result) return { outcome: "paused", reason: "its Job was deleted" };
  printNewLines(result.log);
  const report = splitJobLog(result.log).report as BalanceReport | { outcome: "failed" } | undefined;
  if (report === undefined || report.outcome === "failed")
    throw new Error(
      "The rebalance did not finish. The completed moves are kept, so run the same command again to continue.",
    );
  return report;
}
