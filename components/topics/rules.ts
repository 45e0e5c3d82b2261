/** Topics: names that Kafka accepts, numbers that it can make, and configs that say what was meant. */

import { OWN_TOPICS } from "../../kafka/ownTopics.ts";
import { historyTopic } from "../connect/config/debezium.ts";
import { alike, ERROR, presentTopics, type Rule, topicPath, WARNING } from "../rule.ts";
import type { Settings, TopicSettings } from "../settings.ts";
import { formatPath } from "../shared/settings/path.ts";
import { show } from "../shared/settings/problem.ts";

const CLEANER = "log.cleaner.enable";

const NAME = /^[a-zA-Z0-9._-]{1,249}$/;

function nameProblem(name: string): string | undefined {
  if (!NAME.test(name) || name === "." || name === "..") return "1 to 249 of a-z A-Z 0-9 . _ - (and neither . nor ..)";
  // Each topic is a key of a ConfigMap.
  if (name.startsWith("..")) return "a name without two dots in front, which Kubernetes keeps for itself";
  return OWN_TOPICS.includes(name) ? "another name, as Kafka makes this topic by itself" : undefined;
}

/** Names that Kafka's metrics cannot tell apart: `.` becomes `_` in them, so the broker refuses the second topic. */
const collisions = ({ topics }: Settings): TopicSettings[][] =>
  alike(topics.items, ({ name }) => name.replaceAll(".", "_"));

/** What an idempotent producer takes; another value ends it as it starts. */
const IDEMPOTENT: Readonly<Record<string, { readonly fits: (value: string) => boolean; readonly expected: string }>> = {
  acks: { fits: (value) => ["all", "-1"].includes(value), expected: "all" },
  retries: { fits: (value) => Number(value) > 0, expected: "at least 1" },
  "max.in.flight.requests.per.connection": { fits: (value) => Number(value) <= 5, expected: "at most 5" },
};

/** Topics in which connectors keep all that became of a database's tables; they stay small. */
const historyTopics = (settings: Settings): (string | undefined)[] =>
  Object.entries(settings.connect.enabled ? settings.connect.connectors : {}).map(([name, connector]) =>
    historyTopic(name, connector, settings),
  );

