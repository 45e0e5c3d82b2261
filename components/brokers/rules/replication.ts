/** Replicas of a partition: as many as there are brokers for, and few enough demanded that one broker may be down. */

import { writeRate } from "../../../kafka/sizing.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import {
  bytes,
  ERROR,
  PRODUCTION_ERROR,
  PRODUCTION_WARNING,
  presentTopics,
  type Rule,
  topicPath,
  WARNING,
} from "../../rule.ts";
import type { Settings } from "../../settings.ts";

const SETTINGS = { replicationFactor: "kafka.replicationFactor", minInSyncReplicas: "kafka.minInSyncReplicas" };

/** The default, and that of each topic which differs from it. */
function factors(settings: Settings): { path: string; factor: number }[] {
  const { replicationFactor } = settings.kafka;
  return [
    { path: SETTINGS.replicationFactor, factor: replicationFactor },
    ...presentTopics(settings)
      .filter((topic) => topic.replicationFactor !== replicationFactor)
      .map((topic) => ({ path: topicPath(topic.name, "replicationFactor"), factor: topic.replicationFactor })),
  ];
}

export const REPLICATION_RULES: readonly Rule[] = [
  {
    id: "throttle-under-writes",
    severity: WARNING,
    overridable: true,
    summary: "The reassignment throttle is above the write rate: otherwise moving replicas never catch up.",
    check: ({ kafka: { load, rebalance, replicas, replicationFactor } }) => {
      if (!load || rebalance.throttle === "unlimited") return [];
      const rate = writeRate(load, replicationFactor, replicas);
      if (bytes(rebalance.throttle) > rate) return [];
      return [
        {
          path: "kafka.rebalance.throttle",
          found: `${rebalance.throttle} a second`,
          expected: `more than the ${humanBytes(rate)} a second that each broker takes in by kafka.load`,
          remedy: `set kafka.rebalance.throttle=${Math.ceil((2 * rate) / 2 ** 20)}Mi, or unlimited`,
        },
      ];
    },
  },
  {
    id: "replication-factor-over-brokers",
    severity: ERROR,
    overridable: false,
    summary: "A replication factor is at most the number of brokers: each replica needs its own broker.",
    check: (settings) => {
      const { replicas } = settings.kafka;
      return factors(settings)
        .filter(({ factor }) => factor > replicas)
        .map(({ path, factor }) => ({
          path,
          found: String(factor),
          expected: `at most ${replicas}, as kafka.replicas is ${replicas}`,
          remedy: `set ${path}=${replicas} or kafka.replicas=${factor}`,
        }));
    },
  },
  {
    id: "replication-not-positive",
    severity: ERROR,
    overridable: false,
    summary: "A topic has at least one replica, and min.insync.replicas is at least 1.",
    check: (settings) =>
      settings.topics.items.flatMap((topic) =>
        (["replicationFactor", "minInSyncReplicas"] as const)
          .filter((setting) => topic[setting] < 1)
          .map((setting) => ({
            path: topicPath(topic.name, setting),
            found: String(topic[setting]),
            expected: "at least 1",
            remedy: `leave it out to inherit ${SETTINGS[setting]} (${settings.kafka[setting]})`,
          })),
      ),
  },
  {
    id: "min-isr-not-below-rf",
    severity: ERROR,
    overridable: false,
    summary:
      "minInSyncReplicas is below the replication factor (both 1 with one replica): otherwise one unavailable broker, during a rolling restart too, blocks every acks=all producer.",
    check: (settings) => {
      const { replicationFactor, minInSyncReplicas } = settings.kafka;
      const inherited = { path: SETTINGS.minInSyncReplicas, replicationFactor, minInSyncReplicas };
      const own = presentTopics(settings)
        .filter((t) => t.replicationFactor !== replicationFactor || t.minInSyncReplicas !== minInSyncReplicas)
        .map((topic) => ({ ...topic, path: topicPath(topic.name, "minInSyncReplicas") }));
      return [inherited, ...own]
        .filter((at) => at.minInSyncReplicas > Math.max(1, at.replicationFactor - 1) && at.replicationFactor > 0)
        .map((at) => ({
          path: at.path,
          found: String(at.minInSyncReplicas),
          expected: `at most ${Math.max(1, at.replicationFactor - 1)}, as the replication factor is ${at.replicationFactor}`,
          remedy: `set ${at.path}=${Math.max(1, at.replicationFactor - 1)}`,
        }));
    },
  },
  {
    id: "production-single-copy",
    severity: PRODUCTION_ERROR,
    overridable: true,
    summary:
      "In production topics have a replication factor of at least 2, where there are brokers for it: one lost disk loses no records.",
    check: (settings) => {
      const { replicas } = settings.kafka;
      return factors(settings)
        .filter(({ factor }) => factor === 1 && replicas > 1)
        .map(({ path }) => ({
          path,
          found: "1",
          expected: "3, or 2 at the least",
          remedy: `set ${path}=${Math.min(3, replicas)}`,
        }));
    },
  },
  {
    id: "production-single-acknowledgement",
    severity: PRODUCTION_WARNING,
    overridable: true,
    summary: "In production `min.insync.replicas` is at least 2: a record on one broker only can be lost with it.",
    check: (settings) => {
      const { replicationFactor, minInSyncReplicas } = settings.kafka;
      const own = presentTopics(settings).filter((topic) => topic.minInSyncReplicas !== minInSyncReplicas);
      return [
        { path: SETTINGS.minInSyncReplicas, replicationFactor, minInSyncReplicas },
        ...own.map((topic) => ({ ...topic, path: topicPath(topic.name, "minInSyncReplicas") })),
      ]
        .filter((at) => at.replicationFactor > 2 && at.minInSyncReplicas === 1)
        .map(({ path }) => ({ path, found: "1", expected: "2", remedy: `set ${path}=2` }));
    },
  },
  {
    id: "critical-topic-weak",
    severity: PRODUCTION_ERROR,
    overridable: true,
    summary:
      "In production a critical topic has three replicas and min.insync.replicas=2: exactly-once depends on them.",
    check: (settings) =>
      presentTopics(settings)
        .filter((topic) => topic.critical && (topic.replicationFactor < 3 || topic.minInSyncReplicas < 2))
        .map((topic) => ({
          path: topicPath(topic.name, "critical"),
          found: `replicationFactor ${topic.replicationFactor}, minInSyncReplicas ${topic.minInSyncReplicas}`,
          expected: "at least 3 and 2",
          remedy:
            "give the topic replicationFactor: 3 and minInSyncReplicas: 2, on three brokers or more, or take critical off it",
        })),
  },
];
