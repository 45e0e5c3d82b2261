/** Tiered storage (KIP-405): Kafka's keys for it, and the configs of a topic that uses it. */

type Config = Readonly<Record<string, string>>;

export const TIERED = {
  /** Of brokers. */
  system: "remote.log.storage.system.enable",
  plugin: "remote.log.storage.manager.class.name",
  listener: "remote.log.metadata.manager.listener.name",
  /** Of topics. */
  topic: "remote.storage.enable",
} as const;

/** A boolean as Kafka reads it. */
export const isOn = (value: string | undefined): boolean => value?.trim().toLowerCase() === "true";

export const isTiered = ({ config }: { readonly config: Config }): boolean => isOn(config[TIERED.topic]);

/** As a local retention: the same as the topic's whole retention, which is Kafka's default. */
export const ALL_LOCAL = -2;

const [MINUTE, DAY] = [60_000, 86_400_000];
/** Smaller than Kafka's 1 GiB, so that busy partitions move their records soon; each segment is three objects. */
const SEGMENT_BYTES = 256 * 2 ** 20;

interface Tiering {
  /** Milliseconds; -1 for no limit. */
  readonly retention: number;
  readonly localRetention: number;
  /** What the topic's segments would have without tiers. */
  readonly segmentTime: number;
  readonly segmentBytes: number;
}

/** @param tiered `stopped` copies nothing more, and keeps what was copied readable until its retention ends */
export function tieredConfig(tiered: true | "stopped", topic: Tiering): Config {
  // Kafka refuses a local retention with copying disabled: records would be deleted that are nowhere else.
  if (tiered === "stopped")
    return {
      [TIERED.topic]: "true",
      "remote.log.copy.disable": "true",
      "local.retention.ms": String(ALL_LOCAL),
      "local.retention.bytes": String(ALL_LOCAL),
    };
  const local = topic.retention < 0 ? topic.localRetention : Math.min(topic.localRetention, topic.retention);
  return {
    [TIERED.topic]: "true",
    "local.retention.ms": String(local),
    // Only closed segments are copied: by Kafka's default a quiet partition would move nothing for a week.
    "segment.ms": String(Math.min(topic.segmentTime, DAY, Math.max(10 * MINUTE, Math.floor(local / 2)))),
    "segment.bytes": String(Math.min(topic.segmentBytes, SEGMENT_BYTES)),
  };
}
