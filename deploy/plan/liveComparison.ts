/** Reads Kafka during a preview, to find what the settings alone do not show. It uses the reconcile Job's planner. */

import { clusterWideBrokerConfig } from "../../components/brokers/config/serverProperties.ts";
import { formatSettingPath } from "../../components/shared/settings/path.ts";
import { findBrokerConfigChanges } from "../../components/topics/job/applyBrokerConfig.ts";
import { pinApprovals, planApprovedChanges } from "../../components/topics/job/approvedPlan.ts";
import { formatKafkaValue, formatLossRemedy, formatUnapprovedLoss } from "../../components/topics/job/differences.ts";
import { readActualTopics } from "../../components/topics/job/observe.ts";
import type { UnapprovedLoss } from "../../components/topics/job/unapproved.ts";
import { subjectOfLoss, topicOfLoss, UNDECLARED_TOPICS } from "../../components/topics/losses.ts";
import { readClusterState } from "../../kafka/admin/clusterState.ts";
import { findTopicsWithFewReplicas } from "../../kafka/admin/fewReplicas.ts";
import { describeRestartDowntime } from "../../kafka/admin/restartDowntime.ts";
import { listBrokers } from "../../kafka/brokers/brokers.ts";
import type { KafkaClusterClient } from "../../kafka/client/connection.ts";
import { teamProblemRelocator } from "../../stacks/settings/teams/problemLocation.ts";
import type { AppliedSettings } from "../../stacks/state/appliedSettings.ts";
import { effectiveTopicConfig } from "../../stacks/state/recordLoss.ts";
import { REPLICATION_CHANGED_RULE_ID } from "../../stacks/state/rules/topicReplication.ts";
import { COMPACTION_ENDED_RULE_ID } from "../../stacks/state/rules/topicRetention.ts";
import type { RefusedProblem } from "../engine/errors.ts";

export interface LiveComparison {
  /** The losses that the change causes in Kafka, where the comparison of the settings lists another value or nothing. */
  readonly corrections: readonly string[];
  /** The id of each topic that the plan deletes or recreates. */
  readonly topicIds: ReadonlyMap<string, string>;
  /** The differences for which the reconcile Job would fail. */
  readonly refusals: readonly RefusedProblem[];
  /** The differences that the reconcile Job will leave alone. */
  readonly warnings: readonly string[];
}

export interface PlanToCompare {
  /** The applied settings, and those of interrupted deployments. */
  readonly earlier: readonly AppliedSettings[];
  readonly planned: AppliedSettings;
  /** The losses that the plan lists so far. */
  readonly listed: readonly string[];
  /** False if the plan is deployed with exactly these losses. */
  readonly mayCorrect: boolean;
}

const TOPIC_REFUSED_RULE_ID = "topic-differs";

/** The alternatives in the Job's remedies that use a key which a team's file does not have. */
const STACK_ONLY_ALTERNATIVES = /set replicationFactor=\d+, or |, or set recreate .*/;

/** Turns a difference for which the reconcile Job would fail into a problem of the file that declares the topic. */
export function toRefusal(
  planned: AppliedSettings,
  { topic, ...difference }: TopicDifference,
  remedy: string,
): RefusedProblem {
  const path = topic === UNDECLARED_TOPICS ? "kafka" : formatSettingPath(["topics", "items", topic]);
  const relocate = teamProblemRelocator(planned);
  const isOfTeam = relocate({ path, remedy }).path !== path;
  const ownRemedy = isOfTeam ? remedy.replace(STACK_ONLY_ALTERNATIVES, "") : remedy;
  return relocate({
    rule: TOPIC_REFUSED_RULE_ID,
    message: `The reconcile Job would refuse ${topic === UNDECLARED_TOPICS ? "a default of the brokers" : `topic ${topic}`}, so the deployment would fail.`,
    path,
    found: `${difference.key} ${formatKafkaValue(difference.key, difference.found)} in Kafka`,
    expected: `${formatKafkaValue(difference.key, difference.wanted)}, as the stack file specifies`,
    // The Job does not know where a topic is declared, so its remedies have only the last key of a setting.
    remedy: ownRemedy.replace(/\bset (?=\w+=)/, () => `set ${path}.`),
  });
}

interface TopicDifference {
  readonly topic: string;
  readonly key: string;
  readonly found: string | number;
  readonly wanted: string | number;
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
 */
export async function compareWithKafka(
  cluster: KafkaClusterClient,
  { earlier, planned, listed, mayCorrect }: PlanToCompare,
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
  const corrections = (mayCorrect ? first.unapproved : [])
    .filter(
      (found) => subjects.has(subjectOfLoss(found.loss)) || before.some((lookUp) => lookUp(found) !== after(found)),
    )
    .map(({ loss }) => loss);
  const lines = [...listed, ...corrections];
  const { plan, unapproved } = corrections.length === 0 ? first : await planWith(lines);
  const deletions = lines.filter((line) => /: (?:deleted|recreated)$/.test(subjectOfLoss(line)));
  const pinned = pinApprovals(toApprovals(deletions), observed);
  return {
    corrections,
    topicIds: new Map(
      pinned.flatMap(({ loss, topicId }) => (topicId === undefined ? [] : [[topicOfLoss(loss), topicId]])),
    ),
    refusals: [
      ...plan.actions.flatMap((action) =>
        action.kind === "refuse" ? toRefusal(planned, { ...action, key: action.field }, action.reason) : [],
      ),
      ...unapproved.flatMap((loss) => (loss.isRefused ? toRefusal(planned, loss, formatLossRemedy(loss)) : [])),
    ],
    warnings: unapproved.filter(({ isRefused }) => !isRefused).map(formatUnapprovedLoss),
  };
}

/**
 * Returns warnings about the topics that lose writes during the restart. It never fails, because the restart Job lists
 * them too.
 * @param statefulSets the StatefulSets whose brokers restart
 */
export async function describeInterruptedTopics(
  cluster: KafkaClusterClient,
  planned: AppliedSettings,
  statefulSets: readonly string[],
): Promise<string[]> {
  const brokers = listBrokers(planned);
  const ids = brokers.filter(({ pool }) => statefulSets.includes(pool.statefulSet)).map(({ id }) => id);
  // The plan already says that a single broker restarts with downtime.
  if (ids.length === 0 || brokers.length === 1) return [];
  try {
    const { partitions } = await readClusterState(cluster);
    return describeRestartDowntime(await findTopicsWithFewReplicas(cluster, partitions, ids));
  } catch {
    return [];
  }
}
