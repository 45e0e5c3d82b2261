/**
 * The rules for topics. They check that names and partition counts are valid in Kafka, and that configs have the
 * intended effect.
 */

import { KAFKA_INTERNAL_TOPICS } from "../../kafka/internalTopics.ts";
import { schemaHistoryTopic } from "../connect/config/debezium.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  findDuplicateGroups,
  listNonAbsentTopics,
  type SettingsRule,
  topicSettingPath,
} from "../rule.ts";
import type { Settings, TopicSettings } from "../settings.ts";
import { formatSettingPath } from "../shared/settings/path.ts";
import { formatRedacted } from "../shared/settings/problem.ts";

const LOG_CLEANER_KEY = "log.cleaner.enable";

const TOPIC_NAME_PATTERN = /^[a-zA-Z0-9._-]{1,249}$/;

function nameProblem(name: string): string | undefined {
  if (!TOPIC_NAME_PATTERN.test(name) || name === "." || name === "..")
    return "1 to 249 of a-z A-Z 0-9 . _ - (and neither . nor ..)";
  // Each topic name is also a ConfigMap key.
  if (name.startsWith("..")) return "a name without two dots in front, which Kubernetes keeps for itself";
  return KAFKA_INTERNAL_TOPICS.includes(name) ? "another name, as Kafka makes this topic by itself" : undefined;
}

/**
 * Returns the topics whose names collide in Kafka's metrics. Metric names replace `.` with `_`, so the broker rejects
 * the second topic.
 */
const findNameCollisions = ({ topics }: Settings): TopicSettings[][] =>
  findDuplicateGroups(topics.items, ({ name }) => name.replaceAll(".", "_"));

/** The values that an idempotent producer requires. With any other value, it fails at startup. */
const IDEMPOTENCE_REQUIREMENTS: Readonly<
  Record<string, { readonly fits: (value: string) => boolean; readonly expected: string }>
> = {
  acks: { fits: (value) => ["all", "-1"].includes(value), expected: "all" },
  retries: { fits: (value) => Number(value) > 0, expected: "at least 1" },
  "max.in.flight.requests.per.connection": { fits: (value) => Number(value) <= 5, expected: "at most 5" },
};

/** Returns the topics in which connectors store the schema history of a database. These topics stay small. */
const historyTopics = (settings: Settings): (string | undefined)[] =>
  Object.entries(settings.connect.enabled ? settings.connect.connectors : {}).map(([name, connector]) =>
    schemaHistoryTopic(name, connector, settings),
  );

