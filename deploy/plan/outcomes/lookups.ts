/** Asks the running cluster about the effects that the steps of a failed deployment leave open. */
import type { V1Job } from "@kubernetes/client-node";
import { JOB_PROBLEM_ANNOTATION } from "../../../components/shared/jobs/problemAnnotation.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { createKubernetesClient, type KubernetesClient } from "../../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../../stacks/apiServer/kubeconfig.ts";
import { ignoreStatus } from "../../../stacks/apiServer/retry.ts";
import type { AppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { brokerClientOptions } from "../../affected/lookup.ts";
import { withBrokerClient } from "../../cluster/direct/brokerClient.ts";
import type { Step } from "../../engine/results.ts";
import { readLossMarks } from "./lossMarks.ts";
import { readRevocationMarks } from "./revocationMarks.ts";
import {
  type DeploymentSteps,
  findApplyingStep,
  jobLogCommand,
  PRE_CHANGE_BACKUP_JOB,
  RECONCILE_JOB,
} from "./stepMarks.ts";
import type { Effect, Mark } from "./types.ts";

export interface ComparedSettings {
  /** The applied settings, followed by those of interrupted deployments. */
  readonly earlier: readonly AppliedSettings[];
  readonly planned: AppliedSettings;
}

export interface OutcomeLookup extends ComparedSettings {
  readonly running: AppliedSettings;
  readonly steps: DeploymentSteps;
  readonly access: KubeconfigSource;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

const connect = ({ access, timeoutMs }: OutcomeLookup): KubernetesClient =>
  createKubernetesClient(access, { timeoutMs, retryMs: Math.min(timeoutMs, 1_000) });

const readJob = ({ batch }: KubernetesClient, step: Step, { running }: OutcomeLookup): Promise<V1Job | undefined> =>
  batch
    .readNamespacedJob({ namespace: running.namespace.name, name: step.objectName ?? step.name })
    .catch(ignoreStatus(404));

/** These Jobs start only one pod. */
const isRunning = ({ status }: V1Job): boolean =>
  !status?.failed && !status?.succeeded && !status?.conditions?.some(({ type }) => type === "Failed");

/**
 * Returns the marks that Kafka's state decides. An effect whose outcome Kafka does not show is left out.
 * @param runningJob the reconcile Job, if it may still carry out what is not done yet
 */
export async function readKafkaMarks(
  cluster: KafkaClusterClient,
  effects: readonly Effect[],
  { earlier, planned }: ComparedSettings,
  runningJob?: Step,
): Promise<Map<Effect, Mark>> {
  const [losses, revocations] = await Promise.all([
    readLossMarks(
      cluster,
      effects.filter((effect) => "causedBy" in effect),
      planned,
    ),
    readRevocationMarks(
      cluster,
      effects.filter((effect) => "user" in effect),
      earlier,
      planned,
    ),
  ]);
  const pending: Mark | undefined = runningJob && {
    outcome: "unknown",
    note: `The reconcile Job has not done this yet, but is still running. To follow it, run ${jobLogCommand(runningJob)}.`,
  };
  return new Map<Effect, Mark>(
    [...losses, ...revocations].map(([effect, mark]) => [effect, mark.outcome === "done" ? mark : (pending ?? mark)]),
  );
}

export async function readReconcileMarks(
  effects: readonly Effect[],
  lookup: OutcomeLookup,
): Promise<Map<Effect, Mark>> {
  const kubernetes = connect(lookup);
  const step = findApplyingStep(lookup.steps.started, RECONCILE_JOB);
  // The Job is read first, so that it cannot make a change and exit between the two reads.
  const job = step && (await readJob(kubernetes, step, lookup));
  return withBrokerClient(
    { access: lookup.access, settings: lookup.running },
    (cluster) => readKafkaMarks(cluster, effects, lookup, job && isRunning(job) ? step : undefined),
    { ...brokerClientOptions(lookup), kubernetes },
  );
}

/** The Job succeeds even if its backup fails, and then has an annotation. */
export async function readBackupMarks(effects: readonly Effect[], lookup: OutcomeLookup): Promise<Map<Effect, Mark>> {
  const step = findApplyingStep(lookup.steps.finished, PRE_CHANGE_BACKUP_JOB);
  const job = step && (await readJob(connect(lookup), step, lookup));
  const hasBackedUp = job !== undefined && job.metadata?.annotations?.[JOB_PROBLEM_ANNOTATION] === undefined;
  return new Map(hasBackedUp ? effects.map((effect) => [effect, { outcome: "done" }]) : []);
}