export const TOPIC_RULES: readonly Rule[] = [
  {
    id: "producer-not-idempotent",
    severity: ERROR,
    overridable: false,
    summary: "Recommended producer properties are consistent: idempotence needs acks=all and retries.",
    check: ({ clients: { producer } }) =>
      producer["enable.idempotence"] === "false"
        ? []
        : Object.entries(IDEMPOTENT).flatMap(([key, { fits, expected }]) => {
            const value = producer[key];
            const path = formatPath(["clients", "producer", key]);
            const off = formatPath(["clients", "producer", "enable.idempotence"]);
            return value === undefined || fits(value)
              ? []
              : [
                  {
                    path,
                    found: show(value),
                    expected,
                    remedy: `take it out, or set ${off}=false, after which records may come twice`,
                  },
                ];
          }),
  },
  {
    id: "partitions-not-positive",
    severity: ERROR,
    overridable: false,
    summary: "A topic has at least one partition.",
    check: (settings) =>
      settings.topics.items
        .filter(({ partitions }) => partitions < 1)
        .map(({ name, partitions }) => ({
          path: topicPath(name, "partitions"),
          found: String(partitions),
          expected: "at least 1",
          remedy: `leave it out to inherit kafka.defaultPartitions (${settings.kafka.defaultPartitions})`,
        })),
  },
  {
    id: "topic-name-invalid",
    severity: ERROR,
    overridable: false,
    summary: "A topic's name is one that Kafka accepts and that is not Kafka's own.",
    check: ({ topics }) =>
      topics.items.flatMap(({ name }) => {
        const expected = nameProblem(name);
        const path = topics.deadLetter === name ? "topics.deadLetter" : formatPath(["topics", "items", name]);
        return expected === undefined ? [] : [{ path, found: JSON.stringify(name), expected, remedy: "rename it" }];
      }),
  },
  {
    id: "topic-name-collision",
    severity: ERROR,
    overridable: false,
    summary:
      "No two topics differ only by . and _: they share the names of their metrics, so Kafka refuses the second.",
    check: (settings) =>
      collisions(settings).map((group) => ({
        path: formatPath(["topics", "items", group[1]?.name ?? ""]),
        found: group.map(({ name }) => name).join(" and "),
        expected: "names that differ by more than . and _",
        remedy: "rename one of them",
      })),
  },
  {
    id: "compaction-off",
    severity: ERROR,
    overridable: true,
    summary:
      "The log cleaner stays enabled: without it compacted topics grow until the disk is full, starting with __consumer_offsets.",
    check: (settings) => {
      const value = settings.kafka.config[CLEANER];
      if (value?.trim().toLowerCase() !== "false") return [];
      const compacted = presentTopics(settings).filter(({ config }) => config["cleanup.policy"]?.includes("compact"));
      const path = formatPath(["kafka", "config", CLEANER]);
      const topics = ["__consumer_offsets", ...compacted.map(({ name }) => name)].join(", ");
      return [{ path, found: value, expected: `true, as it alone compacts ${topics}`, remedy: "take it out" }];
    },
  },
  {
    id: "compact-with-retention",
    severity: WARNING,
    overridable: true,
    summary: "A topic with cleanup.policy=compact has no retention: Kafka would ignore it.",
    check: (_, { parsed }) =>
      Object.entries(parsed.topics.items)
        .filter(([, topic]) => topic.cleanupPolicy === "compact")
        .filter(([, topic]) => topic.retention !== undefined && topic.retention !== -1)
        .map(([name]) => ({
          path: topicPath(name, "retention"),
          found: "a time limit on a compacted topic",
          expected: "no time limit, or cleanupPolicy compact,delete",
          remedy: `set ${topicPath(name, "cleanupPolicy")}=compact,delete for both`,
        })),
  },
  {
    id: "retention-under-size-limit",
    severity: WARNING,
    overridable: true,
    summary:
      "A topic with a longer retention than the default also sets retentionBytes: the brokers' size limit may delete its records earlier.",
    check: (settings, { parsed }) =>
      presentTopics(settings)
        .filter(({ name, config }) => {
          const stated = parsed.topics.items[name]?.retention ?? 0;
          return (
            (stated < 0 || stated > settings.kafka.retention) && config["cleanup.policy"]?.includes("delete") === true
          );
        })
        .filter(
          ({ config }) => config["retention.bytes"] === undefined && settings.kafka.retentionBytes !== "unlimited",
        )
        .map(({ name }) => ({
          path: topicPath(name, "retention"),
          found: `more than kafka.retention, with ${settings.kafka.retentionBytes} a partition from kafka.retentionBytes`,
          expected: "a size that holds the records of that time",
          remedy: `set ${topicPath(name, "retentionBytes")}, or unlimited where the disk has room`,
        })),
  },
  {
    id: "unbounded-topic",
    severity: WARNING,
    overridable: true,
    summary: "A topic with cleanup.policy=delete has a limit by time or size: without one it fills the disk.",
    check: (settings) =>
      presentTopics(settings)
        .filter(({ config }) => config["cleanup.policy"]?.includes("delete") && config["retention.ms"] === "-1")
        .filter(({ name }) => !historyTopics(settings).includes(name))
        .filter(
          ({ config }) =>
            (config["retention.bytes"] ?? settings.kafka.retentionBytes) === "unlimited" ||
            config["retention.bytes"] === "-1",
        )
        .map(({ name }) => ({
          path: topicPath(name, "retention"),
          found: "unlimited time and size",
          expected: "a limit by time or size",
          remedy: `set ${topicPath(name, "retentionBytes")}, or a retention`,
        })),
  },
];
