/**
 * The `reconcile` agent command. It reads the cluster, plans the changes, validates them and applies them. It starts
 * over if somebody else changed something in the meantime.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { passwordRotationUsernames } from "../../../kafka/access/logins.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import type { AdminRequestFailure } from "../../../kafka/client/outcome.ts";
import { backoffDelayMs, type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { findClusterMismatch } from "../../rollout/job/preflight/clusterIdentity.ts";
import { applyReplicationFactors, findReplicationFactorBlocker } from "../../rollout/job/reassign/replicationFactor.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import { applyAccessPlan } from "../../users/job/apply.ts";
import { computeAccessChanges, type DesiredAccess } from "../../users/job/changes.ts";
import { waitForCredentialPropagation } from "../../users/job/credentialPropagation.ts";
import type { AccessChangePlan } from "../../users/job/plan.ts";
import { applyTopicPlan, dryRunTopicPlan, mergeApplyOutcomes } from "./apply.ts";
import { applyBrokerConfigChanges, findBrokerConfigChanges } from "./applyBrokerConfig.ts";
import type { ConfigChange } from "./configChange.ts";
import { applyFeatureUpgrades, findFeatureUpgrades } from "./features.ts";
import { formatReconcileAction, formatReconcileSummary } from "./format.ts";
import { waitForPartitionLeaders } from "./leaders.ts";
import { type ObservedTopics, readActualTopics } from "./observe.ts";
import { type FeatureLevelChange, planTopics, type ReconcileAction, type ReconcilePlan } from "./plan.ts";
import {
  maxTieredReplicationFactor,
  REMOTE_LOG_METADATA_TOPIC,
  remoteLogMetadataWarning,
  unlimitedRemoteLogMetadataSpec,
} from "./remoteLogMetadata.ts";
import { desiredInternalTopics, MIN_ISR_KEY, REPLICATED_INTERNAL_TOPICS, splitAroundReplicaMoves } from "./stages.ts";
import { splitUnattendedActions } from "./unattended.ts";

/** The desired topics, broker configuration, metadata version and users. */
export interface DesiredClusterState {
  readonly topics: readonly TopicSpec[];
  /** The cluster-wide broker configuration. If it is undefined, the configuration is left unchanged. */
  readonly brokerConfig: Readonly<Record<string, string>> | undefined;
  /**
   * The `metadata.version` to finalise, together with its features. If it is undefined, features are left unchanged.
   */
  readonly metadataVersion: string | undefined;
  /** The users with their ACLs and quotas. If it is undefined, users are left unchanged. */
  readonly access?: DesiredAccess | undefined;
}

/** The options for a run that may add or remove replicas. */
export interface ReplicationChangeOptions {
  /** The replication factor of Kafka's internal topics. Declared topics specify their own. */
  readonly internal: number;
  /** The replication throttle in bytes per second per broker, or null for no limit. */
  readonly throttle: number | null;
  /** Whether to check first that all brokers are up and have room, and that the throttle is high enough. */
  readonly room: boolean;
  /** The fraction of each volume that new replicas must leave free. Defaults to 0.1. */
  readonly keepFree?: number | undefined;
  /**
   * The replication factor of `__remote_log_metadata`. Defaults to `internal`, or to the factor of a tiered topic if
   * that is higher.
   */
  readonly remoteLogMetadata?: number | undefined;
}

export interface ReconcileOptions {
  readonly brokers: readonly string[];
  /** The stack's `cluster.id`, so that no other cluster is changed. If it is omitted, any cluster is accepted. */
  readonly clusterId?: string | undefined;
  /** If true, nothing is changed, and the exit code reports drift. */
  readonly check: boolean;
  /**
   * True for a scheduled run. It leaves changes that could delete records to a deployment, and reports them as drift in
   * the exit code.
   */
  readonly unattended: boolean;
  /** Whether to wait until every broker reports leaders for the new partitions and accepts the new credentials. */
  readonly wait: boolean;
  /** If this is omitted, a change of the replication factor is refused. */
  readonly replication?: ReplicationChangeOptions | undefined;
  /** Whether compaction may be turned off for a topic. Defaults to false. */
  readonly endOfCompaction?: boolean;
  /** The topics to read in addition to the declared topics. By default all topics are read. */
  readonly others?: readonly string[];
  /** The deadline. The full time is granted again whenever the brokers finish part of a long plan. */
  readonly deadline: number;
}

