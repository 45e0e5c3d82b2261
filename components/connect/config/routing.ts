/** Works out the topics to which the transforms of a source connector send a record. */

import { matchesWholeName, replaceFirst, splitList, type TopicMatch } from "./javaPatterns.ts";

type Config = Readonly<Record<string, string>>;

/** Returns the new topics of a record. The list is empty if they are unknown. */
type Router = (topic: TopicMatch, setting: (key: string) => string | undefined) => TopicMatch[];

/** A pattern that matches a prefix with one of these endings is assumed to be meant for all topics with that prefix. */
const SAMPLE_ENDINGS = ["x", "0", "x.x"];

function matchesTopic(pattern: string, { name, isPrefix }: TopicMatch): boolean | undefined {
  const results = (isPrefix ? SAMPLE_ENDINGS : [""]).map((ending) => matchesWholeName(pattern, name + ending));
  return results.includes(undefined) ? undefined : results.includes(true);
}

const regexRouter =
  (patternKey: string, replacementKey: string): Router =>
  (topic, setting) => {
    const [pattern = "", replacement = ""] = [setting(patternKey), setting(replacementKey)];
    const matches = matchesTopic(pattern, topic);
    if (matches === undefined) return [];
    if (!matches) return [topic];
    return topic.isPrefix
      ? templateStart(replacement)
      : [{ name: replaceFirst(topic.name, pattern, replacement), isPrefix: false }];
  };

/** Returns the start of a template, up to the first part that depends on the record. */
function templateStart(template: string): TopicMatch[] {
  const [name = ""] = template.split("$");
  return [{ name, isPrefix: name !== template }];
}

const OUTBOX_ROUTER = /\.outbox\.(?:Mongo)?EventRouter$/;

/** The first row whose pattern matches the class applies. Other transforms keep the topic. */
const ROUTERS: readonly (readonly [className: RegExp, route: Router])[] = [
  [/^(?:org\.apache\.kafka\.connect\.transforms\.)?RegexRouter$/, regexRouter("regex", "replacement")],
  [/\.(?:ByLogicalTable|ToLogicalTopic)Router$/, regexRouter("topic.regex", "topic.replacement")],
  [OUTBOX_ROUTER, (_, setting) => templateStart(setting("route.topic.replacement") ?? "outbox.event.${routedByValue}")],
  [
    /^(?:org\.apache\.kafka\.connect\.transforms\.)?TimestampRouter$/,
    ({ name, isPrefix }, setting) =>
      templateStart(
        (setting("topic.format") ?? "${topic}-${timestamp}").replaceAll("${topic}", isPrefix ? `${name}$` : name),
      ),
  ],
  [/^(?:org\.apache\.kafka\.connect\.transforms\.)?Filter$/, () => []],
  [/Router$|Topic[^.]*$/, () => []],
];

/** Returns whether a transform applies to the records of a topic, or undefined if that depends on more than its name. */
function appliesTo(topic: TopicMatch, alias: string, config: Config): boolean | undefined {
  const predicate = config[`transforms.${alias}.predicate`]?.trim();
  if (predicate === undefined) return true;
  const isByName = config[`predicates.${predicate}.type`]?.trim().endsWith("TopicNameMatches") === true;
  const pattern = config[`predicates.${predicate}.pattern`] ?? "";
  const matches = isByName ? matchesTopic(pattern, topic) : undefined;
  return matches === undefined
    ? undefined
    : matches !== /^\s*true\s*$/i.test(config[`transforms.${alias}.negate`] ?? "");
}

/**
 * Returns the topics in which the records for a topic can end up. Topics that cannot be derived are left out.
 * @param isTable false for Debezium's heartbeats and similar records, which its outbox router leaves alone
 */
export function routeTopic(start: TopicMatch, config: Config, isTable = true): TopicMatch[] {
  return splitList(config["transforms"]).reduce(
    (topics, alias) => {
      const setting = (key: string) => config[`transforms.${alias}.${key}`]?.trim();
      const className = setting("type") ?? "";
      const [, route] = ROUTERS.find(([pattern]) => pattern.test(className)) ?? [];
      if (route === undefined || (!isTable && OUTBOX_ROUTER.test(className))) return topics;
      const routed = topics.flatMap((topic) => {
        const applies = appliesTo(topic, alias, config);
        if (applies === undefined) return [topic, ...route(topic, setting)];
        return applies ? route(topic, setting) : [topic];
      });
      return [...new Map(routed.map((topic) => [`${topic.isPrefix} ${topic.name}`, topic])).values()];
    },
    [start],
  );
}
