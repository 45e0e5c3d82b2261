/** Validates a reconcile plan with the brokers, and applies the actions that are neither refused nor rejected. */
import { setTimeout as sleep } from "node:timers/promises";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import type { AdminRequestOutcome } from "../../../kafka/client/outcome.ts";
import { backoffDelayMs, type RetryOptions, retryUntilDeadline, TransientError } from "../../../kafka/client/retry.ts";
import { applyReplicationFactors, findReplicationFactorBlocker } from "../../rollout/job/reassign/replicationFactor.ts";
import { applyAccessPlan } from "../../users/job/apply.ts";
import { waitForCredentialPropagation } from "../../users/job/credentialPropagation.ts";
import type { LossApproval } from "../approvals.ts";
import { type TopicConfig, topicOfLoss } from "../losses.ts";
import { applyTopicPlan, dryRunTopicPlan, mergeApplyOutcomes } from "./apply.ts";
import { applyBrokerConfigChanges } from "./applyBrokerConfig.ts";
import type { ApprovedPlan } from "./approvedPlan.ts";
import { readBrokerDefaults } from "./brokerDefaults.ts";
import type { ConfigChange } from "./configChange.ts";
import { unlessBrokerIsDown } from "./departedBrokers.ts";
import { applyFeatureUpgrades } from "./features.ts";
import { type ApplicableActions, selectApplicableActions } from "./heldBack.ts";
import { waitForPartitionLeaders } from "./leaders.ts";
import type { ObservedTopics } from "./observe.ts";
import type { FeatureLevelChange, ReconcileAction, ReconcilePlan } from "./plan.ts";
import type { DesiredClusterState, ReconcileOptions } from "./reconcileTypes.ts";
import { unlimitedRemoteLogMetadataSpec } from "./remoteLogMetadata.ts";
import { splitAroundReplicaMoves } from "./stages.ts";
import { inheritedKeyOf, mayLowerDefault } from "./unapproved.ts";

/**
 * Brokers join one by one, so a topic may need more brokers than are up yet. The wait is limited, because a stack may
 * also ask for too many.
 */
const BROKERS_JOIN_MS = 60_000;

export interface ReconcileRun {
  readonly cluster: KafkaClusterClient;
  readonly desired: DesiredClusterState;
  readonly options: ReconcileOptions;
  readonly retry: RetryOptions;
  /** Reports that a part of a long plan is done. */
  readonly progress: (line: string) => void;
}

/** `failures` lists the changes that the brokers would reject. */
export interface ValidatedPlan extends ApplicableActions, AdminRequestOutcome {
  /** The reason why no replication factor can be changed now. */
  readonly replicationBlocker: string | undefined;
}

const featureChanges = (actions: readonly ReconcileAction[]): FeatureLevelChange[] =>
  actions.flatMap((action) => (action.kind === "finalise" ? action.features : []));
const brokerConfigChanges = (actions: readonly ReconcileAction[]): ConfigChange[] =>
  actions.flatMap((action) => (action.kind === "configure" ? action.changes : []));
const replicationFactors = (actions: readonly ReconcileAction[]): Map<string, number> =>
  new Map(actions.flatMap((action) => (action.kind === "replicationFactor" ? [[action.topic, action.to]] : [])));

const topicsApprovedByName = (approvals: readonly LossApproval[]): string[] =>
  approvals.flatMap(({ loss, topicId }) => (topicId === undefined ? [topicOfLoss(loss)] : []));

async function readDefaultsOfAnyBroker(cluster: KafkaClusterClient, { brokers }: ObservedTopics): Promise<TopicConfig> {
  for (const broker of brokers) {
    const defaults = await unlessBrokerIsDown(cluster, broker.id, () => readBrokerDefaults(cluster, { broker }));
    if (defaults !== undefined) return defaults;
  }
  throw new TransientError("all brokers have gone down");
}

