/**
 * The `reconcile` agent command. It reads the cluster, plans the changes, validates them and applies them. It starts
 * over if somebody else changed something in the meantime.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { backoffDelayMs, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import { MIN_ISR_KEY } from "../../../kafka/properties.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { findClusterMismatch } from "../../rollout/job/preflight/clusterIdentity.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import { computeAccessChanges } from "../../users/job/changes.ts";
import type { AccessChangePlan } from "../../users/job/plan.ts";
import { findBrokerConfigChanges } from "./applyBrokerConfig.ts";
import { type ApprovedPlan, pinApprovals, planApprovedChanges } from "./approvedPlan.ts";
import { formatDifferences, formatUnapprovedLoss } from "./differences.ts";
import { executePlan, finaliseFeatures, type ReconcileRun, validatePlan, waitForEnoughBrokers } from "./execute.ts";
import { findFeatureUpgrades } from "./features.ts";
import { formatReconcileAction, formatReconcileSummary } from "./format.ts";
import { type ObservedTopics, readActualTopics } from "./observe.ts";
import type { FeatureLevelChange, ReconcilePlan } from "./plan.ts";
import type { DesiredClusterState, ReconcileOptions, ReconcileReport } from "./reconcileTypes.ts";
import {
  maxTieredReplicationFactor,
  REMOTE_LOG_METADATA_TOPIC,
  remoteLogMetadataWarning,
  unlimitedRemoteLogMetadataSpec,
} from "./remoteLogMetadata.ts";
import { desiredInternalTopics, REPLICATED_INTERNAL_TOPICS } from "./stages.ts";

export type {
  DesiredClusterState,
  ReconcileOptions,
  ReconcileReport,
  ReplicationChangeOptions,
} from "./reconcileTypes.ts";

/**
 * A scheduled run gives up if the brokers take longer than this to answer. A deployment does not wait for it, so a late
 * run could undo the deployment's changes.
 */
const STALE_MS = 20_000;

const EMPTY_PLAN: ApprovedPlan = { plan: { actions: [], unchanged: 0, unmanaged: [] }, unapproved: [] };

interface RunResult extends Pick<ReconcileReport, "outcome">, Partial<Pick<ReconcileReport, "failures" | "waiting">> {
  /** The last line of the log. */
  readonly summary: string;
}

const isDeployment = ({ check, unattended }: ReconcileOptions): boolean => !check && !unattended;

const EXIT_CODE_BY_OUTCOME: Record<ReconcileReport["outcome"], AgentExitCode> = {
  applied: AGENT_EXIT_CODES.ok,
  unchanged: AGENT_EXIT_CODES.ok,
  drift: AGENT_EXIT_CODES.drift,
  refused: AGENT_EXIT_CODES.refused,
  failed: AGENT_EXIT_CODES.failed,
};

/**
 * Brings the cluster to the desired state. It applies the broker configuration, topics and users first, then the
 * features. Messages and the report are written to `out`.
 * @returns the exit code
 * @throws the last error if the cluster does not answer before the deadline
 */
export async function reconcileCluster(
  cluster: KafkaClusterClient,
  desired: DesiredClusterState,
  options: ReconcileOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const start = Date.now();
  const retry = { deadline: options.deadline, say: out.progress };
  const progress = (line: string): void => {
    retry.deadline = Date.now() + options.deadline - start;
    out.progress(line);
  };
  const run = { cluster, desired, options, retry, progress };
  const finish = (
    planned: ApprovedPlan,
    { outcome, summary, failures = [], waiting = [] }: RunResult,
  ): AgentExitCode => {
    const report = { outcome, ...planned, failures, waiting, milliseconds: Date.now() - start };
    printRemainingDifferences(report, options, out);
    const print = EXIT_CODE_BY_OUTCOME[outcome] === AGENT_EXIT_CODES.ok ? out.line : out.error;
    print(`${summary} (${report.milliseconds} ms)`);
    out.document(report satisfies ReconcileReport);
    return EXIT_CODE_BY_OUTCOME[outcome];
  };

  const { brokers, clusterId = null, replication } = options;
  const mismatch = await retryUntilDeadline(`brokers at ${brokers.join(",")}`, retry, () =>
    findClusterMismatch(cluster, { clusterId, voters: [] }),
  );
  if (mismatch !== undefined) {
    const summary = `refused: ${mismatch}. Nothing in Kafka was changed. When you have corrected this, run \`${commandLine("up <stack> --refresh")}\` for the stack that owns the running cluster`;
    return finish(EMPTY_PLAN, { outcome: "refused", summary });
  }
  let approvals = isDeployment(options) ? options.approvals : [];
  for (let round = 0; ; round += 1) {
    const observed = await readTopics(run);
    if (options.unattended && round === 0 && Date.now() - start > STALE_MS) {
      const line = "failed: the brokers took so long to respond that the declared topics may be out of date";
      return finish(EMPTY_PLAN, { outcome: "failed", summary: `${line}; the next run will try again` });
    }
    const warning =
      replication || desired.brokerConfig === undefined
        ? undefined
        : remoteLogMetadataWarning(observed.topics, desired.topics);
    if (warning !== undefined && round === 0) out.line(warning);
    approvals &&= pinApprovals(approvals, observed);
    const planned = await retryUntilDeadline("configuration of the cluster", retry, () =>
      planChanges(run, observed, approvals),
    );
    for (const action of planned.plan.actions) if (action.kind !== "refuse") out.line(formatReconcileAction(action));
    for (const line of formatReconcileSummary(planned.plan)) out.line(line);
    const result = options.check ? summarizeCheck(run, planned) : await applyChanges(run, planned, observed);
    if (result !== "raced") return finish(planned, failOnAnonymousProblem(result, planned.plan));
    if (Date.now() > retry.deadline)
      return finish(planned, { outcome: "failed", summary: "failed: topics kept changing while they were reconciled" });
    out.progress("topics changed in the meantime; checking again");
    await sleep(backoffDelayMs(round));
  }
}

