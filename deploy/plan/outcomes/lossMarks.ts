/** Reads from Kafka whether the planned losses of records have happened. */
import { NO_TOPIC_ID } from "../../../components/topics/approvals.ts";
import { readBrokerDefaults } from "../../../components/topics/job/brokerDefaults.ts";
import { readActualTopics } from "../../../components/topics/job/observe.ts";
import type { ActualTopic } from "../../../components/topics/job/plan.ts";
import {
  findDefaultLosses,
  findTopicConfigLosses,
  subjectOfLoss,
  type TopicConfigLoss,
  topicOfLoss,
  UNDECLARED_TOPICS,
} from "../../../components/topics/losses.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import type { Loss } from "../../../stacks/plan/types.ts";
import type { AppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { effectiveTopicConfig } from "../../../stacks/state/recordLoss.ts";
import type { Mark } from "./types.ts";

/** Returns whether the topic of the plan is gone, or undefined if Kafka does not show that. */
function isTopicGone({ topicId }: Loss, wanted: TopicSpec, actual: ActualTopic | undefined): boolean | undefined {
  if (topicId === NO_TOPIC_ID) return false;
  if (actual === undefined) return true;
  if (topicId !== undefined && actual.topicId !== undefined) return actual.topicId !== topicId;
  if (wanted.state === "absent" || actual.partitions > wanted.partitions) return false;
  // Without an id, a recreated topic looks like a topic that never had more partitions.
  return undefined;
}

/**
 * A limit deletes nothing until the topic has the cleanup policy that it belongs to, so a policy that is still to be
 * changed leaves the loss of a limit open.
 * @param remaining the losses that the change from Kafka's values to the planned values would still cause
 */
function isConfigApplied({ line }: Loss, remaining: readonly TopicConfigLoss[]): boolean | undefined {
  if (remaining.some(({ text }) => subjectOfLoss(`${topicOfLoss(line)}: ${text}`) === subjectOfLoss(line)))
    return false;
  return remaining.some(({ key }) => key === "cleanup.policy") ? undefined : true;
}

/** A loss whose outcome Kafka does not show is left out. */
export async function readLossMarks(
  cluster: KafkaClusterClient,
  losses: readonly Loss[],
  planned: AppliedSettings,
): Promise<Map<Loss, Mark>> {
  if (losses.length === 0) return new Map();
  const declared = new Map(planned.topics.items.map((topic) => [topic.name, topic]));
  const names = new Set(losses.map(({ line }) => topicOfLoss(line)).filter((name) => declared.has(name)));
  const { brokers, topics } = await readActualTopics(cluster, names, []);
  const [broker] = brokers;
  if (broker === undefined) throw new Error("Kafka lists no broker.");
  const defaults = await readBrokerDefaults(cluster, { broker });
  const hasHappened = (loss: Loss): boolean | undefined => {
    const name = topicOfLoss(loss.line);
    if (name === UNDECLARED_TOPICS)
      return isConfigApplied(loss, findDefaultLosses(defaults, effectiveTopicConfig(planned)));
    const [wanted, actual] = [declared.get(name), topics.get(name)];
    if (wanted === undefined) return undefined;
    if ([`${name}: deleted`, `${name}: recreated`].includes(subjectOfLoss(loss.line)))
      return isTopicGone(loss, wanted, actual);
    if (actual === undefined) return undefined;
    const config = { ...defaults, ...actual.inherited, ...actual.config };
    return isConfigApplied(loss, findTopicConfigLosses(config, effectiveTopicConfig(planned, wanted.config)));
  };
  return new Map(
    losses.flatMap((loss): [Loss, Mark][] => {
      const isDone = hasHappened(loss);
      return isDone === undefined ? [] : [[loss, { outcome: isDone ? "done" : "not done" }]];
    }),
  );
}
