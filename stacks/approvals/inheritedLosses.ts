/**
 * Lists the declared topics that lose records when a default of the brokers is lowered from a value that somebody has set
 * by hand. A comparison of the settings cannot find these losses, because it does not know that value.
 */
import type { Settings } from "../../components/settings.ts";
import { activeLimitKeys, subjectOfLoss, UNDECLARED_TOPICS } from "../../components/topics/losses.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import { restoreWithLeftOut } from "../state/history.ts";
import type { PreviousUpdate } from "../state/read.ts";

const inheritedLimitKeys = ({ state, config }: TopicSpec): string[] =>
  state === "present" ? activeLimitKeys(config).filter((key) => !(key in config)) : [];

/** Repeats each line about a default for every topic that inherits this default before and after the change. */
export function findInheritedLosses(previous: PreviousUpdate, next: Settings, lines: readonly string[]): string[] {
  const defaultLines = lines.filter((line) => line.startsWith(`${UNDECLARED_TOPICS}: `));
  if (previous.applied === undefined || defaultLines.length === 0) return [];
  const applied = restoreWithLeftOut(previous.applied, previous, next);
  const earlierTopics = applied instanceof Error ? next.topics.items : applied.topics.items;
  const inheritedBefore = new Map(earlierTopics.map((topic) => [topic.name, inheritedLimitKeys(topic)]));
  return next.topics.items.flatMap((topic) => {
    const keys = inheritedLimitKeys(topic).filter((key) => inheritedBefore.get(topic.name)?.includes(key));
    return defaultLines
      .filter((line) => keys.some((key) => subjectOfLoss(line) === `${UNDECLARED_TOPICS}: ${key}`))
      .map((line) => topic.name + line.slice(UNDECLARED_TOPICS.length));
  });
}
