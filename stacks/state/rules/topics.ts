/**
 * Change rules for the partitions, names and deletion of topics. Topics are created and grown in place, and a change that
 * would delete one must be requested explicitly.
 */

import { topicSettingPath } from "../../../components/rule.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import { createTeamOwnerLookup } from "../../../components/teams/request/owner.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import {
  ALWAYS_ERROR,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  keepAppliedValueRemedy,
  remainingTopics,
  WARN_IN_DEV_ERROR_IN_PROD,
} from "./rule.ts";

const DELETION = "delete.topic.enable";

export const TOPIC_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "default-partitions-changed",
    severity: ALWAYS_ERROR,
    summary:
      "Before you raise `kafka.defaultPartitions`, you must set `partitions` on the existing topics that use the default. Otherwise they get more partitions, which cannot be undone.",
    check: (previous, next) => {
      const [old, count] = [previous.kafka.defaultPartitions, next.kafka.defaultPartitions];
      const grown = remainingTopics(previous, next).filter(
        ({ before, after }) => before.partitions === old && after.partitions === count && count > old,
      );
      const [first] = grown;
      if (!first) return [];
      return [
        {
          message: `The new default grows ${pluralize(grown.length, "topic")}, such as ${first.after.name}, from ${old} to ${count} partitions. This cannot be undone, and it sends keys to other partitions.`,
          path: "kafka.defaultPartitions",
          found: formatNewAndAppliedValue(count, old),
          expected: `${old}, or topics that set their own partitions`,
          remedy: `set ${topicSettingPath(first.after.name, "partitions")}=${old}${grown.length > 1 ? ", and do the same for the other topics" : ""}`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "partitions-decreased",
    severity: ALWAYS_ERROR,
    summary:
      "You must not lower a topic's number of partitions unless you also set `recreate: true`, because Kafka can remove partitions only by deleting the topic.",
    check: (previous, next) =>
      remainingTopics(previous, next)
        .filter(({ before, after }) => after.partitions < before.partitions && !after.recreate)
        .map(({ before, after: { name, partitions } }) => ({
          message: `Topic ${name} cannot shrink from ${before.partitions} to ${pluralize(partitions, "partition")}, because Kafka can only add partitions.`,
          path: topicSettingPath(name, "partitions"),
          found: formatNewAndAppliedValue(partitions, before.partitions),
          expected: `at least ${before.partitions}`,
          remedy: `${keepAppliedValueRemedy(topicSettingPath(name, "partitions"), before.partitions)}, or set ${topicSettingPath(name, "recreate")}=true, which deletes every record`,
        })),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "topic-deletion-off",
    severity: ALWAYS_ERROR,
    summary: "To delete or recreate a topic, the brokers must have `delete.topic.enable` set to true.",
    check: (previous, next) => {
      if (next.kafka.config[DELETION]?.toLowerCase() !== "false") return [];
      const old = new Map(previous.topics.items.map((topic) => [topic.name, topic]));
      return next.topics.items
        .filter(({ name, state, recreate, partitions }) => {
          const before = old.get(name);
          return before?.state === "present" && (state === "absent" || (recreate && partitions < before.partitions));
        })
        .map(({ name, state }) => ({
          message: `Topic ${name} cannot be deleted, because the brokers have ${DELETION}=false.`,
          path: topicSettingPath(name, state === "absent" ? "state" : "partitions"),
          found: `a topic to delete, with ${DELETION}=false`,
          expected: "brokers that allow deleting topics",
          remedy: `keep the topic, or remove ${formatSettingPath(["kafka", "config", DELETION])} for this deployment`,
        }));
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "topic-name-taken",
    severity: ALWAYS_ERROR,
    summary:
      "A new topic's name must differ from existing names by more than `.` and `_`, because Kafka rejects topics whose metric names collide.",
    check: (previous, next) => {
      const declared = new Map(next.topics.items.map((topic) => [topic.name, topic]));
      const unmanaged = previous.topics.items.filter(({ name, state }) => state === "present" && !declared.has(name));
      const taken = new Map(unmanaged.map(({ name }) => [name.replaceAll(".", "_"), name]));
      return next.topics.items.flatMap(({ name, state }) => {
        const other = taken.get(name.replaceAll(".", "_"));
        if (state !== "present" || other === undefined) return [];
        return [
          {
            message: `Kafka would reject topic ${name}, because its metric names collide with those of ${other}, which is no longer in the stack file but stays in Kafka.`,
            path: formatSettingPath(["topics", "items", name]),
            found: name,
            expected: "a name that differs by more than . and _",
            remedy: `keep ${other}, or copy its records to a topic with another name`,
          },
        ];
      });
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "topic-left-out",
    severity: WARN_IN_DEV_ERROR_IN_PROD,
    summary:
      "To delete a topic, you must set its `state` to `absent`. If you only remove the topic from the stack file, it stays in Kafka.",
    check: (previous, next) => {
      const declared = new Set(next.topics.items.map(({ name }) => name));
      const ownerOf = createTeamOwnerLookup(Object.values(next.teams?.items ?? {}));
      // Skip the topics of self-service teams. Such a team declares its topics in its own namespaces, so they are
      // expected to disappear from the settings when the team switches to self-service.
      const isSelfService = (name: string) => next.teams?.items[ownerOf(name)?.name ?? ""]?.requests === true;
      return previous.topics.items
        .filter(({ name, state }) => state === "present" && !declared.has(name) && !isSelfService(name))
        .map(({ name }) => ({
          message: `Topic ${name} is no longer in the stack file; it stays in Kafka.`,
          path: formatSettingPath(["topics", "items", name]),
          found: "no entry (previously a topic)",
          expected: "an entry, because renaming a topic creates a second, empty topic",
          remedy: `put the topic back, or set ${topicSettingPath(name, "state")}=absent, which deletes its records`,
        }));
    },
  },
];
