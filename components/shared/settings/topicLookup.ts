/** Finds declared topics by name, for rules that look up a topic for each of thousands of entries. */
import { memoize } from "../memoize.ts";

interface NamedTopic {
  readonly name: string;
  readonly state: string;
}

const indexByName = memoize((topics: readonly NamedTopic[]) => new Map(topics.map((topic) => [topic.name, topic])));

export const findDeclaredTopic = <Topic extends NamedTopic>(
  topics: readonly Topic[],
  name: string,
): Topic | undefined => indexByName(topics).get(name) as Topic | undefined;

export function findPresentTopic<Topic extends NamedTopic>(topics: readonly Topic[], name: string): Topic | undefined {
  const topic = findDeclaredTopic(topics, name);
  return topic?.state === "present" ? topic : undefined;
}