export const TOPIC_RULES: readonly SettingsRule[] = [
  {
    id: "producer-not-idempotent",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Recommended producer properties are consistent: idempotence needs acks=all and retries.",
    check: ({ clients: { producer } }) =>
      producer["enable.idempotence"] === "false"
        ? []
        : Object.entries(IDEMPOTENCE_REQUIREMENTS).flatMap(([key, { fits, expected }]) => {
            const value = producer[key];
            const path = formatSettingPath(["clients", "producer", key]);
            const idempotencePath = formatSettingPath(["clients", "producer", "enable.idempotence"]);
            return value === undefined || fits(value)
              ? []
              : [
                  {
                    path,
                    found: formatRedacted(value),
                    expected,
                    remedy: `take it out, or set ${idempotencePath}=false, after which records may come twice`,
                  },
                ];
          }),
  },
  {
    id: "partitions-not-positive",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A topic has at least one partition.",
    check: (settings) =>
      settings.topics.items
        .filter(({ partitions }) => partitions < 1)
        .map(({ name, partitions }) => ({
          path: topicSettingPath(name, "partitions"),
          found: String(partitions),
          expected: "at least 1",
          remedy: `leave it out to inherit kafka.defaultPartitions (${settings.kafka.defaultPartitions})`,
        })),
  },
  {
    id: "topic-name-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A topic's name is one that Kafka accepts and that is not Kafka's own.",
    check: ({ topics }) =>
      topics.items.flatMap(({ name }) => {
        const expected = nameProblem(name);
        const path = topics.deadLetter === name ? "topics.deadLetter" : formatSettingPath(["topics", "items", name]);
        return expected === undefined ? [] : [{ path, found: JSON.stringify(name), expected, remedy: "rename it" }];
      }),
  },
  {
    id: "topic-name-collision",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "No two topics differ only by . and _: they share the names of their metrics, so Kafka refuses the second.",
    check: (settings) =>
      findNameCollisions(settings).map((group) => ({
        path: formatSettingPath(["topics", "items", group[1]?.name ?? ""]),
        found: group.map(({ name }) => name).join(" and "),
        expected: "names that differ by more than . and _",
        remedy: "rename one of them",
      })),
  },
  {
    id: "compaction-off",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "The log cleaner stays enabled: without it compacted topics grow until the disk is full, starting with __consumer_offsets.",
    check: (settings) => {
      const value = settings.kafka.config[LOG_CLEANER_KEY];
      if (value?.trim().toLowerCase() !== "false") return [];
      const compacted = listNonAbsentTopics(settings).filter(({ config }) =>
        config["cleanup.policy"]?.includes("compact"),
      );
      const path = formatSettingPath(["kafka", "config", LOG_CLEANER_KEY]);
      const topics = ["__consumer_offsets", ...compacted.map(({ name }) => name)].join(", ");
      return [{ path, found: value, expected: `true, as it alone compacts ${topics}`, remedy: "take it out" }];
    },
  },
  {
    id: "compact-with-retention",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "A topic with cleanup.policy=compact has no retention: Kafka would ignore it.",
    check: (_, { parsed }) =>
      Object.entries(parsed.topics.items)
        .filter(([, topic]) => topic.cleanupPolicy === "compact")
        .filter(([, topic]) => topic.retention !== undefined && topic.retention !== -1)
        .map(([name]) => ({
          path: topicSettingPath(name, "retention"),
          found: "a time limit on a compacted topic",
          expected: "no time limit, or cleanupPolicy compact,delete",
          remedy: `set ${topicSettingPath(name, "cleanupPolicy")}=compact,delete for both`,
        })),
  },
  {
    id: "retention-under-size-limit",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A topic with a longer retention than the default also sets retentionBytes: the brokers' size limit may delete its records earlier.",
    check: (settings, { parsed }) =>
      listNonAbsentTopics(settings)
        .filter(({ name, config }) => {
          const retention = parsed.topics.items[name]?.retention ?? 0;
          return (
            (retention < 0 || retention > settings.kafka.retention) &&
            config["cleanup.policy"]?.includes("delete") === true
          );
        })
        .filter(
          ({ config }) => config["retention.bytes"] === undefined && settings.kafka.retentionBytes !== "unlimited",
        )
        .map(({ name }) => ({
          path: topicSettingPath(name, "retention"),
          found: `more than kafka.retention, with ${settings.kafka.retentionBytes} a partition from kafka.retentionBytes`,
          expected: "a size that holds the records of that time",
          remedy: `set ${topicSettingPath(name, "retentionBytes")}, or unlimited where the disk has room`,
        })),
  },
  {
    id: "unbounded-topic",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "A topic with cleanup.policy=delete has a limit by time or size: without one it fills the disk.",
    check: (settings) =>
      listNonAbsentTopics(settings)
        .filter(({ config }) => config["cleanup.policy"]?.includes("delete") && config["retention.ms"] === "-1")
        .filter(({ name }) => !historyTopics(settings).includes(name))
        .filter(
          ({ config }) =>
            (config["retention.bytes"] ?? settings.kafka.retentionBytes) === "unlimited" ||
            config["retention.bytes"] === "-1",
        )
        .map(({ name }) => ({
          path: topicSettingPath(name, "retention"),
          found: "unlimited time and size",
          expected: "a limit by time or size",
          remedy: `set ${topicSettingPath(name, "retentionBytes")}, or a retention`,
        })),
  },
];
