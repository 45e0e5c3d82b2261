/** What copies leave where it is: topics and groups that belong to one cluster, and are of no use at another or do harm there. */

export interface LeftOut {
  readonly pattern: string;
  /** Whose they are. */
  readonly whose: string;
  /** Whose records would be missed: nobody's, those of a tool that may move by its own means, or those of any application. */
  readonly missed: "by nobody" | "by a tool" | "by applications";
}

const noOne = (pattern: string, whose: string): LeftOut => ({ pattern, whose, missed: "by nobody" });
const tool = (pattern: string, whose: string): LeftOut => ({ pattern, whose, missed: "by a tool" });
const anyone = (pattern: string, whose: string): LeftOut => ({ pattern, whose, missed: "by applications" });

/** Workers that come upon another cluster's state run its connectors, ksqlDB its statements. */
const TOPICS: readonly LeftOut[] = [
  noOne("mm2.*\\.internal", "MirrorMaker's own"),
  noOne(".*\\.checkpoints\\.internal", "MirrorMaker's own"),
  noOne("heartbeats", "MirrorMaker's own"),
  anyone(".*\\.replica", "left out by Kafka for its ending"),
  noOne("__.*", "internal to Kafka or a tool of it"),
  tool("_schemas", "a schema registry's"),
  tool("kafkasql-.*", "a schema registry's"),
  tool("registry-events", "a schema registry's"),
  noOne("_kafka-platform.*", "the platform's own"),
  tool(
    "(kafka-connect|kafka-mirror-maker|connect|connect-cluster|mirrormaker2-cluster)-(configs|offsets|status)",
    "where Connect's workers keep their state",
  ),
  tool("kafka-connect-(iceberg|schema-history)\\..*", "where a connector keeps its state"),
  tool("_confluent-ksql-.*", "where ksqlDB keeps its statements and its state"),
];
/** Names that MirrorMaker leaves out by itself, whatever its settings say. */
const HIDDEN = anyone("\\..*", "left out by Kafka for the dot that it begins with");
const INTERNAL = anyone(".*[.-]internal", "left out by Kafka 3.9 for its ending");
/** For the settings of workers that leave them out: so these say all that is not copied. */
export const INTERNAL_NAMES = INTERNAL.pattern;

export const TOPICS_LEFT_OUT = TOPICS.map(({ pattern }) => pattern);

/**
 * Beginnings of groups that are left out unless somebody asks for them: Kafka's own list, and queries of ksqlDB, whose state stays behind.
 * `connect-` are the sinks of Connect.
 */
const GROUPS = ["console-consumer-", "connect-", "__", "_confluent-ksql-"];

/** @param asked patterns of the groups that are copied: one that begins as those left out asks for them */
export const groupsLeftOut = (asked: readonly string[]): string[] =>
  GROUPS.filter((start) => !asked.some((pattern) => pattern.startsWith(start))).map((start) => `${start}.*`);

/** A pattern that one name alone fits, without a comma, at which Kafka would split it. */
export const exactly = (name: string): string =>
  name.replace(/[^\w-]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`);

/** Whether a pattern means the whole name; not where it is none that is read here as Java reads it. */
export function fits(pattern: string, name: string): boolean {
  try {
    return new RegExp(`^(?:${pattern})$`).test(name);
  } catch {
    return false;
  }
}

/** Why a topic is never copied; undefined where it is. */
export function leftOut(topic: string, version: { readonly mirrorsInternalNames: boolean }): LeftOut | undefined {
  const all = version.mirrorsInternalNames ? [...TOPICS, HIDDEN] : [...TOPICS, HIDDEN, INTERNAL];
  return all.find(({ pattern }) => fits(pattern, topic));
}

export interface Naming {
  /** What each cluster is called in the copy. */
  readonly from: string;
  readonly to: string;
  readonly keepsNames: boolean;
}

/**
 * What a topic is called where it is copied to, by MirrorMaker's replication policies; undefined for one that is not copied, as its name says
 * that it came from there. One that keeps names still renames what may be heartbeats.
 */
export function nameThere(topic: string, { from, to, keepsNames }: Naming): string | undefined {
  if (keepsNames && !topic.endsWith("heartbeats")) return topic;
  return topic.split(".").slice(0, -1).includes(to) ? undefined : `${from}.${topic}`;
}
