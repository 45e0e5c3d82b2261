/** SelfMonitor's eleven topics as its guide specifies them. Tests compare the brokers' topics with this list. */
import type { TopicFacts } from "../clients/kafkaAdmin.ts";
import { SHORT_LIVED_JVM_OPTIONS } from "./jvmOptions.ts";

const DAY_MS = 86_400_000;

/** Name, partitions, retention in days. */
const TABLE: readonly [name: string, partitions: number, days: number][] = [
  ["user.events", 12, 7],
  ["transaction.events", 12, 30],
  ["fraud.alerts", 8, 90],
  ["ml.predictions", 8, 7],
  ["analytics.events", 12, 30],
  ["audit.events", 6, 365],
  ["notification.events", 6, 7],
  ["document.events", 6, 30],
  ["compliance.events", 4, 365],
  ["integration.events", 8, 7],
  ["system.events", 4, 30],
];

export const SELFMONITOR_TOPIC_NAMES: readonly string[] = TABLE.map(([name]) => name);

/**
 * @param brokers the number of brokers, which is also the replication factor. The minimum ISR is 2 for three brokers
 * and 1 for one broker.
 */
export function selfMonitorTopics(brokers: 1 | 3): Record<string, TopicFacts> {
  return Object.fromEntries(
    TABLE.map(([name, partitions, days]) => [
      name,
      {
        partitions,
        replicationFactor: brokers,
        config: {
          "cleanup.policy": "delete",
          "compression.type": "snappy",
          "min.insync.replicas": String(Math.max(1, brokers - 1)),
          "retention.ms": String(days * DAY_MS),
        },
      },
    ]),
  );
}

/** SelfMonitor's staging settings without monitoring, and with controllers small enough to fit on one machine. */
export const SELFMONITOR_STAGING = {
  environment: "staging",
  deletionProtection: false,
  monitoring: { enabled: false },
  controllers: {
    heap: "128m",
    jvmOptions: SHORT_LIVED_JVM_OPTIONS,
    resources: { requests: { cpu: "50m", memory: "384Mi" }, limits: { memory: "448Mi" } },
    storage: { data: "1Gi" },
  },
} as const;

/** SelfMonitor's staging settings on ZooKeeper, without monitoring and with smaller ZooKeeper servers. */
export const STAGING_ON_ZOOKEEPER = {
  environment: "staging",
  coordination: { mode: "zookeeper" },
  deletionProtection: false,
  monitoring: { enabled: false },
  zookeeper: {
    heap: "96m",
    resources: { requests: { cpu: "50m", memory: "256Mi" }, limits: { memory: "320Mi" } },
    storage: { data: "1Gi", logs: "1Gi" },
  },
} as const;