/** The document of `--json`. */
export interface ReconcileReport {
  readonly outcome: "applied" | "unchanged" | "drift" | "refused" | "failed";
  readonly plan: ReconcilePlan;
  /** The changes that the brokers rejected. If the dry run found them, nothing was changed. */
  readonly failures: readonly AdminRequestFailure[];
  readonly milliseconds: number;
}

/**
 * Brokers join one by one, so a topic may need more brokers than are up yet. The wait is limited, because a stack may
 * also ask for too many.
 */
const BROKERS_JOIN_MS = 60_000;

/**
 * A scheduled run gives up if the brokers take longer than this to answer. A deployment does not wait for it, so a late
 * run could undo the deployment's changes.
 */
const STALE_MS = 20_000;

const EMPTY_PLAN: ReconcilePlan = { actions: [], unchanged: 0, unmanaged: [] };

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
  const { topics, brokerConfig, metadataVersion, access } = desired;
  const { replication } = options;
  // An unattended run does not refuse these changes, because it leaves them to a deployment, which refuses them.
  const allowed = {
    movesReplicas: replication !== undefined,
    endOfCompaction: options.unattended || (options.endOfCompaction ?? false),
    lessRetention: options.unattended,
    sizeLimit: brokerConfig?.["log.retention.bytes"],
  };
  // Only the run that configures the brokers manages the tiered storage index. A team's run has no ACLs for it.
  const managedInternalTopics = replication
    ? REPLICATED_INTERNAL_TOPICS
    : brokerConfig === undefined
      ? []
      : [REMOTE_LOG_METADATA_TOPIC];
  const described = new Set([...topics.map((spec) => spec.name), ...managedInternalTopics]);
  const readTopics = () =>
    retryUntilDeadline(`brokers at ${options.brokers.join(",")}`, retry, () =>
      readActualTopics(cluster, described, options.others),
    );
  const isAttendedRun = !options.check && !options.unattended;
  const findClusterChanges = (brokers: ObservedTopics["brokers"]) =>
    retryUntilDeadline("configuration of the cluster", retry, async () => ({
      features: metadataVersion === undefined ? [] : await findFeatureUpgrades(cluster, metadataVersion),
      configs:
        brokerConfig === undefined ? [] : await findBrokerConfigChanges(cluster, brokerConfig, brokers, isAttendedRun),
      users: access === undefined ? undefined : await computeAccessChanges(cluster, access),
    }));
  const finish = (
    outcome: ReconcileReport["outcome"],
    plan: ReconcilePlan,
    line: string,
    failures: readonly AdminRequestFailure[] = [],
  ) => {
    for (const { topic, message } of failures) out.error(`x ${topic}  ${message}`);
    const milliseconds = Date.now() - start;
    const print = EXIT_CODE_BY_OUTCOME[outcome] === AGENT_EXIT_CODES.ok ? out.line : out.error;
    print(`${line} (${milliseconds} ms)`);
    out.document({ outcome, plan, failures, milliseconds } satisfies ReconcileReport);
    return EXIT_CODE_BY_OUTCOME[outcome];
  };

  const { brokers, clusterId = null } = options;
  const mismatch = await retryUntilDeadline(`brokers at ${brokers.join(",")}`, retry, () =>
    findClusterMismatch(cluster, { clusterId, voters: [] }),
  );
  if (mismatch !== undefined) {
    const line = `refused: ${mismatch}. Nothing in Kafka was changed. When you have corrected this, run \`${commandLine("up <stack> --refresh")}\` for the stack that owns the running cluster`;
    return finish("refused", EMPTY_PLAN, line);
  }
  for (let round = 0; ; round += 1) {
    let observed = await readTopics();
    if (options.unattended && round === 0 && Date.now() - start > STALE_MS) {
      const line = "failed: the brokers took so long to respond that the declared topics may be out of date";
      return finish("failed", EMPTY_PLAN, `${line}; the next run will try again`);
    }
    const { features, configs, users } = await findClusterChanges(observed.brokers);
    const internal = internalSpecs(observed, desired, options);
    const warning =
      replication || brokerConfig === undefined ? undefined : remoteLogMetadataWarning(observed.topics, topics);
    if (warning !== undefined && round === 0) out.line(warning);
    const planned = planTopics([...topics, ...internal], observed.topics, allowed);
    const fullPlan = withAccessActions(withClusterActions(planned, features, configs), users);
    const { scheduled, left } = options.unattended
      ? splitUnattendedActions(fullPlan.actions)
      : { scheduled: fullPlan.actions, left: [] };
    const plan = { ...fullPlan, actions: scheduled };
    for (const action of left) out.error(`${formatReconcileAction(action)}; only a deployment may make this change`);
    const finishSuccessfully = (outcome: "applied" | "unchanged", line: string) =>
      left.length === 0
        ? finish(outcome, plan, line)
        : finish("drift", plan, `drift: ${pluralize(left.length, "change")} that only a deployment may make; ${line}`);
    for (const action of plan.actions) {
      const print = action.kind === "refuse" || options.check ? out.error : out.line;
      print(formatReconcileAction(action));
    }
    for (const line of formatReconcileSummary(plan)) out.line(line);
    // Removed users are locked out even if the run fails, so that a changed topic cannot keep their access alive.
    const lockUsersAndFinish = async (
      outcome: "refused" | "failed",
      reason: string,
      failures: readonly AdminRequestFailure[] = [],
    ) => {
      const actions = options.check || !access ? [] : plan.actions.filter(affectsRemovedUser(access));
      if (!access || actions.length === 0) return finish(outcome, plan, `${reason}; nothing was changed`, failures);
      const locked = await applyAccessPlan(cluster, { actions }, access, retry);
      const line = `${reason}; users that are being removed were locked out, and nothing else was changed`;
      return finish(outcome, plan, line, [...failures, ...locked.failures]);
    };
    const refused = plan.actions.filter((action) => action.kind === "refuse");
    if (refused.length > 0) return lockUsersAndFinish("refused", `refused: ${pluralize(refused.length, "change")}`);
    if (plan.actions.length === 0) {
      const declared = [pluralize(topics.length, "topic"), ...(access ? [pluralize(access.users.length, "user")] : [])];
      return finishSuccessfully("unchanged", `no drift: ${declared.join(" and ")} as declared`);
    }
    if (options.check)
      return finish("drift", plan, `drift: ${pluralize(plan.actions.length, "change")} needed; nothing was changed`);

    observed = await waitForEnoughBrokers(observed, plan, readTopics, retry);
    const replicationFactors = new Map(
      plan.actions.flatMap((action) =>
        action.kind === "replicationFactor" ? [[action.topic, action.to] as const] : [],
      ),
    );
    const replicationBlocker = await retryUntilDeadline("the replica assignments", retry, () =>
      findReplicationFactorBlocker(cluster, replicationFactors, replication?.room ?? true, replication),
    );
    if (replicationBlocker !== undefined) return lockUsersAndFinish("refused", `refused: ${replicationBlocker}`);
    const configure = (actions: readonly ReconcileAction[], validateOnly: boolean) =>
      applyBrokerConfigChanges(cluster, brokerConfigChanges(actions), observed.brokers, retry, validateOnly);
    const dryRun = mergeApplyOutcomes([
      await configure(plan.actions, true),
      await dryRunTopicPlan(cluster, plan, retry),
    ]);
    if (dryRun.failures.length > 0) {
      const reason = `failed: the brokers do not accept ${pluralize(dryRun.failures.length, "change")}`;
      return lockUsersAndFinish("failed", reason, dryRun.failures);
    }
    const progress = (line: string): void => {
      retry.deadline = Date.now() + options.deadline - start;
      out.progress(line);
    };
    const execute = async (actions: readonly ReconcileAction[]) =>
      mergeApplyOutcomes([
        await configure(actions, false),
        await applyTopicPlan(cluster, { ...plan, actions }, retry, progress),
        ...(access ? [await applyAccessPlan(cluster, { actions }, access, retry)] : []),
      ]);
    const { before, after } = splitAroundReplicaMoves(plan.actions, observed.topics);
    let applied = dryRun.raced ? dryRun : await execute(before);
    const isDone = () => applied.failures.length === 0 && !applied.raced;
    if (isDone() && options.wait) await waitForPartitionLeaders(cluster, plan, observed.brokers, retry);
    if (isDone() && replicationFactors.size + after.length > 0) {
      const asTheyAre = replication?.room === false;
      await applyReplicationFactors(cluster, replicationFactors, { retry, throttle: replication?.throttle, asTheyAre });
      applied = await execute(after);
    }
    if (applied.failures.length > 0) {
      const line = `failed: ${applied.failures.length} of ${pluralize(plan.actions.length, "change")}`;
      return finish("failed", plan, line, applied.failures);
    }
    if (isDone() && options.wait && access) await waitForCredentialPropagation(plan, access, retry);
    const raised = isDone() ? await applyFeatureUpgrades(cluster, featureChanges(plan.actions), retry) : applied;
    if (raised.failures.length > 0) {
      return finish(
        "failed",
        plan,
        "failed: could not finalise the cluster's features; everything else is as declared",
        raised.failures,
      );
    }
    if (!applied.raced) return finishSuccessfully("applied", `applied: ${pluralize(plan.actions.length, "change")}`);
    if (Date.now() > retry.deadline)
      return finish("failed", plan, "failed: topics kept changing while they were reconciled");
    out.progress("topics changed in the meantime; checking again");
    await sleep(backoffDelayMs(round));
  }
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

