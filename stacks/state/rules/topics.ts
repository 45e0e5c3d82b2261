/**
 * Change rules for topics. Topics are created, grown and altered in place, and any change that would lose records must
 * be requested explicitly.
 */

import { effectiveReplication } from "../../../components/brokers/config/serverProperties.ts";
import { topicSettingPath } from "../../../components/rule.ts";
import type { Settings, TopicSettings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { createTeamOwnerLookup } from "../../../components/teams/request/owner.ts";
import { enablesCompaction, startsDeletingCompactedRecords } from "../../../kafka/cleanupPolicy.ts";
import { formatBytes, formatDuration, parseQuantityBytes } from "../../../kafka/values/units.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  formatSettingValue,
  keepAppliedValueRemedy,
  WARN_IN_DEV_ERROR_IN_PROD,
} from "./rule.ts";

/**
 * The id of the rule that refuses a new replication factor. Overriding it makes the deployment reassign the replicas.
 */
export const REPLICATION_CHANGED_RULE_ID = "replication-factor-changed";
/** The id of the rule that refuses to end compaction. Overriding it makes the deployment end the compaction. */
export const COMPACTION_ENDED_RULE_ID = "compaction-ended";

const formatPartitionCount = (topics: readonly { readonly after: TopicSettings }[]): string => {
  const sum = topics.reduce((all, { after }) => all + after.partitions, 0);
  return `${sum} partition${sum === 1 ? "" : "s"}`;
};
const reassignmentHint = (what: string): string =>
  `or allow one up to reassign the replicas of ${what}, throttled by kafka.rebalance: allowUnsafe: [{ rule: ${REPLICATION_CHANGED_RULE_ID}, reason: …, until: … }]`;

/** Returns the old and the new entry of each topic that is present both before and after the change. */
function remainingTopics(previous: AppliedSettings, next: Settings): { before: TopicSettings; after: TopicSettings }[] {
  const old = new Map(previous.topics.items.map((topic) => [topic.name, topic]));
  return next.topics.items.flatMap((after) => {
    const before = old.get(after.name);
    return before?.state === "present" && after.state === "present" ? [{ before, after }] : [];
  });
}

/** Returns one finding for a change of `kafka.replicationFactor`, instead of one for each topic that inherits it. */
function defaultFactorFindings(
  previous: AppliedSettings,
  next: Settings,
  topics: ReturnType<typeof remainingTopics>,
): RuleFinding[] {
  const [old, factor] = [effectiveReplication(previous.kafka).factor, effectiveReplication(next.kafka).factor];
  if (old === factor) return [];
  const path = "kafka.replicationFactor";
  const topicCount = topics.length === 0 ? "" : ` and ${topics.length} of the topics`;
  const partitionCount = topics.length === 0 ? "" : `${formatPartitionCount(topics)} and `;
  return [
    {
      path,
      found: formatNewAndAppliedValue(factor, old),
      expected: `${old}: Kafka's internal topics${topicCount} keep the replication factor that they were created with`,
      remedy: `set ${path}=${old}, ${reassignmentHint(`${partitionCount}Kafka's internal topics`)}`,
    },
  ];
}

const POLICY = "cleanup.policy";

const DELETION = "delete.topic.enable";

const LIMITS = ["retention.ms", "retention.bytes"] as const;
/** The name of the setting for each retention config. */
const LIMIT_SETTINGS = { "retention.ms": "retention", "retention.bytes": "retentionBytes" } as const;
const formatLimit = (key: (typeof LIMITS)[number], value: number): string => {
  if (value === Infinity) return "unlimited";
  return key === "retention.ms" ? formatDuration(value) : formatBytes(value).replace(" ", "").replace(/iB$/, "i");
};

/** Returns a topic's retention limit in milliseconds or in bytes per partition, or `Infinity` if it has no limit. */
function retentionLimit(
  { kafka }: AppliedSettings | Settings,
  { config }: Pick<TopicSettings, "config">,
  key: (typeof LIMITS)[number],
): number {
  const inherited = key === "retention.bytes" ? (parseQuantityBytes(kafka.retentionBytes) ?? -1) : -1;
  const value = Number(config[key] ?? inherited);
  return value < 0 ? Infinity : value;
}

