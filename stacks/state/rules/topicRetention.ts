/** Change rules for retention and cleanup policies, whose change can delete the records of a topic that remains. */

import { topicSettingPath } from "../../../components/rule.ts";
import type { Settings, TopicSettings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { selfServiceTeams } from "../../../components/teams/settingsView.ts";
import { enablesCompaction, startsDeletingCompactedRecords } from "../../../kafka/cleanupPolicy.ts";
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
  remainingTopics,
  WARN_IN_DEV_ERROR_IN_PROD,
} from "./rule.ts";

/** The id of the rule that refuses to end compaction. Overriding it makes the deployment end the compaction. */
export const COMPACTION_ENDED_RULE_ID = "compaction-ended";

const POLICY = "cleanup.policy";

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

export const RETENTION_CHANGE_RULES: readonly ChangeRule[] = [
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
];
