/** Runs the reconcile Job's planner against Kafka during a preview, to find what the settings alone do not show. */
import { clusterWideBrokerConfig } from "../../components/brokers/config/serverProperties.ts";
import { findBrokerConfigChanges } from "../../components/topics/job/applyBrokerConfig.ts";
import { pinApprovals, planApprovedChanges } from "../../components/topics/job/approvedPlan.ts";
import { formatDifferences, formatUnapprovedLoss } from "../../components/topics/job/differences.ts";
import { readActualTopics } from "../../components/topics/job/observe.ts";
import type { UnapprovedLoss } from "../../components/topics/job/unapproved.ts";
import { subjectOfLoss, topicOfLoss, UNDECLARED_TOPICS } from "../../components/topics/losses.ts";
import type { KafkaClusterClient } from "../../kafka/client/connection.ts";
import type { LiveTopics } from "../../stacks/approvals/liveTopics.ts";
import type { AppliedSettings } from "../../stacks/state/appliedSettings.ts";
import { effectiveTopicConfig } from "../../stacks/state/recordLoss.ts";
import { COMPACTION_ENDED_RULE_ID, REPLICATION_CHANGED_RULE_ID } from "../../stacks/state/rules/topics.ts";

export interface LiveComparison extends LiveTopics {
  /** The differences that the reconcile Job will leave alone or refuse. */
  readonly warnings: readonly string[];
}

/** Returns a lookup for what the settings declare about the subject of a loss. */
function declaredValueLookup(settings: AppliedSettings): (loss: UnapprovedLoss) => unknown {
  const topics = new Map(settings.topics.items.map((topic) => [topic.name, topic]));
  return ({ topic: name, key }) => {
    const topic = topics.get(name);
    if (key === "state") return topic?.state;
    if (topic?.state !== "present" && name !== UNDECLARED_TOPICS) return null;
    return key === "partitions" ? topic?.partitions : effectiveTopicConfig(settings, topic?.config)[key];
  };
}

/**
 * A loss becomes part of the plan only if the deployment changes that very setting. Otherwise every deployment would ask
 * to revert a manual change that it has nothing to do with.
 * @param earlier the applied settings, and those of interrupted deployments
 * @param listed the losses that the plan lists so far
 */
export async function compareWithKafka(
  cluster: KafkaClusterClient,
  earlier: readonly AppliedSettings[],
  planned: AppliedSettings,
  listed: readonly string[],
): Promise<LiveComparison> {
  const topics = planned.topics.items;
  const observed = await readActualTopics(cluster, new Set(topics.map(({ name }) => name)), []);
  const brokerConfig = clusterWideBrokerConfig(planned);
  const brokerChanges = await findBrokerConfigChanges(cluster, brokerConfig, observed.brokers, false);
  const isOverridden = (id: string): boolean => planned.allowUnsafe.some(({ rule }) => rule === id);
  const allowed = {
    movesReplicas: isOverridden(REPLICATION_CHANGED_RULE_ID),
    endOfCompaction: isOverridden(COMPACTION_ENDED_RULE_ID),
    sizeLimit: brokerConfig["log.retention.bytes"],
  };
  const toApprovals = (lines: readonly string[]) => lines.map((loss) => ({ loss }));
  const planWith = (lines: readonly string[]) =>
    planApprovedChanges(cluster, { topics, observed, brokerChanges, allowed, approvals: toApprovals(lines) });

  const [before, after] = [earlier.map(declaredValueLookup), declaredValueLookup(planned)];
  const subjects = new Set(listed.map(subjectOfLoss));
  const first = await planWith(listed);
  const corrections = first.unapproved
    .filter(
      (found) => subjects.has(subjectOfLoss(found.loss)) || before.some((lookUp) => lookUp(found) !== after(found)),
    )
    .map(({ loss }) => loss);
  const lines = [...listed, ...corrections];
  const { plan, unapproved } = corrections.length === 0 ? first : await planWith(lines);
  const deletions = lines.filter((line) => /: (?:deleted|recreated)$/.test(subjectOfLoss(line)));
  const refusals = [
    ...plan.actions.filter(({ kind }) => kind === "refuse").flatMap(formatDifferences),
    ...unapproved.filter(({ isRefused }) => isRefused).map(formatUnapprovedLoss),
  ];
  return {
    corrections,
    topicIds: pinApprovals(toApprovals(deletions), observed).flatMap(({ loss, topicId }) =>
      topicId === undefined ? [] : [[topicOfLoss(loss), topicId] as const],
    ),
    warnings: [
      ...refusals.map((line) => `The reconcile Job will refuse a topic, and the deployment will fail.\n${line}`),
      ...unapproved.filter(({ isRefused }) => !isRefused).map(formatUnapprovedLoss),
    ],
  };
}
