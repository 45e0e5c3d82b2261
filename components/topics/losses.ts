/**
 * Finds and words the changes that delete records. The plan compares settings with these functions, and the reconcile
 * Job compares Kafka's real values with them, so both produce the same line for the same loss. Users copy these lines
 * into `allowDataLoss`, so the wording must not change.
 */
import { isTieredTopic } from "../../kafka/tieredStorage.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import { formatBytes, formatDuration, parseQuantityBytes } from "../../kafka/values/units.ts";

export type TopicConfig = TopicSpec["config"];

/** Takes the place of the topic's name in a line about the brokers' defaults. */
export const UNDECLARED_TOPICS = "undeclared topics that follow the brokers' default";

const TIERED_KEY = "remote.storage.enable";
const POLICY = "cleanup.policy";

/**
 * The topic configs that decide which records are kept. Each maps to the broker property that it falls back to, and to
 * Kafka's default.
 */
export const INHERITED_CONFIGS: Readonly<Record<string, readonly [property: string, fallback: string]>> = {
  [POLICY]: ["log.cleanup.policy", "delete"],
  "retention.ms": ["log.retention.ms", "604800000"],
  "retention.bytes": ["log.retention.bytes", "-1"],
  "delete.retention.ms": ["log.cleaner.delete.retention.ms", "86400000"],
  "min.compaction.lag.ms": ["log.cleaner.min.compaction.lag.ms", "0"],
};

/**
 * The retention limits of each cleanup policy, and the records that are lost if a limit is lowered. A limit applies
 * only to topics whose `cleanup.policy` includes its policy.
 */
const LIMITS = [
  { policy: "delete", key: "retention.ms", effect: "older records are deleted" },
  { policy: "delete", key: "retention.bytes", effect: "the oldest records of larger partitions are deleted" },
  { policy: "compact", key: "delete.retention.ms", effect: "older tombstones are deleted" },
  { policy: "compact", key: "min.compaction.lag.ms", effect: "overwritten records are deleted sooner" },
] as const;

/** Returns the values of {@link INHERITED_CONFIGS} for brokers with these properties. */
export const retentionDefaults = (properties: ReadonlyMap<string, string>): TopicConfig =>
  Object.fromEntries(
    Object.entries(INHERITED_CONFIGS).map(([key, [property, fallback]]) => [key, properties.get(property) ?? fallback]),
  );

const formatPolicy = (config: TopicConfig): string => config[POLICY]?.replaceAll(" ", "") || "none";

const formatPolicyChange = (before: TopicConfig, after: TopicConfig): string =>
  `${POLICY} ${formatPolicy(before)} → ${formatPolicy(after)}`;

const hasPolicy = (config: TopicConfig, policy: string): boolean =>
  (config[POLICY] ?? "").split(",").some((entry) => entry.trim() === policy);

/** Returns the limits that delete records under a config's cleanup policy. */
export const activeLimitKeys = (config: TopicConfig): string[] =>
  LIMITS.filter(({ policy }) => hasPolicy(config, policy)).map(({ key }) => key);

/** Kafka writes "no limit" as a negative number. */
const limitValue = (config: TopicConfig, key: string): number =>
  Number(config[key]) < 0 ? Infinity : Number(config[key]);

export function formatLimit(config: TopicConfig, key: string): string {
  const amount = limitValue(config, key);
  if (amount === Infinity) return "unlimited";
  if (key.endsWith(".ms")) return formatDuration(amount);
  // A rounded size would let one line approve the loss from several different values.
  const rounded = formatBytes(amount);
  return parseQuantityBytes(rounded.replace(/ |B$/g, "")) === amount ? rounded : `${amount} B`;
}

export interface TopicConfigLoss {
  /** The topic config that causes the loss. */
  readonly key: string;
  readonly text: string;
}

