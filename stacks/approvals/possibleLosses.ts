/** Recognises the lines that the reconcile Job could report for a stack, whatever Kafka contains. */
import { enabledComponentTopics } from "../../components/enabled.ts";
import type { Settings } from "../../components/settings.ts";
import {
  configsThatKeepMore,
  describeDeletion,
  describeRecreation,
  findDefaultLosses,
  findTopicConfigLosses,
  INHERITED_CONFIGS,
  subjectOfLoss,
  topicOfLoss,
  UNDECLARED_TOPICS,
  withoutCurrentValue,
} from "../../components/topics/losses.ts";
import { effectiveTopicConfig } from "../state/recordLoss.ts";

export function possibleLossMatcher(settings: Settings): (line: string) => boolean {
  const topics = new Map(
    [...settings.topics.items, ...enabledComponentTopics(settings)].map((topic) => [topic.name, topic]),
  );
  const lossesOf = (name: string): string[] => {
    const topic = topics.get(name);
    if (topic === undefined && name !== UNDECLARED_TOPICS) return [];
    if (topic?.state === "absent") return [describeDeletion(true)];
    const config = effectiveTopicConfig(settings, topic?.config);
    const findLosses = topic ? findTopicConfigLosses : findDefaultLosses;
    return [
      ...(topic?.recreate ? [describeRecreation(undefined, topic.partitions)] : []),
      ...configsThatKeepMore(config).flatMap((before) => findLosses(before, config).map(({ text }) => text)),
    ];
  };
  return (line) => {
    const name = topicOfLoss(line);
    const topic = topics.get(name);
    // The new value of an inherited limit is the brokers' real default, which somebody may have changed by hand.
    const isInherited = (key: string): boolean =>
      topic?.state === "present" && !(key in topic.config) && subjectOfLoss(line) === `${name}: ${key}`;
    if (Object.keys(INHERITED_CONFIGS).some(isInherited)) return true;
    return lossesOf(name).some((text) => withoutCurrentValue(`${name}: ${text}`) === withoutCurrentValue(line));
  };
}
