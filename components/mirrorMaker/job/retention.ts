/**
 * Finds mirrored topics that retain less than their source topics. This can happen because MirrorMaker replicates
 * topic-level configs but not broker defaults.
 */

import { describeError, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import { describeTopicConfigs } from "../../../kafka/client/topicConfigs.ts";
import { formatBytes, formatDuration } from "../../../kafka/values/units.ts";
import type { MirrorClusterPair } from "./catchUp.ts";

const RETENTION_KEYS = ["cleanup.policy", "retention.ms", "retention.bytes"] as const;
type RetentionConfig = Readonly<Partial<Record<string, string | null>>>;

async function readRetentionConfigs(
  cluster: MirrorClusterPair["from"],
  topics: readonly string[],
  retry: MirrorClusterPair["retry"],
) {
  const found = await retryUntilDeadline("configs of topics", retry(), () =>
    describeTopicConfigs(cluster, topics, [...RETENTION_KEYS]),
  );
  return new Map<string, RetentionConfig>(
    found.map(({ resourceName, configs }) => [
      resourceName,
      Object.fromEntries(configs.map(({ name, value }) => [name, value])),
    ]),
  );
}

/** Returns a warning for each mirrored topic that may delete records that its source topic still has. */
export async function findRetentionMismatches(
  { from, to, topics, copyOf, retry }: MirrorClusterPair,
  names: { readonly from: string; readonly to: string },
): Promise<string[]> {
  const found = await Promise.all([
    readRetentionConfigs(from, topics, retry),
    readRetentionConfigs(to, topics.map(copyOf), retry),
  ]).catch((error: unknown) => describeError(error));
  // A user that is only meant for replication may lack the permission to describe configs.
  if (typeof found === "string") return [`! could not compare retention: ${found}`];
  const [sources, copies] = found;
  return topics.flatMap((topic) => {
    const [source, copy] = [sources.get(topic), copies.get(copyOf(topic))];
    const mismatches =
      source && copy ? RETENTION_KEYS.flatMap((key) => describeMismatch(key, source, copy, names)) : [];
    return mismatches.length === 0 ? [] : [`! ${copyOf(topic)}: ${mismatches.join("; ")}`];
  });
}

function describeMismatch(
  key: (typeof RETENTION_KEYS)[number],
  source: RetentionConfig,
  copy: RetentionConfig,
  names: { readonly from: string; readonly to: string },
): string[] {
  const [sourceValue, targetValue] = [source[key] ?? "", copy[key] ?? ""];
  const describe = (text: (value: string) => string) => [
    `${key} is ${text(sourceValue)} at ${names.from}, ${text(targetValue)} at ${names.to}`,
  ];
  if (key === "cleanup.policy")
    return normalizeCleanupPolicy(sourceValue) === normalizeCleanupPolicy(targetValue)
      ? []
      : describe((value) => value);
  // Retention limits have no effect unless the cleanup policy includes `delete`.
  if (!(copy["cleanup.policy"] ?? "delete").includes("delete")) return [];
  const limit = (value: string) => (Number(value) < 0 ? Infinity : Number(value));
  if (sourceValue === "" || targetValue === "" || limit(targetValue) >= limit(sourceValue)) return [];
  const human = key === "retention.ms" ? formatDuration : formatBytes;
  return describe((value) => (Number(value) < 0 ? "unlimited" : human(Number(value))));
}

const normalizeCleanupPolicy = (policy: string): string =>
  policy
    .split(",")
    .map((entry) => entry.trim())
    .sort()
    .join();