/** Finds out which actions can be applied, without changing anything. */
export async function validatePlan(
  { cluster, desired, options: { replication, approvals, unattended }, retry }: ReconcileRun,
  { plan, unapproved }: ApprovedPlan,
  observed: ObservedTopics,
): Promise<ValidatedPlan> {
  const factors = replicationFactors(plan.actions);
  const replicationBlocker = await retryUntilDeadline("the replica assignments", retry, () =>
    findReplicationFactorBlocker(cluster, factors, replication?.room ?? true, replication),
  );
  const configs = await applyBrokerConfigChanges(
    cluster,
    brokerConfigChanges(plan.actions),
    observed.brokers,
    retry,
    true,
  );
  const topics = await dryRunTopicPlan(cluster, plan, retry);
  const refusedTopics = new Set([
    ...plan.actions.flatMap((action) => (action.kind === "refuse" ? [action.topic] : [])),
    ...unapproved.flatMap(({ topic, isRefused }) => (isRefused ? [topic] : [])),
    ...topics.failures.map(({ topic }) => topic),
    ...(replicationBlocker === undefined ? [] : factors.keys()),
  ]);
  // The request server has no broker configs. It delivers passwords itself, and keeps its own record of approvals.
  const isPlatformRun = desired.brokerConfig !== undefined;
  const defaults =
    observed.brokers.length > 0 && brokerConfigChanges(plan.actions).some(inheritedKeyOf)
      ? await retryUntilDeadline("the brokers' defaults", retry, () => readDefaultsOfAnyBroker(cluster, observed))
      : {};
  const selected = selectApplicableActions(plan.actions, {
    refusedTopics,
    isConfigRejected: configs.failures.length > 0,
    approvedByName: new Set(isPlatformRun ? topicsApprovedByName(approvals ?? []) : []),
    isDriftCheck: isPlatformRun && unattended,
    declared: [...desired.topics, ...unlimitedRemoteLogMetadataSpec(observed.topics, false)],
    actual: observed.topics,
    defaults,
    users: desired.access?.users ?? [],
  });
  return { ...selected, ...mergeApplyOutcomes([configs, topics]), replicationBlocker };
}

/** Applies the broker configuration, topics and users, and moves replicas. */
export async function executePlan(
  { cluster, desired: { access }, options: { replication, wait }, retry, progress }: ReconcileRun,
  plan: ReconcilePlan,
  observed: ObservedTopics,
): Promise<AdminRequestOutcome> {
  const configure = (changes: readonly ConfigChange[]): Promise<AdminRequestOutcome> =>
    applyBrokerConfigChanges(cluster, changes, observed.brokers, retry);
  const execute = async (actions: readonly ReconcileAction[]): Promise<AdminRequestOutcome> =>
    mergeApplyOutcomes([
      await configure(brokerConfigChanges(actions).filter((change) => !mayLowerDefault(change))),
      await applyTopicPlan(cluster, { ...plan, actions }, retry, progress),
      ...(access ? [await applyAccessPlan(cluster, { actions }, access, retry)] : []),
    ]);
  const factors = replicationFactors(plan.actions);
  const { before, after } = splitAroundReplicaMoves(plan.actions, observed.topics);
  let applied = await execute(before);
  const isDone = (): boolean => applied.failures.length === 0 && !applied.raced;
  // Lower defaults come after the topics, so that they never apply to a topic that gets its own value.
  if (isDone()) applied = await configure(brokerConfigChanges(before).filter(mayLowerDefault));
  if (isDone() && wait) await waitForPartitionLeaders(cluster, plan, observed.brokers, retry);
  if (isDone() && factors.size + after.length > 0) {
    const asTheyAre = replication?.room === false;
    await applyReplicationFactors(cluster, factors, { retry, throttle: replication?.throttle, asTheyAre });
    applied = await execute(after);
  }
  if (isDone() && wait && access) await waitForCredentialPropagation(plan, access, retry);
  return applied;
}

export const finaliseFeatures = (
  { cluster, retry }: ReconcileRun,
  actions: readonly ReconcileAction[],
): Promise<AdminRequestOutcome> => applyFeatureUpgrades(cluster, featureChanges(actions), retry);

/**
 * Waits for a limited time until there are enough brokers for the highest replication factor. If there are still too
 * few, the brokers report the error.
 */
export async function waitForEnoughBrokers(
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
