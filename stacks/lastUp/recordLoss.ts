/** Which changes of the settings make brokers delete records that they keep today. */
import { brokerProperties } from "../../components/brokers/config/serverProperties.ts";
import { isTiered } from "../../kafka/tieredStorage.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import { humanBytes, humanDuration } from "../../kafka/values/units.ts";
import { onceEach } from "../onceEach.ts";
import type { AppliedSettings } from "./appliedSettings.ts";

type Config = TopicSpec["config"];

const POLICY = "cleanup.policy";

/** Topic configs that decide which records are kept, each with the broker property that it falls back to, and Kafka's default. */
const INHERITED: Readonly<Record<string, readonly [property: string, fallback: string]>> = {
  [POLICY]: ["log.cleanup.policy", "delete"],
  "retention.ms": ["log.retention.ms", "604800000"],
  "retention.bytes": ["log.retention.bytes", "-1"],
  "delete.retention.ms": ["log.cleaner.delete.retention.ms", "86400000"],
  "min.compaction.lag.ms": ["log.cleaner.min.compaction.lag.ms", "0"],
};

/** The limits of each cleanup policy, and what is lost if one is lowered. A limit has no effect without its policy. */
const LIMITS = [
  { policy: "delete", key: "retention.ms", effect: "older records are deleted" },
  { policy: "delete", key: "retention.bytes", effect: "the oldest records of larger partitions are deleted" },
  { policy: "compact", key: "delete.retention.ms", effect: "older tombstones are deleted" },
  { policy: "compact", key: "min.compaction.lag.ms", effect: "overwritten records are deleted sooner" },
] as const;

const propertiesOf = onceEach(
  (settings: AppliedSettings): ReadonlyMap<string, string> =>
    new Map(brokerProperties(settings).flatMap(({ entries }) => entries)),
);

/** A topic's configs, together with those that it inherits from the brokers. */
export function effectiveConfig(settings: AppliedSettings, own: Config = {}): Config {
  const properties = propertiesOf(settings);
  const inherited = Object.entries(INHERITED).map(
    ([key, [property, fallback]]) => [key, properties.get(property) ?? fallback] as const,
  );
  return { ...Object.fromEntries(inherited), ...own };
}

const hasPolicy = (config: Config, policy: string): boolean =>
  (config[POLICY] ?? "").split(",").some((one) => one.trim() === policy);

/** Kafka writes "no limit" as a negative number. */
const amountOf = (config: Config, key: string): number => (Number(config[key]) < 0 ? Infinity : Number(config[key]));

function amountText(config: Config, key: string): string {
  const amount = amountOf(config, key);
  if (amount === Infinity) return "unlimited";
  return key.endsWith(".ms") ? humanDuration(amount) : humanBytes(amount);
}

export interface ConfigLoss {
  /** The topic config that causes the loss. */
  readonly key: string;
  readonly text: string;
}

/** Compares two results of {@link effectiveConfig}. */
export function configLosses(before: Config, after: Config): ConfigLoss[] {
  const policyChange = `${POLICY} ${before[POLICY] || "none"} → ${after[POLICY]}`;
  const begins = (policy: string): boolean => !hasPolicy(before, policy) && hasPolicy(after, policy);
  const ofLimits = LIMITS.filter(({ policy }) => hasPolicy(after, policy)).flatMap(({ policy, key, effect }) => {
    const limit = amountText(after, key);
    if (policy === "delete" && begins(policy) && amountOf(after, key) < Infinity)
      return [{ key: POLICY, text: `${policyChange} with ${key} ${limit}: ${effect}` }];
    const isLower = !begins(policy) && amountOf(after, key) < amountOf(before, key);
    return isLower ? [{ key, text: `${key} ${amountText(before, key)} → ${limit}: ${effect}` }] : [];
  });
  const compaction = { key: POLICY, text: `${policyChange}: all but the last record of each key are deleted` };
  const untiered = {
    key: "remote.storage.enable",
    text: "tiered storage is switched off: the records in the remote store are deleted",
  };
  return [
    ...ofLimits,
    ...(begins("compact") ? [compaction] : []),
    ...(isTiered({ config: before }) && !isTiered({ config: after }) ? [untiered] : []),
  ];
}

const OFFSETS_RETENTION = "offsets.retention.minutes";

/** What the brokers' own configuration costs: topics without an entry follow it, whoever created them, and so do consumer offsets. */
export function clusterLosses(previous: AppliedSettings, next: AppliedSettings): string[] {
  const ofTopics = configLosses(effectiveConfig(previous), effectiveConfig(next)).map(
    ({ text }) => `undeclared topics that follow the brokers' default: ${text}`,
  );
  const offsetsMs = (settings: AppliedSettings): number =>
    Number(propertiesOf(settings).get(OFFSETS_RETENTION)) * 60_000;
  const [before, after] = [offsetsMs(previous), offsetsMs(next)];
  if (!(after < before)) return ofTopics;
  const change = `${OFFSETS_RETENTION} ${humanDuration(before)} → ${humanDuration(after)}`;
  return [...ofTopics, `consumer groups: ${change}: groups that were inactive for longer lose their offsets`];
}