/** Returns a topic's configs, with the brokers' size limit if the topic does not set its own. */
function configWithSizeLimit(settings: AppliedSettings | Settings, topic: TopicSettings): TopicSettings["config"] {
  const size = retentionLimit(settings, topic, "retention.bytes");
  return { ...topic.config, "retention.bytes": size === Infinity ? "-1" : String(size) };
}

const BROKER_CLEANUP_POLICY = "log.cleanup.policy";

/** Returns the configs that the brokers give to undeclared topics, such as auto-created topics. */
const undeclaredTopicConfig = ({ kafka }: AppliedSettings | Settings): TopicSettings["config"] => ({
  [POLICY]: kafka.config[BROKER_CLEANUP_POLICY] ?? "delete",
  "retention.ms": String(kafka.retention),
  "retention.bytes": String(parseQuantityBytes(kafka.retentionBytes) ?? -1),
});

/** Returns a finding if the brokers' default cleanup policy changes in a way that loses records. */
function defaultPolicyFindings(
  previous: AppliedSettings,
  next: Settings,
  loses: typeof startsDeletingCompactedRecords,
): RuleFinding[] {
  const [before, after] = [undeclaredTopicConfig(previous), undeclaredTopicConfig(next)];
  if (!loses(before, after)) return [];
  const path = formatSettingPath(["kafka", "config", BROKER_CLEANUP_POLICY]);
  return [
    {
      path,
      found: formatNewAndAppliedValue(after[POLICY], before[POLICY]),
      expected: `${formatSettingValue(before[POLICY])}: topics without an entry here follow it at once, and lose records`,
      remedy: `${keepAppliedValueRemedy(path, before[POLICY])}, and state cleanupPolicy in the entries of topics that are to have another one`,
    },
  ];
}

/** Returns a finding for each lowered retention default, which affects auto-created topics. */
function defaultRetentionFindings(previous: AppliedSettings, next: Settings): RuleFinding[] {
  if (!previous.kafka.autoCreateTopics) return [];
  const [before, after] = [{ config: undeclaredTopicConfig(previous) }, { config: undeclaredTopicConfig(next) }];
  return LIMITS.filter((key) => retentionLimit(next, after, key) < retentionLimit(previous, before, key)).map(
    (key) => ({
      path: `kafka.${LIMIT_SETTINGS[key]}`,
      found: formatNewAndAppliedValue(
        formatLimit(key, retentionLimit(next, after, key)),
        formatLimit(key, retentionLimit(previous, before, key)),
      ),
      expected: "no less, as topics that were made on their first use follow it",
      remedy: "give those of them that are to keep more an entry of their own first",
    }),
  );
}

