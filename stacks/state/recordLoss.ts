/** Finds the setting changes that make brokers delete records which they currently keep. */
import { brokerProperties } from "../../components/brokers/config/serverProperties.ts";
import { memoize } from "../../components/shared/memoize.ts";
import {
  findDefaultLosses,
  retentionDefaults,
  type TopicConfig,
  UNDECLARED_TOPICS,
} from "../../components/topics/losses.ts";
import { formatDuration } from "../../kafka/values/units.ts";
import type { AppliedSettings } from "./appliedSettings.ts";

const brokerPropertyMap = memoize(
  (settings: AppliedSettings): ReadonlyMap<string, string> =>
    new Map(brokerProperties(settings).flatMap(({ entries }) => entries)),
);

/** Returns a topic's configs together with the configs that it inherits from the brokers. */
export function effectiveTopicConfig(settings: AppliedSettings, topicConfig: TopicConfig = {}): TopicConfig {
  return { ...retentionDefaults(brokerPropertyMap(settings)), ...topicConfig };
}

const OFFSETS_RETENTION = "offsets.retention.minutes";

/** Returns how long the brokers keep the offsets of an inactive consumer group. */
export const offsetRetentionMs = (settings: AppliedSettings): number =>
  Number(brokerPropertyMap(settings).get(OFFSETS_RETENTION)) * 60_000;

/** Lists the records that a change of the brokers' defaults deletes in every undeclared topic, whoever created it. */
export const findBrokerDefaultLosses = (previous: AppliedSettings, next: AppliedSettings): string[] =>
  findDefaultLosses(effectiveTopicConfig(previous), effectiveTopicConfig(next)).map(
    ({ text }) => `${UNDECLARED_TOPICS}: ${text}`,
  );

export function findOffsetLosses(previous: AppliedSettings, next: AppliedSettings): string[] {
  const [before, after] = [offsetRetentionMs(previous), offsetRetentionMs(next)];
  if (!(after < before)) return [];
  const change = `${OFFSETS_RETENTION} ${formatDuration(before)} → ${formatDuration(after)}`;
  return [`consumer groups: ${change}: groups that were inactive for longer lose their offsets`];
}
