/** What a change does to topics, in the words that people have for them: the diff of a ConfigMap says it to nobody. */

import type { Settings, TopicSettings } from "../../components/settings.ts";
import { shownText } from "../../kafka/values/plainSecrets.ts";
import { humanDuration } from "../../kafka/values/units.ts";
import type { AppliedSettings } from "./appliedSettings.ts";

/** A plan is read by people: of a change that reaches more, the rest is counted. */
const MOST_LINES = 40;

const text = (key: string, value: string | undefined): string => {
  if (value === undefined) return "the brokers' own";
  return key.endsWith(".ms") && /^-?\d+$/.test(value) ? humanDuration(Number(value)) : shownText(key, value);
};

function changesOf(before: TopicSettings, after: TopicSettings): string[] {
  const keys = [...new Set([...Object.keys(before.config), ...Object.keys(after.config)])].sort();
  const [old, count] = [before.partitions, after.partitions];
  return [
    ...(count > old ? [`${old} → ${count} partitions: records of a key go to another one from then on`] : []),
    ...(count < old ? [`recreated with ${count} instead of ${old} partitions; all its records are deleted`] : []),
    ...(before.replicationFactor === after.replicationFactor
      ? []
      : [`replication factor ${before.replicationFactor} → ${after.replicationFactor}`]),
    ...keys.flatMap((key) => {
      const [from, to] = [before.config[key], after.config[key]];
      return from === to ? [] : [`${key} ${text(key, from)} → ${text(key, to)}`];
    }),
  ];
}

/** A line a topic that changes; none where none does. */
export function topicLines(previous: AppliedSettings, next: Settings): string[] {
  const old = new Map(previous.topics.items.map((topic) => [topic.name, topic]));
  const lines = next.topics.items.flatMap((after) => {
    const before = old.get(after.name);
    const was = before?.state === "present" ? before : undefined;
    if (after.state === "absent") return was ? [`${after.name}: deleted, with all its records`] : [];
    if (!was)
      return [`${after.name}: new, ${after.partitions} partitions, replication factor ${after.replicationFactor}`];
    const changes = changesOf(was, after);
    return changes.length === 0 ? [] : [`${after.name}: ${changes.join("; ")}`];
  });
  const rest = lines.length - MOST_LINES;
  return rest <= 1 ? lines : [...lines.slice(0, MOST_LINES), `and ${rest} more`];
}
