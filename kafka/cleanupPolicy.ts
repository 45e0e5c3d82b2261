/** Detects changes to a topic's cleanup policy that would lose data. */

type Config = Readonly<Record<string, string>>;

const cleanupPolicies = (config: Config): readonly string[] =>
  (config["cleanup.policy"] ?? "delete").split(",").map((policy) => policy.trim());
const hasRetentionLimit = (config: Config): boolean =>
  config["retention.ms"] !== "-1" || Number(config["retention.bytes"] ?? -1) >= 0;

/**
 * Returns whether brokers would start deleting each key's latest record by age or size, when the previous config kept
 * it forever.
 */
export const startsDeletingCompactedRecords = (previous: Config, next: Config): boolean =>
  !cleanupPolicies(previous).includes("delete") && cleanupPolicies(next).includes("delete") && hasRetentionLimit(next);

/** Returns whether brokers would start to keep only each key's latest record, and to reject records without a key. */
export const enablesCompaction = (previous: Config, next: Config): boolean =>
  !cleanupPolicies(previous).includes("compact") && cleanupPolicies(next).includes("compact");