export const TOPIC_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "topic-keeps-less",
    severity: ALWAYS_WARNING,
    summary: "Lower retention deletes older records at once, and `kafka.retention` applies to many topics.",
    check: (previous, next) => [
      ...defaultRetentionFindings(previous, next),
      ...remainingTopics(previous, next).flatMap(({ before, after }) =>
        LIMITS.filter((key) => retentionLimit(next, after, key) < retentionLimit(previous, before, key)).map((key) => {
          const [path, old] = [
            topicSettingPath(after.name, LIMIT_SETTINGS[key]),
            formatLimit(key, retentionLimit(previous, before, key)),
          ];
          return {
            path,
            found: formatNewAndAppliedValue(formatLimit(key, retentionLimit(next, after, key)), old),
            expected: "no less, unless the older records aren't needed",
            remedy: `${keepAppliedValueRemedy(path, old)} where they are needed`,
          };
        }),
      ),
    ],
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: COMPACTION_ENDED_RULE_ID,
    severity: ALWAYS_ERROR,
    summary:
      "A topic that keeps the last record of every key stays compacted: else brokers delete it by age. An `up` ends that only where this rule is allowed for it.",
    check: (previous, next) => [
      ...defaultPolicyFindings(previous, next, startsDeletingCompactedRecords),
      ...remainingTopics(previous, next)
        .filter(({ before, after }) =>
          startsDeletingCompactedRecords(configWithSizeLimit(previous, before), configWithSizeLimit(next, after)),
        )
        .map(({ before, after: { name, config } }) => ({
          path: topicSettingPath(name, "cleanupPolicy"),
          found: formatNewAndAppliedValue(config[POLICY], before.config[POLICY]),
          expected: "compact, or compact,delete with retention and retentionBytes unlimited",
          remedy: `${keepAppliedValueRemedy(topicSettingPath(name, "cleanupPolicy"), before.config[POLICY])}, or have one up end it: allowUnsafe: [{ rule: ${COMPACTION_ENDED_RULE_ID}, reason: …, until: … }]`,
        })),
    ],
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "compaction-begins",
    severity: WARN_IN_DEV_ERROR_IN_PROD,
    summary:
      "A topic that becomes compacted loses all but the last record of each key, and producers that send none are refused.",
    check: (previous, next) => [
      ...defaultPolicyFindings(previous, next, enablesCompaction),
      ...remainingTopics(previous, next)
        .filter(({ before, after }) => enablesCompaction(before.config, after.config))
        .map(({ before, after: { name, config } }) => ({
          path: topicSettingPath(name, "cleanupPolicy"),
          found: formatNewAndAppliedValue(config[POLICY], before.config[POLICY]),
          expected: `${before.config[POLICY] ?? "delete"}, or records whose keys say all`,
          remedy: `${keepAppliedValueRemedy(topicSettingPath(name, "cleanupPolicy"), before.config[POLICY])}, or write to a new topic that is compacted`,
        })),
    ],
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "default-partitions-changed",
    severity: ALWAYS_ERROR,
    summary:
      "Existing topics set their partitions before the default changes: they would get more, and can't get fewer again.",
    check: (previous, next) => {
      const [old, count] = [previous.kafka.defaultPartitions, next.kafka.defaultPartitions];
      const grown = remainingTopics(previous, next).filter(
        ({ before, after }) => before.partitions === old && after.partitions === count && count > old,
      );
      const [first] = grown;
      if (!first) return [];
      return [
        {
          path: "kafka.defaultPartitions",
          found: formatNewAndAppliedValue(count, old),
          expected: `${old}, or partitions stated by the ${grown.length} topics that follow it, such as ${first.after.name}`,
          remedy: `set ${topicSettingPath(first.after.name, "partitions")}=${old}: with more, records of a key go to another partition`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "partitions-decreased",
    severity: ALWAYS_ERROR,
    summary: "A topic never loses partitions, unless it has recreate=true: Kafka could only delete and recreate it.",
    check: (previous, next) =>
      remainingTopics(previous, next)
        .filter(({ before, after }) => after.partitions < before.partitions && !after.recreate)
        .map(({ before, after: { name, partitions } }) => ({
          path: topicSettingPath(name, "partitions"),
          found: formatNewAndAppliedValue(partitions, before.partitions),
          expected: `at least ${before.partitions}`,
          remedy: `${keepAppliedValueRemedy(topicSettingPath(name, "partitions"), before.partitions)}; a smaller topic has another name, or recreate=true, which deletes every record`,
        })),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "topic-deletion-off",
    severity: ALWAYS_ERROR,
    summary: "Topics are only deleted or recreated where brokers allow it (delete.topic.enable).",
    check: (previous, next) => {
      if (next.kafka.config[DELETION]?.toLowerCase() !== "false") return [];
      const old = new Map(previous.topics.items.map((topic) => [topic.name, topic]));
      return next.topics.items
        .filter(({ name, state, recreate, partitions }) => {
          const before = old.get(name);
          return before?.state === "present" && (state === "absent" || (recreate && partitions < before.partitions));
        })
        .map(({ name, state }) => ({
          path: topicSettingPath(name, state === "absent" ? "state" : "partitions"),
          found: `a topic to delete, with ${DELETION}=false`,
          expected: "brokers that let topics be deleted",
          remedy: `keep the topic, or take ${formatSettingPath(["kafka", "config", DELETION])} out for this up`,
        }));
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "recreate-kept",
    severity: ALWAYS_WARNING,
    summary:
      "A topic's `recreate` is for one `up`: later ones would delete the topic as soon as somebody adds partitions by hand.",
    check: (previous, next) =>
      remainingTopics(previous, next)
        .filter(({ before, after }) => before.recreate && after.recreate)
        .map(({ after: { name } }) => ({
          path: topicSettingPath(name, "recreate"),
          found: "true, as in the up before",
          expected: "an entry without it",
          remedy: "take it out: that changes nothing of the topic",
        })),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: REPLICATION_CHANGED_RULE_ID,
    severity: ALWAYS_ERROR,
    summary:
      "Another replication factor moves data, which can take long: an `up` only does it where this rule is allowed.",
    check: (previous, next) => {
      const topics = remainingTopics(previous, next).filter(
        ({ before, after }) => before.replicationFactor !== after.replicationFactor,
      );
      const usesDefaultFactor = ({ before, after }: (typeof topics)[number]) =>
        before.replicationFactor === previous.kafka.replicationFactor &&
        after.replicationFactor === next.kafka.replicationFactor;
      return [
        ...defaultFactorFindings(previous, next, topics.filter(usesDefaultFactor)),
        ...topics
          .filter((topic) => !usesDefaultFactor(topic))
          .map(({ before: { replicationFactor: old }, after }) => ({
            path: topicSettingPath(after.name, "replicationFactor"),
            found: formatNewAndAppliedValue(after.replicationFactor, old),
            expected: `${old}: the topic's replication factor`,
            remedy: `${keepAppliedValueRemedy(topicSettingPath(after.name, "replicationFactor"), old)}, ${reassignmentHint(formatPartitionCount([{ after }]))}`,
          })),
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "topic-name-taken",
    severity: ALWAYS_ERROR,
    summary:
      "A new topic's name differs from existing ones by more than `.` and `_`: their metric names collide, so Kafka rejects it.",
    check: (previous, next) => {
      const declared = new Map(next.topics.items.map((topic) => [topic.name, topic]));
      const unmanaged = previous.topics.items.filter(({ name, state }) => state === "present" && !declared.has(name));
      const taken = new Map(unmanaged.map(({ name }) => [name.replaceAll(".", "_"), name]));
      return next.topics.items.flatMap(({ name, state }) => {
        const other = taken.get(name.replaceAll(".", "_"));
        if (state !== "present" || other === undefined) return [];
        return [
          {
            path: formatSettingPath(["topics", "items", name]),
            found: `a new topic beside ${other}, which stays when it leaves the settings`,
            expected: "a name that differs by more than . and _",
            remedy: `keep ${other}, or copy its records to a topic of another name`,
          },
        ];
      });
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "topic-left-out",
    severity: WARN_IN_DEV_ERROR_IN_PROD,
    summary: "A topic is removed by state absent, which deletes it; left out of the settings, it stays, unmanaged.",
    check: (previous, next) => {
      const declared = new Set(next.topics.items.map(({ name }) => name));
      const ownerOf = createTeamOwnerLookup(Object.values(next.teams?.items ?? {}));
      // Skip the topics of self-service teams. Such a team declares its topics in its own namespaces, so they are
      // expected to disappear from the settings when the team switches to self-service.
      const isSelfService = (name: string) => next.teams?.items[ownerOf(name)?.name ?? ""]?.requests === true;
      return previous.topics.items
        .filter(({ name, state }) => state === "present" && !declared.has(name) && !isSelfService(name))
        .map(({ name }) => ({
          path: formatSettingPath(["topics", "items", name]),
          found: "nothing, applied is a topic",
          expected: "an entry; a renamed topic would be a second, empty one",
          remedy: `keep it, or set ${topicSettingPath(name, "state")}=absent, which deletes its records`,
        }));
    },
  },
];
