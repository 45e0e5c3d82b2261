/** Rejected changes to voters and ZooKeeper members, and broker removals, each with the nearest change that passes. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import { type ChangeCases, events, zookeeper } from "./case.ts";

const combined = (replicas: number): SettingsInput => ({
  controllers: { mode: "combined" },
  kafka: { replicas, replicationFactor: 1 },
});

const dynamic = (replicas: number, change: SettingsInput["kafka"] = {}): SettingsInput => ({
  coordination: { quorum: "dynamic" },
  controllers: { mode: "dedicated", replicas },
  kafka: change,
});

export const QUORUM: ChangeCases = {
  "quorum-kind-changed": [
    {
      what: "a dynamic quorum before it is prepared",
      from: { controllers: { replicas: 3 } },
      bad: { controllers: { replicas: 3 }, coordination: { quorum: "dynamic" } },
      good: { controllers: { replicas: 3 }, coordination: { quorum: "static" } },
      at: "coordination.quorum",
      says: "set coordination.quorum=prepared",
    },
    {
      what: "a change from a dynamic to a static quorum",
      from: dynamic(3),
      bad: { ...dynamic(3), coordination: { quorum: "static" } },
      good: dynamic(3),
      at: "coordination.quorum",
      says: "keep coordination.quorum=dynamic",
    },
  ],
  "quorum-for-good": [
    {
      what: "the preparation of a dynamic quorum, which cannot be undone",
      from: { controllers: { replicas: 3 } },
      bad: { controllers: { replicas: 3 }, coordination: { quorum: "prepared" } },
      good: { controllers: { replicas: 3 } },
      at: "coordination.quorum",
      says: "no way back",
    },
  ],
  "voters-amid-others": [
    {
      what: "another Kafka release together with more voters",
      from: dynamic(3, { version: "4.2.2" }),
      bad: dynamic(5, { version: "4.3.2" }),
      good: dynamic(5, { version: "4.2.2" }),
      at: "kafka.version",
      says: "voters changes in the same deployment",
    },
  ],
  "voters-changed": [
    {
      what: "a switch from combined nodes to dedicated controllers that have not joined the quorum yet",
      from: { ...combined(3), coordination: { quorum: "dynamic" } },
      bad: { kafka: { replicas: 3, replicationFactor: 1 }, coordination: { quorum: "dynamic" } },
      good: {
        kafka: { replicas: 3, replicationFactor: 1 },
        coordination: { quorum: "dynamic" },
        controllers: { mode: "dedicated", joining: true },
      },
      at: "controllers.mode",
      says: "set controllers.joining=true",
    },
    {
      what: "a switch from dedicated controllers to combined nodes",
      from: { coordination: { quorum: "dynamic" } },
      bad: { ...combined(3), coordination: { quorum: "dynamic" } },
      good: { kafka: { replicas: 4 }, coordination: { quorum: "dynamic" } },
      at: "controllers.mode",
      says: "cannot take the quorum over",
    },
    {
      what: "more controllers in a static quorum",
      from: { controllers: { replicas: 3 } },
      bad: { controllers: { replicas: 5 } },
      good: { kafka: { replicas: 5 } },
      at: "controllers.replicas",
      says: "two leaders",
    },
    {
      what: "more combined nodes in a static quorum",
      from: combined(1),
      bad: combined(3),
      good: { ...combined(1), names: { aliases: ["kafka-one"] } },
      at: "kafka.replicas",
      says: "the brokers are the voters",
    },
    {
      what: "a switch from combined nodes to dedicated controllers in a static quorum",
      from: combined(1),
      bad: { kafka: { replicas: 1 } },
      good: combined(1),
      at: "controllers.mode",
      says: "combined",
    },
  ],
  "brokers-below-copies": [
    {
      what: "fewer brokers than a topic has replicas",
      from: { kafka: { replicas: 5, replicationFactor: 3 }, ...events({ replicationFactor: 4 }) },
      bad: { kafka: { replicas: 3, replicationFactor: 3 }, ...events({ replicationFactor: 4 }) },
      good: { kafka: { replicas: 4, replicationFactor: 3 }, ...events({ replicationFactor: 4 }) },
      at: "kafka.replicas",
      says: "user.events",
    },
  ],
  "ensemble-resized": [
    {
      what: "fewer ZooKeeper nodes",
      from: zookeeper(5),
      bad: zookeeper(3),
      good: zookeeper(7),
      at: "zookeeper.replicas",
      says: "at least 5",
    },
    {
      what: "an ensemble in which the new nodes alone would be a majority",
      from: zookeeper(3),
      bad: zookeeper(7),
      good: zookeeper(5),
      at: "zookeeper.replicas",
      says: "zookeeper.replicas=5",
    },
    {
      what: "the growth of a single-node ensemble",
      from: zookeeper(1),
      bad: zookeeper(3),
      good: zookeeper(1),
      at: "zookeeper.replicas",
      says: "single node",
    },
  ],
};
