/**
 * Plans the changes to topics and to the brokers' configs, without the losses that have no approval. The reconcile Job,
 * the verify Job and the preview all use it, so they agree on what is left alone.
 */
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { type LossApproval, NO_TOPIC_ID } from "../approvals.ts";
import { INHERITED_CONFIGS, subjectOfLoss, type TopicConfig, topicOfLoss, UNDECLARED_TOPICS } from "../losses.ts";
import { readBrokerDefaults } from "./brokerDefaults.ts";
import type { ConfigChange } from "./configChange.ts";
import type { ObservedTopics } from "./observe.ts";
import { type AllowedTopicChanges, planTopics, type ReconcileAction, type ReconcilePlan } from "./plan.ts";
import { inheritedKeyOf, removeUnapprovedLosses, type UnapprovedLoss } from "./unapproved.ts";

export interface ApprovedPlanInput {
  readonly topics: readonly TopicSpec[];
  readonly observed: ObservedTopics;
  readonly brokerChanges?: readonly ConfigChange[];
  readonly allowed?: AllowedTopicChanges;
  /** If this is undefined, every loss counts as approved. */
  readonly approvals: readonly LossApproval[] | undefined;
}

export interface ApprovedPlan {
  readonly plan: ReconcilePlan;
  readonly unapproved: readonly UnapprovedLoss[];
}

export async function planApprovedChanges(
  cluster: KafkaClusterClient,
  { topics, observed, brokerChanges = [], allowed = {}, approvals }: ApprovedPlanInput,
): Promise<ApprovedPlan> {
  const approvedSubjects = approvals && new Set(approvals.map(({ loss }) => subjectOfLoss(loss)));
  const topicPlan = planTopics(topics, observed.topics, { ...allowed, approvedSubjects });
  const planned: ReconcileAction[] = [
    ...(brokerChanges.length > 0 ? [{ kind: "configure", changes: brokerChanges } as const] : []),
    ...topicPlan.actions,
  ];
  if (approvals === undefined) return { plan: { ...topicPlan, actions: planned }, unapproved: [] };
  const { actions, unapproved } = removeUnapprovedLosses(planned, {
    approvals,
    topics: observed.topics,
    defaults: await readDefaultsIfNeeded(cluster, planned, observed),
    keepsForeignTopics: allowed.lessRetention ?? false,
  });
  return { plan: { ...topicPlan, actions }, unapproved };
}

async function readDefaultsIfNeeded(
  cluster: KafkaClusterClient,
  actions: readonly ReconcileAction[],
  { brokers: [broker] }: ObservedTopics,
): Promise<TopicConfig> {
  for (const action of actions) {
    if (action.kind === "configure" && action.changes.some(inheritedKeyOf)) {
      if (broker === undefined) throw new Error("the cluster lists no broker");
      return readBrokerDefaults(cluster, { broker });
    }
    if (action.kind === "alter" && action.changes.some(({ key }) => key in INHERITED_CONFIGS))
      return readBrokerDefaults(cluster, action);
  }
  return {};
}

/** Ties each approval to the topic that has its name now, so that a topic that is created later keeps its records. */
export const pinApprovals = (approvals: readonly LossApproval[], { topics }: ObservedTopics): LossApproval[] =>
  approvals.map((approval) => {
    const name = topicOfLoss(approval.loss);
    const topicId = topics.has(name) ? topics.get(name)?.topicId : NO_TOPIC_ID;
    return name === UNDECLARED_TOPICS || topicId === undefined ? approval : { topicId, ...approval };
  });
