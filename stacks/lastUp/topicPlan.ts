/** What a change does to topics, in plain words, because nobody can read that from the diff of a ConfigMap. */

import type { Settings } from "../../components/settings.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import { shownText } from "../../kafka/values/plainSecrets.ts";
import { humanDuration } from "../../kafka/values/units.ts";
import type { AppliedSettings } from "./appliedSettings.ts";
import { type ConfigLoss, configLosses, effectiveConfig } from "./recordLoss.ts";

/** Harmless changes beyond this number are only counted. Changes that delete records are always listed. */
const MOST_LINES = 40;

const text = (key: string, value: string | undefined): string => {
  if (value === undefined) return "the brokers' own";
  return key.endsWith(".ms") && /^-?\d+$/.test(value) ? humanDuration(Number(value)) : shownText(key, value);
};

interface TopicChange {
  /** Undefined if the topic has no entry in the previous settings. It may exist in Kafka all the same. */
  readonly before: TopicSpec | undefined;
  readonly after: TopicSpec;
  /** Why the topic is deleted or recreated, if it is. */
  readonly deletion: string | undefined;
  readonly losses: readonly ConfigLoss[];
}

/** The reconcile Job acts on the topics that it finds in Kafka, so a topic that the previous settings don't list may be hit too. */
function deletionOf(before: TopicSpec | undefined, after: TopicSpec): string | undefined {
  if (before?.state === "absent") return undefined;
  if (after.state === "absent") return `deleted${before ? "" : " if it exists"}, with all its records`;
  if (!after.recreate) return undefined;
  if (before && after.partitions < before.partitions)
    return `recreated with ${after.partitions} instead of ${before.partitions} partitions; all its records are deleted`;
  if (before?.recreate) return undefined;
  return `recreated if it has more than ${after.partitions} partitions in Kafka; all its records are then deleted`;
}

function topicChanges(previous: AppliedSettings | undefined, next: Settings): TopicChange[] {
  const old = new Map(previous?.topics.items.map((topic) => [topic.name, topic]));
  return next.topics.items.map((after) => {
    const before = old.get(after.name);
    const losses =
      previous && before?.state === "present" && after.state === "present"
        ? configLosses(effectiveConfig(previous, before.config), effectiveConfig(next, after.config))
        : [];
    return { before, after, deletion: deletionOf(before, after), losses };
  });
}

const lossLines = (changes: readonly TopicChange[]): string[] => [
  ...changes.flatMap(({ after, deletion }) => (deletion === undefined ? [] : [`${after.name}: ${deletion}`])),
  ...changes.flatMap(({ after, losses }) => losses.map((loss) => `${after.name}: ${loss.text}`)),
];

/**
 * A line for each way in which a declared topic loses records, deletions first.
 * @param previous undefined if Kafka may have topics, but the settings that created them are unknown
 */
export const topicLosses = (previous: AppliedSettings | undefined, next: Settings): string[] =>
  lossLines(topicChanges(previous, next));

/** The changes of an existing topic that {@link lossLines} does not report. */
function harmlessChanges({ before, after, losses }: TopicChange): string[] {
  if (before?.state !== "present" || after.state !== "present") return [];
  const keys = [...new Set([...Object.keys(before.config), ...Object.keys(after.config)])].sort();
  const [old, count] = [before.partitions, after.partitions];
  return [
    ...(count > old ? [`${old} → ${count} partitions: records of a key go to another one from then on`] : []),
    ...(count < old && !after.recreate ? [`${old} → ${count} partitions, which fails without recreate`] : []),
    ...(before.replicationFactor === after.replicationFactor
      ? []
      : [`replication factor ${before.replicationFactor} → ${after.replicationFactor}`]),
    ...keys
      .filter((key) => before.config[key] !== after.config[key] && !losses.some((loss) => loss.key === key))
      .map((key) => `${key} ${text(key, before.config[key])} → ${text(key, after.config[key])}`),
  ];
}

/** All losses of records, then the topics that change otherwise, then the new topics. Empty if no topic changes. */
export function topicLines(previous: AppliedSettings, next: Settings): string[] {
  const changes = topicChanges(previous, next);
  const changed = changes.flatMap((change) => {
    const harmless = harmlessChanges(change);
    return harmless.length === 0 ? [] : [`${change.after.name}: ${harmless.join("; ")}`];
  });
  const created = changes
    .filter(({ before, after }) => before?.state !== "present" && after.state === "present")
    .map(
      ({ after }) =>
        `${after.name}: new, ${after.partitions} partitions, replication factor ${after.replicationFactor}`,
    );
  return [...lossLines(changes), ...shortened(changed, created)];
}

function shortened(changed: readonly string[], created: readonly string[]): readonly string[] {
  const lines = [...changed, ...created];
  const rest = lines.length - MOST_LINES;
  if (rest <= 1) return lines;
  const restNew = Math.min(rest, created.length);
  const kinds = [
    ...(rest > restNew ? [`${rest - restNew} changed without a loss of records`] : []),
    ...(restNew > 0 ? [`${restNew} new`] : []),
  ];
  return [...lines.slice(0, MOST_LINES), `and ${rest} more: ${kinds.join(", ")}`];
}