function failOnAnonymousProblem(result: RunResult, { anonymousProblem: problem }: ReconcilePlan): RunResult {
  if (problem === undefined) return result;
  const isFailure = EXIT_CODE_BY_OUTCOME[result.outcome] !== AGENT_EXIT_CODES.ok;
  return { ...result, outcome: isFailure ? result.outcome : "drift", summary: `${result.summary}; but ${problem}` };
}

function readTopics({ cluster, desired, options, retry }: ReconcileRun): Promise<ObservedTopics> {
  // Only the run that configures the brokers manages the tiered storage index. A team's run has no ACLs for it.
  const managedInternalTopics = options.replication
    ? REPLICATED_INTERNAL_TOPICS
    : desired.brokerConfig === undefined
      ? []
      : [REMOTE_LOG_METADATA_TOPIC];
  const described = new Set([...desired.topics.map((spec) => spec.name), ...managedInternalTopics]);
  return retryUntilDeadline(`brokers at ${options.brokers.join(",")}`, retry, () =>
    readActualTopics(cluster, described, options.others),
  );
}

async function planChanges(
  { cluster, desired, options }: ReconcileRun,
  observed: ObservedTopics,
  approvals: ReconcileOptions["approvals"],
): Promise<ApprovedPlan> {
  const { brokerConfig, metadataVersion, access } = desired;
  const features = metadataVersion === undefined ? [] : await findFeatureUpgrades(cluster, metadataVersion);
  const brokerChanges =
    brokerConfig === undefined
      ? []
      : await findBrokerConfigChanges(cluster, brokerConfig, observed.brokers, isDeployment(options));
  const users = access === undefined ? undefined : await computeAccessChanges(cluster, access);
  // An unattended run does not refuse these changes, because it leaves them to a deployment, which refuses them.
  const allowed = {
    movesReplicas: options.replication !== undefined,
    endOfCompaction: options.unattended || (options.endOfCompaction ?? false),
    lessRetention: options.unattended,
    sizeLimit: brokerConfig?.["log.retention.bytes"],
  };
  const topics = [...desired.topics, ...internalSpecs(observed, desired, options)];
  const { plan, unapproved } = await planApprovedChanges(cluster, {
    topics,
    observed,
    brokerChanges,
    allowed,
    approvals,
  });
  return { plan: withAccessActions(withFeatureActions(plan, features), users), unapproved };
}

const countRefusals = ({ plan, unapproved }: ApprovedPlan, options: ReconcileOptions): number =>
  plan.actions.filter(({ kind }) => kind === "refuse").length +
  unapproved.filter(({ isRefused }) => isRefused && isDeployment(options)).length;

function noDrift({ topics, access }: DesiredClusterState): RunResult {
  const declared = [pluralize(topics.length, "topic"), ...(access ? [pluralize(access.users.length, "user")] : [])];
  return { outcome: "unchanged", summary: `no drift: ${declared.join(" and ")} as declared` };
}

function summarizeCheck({ desired, options }: ReconcileRun, planned: ApprovedPlan): RunResult {
  const [refused, needed] = [countRefusals(planned, options), planned.plan.actions.length + planned.unapproved.length];
  if (refused > 0)
    return { outcome: "refused", summary: `refused: ${pluralize(refused, "change")}; nothing was changed` };
  if (needed === 0) return noDrift(desired);
  return { outcome: "drift", summary: `drift: ${pluralize(needed, "change")} needed; nothing was changed` };
}

