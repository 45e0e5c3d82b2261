/** The change rule for replication factors, whose change copies or deletes replicas. */

import { effectiveReplication } from "../../../components/brokers/config/serverProperties.ts";
import { topicSettingPath } from "../../../components/rule.ts";
import type { Settings, TopicSettings } from "../../../components/settings.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { countBrokers } from "../../../kafka/brokers/ids.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import {
  ALWAYS_ERROR,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  keepAppliedValueRemedy,
  remainingTopics,
} from "./rule.ts";

/**
 * The id of the rule that refuses a new replication factor. Overriding it makes the deployment reassign the replicas.
 */
export const REPLICATION_CHANGED_RULE_ID = "replication-factor-changed";

const formatPartitionCount = (topics: readonly { readonly after: TopicSettings }[]): string => {
  const sum = topics.reduce((all, { after }) => all + after.partitions, 0);
  return `${sum} partition${sum === 1 ? "" : "s"}`;
};
const REASSIGNMENT_HINT = "or override this rule to reassign the replicas, throttled by kafka.rebalance";
const NUMBER_WORDS: Readonly<Record<number, string>> = { 1: "One", 2: "Two", 3: "Three" };

/** Describes a new replication factor, for example `from 1 to 3, which copies 6 partitions`. */
const describeFactorChange = (old: number, factor: number, what: string): string =>
  `from ${old} to ${factor}, which ${factor > old ? "copies" : "deletes replicas of"} ${what}`;

/** Starts the sentence about a new default factor with its cause, because the user may only have changed the number of brokers. */
function describeFactorCause(previous: AppliedSettings, next: Settings, isRaised: boolean): string {
  const replicas = countBrokers(next);
  const verb = isRaised ? "raise" : "lower";
  const followsBrokers = ({ kafka }: AppliedSettings | Settings): boolean =>
    kafka.replicationFactor === Math.min(countBrokers({ kafka }), 3);
  if (!followsBrokers(previous) || !followsBrokers(next)) return `The change ${verb}s`;
  return `${NUMBER_WORDS[replicas] ?? replicas} ${replicas === 1 ? `broker ${verb}s` : `brokers ${verb}`}`;
}

/** Returns one finding for a change of `kafka.replicationFactor`, instead of one for each topic that inherits it. */
function defaultFactorFindings(
  previous: AppliedSettings,
  next: Settings,
  topics: ReturnType<typeof remainingTopics>,
): RuleFinding[] {
  const [old, factor] = [effectiveReplication(previous.kafka).factor, effectiveReplication(next.kafka).factor];
  if (old === factor) return [];
  const path = "kafka.replicationFactor";
  const partitionCount = topics.length === 0 ? "" : `${formatPartitionCount(topics)} and `;
  return [
    {
      message: `${describeFactorCause(previous, next, factor > old)} the replication factor ${describeFactorChange(old, factor, `${partitionCount}the internal topics`)}.`,
      path,
      found: formatNewAndAppliedValue(factor, old),
      expected: String(old),
      remedy: `set ${path}=${old}, ${REASSIGNMENT_HINT}`,
    },
  ];
}

export const REPLICATION_CHANGE_RULE: ChangeRule = {
  ...CHANGE_RULE_DEFAULTS,
  id: REPLICATION_CHANGED_RULE_ID,
  severity: ALWAYS_ERROR,
  summary:
    "To change a replication factor, you must override this rule, because the change moves data between brokers and can take a long time.",
  check: (previous, next) => {
    const topics = remainingTopics(previous, next).filter(
      ({ before, after }) => before.replicationFactor !== after.replicationFactor,
    );
    const usesDefaultFactor = ({ before, after }: (typeof topics)[number]) =>
      before.replicationFactor === previous.kafka.replicationFactor &&
      after.replicationFactor === next.kafka.replicationFactor;
    return [
      ...defaultFactorFindings(previous, next, topics.filter(usesDefaultFactor)),
      ...topics
        .filter((topic) => !usesDefaultFactor(topic))
        .map(({ before: { replicationFactor: old }, after }) => ({
          message: `The replication factor of topic ${after.name} changes ${describeFactorChange(old, after.replicationFactor, formatPartitionCount([{ after }]))}.`,
          path: topicSettingPath(after.name, "replicationFactor"),
          found: formatNewAndAppliedValue(after.replicationFactor, old),
          expected: String(old),
          remedy: `${keepAppliedValueRemedy(topicSettingPath(after.name, "replicationFactor"), old)}, ${REASSIGNMENT_HINT}`,
        })),
    ];
  },
};
