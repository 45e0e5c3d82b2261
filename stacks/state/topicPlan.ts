/** Describes the changes to topics in plain words, because they are too hard to read from the diff of a ConfigMap. */

import type { Settings } from "../../components/settings.ts";
import {
  describeDeletion,
  describeRecreation,
  findTopicConfigLosses,
  type TopicConfigLoss,
} from "../../components/topics/losses.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import { pluralize } from "../../kafka/values/messageText.ts";
import { redactPropertyValue } from "../../kafka/values/redaction.ts";
import { formatDuration } from "../../kafka/values/units.ts";
import type { AppliedSettings } from "./appliedSettings.ts";
import { effectiveTopicConfig } from "./recordLoss.ts";

/** Harmless changes beyond this number are only counted. Changes that delete records are always listed. */
const MAX_LINES = 40;

const formatConfigValue = (key: string, value: string | undefined): string => {
  if (value === undefined) return "default";
  return key.endsWith(".ms") && /^-?\d+$/.test(value) ? formatDuration(Number(value)) : redactPropertyValue(key, value);
};

interface TopicChange {
  /** The previous entry, or undefined if the topic had none. The topic may still exist in Kafka. */
  readonly before: TopicSpec | undefined;
  readonly after: TopicSpec;
  /** Why the topic is deleted or recreated, if it is. */
  readonly deletion: string | undefined;
  readonly losses: readonly TopicConfigLoss[];
}

/**
 * Describes how a topic is deleted or recreated, or returns undefined if it is neither. This can also affect a topic
 * that the previous settings don't list, because the Job that applies topic changes acts on what it finds in Kafka.
 */
function findDeletion(before: TopicSpec | undefined, after: TopicSpec): string | undefined {
  if (before?.state === "absent") return undefined;
  if (after.state === "absent") return describeDeletion(before !== undefined);
  if (!after.recreate) return undefined;
  if (before && after.partitions < before.partitions) return describeRecreation(before.partitions, after.partitions);
  if (before?.recreate) return undefined;
  return describeRecreation(undefined, after.partitions);
}

function topicChanges(previous: AppliedSettings | undefined, next: Settings): TopicChange[] {
  const old = new Map(previous?.topics.items.map((topic) => [topic.name, topic]));
  return next.topics.items.map((after) => {
    const before = old.get(after.name);
    const losses =
      previous && before?.state === "present" && after.state === "present"
        ? findTopicConfigLosses(effectiveTopicConfig(previous, before.config), effectiveTopicConfig(next, after.config))
        : [];
    return { before, after, deletion: findDeletion(before, after), losses };
  });
}

const lossLines = (changes: readonly TopicChange[]): string[] => [
  ...changes.flatMap(({ after, deletion }) => (deletion === undefined ? [] : [`${after.name}: ${deletion}`])),
  ...changes.flatMap(({ after, losses }) => losses.map((loss) => `${after.name}: ${loss.text}`)),
];

/**
 * Returns a line for each way in which a declared topic loses records, with deletions first.
 * @param previous undefined if Kafka may have topics, but the settings that created them are unknown
 */
export const findTopicLosses = (previous: AppliedSettings | undefined, next: Settings): string[] =>
  lossLines(topicChanges(previous, next));

/** Returns the changes to an existing topic that {@link lossLines} does not report. */
function harmlessChanges({ before, after, losses }: TopicChange): string[] {
  if (before?.state !== "present" || after.state !== "present") return [];
  const keys = [...new Set([...Object.keys(before.config), ...Object.keys(after.config)])].sort();
  const [old, count] = [before.partitions, after.partitions];
  return [
    ...(count > old
      ? [`${old} → ${count} partitions, so new records with the same key may go to another partition`]
      : []),
    ...(count < old && !after.recreate ? [`${old} → ${count} partitions, which fails without recreate`] : []),
    ...(before.replicationFactor === after.replicationFactor
      ? []
      : [`replication factor ${before.replicationFactor} → ${after.replicationFactor}`]),
    ...keys
      .filter((key) => before.config[key] !== after.config[key] && !losses.some((loss) => loss.key === key))
      .map(
        (key) => `${key} ${formatConfigValue(key, before.config[key])} → ${formatConfigValue(key, after.config[key])}`,
      ),
  ];
}

/**
 * Lists all losses of records, then the other topic changes, then the new topics. The list is empty if no topic
 * changes.
 */
export function formatTopicPlan(previous: AppliedSettings, next: Settings): string[] {
  const changes = topicChanges(previous, next);
  const changed = changes.flatMap((change) => {
    const harmless = harmlessChanges(change);
    return harmless.length === 0 ? [] : [`${change.after.name}: ${harmless.join("; ")}`];
  });
  const created = changes
    .filter(({ before, after }) => before?.state !== "present" && after.state === "present")
    .map(
      ({ after }) =>
        `${after.name}: new, ${pluralize(after.partitions, "partition")}, replication factor ${after.replicationFactor}`,
    );
  return [...lossLines(changes), ...truncateLines(changed, created)];
}

function truncateLines(changed: readonly string[], created: readonly string[]): readonly string[] {
  const lines = [...changed, ...created];
  const rest = lines.length - MAX_LINES;
  if (rest <= 1) return lines;
  const restNew = Math.min(rest, created.length);
  const kinds = [
    ...(rest > restNew ? [`${rest - restNew} changed without a loss of records`] : []),
    ...(restNew > 0 ? [`${restNew} new`] : []),
  ];
  return [...lines.slice(0, MAX_LINES), `and ${rest} more: ${kinds.join(", ")}`];
}
