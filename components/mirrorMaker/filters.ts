/**
 * Lists the topics and groups that are never replicated, because they belong to one cluster and are useless or harmful
 * on another.
 */

export interface TopicExclusion {
  readonly pattern: string;
  /** The owner of the topics or the reason for the exclusion, as shown in messages. */
  readonly whose: string;
  /**
   * Who would miss the records on the target: nobody, a tool that may have its own way to migrate, or any application.
   */
  readonly missed: "by nobody" | "by a tool" | "by applications";
}

const clusterLocalTopic = (pattern: string, whose: string): TopicExclusion => ({ pattern, whose, missed: "by nobody" });
const toolTopic = (pattern: string, whose: string): TopicExclusion => ({ pattern, whose, missed: "by a tool" });
const applicationTopic = (pattern: string, whose: string): TopicExclusion => ({
  pattern,
  whose,
  missed: "by applications",
});

/**
 * State topics are excluded, because Connect workers would run the other cluster's connectors and ksqlDB would run its
 * statements.
 */
const TOPIC_EXCLUSIONS: readonly TopicExclusion[] = [
  clusterLocalTopic("mm2.*\\.internal", "MirrorMaker's own"),
  clusterLocalTopic(".*\\.checkpoints\\.internal", "MirrorMaker's own"),
  clusterLocalTopic("heartbeats", "MirrorMaker's own"),
  applicationTopic(".*\\.replica", "excluded by Kafka because of its suffix"),
  clusterLocalTopic("__.*", "internal to Kafka or one of its tools"),
  toolTopic("_schemas", "a schema registry's topic"),
  toolTopic("kafkasql-.*", "a schema registry's topic"),
  toolTopic("registry-events", "a schema registry's topic"),
  clusterLocalTopic("_kafka-platform.*", "the platform's own"),
  toolTopic(
    "(kafka-connect|kafka-mirror-maker|connect|connect-cluster|mirrormaker2-cluster)-(configs|offsets|status)",
    "a state topic of Connect's workers",
  ),
  toolTopic("kafka-connect-(iceberg|schema-history)\\..*", "a connector's state topic"),
  toolTopic("_confluent-ksql-.*", "a topic with ksqlDB's statements or state"),
];
/** MirrorMaker skips these names regardless of its settings. */
const DOT_PREFIX_EXCLUSION = applicationTopic("\\..*", "excluded by Kafka because it begins with a dot");
const INTERNAL_SUFFIX_EXCLUSION = applicationTopic(".*[.-]internal", "excluded by Kafka 3.9 because of its suffix");
/**
 * This pattern is added to `topics.exclude` if the workers skip such names anyway, so that the connector config lists
 * every exclusion.
 */
export const INTERNAL_TOPIC_SUFFIX_PATTERN = INTERNAL_SUFFIX_EXCLUSION.pattern;

export const EXCLUDED_TOPIC_PATTERNS = TOPIC_EXCLUSIONS.map(({ pattern }) => pattern);

/**
 * The prefixes of groups that are excluded unless the stack selects them. They are Kafka's default list and ksqlDB's
 * queries, whose state is not replicated. The `connect-` groups belong to sink connectors.
 */
const EXCLUDED_GROUP_PREFIXES = ["console-consumer-", "connect-", "__", "_confluent-ksql-"];

/**
 * Returns the patterns of the consumer groups that are not replicated.
 * @param included the patterns of the groups to replicate. A pattern that starts with an excluded prefix lifts that
 * exclusion.
 */
export const excludedGroupPatterns = (included: readonly string[]): string[] =>
  EXCLUDED_GROUP_PREFIXES.filter((prefix) => !included.some((pattern) => pattern.startsWith(prefix))).map(
    (prefix) => `${prefix}.*`,
  );

/**
 * Returns a pattern that matches only this name. Commas are escaped too, because Kafka splits pattern lists at commas.
 */
export const toLiteralPattern = (name: string): string =>
  name.replace(/[^\w-]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`);

/**
 * Whether a pattern matches the whole name. Returns false for a pattern that JavaScript cannot parse, even if Java can.
 */
export function matchesWholeName(pattern: string, name: string): boolean {
  try {
    // The pattern is parsed alone first, because the group around it would balance the parentheses of `a)|(b`.
    return new RegExp(`^(?:${new RegExp(pattern).source})$`).test(name);
  } catch {
    return false;
  }
}

/** Returns the exclusion that keeps a topic from being replicated, or undefined if there is none. */
export function findTopicExclusion(
  topic: string,
  version: { readonly mirrorsInternalNames: boolean },
): TopicExclusion | undefined {
  const all = version.mirrorsInternalNames
    ? [...TOPIC_EXCLUSIONS, DOT_PREFIX_EXCLUSION]
    : [...TOPIC_EXCLUSIONS, DOT_PREFIX_EXCLUSION, INTERNAL_SUFFIX_EXCLUSION];
  return all.find(({ pattern }) => matchesWholeName(pattern, topic));
}

export interface MirrorTopicNaming {
  /** The aliases of the source and target clusters. */
  readonly from: string;
  readonly to: string;
  readonly keepsNames: boolean;
}

/**
 * Returns the name that MirrorMaker's replication policies give a topic on the target. Returns undefined if the topic
 * is skipped because its name suggests that it came from the target. Even the identity policy renames topics that may
 * be heartbeats.
 */
export function mirroredTopicName(topic: string, { from, to, keepsNames }: MirrorTopicNaming): string | undefined {
  if (keepsNames && !topic.endsWith("heartbeats")) return topic;
  return topic.split(".").slice(0, -1).includes(to) ? undefined : `${from}.${topic}`;
}
