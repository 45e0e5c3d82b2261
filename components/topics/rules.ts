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
import { memoize } from "../shared/memoize.ts";
import { formatSettingPath } from "../shared/settings/path.ts";
import { formatRedacted } from "../shared/settings/problem.ts";

const LOG_CLEANER_KEY = "log.cleaner.enable";

const TOPIC_NAME_PATTERN = /^[a-zA-Z0-9._-]{1,249}$/;

function nameProblem(name: string): string | undefined {
  if (!TOPIC_NAME_PATTERN.test(name) || name === "." || name === "..")
    return "1 to 249 characters from a-z A-Z 0-9 . _ - (and neither . nor ..)";
  // Each topic name is also a ConfigMap key.
  if (name.startsWith("..")) return "a name that does not begin with two dots, which Kubernetes reserves";
  return KAFKA_INTERNAL_TOPICS.includes(name) ? "another name, because Kafka creates this topic itself" : undefined;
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
const historyTopics = memoize(
  (settings: Settings): ReadonlySet<string | undefined> =>
    new Set(
      Object.entries(settings.connect.enabled ? settings.connect.connectors : {}).map(([name, connector]) =>
        schemaHistoryTopic(name, connector, settings),
      ),
    ),
);

export const TOPIC_RULES: readonly SettingsRule[] = [
  {
    id: "producer-not-idempotent",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "The producer properties that the stack recommends to clients must be compatible with idempotence, which requires `acks=all` and retries.",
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
                    remedy: `remove it, or set ${idempotencePath}=false, which can cause duplicate records`,
                  },
                ];
          }),
  },
  {
    id: "partitions-not-positive",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A topic must have at least one partition.",
    check: (settings) =>
      settings.topics.items
        .filter(({ partitions }) => partitions < 1)
        .map(({ name, partitions }) => ({
          path: topicSettingPath(name, "partitions"),
          found: String(partitions),
          expected: "at least 1",
          remedy: `remove it to inherit kafka.defaultPartitions (${settings.kafka.defaultPartitions})`,
        })),
  },
  {
    id: "topic-name-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A topic's name must be valid in Kafka, and must not be the name of an internal topic.",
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
      "Topic names must differ by more than `.` and `_`, because Kafka rejects topics whose metric names collide.",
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
      "The log cleaner must stay enabled. Otherwise compacted topics such as `__consumer_offsets` grow until the disk is full.",
    check: (settings) => {
      const value = settings.kafka.config[LOG_CLEANER_KEY];
      if (value?.trim().toLowerCase() !== "false") return [];
      const compacted = listNonAbsentTopics(settings).filter(({ config }) =>
        config["cleanup.policy"]?.includes("compact"),
      );
      const path = formatSettingPath(["kafka", "config", LOG_CLEANER_KEY]);
      const topics = ["__consumer_offsets", ...compacted.map(({ name }) => name)].join(", ");
      return [
        { path, found: value, expected: `true, because only the log cleaner compacts ${topics}`, remedy: "remove it" },
      ];
    },
  },
  {
    id: "compact-with-retention",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "A topic with `cleanup.policy=compact` should not set a retention, because Kafka ignores it.",
    check: (_, { parsed }) =>
      Object.entries(parsed.topics.items)
        .filter(([, topic]) => topic.cleanupPolicy === "compact")
        .filter(([, topic]) => topic.retention !== undefined && topic.retention !== -1)
        .map(([name]) => ({
          path: topicSettingPath(name, "retention"),
          found: "a time limit on a compacted topic",
          expected: "no time limit, or cleanupPolicy compact,delete",
          remedy: `set ${topicSettingPath(name, "cleanupPolicy")}=compact,delete to both compact and expire records`,
        })),
  },
  {
    id: "retention-under-size-limit",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A topic with a longer retention than the default should also set `retentionBytes`, because the brokers' default size limit may delete its records earlier.",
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
          found: `more than kafka.retention, with ${settings.kafka.retentionBytes} per partition from kafka.retentionBytes`,
          expected: "a size limit that holds the records for the whole retention",
          remedy: `set ${topicSettingPath(name, "retentionBytes")} to a larger size, or to unlimited if the disk has room`,
        })),
  },
  {
    id: "unbounded-topic",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A topic with `cleanup.policy=delete` should have a time or size limit. Otherwise it grows until the disk is full.",
    check: (settings) =>
      listNonAbsentTopics(settings)
        .filter(({ config }) => config["cleanup.policy"]?.includes("delete") && config["retention.ms"] === "-1")
        .filter(({ name }) => !historyTopics(settings).has(name))
        .filter(
          ({ config }) =>
            (config["retention.bytes"] ?? settings.kafka.retentionBytes) === "unlimited" ||
            config["retention.bytes"] === "-1",
        )
        .map(({ name }) => ({
          path: topicSettingPath(name, "retention"),
          found: "unlimited time and size",
          expected: "a time or size limit",
          remedy: `set ${topicSettingPath(name, "retentionBytes")}, or a retention`,
        })),
  },
];
