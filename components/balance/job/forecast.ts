/**
 * Predicts when a volume will be full, taking retention into account. Extrapolating from the last few hours would be
 * wrong on every new cluster.
 */

export interface ReplicaGrowthEstimate {
  readonly size: number;
  /** The write rate in bytes per second. */
  readonly write: number;
  /** The size in bytes at which retention deletes data as fast as it is written. */
  readonly limit: number;
}

/** The topic configs that {@link replicaSizeLimit} reads. */
export const RETENTION_CONFIG_KEYS = [
  "cleanup.policy",
  "retention.ms",
  "retention.bytes",
  "segment.bytes",
  "segment.ms",
  "remote.storage.enable",
  "local.retention.ms",
  "local.retention.bytes",
];

/**
 * Returns the size that a replica will grow to. That is unknown for a compacted replica, so its current size is used.
 */
export function replicaSizeLimit(
  { size, write }: Omit<ReplicaGrowthEstimate, "limit">,
  config: ReadonlyMap<string, string>,
): number {
  if (config.get("cleanup.policy")?.includes("compact")) return size;
  const numericConfig = (key: string) => Number(config.get(key) ?? -1);
  // A local retention of -2 means that the topic's total retention applies.
  const localConfig = (key: string) =>
    config.get("remote.storage.enable") === "true" && numericConfig(`local.${key}`) !== -2
      ? numericConfig(`local.${key}`)
      : numericConfig(key);
  const smallerLimit = (bytes: number, ms: number) =>
    Math.min(bytes < 0 ? Number.POSITIVE_INFINITY : bytes, ms < 0 ? Number.POSITIVE_INFINITY : (write * ms) / 1000);
  // Add one segment, because Kafka deletes a segment only after its last record has expired.
  return (
    smallerLimit(localConfig("retention.bytes"), localConfig("retention.ms")) +
    smallerLimit(numericConfig("segment.bytes"), numericConfig("segment.ms"))
  );
}

/** Returns the seconds until `free` bytes are used up, or infinity if retention stops the growth first. */
export function secondsUntilDiskFull(free: number, replicas: readonly ReplicaGrowthEstimate[]): number {
  const growing = replicas
    .filter(({ size, write, limit }) => write > 0 && size < limit)
    .map(({ size, write, limit }) => ({ write, end: (limit - size) / write }))
    .sort((a, b) => (a.end < b.end ? -1 : 1));
  let [rate, left, time] = [growing.reduce((total, { write }) => total + write, 0), free, 0];
  for (const { write, end } of growing) {
    const growth = rate * (end - time);
    if (growth >= left) return time + left / rate;
    [rate, left, time] = [rate - write, left - growth, end];
  }
  return Number.POSITIVE_INFINITY;
}
