/** Rejected changes in the migration from ZooKeeper, each with the nearest change that passes. */
import { type ChangeCases, phase, zookeeper } from "./case.ts";

export const MIGRATION: ChangeCases = {
  "coordination-jump": [
    {
      what: "a direct switch from ZooKeeper to KRaft",
      from: zookeeper(3),
      bad: { kafka: { version: "3.9.2" } },
      good: zookeeper(3),
      at: "coordination.mode",
      says: "coordination.phase=zookeeper or coordination.phase=controllers",
    },
    {
      what: "a skipped phase",
      rows: "R-CRD-31",
      from: phase("controllers"),
      bad: phase("brokers-kraft"),
      // This rollback is needed if the deployment of dual-write did not finish.
      good: phase("rollback"),
      at: "coordination.phase",
      says: "set coordination.phase=dual-write",
    },
    {
      what: "a rollback after the point of no return",
      rows: "R-CRD-33",
      from: phase("kraft"),
      bad: phase("rollback"),
      good: { coordination: { mode: "kraft" }, kafka: { version: "3.9.2" } },
      at: "coordination.phase",
      says: "coordination.mode=kraft",
    },
    {
      what: "a switch from KRaft to ZooKeeper",
      from: { kafka: { version: "3.9.2" } },
      bad: zookeeper(3),
      good: { kafka: { version: "3.9.2" } },
      at: "coordination.mode",
      says: "keep coordination.mode=kraft",
    },
    {
      what: "a step back from dual-write that skips the rollback phase",
      rows: "R-CRD-33",
      from: phase("dual-write"),
      bad: phase("controllers"),
      good: phase("rollback"),
      at: "coordination.phase",
      says: "coordination.phase=rollback",
    },
  ],
  "migration-not-alone": [
    {
      what: "another inter-broker protocol version in the middle of a migration",
      from: phase("controllers"),
      bad: { ...phase("dual-write"), kafka: { config: { "inter.broker.protocol.version": "3.8" } } },
      good: phase("dual-write"),
      at: 'kafka.config["inter.broker.protocol.version"]',
      says: "undo the change until coordination.mode=kraft",
    },
    {
      what: "an additional broker in the middle of a migration",
      from: phase("dual-write"),
      bad: { ...phase("dual-write"), kafka: { replicas: 4 } },
      good: phase("dual-write"),
      at: "kafka.replicas",
      says: "undo the change until coordination.mode=kraft",
    },
    {
      what: "another Kafka release together with the last step of a migration",
      from: phase("kraft"),
      bad: { coordination: { mode: "kraft" }, kafka: { version: "4.0.2" } },
      good: { coordination: { mode: "kraft" }, kafka: { version: "3.9.2" } },
      at: "kafka.version",
      says: "same release",
    },
  ],
};