/** @returns "raced" if somebody else changed a topic first, so that the plan is out of date */
async function applyChanges(
  run: ReconcileRun,
  planned: ApprovedPlan,
  first: ObservedTopics,
): Promise<RunResult | "raced"> {
  const { plan, unapproved } = planned;
  if (plan.actions.length + unapproved.length === 0) return noDrift(run.desired);
  const observed = await waitForEnoughBrokers(first, plan, () => readTopics(run), run.retry);
  // The wait can take a minute, in which somebody may have changed a value that an approval was compared with.
  if (observed !== first && !isDeepStrictEqual(topicConfigs(observed, plan), topicConfigs(first, plan))) return "raced";
  const { applicable, waiting, replicationBlocker, ...dryRun } = await validatePlan(run, planned, observed);
  if (dryRun.raced) return "raced";
  const applied = await executePlan(run, { ...plan, actions: applicable }, observed);
  const failures = [...dryRun.failures, ...applied.failures];
  const end = (outcome: RunResult["outcome"], summary: string): RunResult => ({ outcome, summary, failures, waiting });
  if (applied.failures.length > 0)
    return end("failed", `failed: ${failures.length} of ${pluralize(plan.actions.length, "change")}`);
  if (applied.raced) return "raced";
  const finalised = await finaliseFeatures(run, applicable);
  if (finalised.failures.length > 0) {
    const summary = "failed: could not finalise the cluster's features; everything else is as declared";
    return { outcome: "failed", summary, failures: finalised.failures };
  }

  const done = applicable.length === 0 ? "nothing was changed" : `applied: ${pluralize(applicable.length, "change")}`;
  const refused = countRefusals(planned, run.options) || (isDeployment(run.options) ? waiting.length : 0);
  if (replicationBlocker !== undefined) return end("refused", `refused: ${replicationBlocker}; ${done}`);
  if (failures.length > 0)
    return end("failed", `failed: the brokers do not accept ${pluralize(failures.length, "change")}; ${done}`);
  if (refused > 0) return end("refused", `refused: ${pluralize(refused, "change")}; ${done}`);
  const left = unapproved.length + waiting.length;
  if (left > 0 && run.options.unattended)
    return end("drift", `drift: ${pluralize(left, "change")} that only a deployment may make; ${done}`);
  return end(applicable.length === 0 ? "unchanged" : "applied", done);
}

const topicConfigs = ({ topics }: ObservedTopics, { actions }: ReconcilePlan): unknown[] =>
  actions.map((action) => "topic" in action && topics.get(action.topic)?.config);

/** Prints what still differs at the end of a run. The causes of a failure come last, where a shortened log keeps them. */
function printRemainingDifferences(
  { plan, unapproved, waiting, failures }: Required<ReconcileReport>,
  options: ReconcileOptions,
  out: Reporter,
): void {
  for (const action of waiting)
    out.error(`not applied until a deployment can succeed: ${formatReconcileAction(action)}`);
  for (const loss of unapproved) {
    const isWarning = isDeployment(options) && !loss.isRefused && waiting.length === 0;
    if (isWarning) out.line(`warning: ${formatUnapprovedLoss(loss)}`);
    else out.error(formatUnapprovedLoss(loss));
  }
  const remaining = plan.actions.filter(({ kind }) => kind === "refuse" || options.check);
  for (const line of remaining.flatMap(formatDifferences)) out.error(line);
  for (const { topic, message } of failures) out.error(`x ${topic}  ${message}`);
}

/** Returns the desired state of Kafka's internal topics for this run. */
function internalSpecs(
  observed: ObservedTopics,
  { topics, brokerConfig }: DesiredClusterState,
  { replication, check }: ReconcileOptions,
): TopicSpec[] {
  if (!replication) return brokerConfig === undefined ? [] : unlimitedRemoteLogMetadataSpec(observed.topics, check);
  const { internal, remoteLogMetadata = Math.max(internal, maxTieredReplicationFactor(topics)) } = replication;
  return desiredInternalTopics(observed.topics, internal, brokerConfig?.[MIN_ISR_KEY], remoteLogMetadata);
}

const withFeatureActions = (plan: ReconcilePlan, features: readonly FeatureLevelChange[]): ReconcilePlan =>
  features.length === 0 ? plan : { ...plan, actions: [{ kind: "finalise", features }, ...plan.actions] };

const withAccessActions = (plan: ReconcilePlan, users: AccessChangePlan | undefined): ReconcilePlan =>
  users === undefined
    ? plan
    : {
        ...plan,
        actions: [...plan.actions, ...users.actions],
        unchanged: plan.unchanged + users.unchanged,
        unmanagedUsers: users.unmanaged,
        deniedUsers: users.denied,
        ...(users.anonymousProblem !== undefined && { anonymousProblem: users.anonymousProblem }),
      };
