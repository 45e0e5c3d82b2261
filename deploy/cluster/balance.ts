/** Runs of the role `balance` in a stack's cluster: Jobs made from its CronJob, so they go on when the command ends. */

import { ApiException, type V1Job } from "@kubernetes/client-node";
import type { BalanceReport } from "../../components/balance/job/balance.ts";
import type { BalanceOrder } from "../../components/balance/order.ts";
import { BALANCE } from "../../components/balance/stack.ts";
import type { Settings } from "../../components/settings.ts";
import { apiServer } from "../../stacks/apiServer/client.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { ignoring } from "../../stacks/apiServer/retry.ts";
import { type PodRun, runOnce, watchRun } from "./cluster.ts";
import { splitJobLog } from "./jobReport.ts";

export interface BalanceTarget {
  readonly access: ClusterAccess;
  readonly settings: Pick<Settings, "namespace">;
  /** Gets each line of a run once, as it comes. */
  readonly say: (line: string) => void;
}

const WHOLE_LOG = 1_000_000;
const PLAN_SECONDS = 600;

/** @throws Error where the stack is not up, or the run ends without a report */
export async function runBalance(target: BalanceTarget, action: BalanceOrder["action"]): Promise<BalanceReport> {
  const [namespace, name] = [target.settings.namespace.name, BALANCE];
  const cronJob = await apiServer(target.access).batch.readNamespacedCronJob({ namespace, name }).catch(ignoring(404));
  const job = cronJob?.spec.jobTemplate.spec;
  const [container] = job?.template.spec?.containers ?? [];
  if (!job?.template.spec || !container?.command)
    throw new Error(`Namespace ${namespace} has no CronJob ${name}: run \`up\` first.`);
  const ordered = (arg: string) => (arg.startsWith("{") ? JSON.stringify({ ...JSON.parse(arg), action }) : arg);
  container.command = [...container.command.map(ordered), "--json"];
  // Only Jobs that move replicas have the CronJob's name, by which they see each other.
  const run =
    action === "plan"
      ? { name: "kafka-plan", seconds: PLAN_SECONDS, remove: true }
      : { name, seconds: job.activeDeadlineSeconds ?? PLAN_SECONDS };
  const pod = job.template.spec;
  return followed(target, (watch) => runOnce(target.access, { ...run, ...watch, namespace, pod }));
}

/** Jobs that balance, scheduled ones too. */
async function activeJobs({ access, settings }: BalanceTarget): Promise<{ name: string; job: V1Job }[]> {
  const { items } = await apiServer(access).batch.listNamespacedJob({ namespace: settings.namespace.name });
  return items
    .filter(({ status }) => !status?.conditions?.some(({ type }) => type === "Complete" || type === "Failed"))
    .map((job) => ({ name: job.metadata?.name ?? "", job }))
    .filter(({ name }) => name.startsWith(`${BALANCE}-`));
}

/** Follows the run that an earlier command has started; undefined where there is none. */
export async function followBalance(target: BalanceTarget): Promise<BalanceReport | undefined> {
  // A scheduled one, which its CronJob owns, writes no report; a new run is refused with its name.
  const active = (await activeJobs(target)).find(
    ({ job }) => !job.metadata?.ownerReferences && job.status?.ready === 1,
  );
  if (!active) return undefined;
  target.say(`Job ${active.name} is balancing already:`);
  const run = {
    namespace: target.settings.namespace.name,
    job: active.name,
    seconds: active.job.spec?.activeDeadlineSeconds ?? 0,
  };
  return followed(target, (watch) => watchRun(target.access, { ...watch, ...run }));
}

/** Deletes the Jobs that balance. Kafka finishes the copies that run. @returns their names */
export async function stopBalance(target: BalanceTarget): Promise<string[]> {
  const names = (await activeJobs(target)).map(({ name }) => name);
  const place = { namespace: target.settings.namespace.name, propagationPolicy: "Background" };
  for (const name of names)
    await apiServer(target.access)
      .batch.deleteNamespacedJob({ ...place, name })
      .catch(ignoring(404));
  return names;
}

async function followed(
  { say }: BalanceTarget,
  run: (watch: { heard: (log: string) => void; say: typeof say; tailLines: number }) => Promise<PodRun>,
): Promise<BalanceReport> {
  let said = 0;
  const heard = (log: string) => {
    const { lines } = splitJobLog(log);
    for (const line of lines.slice(said)) say(line);
    said = Math.max(said, lines.length);
  };
  const ended = await run({ heard, say, tailLines: WHOLE_LOG }).catch((error: unknown) => {
    const { cause } = error as Error;
    if (cause instanceof ApiException && cause.code === 404) return undefined;
    throw error;
  });
  if (!ended) return { outcome: "paused", reason: "its Job was deleted" };
  heard(ended.log);
  const report = splitJobLog(ended.log).report as BalanceReport | { outcome: "failed" } | undefined;
  if (report === undefined || report.outcome === "failed")
    throw new Error("The balance did not get to its end. Nothing is lost: the same command goes on from here.");
  return report;
}
