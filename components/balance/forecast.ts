/** When a volume will be full, given what retention deletes: a straight line through the last hours is wrong on every new cluster. */

export interface GrowingReplica {
  readonly size: number;
  /** Bytes a second. */
  readonly write: number;
  /** Bytes at which retention deletes as much as is written. */
  readonly limit: number;
}

/** Configs of a topic that {@link sizeLimit} reads. */
export const RETENTION_KEYS = [
  "cleanup.policy",
  "retention.ms",
  "retention.bytes",
  "segment.bytes",
  "segment.ms",
  "remote.storage.enable",
  "local.retention.ms",
  "local.retention.bytes",
];

/** What a replica grows to. Of a compacted one that is not known, so it counts as it is. */
export function sizeLimit({ size, write }: Omit<GrowingReplica, "limit">, config: ReadonlyMap<string, string>): number {
  if (config.get("cleanup.policy")?.includes("compact")) return size;
  const number = (key: string) => Number(config.get(key) ?? -1);
  // -2: as long as the topic's whole retention.
  const local = (key: string) =>
    config.get("remote.storage.enable") === "true" && number(`local.${key}`) !== -2
      ? number(`local.${key}`)
      : number(key);
  const least = (bytes: number, ms: number) =>
    Math.min(bytes < 0 ? Number.POSITIVE_INFINITY : bytes, ms < 0 ? Number.POSITIVE_INFINITY : (write * ms) / 1000);
  // A segment is deleted as a whole, once its last record may go.
  return least(local("retention.bytes"), local("retention.ms")) + least(number("segment.bytes"), number("segment.ms"));
}

/** Seconds until `free` bytes are used up; infinity where retention comes first. */
export function secondsUntilFull(free: number, replicas: readonly GrowingReplica[]): number {
  const growing = replicas
    .filter(({ size, write, limit }) => write > 0 && size < limit)
    .map(({ size, write, limit }) => ({ write, end: (limit - size) / write }))
    .sort((a, b) => (a.end < b.end ? -1 : 1));
  let [rate, left, time] = [growing.reduce((all, { write }) => all + write, 0), free, 0];
  for (const { write, end } of growing) {
    const more = rate * (end - time);
    if (more >= left) return time + left / rate;
    [rate, left, time] = [rate - write, left - more, end];
  }
  return Number.POSITIVE_INFINITY;
}
