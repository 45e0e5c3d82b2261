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
import { selfServiceTeams } from "../../../components/teams/settingsView.ts";
import { countBrokers } from "../../../kafka/brokers/ids.ts";
import { enablesCompaction, startsDeletingCompactedRecords } from "../../../kafka/cleanupPolicy.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { formatBytes, formatDuration, parseQuantityBytes } from "../../../kafka/values/units.ts";
import { type AppliedSettings, type AppliedSettingsByPath, toAppliedSettings } from "../appliedSettings.ts";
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
const REASSIGNMENT_HINT = "or override this rule to reassign the replicas, throttled by kafka.rebalance";
const NUMBER_WORDS: Readonly<Record<number, string>> = { 1: "One", 2: "Two", 3: "Three" };

/** Describes a new replication factor, for example `from 1 to 3, which copies 6 partitions`. */
const describeFactorChange = (old: number, factor: number, what: string): string =>
  `from ${old} to ${factor}, which ${factor > old ? "copies" : "deletes replicas of"} ${what}`;

/** Starts the sentence about a new default factor with its cause, because the user may only have changed the number of brokers. */
function describeFactorCause(previous: AppliedSettings, next: Settings, isRaised: boolean): string {
  const replicas = countBrokers(next);
  const verb = isRaised ? "raise" : "lower";
  const followsBrokers = ({ kafka }: AppliedSettings | Settings): boolean =>
    kafka.replicationFactor === Math.min(countBrokers({ kafka }), 3);
  if (!followsBrokers(previous) || !followsBrokers(next)) return `The change ${verb}s`;
  return `${NUMBER_WORDS[replicas] ?? replicas} ${replicas === 1 ? `broker ${verb}s` : `brokers ${verb}`}`;
}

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
  const partitionCount = topics.length === 0 ? "" : `${formatPartitionCount(topics)} and `;
  return [
    {
      message: `${describeFactorCause(previous, next, factor > old)} the replication factor ${describeFactorChange(old, factor, `${partitionCount}the internal topics`)}.`,
      path,
      found: formatNewAndAppliedValue(factor, old),
      expected: String(old),
      remedy: `set ${path}=${old}, ${REASSIGNMENT_HINT}`,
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
      message: `Topics without an entry in the stack file switch from cleanup policy ${formatSettingValue(before[POLICY])} to ${formatSettingValue(after[POLICY])} at once, and lose records.`,
      path,
      found: formatNewAndAppliedValue(after[POLICY], before[POLICY]),
      expected: formatSettingValue(before[POLICY]),
      remedy: `${keepAppliedValueRemedy(path, before[POLICY])}, and set cleanupPolicy on the topics that need another policy`,
    },
  ];
}

/** Returns a finding for each lowered retention default, which affects auto-created topics. */
function defaultRetentionFindings(previous: AppliedSettings, next: Settings): RuleFinding[] {
  if (!previous.kafka.autoCreateTopics) return [];
  const [before, after] = [{ config: undeclaredTopicConfig(previous) }, { config: undeclaredTopicConfig(next) }];
  return LIMITS.filter((key) => retentionLimit(next, after, key) < retentionLimit(previous, before, key)).map(
    (key) => ({
      message: `Automatically created topics keep ${formatLimit(key, retentionLimit(next, after, key))} instead of ${formatLimit(key, retentionLimit(previous, before, key))}, so their older records are deleted.`,
      path: `kafka.${LIMIT_SETTINGS[key]}`,
      found: formatNewAndAppliedValue(
        formatLimit(key, retentionLimit(next, after, key)),
        formatLimit(key, retentionLimit(previous, before, key)),
      ),
      expected: "no less than before",
      remedy: "if one of these topics must keep more, first add it to topics.items",
    }),
  );
}

/**
 * Whether the deployed request server lets topics inherit the brokers' size limit. The release that gave each requested
 * topic its own limit also introduced `unattended`, which every deployment has stored since then.
 */
const requestedTopicsInheritSize = (stored: AppliedSettingsByPath): boolean => !Object.hasOwn(stored, "unattended");

/** A deployment changes the brokers' defaults before it replaces the request server, which is too late for the topics. */
function inheritedSizeFindings(previous: AppliedSettings, next: Settings): RuleFinding[] {
  const teams = selfServiceTeams(previous).filter(({ name }) => next.teams?.items[name]?.requests === true);
  const sizeLimit = (settings: AppliedSettings): number => retentionLimit(settings, { config: {} }, "retention.bytes");
  if (teams.length === 0 || sizeLimit(next) >= sizeLimit(previous)) return [];
  const [path, old] = ["kafka.retentionBytes", previous.kafka.retentionBytes];
  return [
    {
      message: `The topics requested by ${teams.map(({ name }) => name).join(", ")} follow ${path} until this release has been deployed, unless their requests set a size. A lower value would delete their oldest records.`,
      path,
      found: formatNewAndAppliedValue(next.kafka.retentionBytes, old),
      expected: `at least ${old}`,
      remedy: `${keepAppliedValueRemedy(path, old)} for this deployment, and lower it in a later deployment`,
    },
  ];
}

