/** Settings of a stack file that have names of their own, by the property of a broker or a topic that says the same. */
import { TOPIC_COMPRESSIONS } from "../../kafka/compressions.ts";
import { humanDuration } from "../../kafka/values/units.ts";

/** Gives the value as a stack file has it; undefined where that has none for it. */
type Read = (value: string) => unknown;
type Settings = Readonly<Record<string, readonly [setting: string, read: Read]>>;

/** Whoever keeps all writes -1, or the largest number that there is. */
const ALL = 2 ** 63;
const NUMBER = /^-?\d+$/;

const count: Read = (value) => (/^[1-9]\d*$/.test(value) ? Number(value) : undefined);
const time =
  (unit: number): Read =>
  (value) => {
    const number = Number(value);
    if (!NUMBER.test(value) || number === 0) return undefined;
    return number < 0 || number * unit >= ALL ? "unlimited" : humanDuration(number * unit);
  };
const size: Read = (value) => {
  const bytes = Number(value);
  if (!NUMBER.test(value) || bytes === 0) return undefined;
  return bytes < 0 || bytes >= ALL ? "unlimited" : value;
};
const compression: Read = (value) => TOPIC_COMPRESSIONS.find((one) => one === value.toLowerCase());

/** Of several units the finest one counts, which stands first. */
export const BROKER_SETTINGS: Settings = {
  "num.network.threads": ["networkThreads", count],
  "num.io.threads": ["ioThreads", count],
  "num.partitions": ["defaultPartitions", count],
  "min.insync.replicas": ["minInSyncReplicas", count],
  "auto.create.topics.enable": [
    "autoCreateTopics",
    (value) => (/^(?:true|false)$/i.test(value) ? value.toLowerCase() === "true" : undefined),
  ],
  "compression.type": ["compression", compression],
  "log.retention.ms": ["retention", time(1)],
  "log.retention.minutes": ["retention", time(60_000)],
  "log.retention.hours": ["retention", time(3_600_000)],
  "log.retention.bytes": ["retentionBytes", size],
};

export const TOPIC_SETTINGS: Settings = {
  "retention.ms": ["retention", time(1)],
  "retention.bytes": ["retentionBytes", size],
  "cleanup.policy": [
    "cleanupPolicy",
    (value) =>
      value
        .split(",")
        .map((one) => one.trim())
        .sort()
        .join(","),
  ],
  "compression.type": ["compression", compression],
  "min.insync.replicas": ["minInSyncReplicas", count],
};