const featureChanges = (actions: readonly ReconcileAction[]): FeatureLevelChange[] =>
  actions.flatMap((action) => (action.kind === "finalise" ? action.features : []));
const brokerConfigChanges = (actions: readonly ReconcileAction[]): ConfigChange[] =>
  actions.flatMap((action) => (action.kind === "configure" ? action.changes : []));

/**
 * Returns a filter for the actions on removed users. The actions of the remaining users may depend on the rest of the
 * plan.
 */
function affectsRemovedUser({ users }: DesiredAccess): (action: ReconcileAction) => boolean {
  const present = users.filter(({ state }) => state === "present");
  const remaining = new Set(
    present.flatMap(({ name, accounts = [] }) => [...passwordRotationUsernames(name), ...accounts]),
  );
  return (action) => "login" in action && !remaining.has(action.login);
}

const withClusterActions = (
  plan: ReconcilePlan,
  features: readonly FeatureLevelChange[],
  changes: readonly ConfigChange[],
): ReconcilePlan => ({
  ...plan,
  actions: [
    ...(features.length > 0 ? [{ kind: "finalise", features } as const] : []),
    ...(changes.length > 0 ? [{ kind: "configure", changes } as const] : []),
    ...plan.actions,
  ],
});

const withAccessActions = (plan: ReconcilePlan, users: AccessChangePlan | undefined): ReconcilePlan =>
  users === undefined
    ? plan
    : {
        ...plan,
        actions: [...plan.actions, ...users.actions],
        unchanged: plan.unchanged + users.unchanged,
        unmanagedUsers: users.unmanaged,
        deniedUsers: users.denied,
      };

/**
 * Waits for a limited time until there are enough brokers for the highest replication factor. If there are still too
 * few, the brokers report the error.
 */
async function waitForEnoughBrokers(
  first: ObservedTopics,
  plan: ReconcilePlan,
  readTopics: () => Promise<ObservedTopics>,
  retry: RetryOptions,
): Promise<ObservedTopics> {
  const needed = Math.max(
    0,
    ...plan.actions.map((action) => {
      if (action.kind === "replicationFactor") return action.to;
      return action.kind === "create" || action.kind === "recreate" ? action.spec.replicationFactor : 0;
    }),
  );
  const deadline = Math.min(retry.deadline, Date.now() + BROKERS_JOIN_MS);
  let observed = first;
  for (let round = 0; observed.brokers.length < needed && Date.now() < deadline; round += 1) {
    if (round % 4 === 0) retry.say(`waiting for ${needed} brokers (${observed.brokers.length} are up)`);
    await sleep(backoffDelayMs(round));
    observed = await readTopics();
  }
  return observed;
}