/** Compares two configs that include the inherited values, and returns the changes that delete records. */
export function findTopicConfigLosses(before: TopicConfig, after: TopicConfig): TopicConfigLoss[] {
  const policyChange = formatPolicyChange(before, after);
  const gainsPolicy = (policy: string): boolean => !hasPolicy(before, policy) && hasPolicy(after, policy);
  const limitLosses = LIMITS.filter(({ policy }) => hasPolicy(after, policy)).flatMap(({ policy, key, effect }) => {
    const limit = formatLimit(after, key);
    if (policy === "delete" && gainsPolicy(policy) && limitValue(after, key) < Infinity)
      return [{ key: POLICY, text: `${policyChange} with ${key} ${limit}: ${effect}` }];
    const isLower = !gainsPolicy(policy) && limitValue(after, key) < limitValue(before, key);
    return isLower ? [{ key, text: `${key} ${formatLimit(before, key)} → ${limit}: ${effect}` }] : [];
  });
  const compaction = { key: POLICY, text: `${policyChange}: all but the last record of each key are deleted` };
  const untiered = {
    key: TIERED_KEY,
    text: "tiered storage is switched off: the records in the remote store are deleted",
  };
  return [
    ...limitLosses,
    ...(gainsPolicy("compact") ? [compaction] : []),
    ...(isTieredTopic({ config: before }) && !isTieredTopic({ config: after }) ? [untiered] : []),
  ];
}

/**
 * Compares two sets of the brokers' defaults. Every lower limit counts, whatever the default policy is, because a topic
 * with its own policy still inherits the limits.
 */
export function findDefaultLosses(before: TopicConfig, after: TopicConfig): TopicConfigLoss[] {
  const bothPolicies = { [POLICY]: "compact,delete" };
  // Likewise, a topic with its own limits inherits the policy, so the policy matters even if no default limit is set.
  const isUnlimited = activeLimitKeys({ [POLICY]: "delete" }).every((key) => limitValue(after, key) === Infinity);
  const ownLimitsApply = isUnlimited && !hasPolicy(before, "delete") && hasPolicy(after, "delete");
  const ownLimits = {
    key: POLICY,
    text: `${formatPolicyChange(before, after)}: records beyond a topic's own limits are deleted`,
  };
  return [
    ...findTopicConfigLosses({ ...before, ...bothPolicies }, { ...after, ...bothPolicies }),
    ...findTopicConfigLosses(before, after).filter(({ key }) => key === POLICY),
    ...(ownLimitsApply ? [ownLimits] : []),
  ];
}

/** @param isKnownToExist false if the plan cannot tell whether Kafka has the topic */
export const describeDeletion = (isKnownToExist: boolean): string =>
  `deleted${isKnownToExist ? "" : " if it exists"}, with all its records`;

/** @param from undefined if the plan cannot tell how many partitions the topic has in Kafka */
export const describeRecreation = (from: number | undefined, to: number): string =>
  from === undefined
    ? `recreated if it has more than ${to} partitions in Kafka; all its records are then deleted`
    : `recreated with ${to} instead of ${from} partitions; all its records are deleted`;

/** Returns the topic that a line of the plan is about. */
export const topicOfLoss = (line: string): string => line.split(": ", 1)[0] ?? "";

/**
 * Returns the start of a line up to its values, such as `orders: retention.ms` or `orders: deleted`. Lines with the same
 * subject describe the same change, but may disagree about what Kafka has now.
 */
export const subjectOfLoss = (line: string): string => /^[^:]+: [\w.]+/.exec(line)?.[0] ?? line;

/** Removes what a line says about Kafka's current state, and keeps the topic, the change and the new value. */
export const withoutCurrentValue = (line: string): string =>
  line
    .replace(/^([^:]+: [\w.]+) [^:→]+ → /, "$1 → ")
    .replace(": deleted if it exists,", ": deleted,")
    .replace(/: recreated (?:with|if it has more than) (\d+) .*/, ": recreated with $1");

/** Returns the configs from which a change to `config` causes every loss that such a change can cause. */
export const configsThatKeepMore = (config: TopicConfig): TopicConfig[] => [
  { ...config, ...Object.fromEntries(LIMITS.map(({ key }) => [key, "-1"])), [TIERED_KEY]: "true" },
  { ...config, [POLICY]: "" },
];
