/**
 * Rules for replication. Replication factors must fit the number of brokers, and min ISR must allow one broker to be
 * down.
 */

import { countBrokers, hasPools } from "../../../kafka/brokers/ids.ts";
import { brokerWriteBytesPerSecond } from "../../../kafka/sizing.ts";
import { formatBytes } from "../../../kafka/values/units.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  listNonAbsentTopics,
  PRODUCTION_ONLY_ERROR,
  PRODUCTION_ONLY_WARNING,
  type SettingsRule,
  sizeInBytes,
  topicSettingPath,
} from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { addBrokersRemedy, describeBrokerCount } from "./poolAdvice.ts";
import { MAX_BROKERS } from "./sizeLimits.ts";

const SETTING_PATHS = { replicationFactor: "kafka.replicationFactor", minInSyncReplicas: "kafka.minInSyncReplicas" };

/** Returns the default replication factor and that of every topic that overrides it. */
function replicationFactors(settings: Settings): { path: string; factor: number }[] {
  const { replicationFactor } = settings.kafka;
  return [
    { path: SETTING_PATHS.replicationFactor, factor: replicationFactor },
    ...listNonAbsentTopics(settings)
      .filter((topic) => topic.replicationFactor !== replicationFactor)
      .map((topic) => ({ path: topicSettingPath(topic.name, "replicationFactor"), factor: topic.replicationFactor })),
  ];
}

export const REPLICATION_RULES: readonly SettingsRule[] = [
  {
    id: "throttle-under-writes",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The reassignment throttle should be above the write rate. Otherwise the replicas that are being moved never catch up.",
    check: (settings) => {
      const { load, rebalance, replicationFactor } = settings.kafka;
      if (!load || rebalance.throttle === "unlimited") return [];
      const rate = brokerWriteBytesPerSecond(load, replicationFactor, countBrokers(settings));
      if (sizeInBytes(rebalance.throttle) > rate) return [];
      return [
        {
          path: "kafka.rebalance.throttle",
          found: `${rebalance.throttle} per second`,
          expected: `more than the ${formatBytes(rate)} per second that each broker receives according to kafka.load`,
          remedy: `set kafka.rebalance.throttle=${Math.ceil((2 * rate) / 2 ** 20)}Mi, or unlimited`,
        },
      ];
    },
  },
  {
    id: "replication-factor-over-brokers",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "The replication factor must not exceed the number of brokers, because each replica needs its own broker.",
    check: (settings) => {
      const brokers = countBrokers(settings);
      const orMoreBrokers = (factor: number): string =>
        hasPools(settings) ? `, or ${addBrokersRemedy(settings, factor)}` : ` or kafka.replicas=${factor}`;
      return replicationFactors(settings)
        .filter(({ factor }) => factor > brokers)
        .map(({ path, factor }) => ({
          path,
          found: String(factor),
          expected: `at most ${brokers}, because ${describeBrokerCount(settings)}`,
          remedy: `set ${path}=${brokers}${factor <= MAX_BROKERS ? orMoreBrokers(factor) : ""}`,
        }));
    },
  },
  {
    id: "replication-not-positive",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A topic's replication factor and min.insync.replicas must be at least 1.",
    check: (settings) =>
      settings.topics.items.flatMap((topic) =>
        (["replicationFactor", "minInSyncReplicas"] as const)
          .filter((setting) => topic[setting] < 1)
          .map((setting) => ({
            path: topicSettingPath(topic.name, setting),
            found: String(topic[setting]),
            expected: "at least 1",
            remedy: `remove it to inherit ${SETTING_PATHS[setting]} (${settings.kafka[setting]})`,
          })),
      ),
  },
  {
    id: "min-isr-not-below-rf",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "`minInSyncReplicas` must be below the replication factor, unless both are 1. Otherwise one unavailable broker blocks every producer with `acks=all`, even during a rolling restart.",
    check: (settings) => {
      const { replicationFactor, minInSyncReplicas } = settings.kafka;
      const inherited = { path: SETTING_PATHS.minInSyncReplicas, replicationFactor, minInSyncReplicas };
      const overriding = listNonAbsentTopics(settings)
        .filter((t) => t.replicationFactor !== replicationFactor || t.minInSyncReplicas !== minInSyncReplicas)
        .map((topic) => ({ ...topic, path: topicSettingPath(topic.name, "minInSyncReplicas") }));
      return [inherited, ...overriding]
        .filter(
          (entry) => entry.minInSyncReplicas > Math.max(1, entry.replicationFactor - 1) && entry.replicationFactor > 0,
        )
        .map((entry) => ({
          path: entry.path,
          found: String(entry.minInSyncReplicas),
          expected: `at most ${Math.max(1, entry.replicationFactor - 1)}, because the replication factor is ${entry.replicationFactor}`,
          remedy: `set ${entry.path}=${Math.max(1, entry.replicationFactor - 1)}`,
        }));
    },
  },
  {
    id: "production-single-copy",
    severity: PRODUCTION_ONLY_ERROR,
    overridable: true,
    summary:
      "In production, topics must have a replication factor of at least 2 if there are enough brokers, so that losing one disk loses no records.",
    check: (settings) => {
      const brokers = countBrokers(settings);
      return replicationFactors(settings)
        .filter(({ factor }) => factor === 1 && brokers > 1)
        .map(({ path }) => ({
          path,
          found: "1",
          expected: "at least 2, preferably 3",
          remedy: `set ${path}=${Math.min(3, brokers)}`,
        }));
    },
  },
  {
    id: "production-single-acknowledgement",
    severity: PRODUCTION_ONLY_WARNING,
    overridable: true,
    summary:
      "In production, `min.insync.replicas` should be at least 2. Otherwise an acknowledged record may exist on only one broker, and is lost if that broker fails.",
    check: (settings) => {
      const { replicationFactor, minInSyncReplicas } = settings.kafka;
      const overriding = listNonAbsentTopics(settings).filter((topic) => topic.minInSyncReplicas !== minInSyncReplicas);
      return [
        { path: SETTING_PATHS.minInSyncReplicas, replicationFactor, minInSyncReplicas },
        ...overriding.map((topic) => ({ ...topic, path: topicSettingPath(topic.name, "minInSyncReplicas") })),
      ]
        .filter((entry) => entry.replicationFactor > 2 && entry.minInSyncReplicas === 1)
        .map(({ path }) => ({ path, found: "1", expected: "2", remedy: `set ${path}=2` }));
    },
  },
  {
    id: "critical-topic-weak",
    severity: PRODUCTION_ONLY_ERROR,
    overridable: true,
    summary:
      "In production, a critical topic must have at least three replicas and a `min.insync.replicas` of at least 2, because exactly-once processing depends on that durability.",
    check: (settings) =>
      listNonAbsentTopics(settings)
        .filter((topic) => topic.critical && (topic.replicationFactor < 3 || topic.minInSyncReplicas < 2))
        .map((topic) => ({
          path: topicSettingPath(topic.name, "critical"),
          found: `replicationFactor ${topic.replicationFactor}, minInSyncReplicas ${topic.minInSyncReplicas}`,
          expected: "a replicationFactor of at least 3 and a minInSyncReplicas of at least 2",
          remedy:
            "give the topic replicationFactor: 3 and minInSyncReplicas: 2, which needs at least three brokers, or remove critical",
        })),
  },
];