export const TOPIC_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "topic-keeps-less",
    severity: ALWAYS_WARNING,
    summary:
      "You should lower a retention only if you no longer need the older records, because they are deleted immediately. `kafka.retention` applies to every topic without its own retention.",
    check: (previous, next) => [
      ...defaultRetentionFindings(previous, next),
      ...remainingTopics(previous, next).flatMap(({ before, after }) =>
        LIMITS.filter((key) => retentionLimit(next, after, key) < retentionLimit(previous, before, key)).map((key) => {
          const [path, old] = [
            topicSettingPath(after.name, LIMIT_SETTINGS[key]),
            formatLimit(key, retentionLimit(previous, before, key)),
          ];
          return {
            message: `Topic ${after.name} keeps ${formatLimit(key, retentionLimit(next, after, key))} instead of ${old}, so its older records are deleted.`,
            path,
            found: formatNewAndAppliedValue(formatLimit(key, retentionLimit(next, after, key)), old),
            expected: `no less than before, unless the older records are not needed`,
            remedy: `if you still need these records, ${keepAppliedValueRemedy(path, old)}`,
          };
        }),
      ),
    ],
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "requested-topics-keep-less",
    severity: ALWAYS_ERROR,
    ignoresInterrupted: true,
    summary:
      "If the topics that teams requested under an earlier release still follow `kafka.retentionBytes`, you must deploy this release once before you lower that setting. Otherwise the teams would lose records.",
    // `previous` is not used, because it is completed from `next` and may contain teams that were never deployed.
    check: (_previous, next, _deployed, stored) =>
      stored !== undefined && requestedTopicsInheritSize(stored)
        ? inheritedSizeFindings(toAppliedSettings(stored), next)
        : [],
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: COMPACTION_ENDED_RULE_ID,
    severity: ALWAYS_ERROR,
    summary:
      "A compacted topic must stay compacted. Otherwise retention would delete even the latest record of each key. If you override this rule, the deployment turns compaction off.",
    check: (previous, next) => [
      ...defaultPolicyFindings(previous, next, startsDeletingCompactedRecords),
      ...remainingTopics(previous, next)
        .filter(({ before, after }) =>
          startsDeletingCompactedRecords(configWithSizeLimit(previous, before), configWithSizeLimit(next, after)),
        )
        .map(({ before, after: { name, config } }) => ({
          message: `Topic ${name} would no longer keep the last record of every key, because brokers would delete records by age or size.`,
          path: topicSettingPath(name, "cleanupPolicy"),
          found: formatNewAndAppliedValue(config[POLICY], before.config[POLICY]),
          expected: "compact, or compact,delete with retention and retentionBytes unlimited",
          remedy: `${keepAppliedValueRemedy(topicSettingPath(name, "cleanupPolicy"), before.config[POLICY])}, or override this rule to end the compaction`,
        })),
    ],
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "compaction-begins",
    severity: WARN_IN_DEV_ERROR_IN_PROD,
    summary:
      "An existing topic must not become compacted, because it would lose all but the latest record of each key, and would reject records without a key.",
    check: (previous, next) => [
      ...defaultPolicyFindings(previous, next, enablesCompaction),
      ...remainingTopics(previous, next)
        .filter(({ before, after }) => enablesCompaction(before.config, after.config))
        .map(({ before, after: { name, config } }) => ({
          message: `Topic ${name} becomes compacted, so it loses all but the last record of each key, and rejects records without a key.`,
          path: topicSettingPath(name, "cleanupPolicy"),
          found: formatNewAndAppliedValue(config[POLICY], before.config[POLICY]),
          expected: `${before.config[POLICY] ?? "delete"}, unless only the last record of each key matters`,
          remedy: `${keepAppliedValueRemedy(topicSettingPath(name, "cleanupPolicy"), before.config[POLICY])}, or write to a new topic that is compacted`,
        })),
    ],
  },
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
    id: REPLICATION_CHANGED_RULE_ID,
    severity: ALWAYS_ERROR,
    summary:
      "To change a replication factor, you must override this rule, because the change moves data between brokers and can take a long time.",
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
            message: `The replication factor of topic ${after.name} changes ${describeFactorChange(old, after.replicationFactor, formatPartitionCount([{ after }]))}.`,
            path: topicSettingPath(after.name, "replicationFactor"),
            found: formatNewAndAppliedValue(after.replicationFactor, old),
            expected: String(old),
            remedy: `${keepAppliedValueRemedy(topicSettingPath(after.name, "replicationFactor"), old)}, ${REASSIGNMENT_HINT}`,
          })),
      ];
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
