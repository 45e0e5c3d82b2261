/** Tiered storage. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import { type CasesByRule, kafka, topics } from "./case.ts";

type Config = Readonly<Record<string, string | number | boolean>>;

const TIERED = { "remote.storage.enable": true, "segment.bytes": 2 ** 28 };
const SYSTEM = {
  "remote.log.storage.system.enable": true,
  "remote.log.storage.manager.class.name": "org.example.Storage",
};
const TIERS = kafka({ config: SYSTEM });
const brokers = (config: Config, more: SettingsInput["kafka"] = {}) =>
  kafka({ ...more, config: { ...SYSTEM, ...config } });
const topic = (config: Config, more: object = {}) => ({ ...TIERS, ...topics({ a: { ...more, config } }) });

const FACTOR = "rlmm.config.remote.log.metadata.topic.replication.factor";
const LISTENER = "remote.log.metadata.manager.listener.name";

export const TIERED_STORAGE: CasesByRule = {
  "tiered-storage-missing": [
    {
      what: "a topic with tiered storage on brokers without it",
      bad: topics({ a: { config: TIERED } }),
      good: { ...topics({ a: { tiered: true } }), ...TIERS },
      at: 'topics.items.a.config["remote.storage.enable"]',
      says: "brokers with remote.log.storage.system.enable=true",
    },
    {
      what: "a compacted topic with tiered storage",
      bad: { ...topics({ a: { config: TIERED, cleanupPolicy: "compact" } }), ...TIERS },
      good: { ...topics({ a: { config: TIERED, cleanupPolicy: "delete" } }), ...TIERS },
      at: 'topics.items.a.config["remote.storage.enable"]',
      says: "not compacted",
    },
    {
      what: "tiered storage without a plugin",
      bad: kafka({ config: { "remote.log.storage.system.enable": true } }),
      good: TIERS,
      at: 'kafka.config["remote.log.storage.system.enable"]',
      says: "remote.log.storage.manager.class.name to be set as well",
    },
  ],
  "tiered-metadata-unreachable": [
    {
      what: "a listener that brokers don't have",
      bad: brokers({ [LISTENER]: "PLAINTEXT" }),
      good: brokers({ [LISTENER]: "REPLICATION" }),
      at: `kafka.config["${LISTENER}"]`,
      says: "CLIENT, REPLICATION",
    },
    {
      what: "a listener that does not exist in the stack's security mode",
      bad: { ...brokers({ [LISTENER]: "CLIENT" }), security: { mode: "scram" } },
      good: { ...brokers({ [LISTENER]: "CLIENT_SCRAM" }), security: { mode: "scram" } },
      at: `kafka.config["${LISTENER}"]`,
      says: "CLIENT_SCRAM",
    },
    {
      what: "a metadata topic with more replicas than there are brokers",
      bad: brokers({ [FACTOR]: 3 }, { replicas: 1 }),
      good: brokers({ [FACTOR]: 1 }, { replicas: 1 }),
      at: `kafka.config["${FACTOR}"]`,
      says: "at most 1",
    },
  ],
  "local-retention-without-tiers": [
    {
      what: "a topic's local retention in a stack without tiered storage",
      bad: topics({ orders: { config: { "local.retention.ms": 86_400_000 } } }),
      good: topics({ orders: { retention: "1d" } }),
      at: 'topics.items.orders.config["local.retention.ms"]',
      says: "set topics.items.orders.retention instead",
    },
    {
      what: "local retention on a topic that is not tiered, although the brokers have tiered storage",
      bad: topic({ "local.retention.bytes": 4096 }),
      good: topic({ "local.retention.bytes": 4096, ...TIERED }, { retentionBytes: "1Gi" }),
      at: 'topics.items.a.config["local.retention.bytes"]',
      says: "remote.storage.enable=true",
    },
    {
      what: "a default local retention in a stack without tiered storage",
      bad: kafka({ config: { "log.local.retention.ms": 60_000 } }),
      good: kafka({ config: { "log.local.retention.ms": -2 } }),
      at: 'kafka.config["log.local.retention.ms"]',
      says: "set kafka.retention instead",
    },
  ],
};

const on44 = (input: SettingsInput): SettingsInput => ({ ...input, kafka: { ...input.kafka, version: "4.4.0" } });

/** The cases of `property-over-another` that compare local retention with total retention and with the copy lag. */
export const LOCAL_RETENTION: CasesByRule[string] = [
  {
    what: "a local retention above the total retention",
    bad: brokers({ "log.local.retention.ms": 7_200_000 }, { retention: "1h" }),
    good: brokers({ "log.local.retention.ms": 3_600_000 }, { retention: "1h" }),
    at: 'kafka.config["log.local.retention.ms"]',
    says: "at most 3600000 (kafka.retention)",
  },
  {
    what: "an unlimited local retention with a limited total retention",
    bad: brokers({ "log.local.retention.bytes": -1 }, { retentionBytes: "1Gi" }),
    good: brokers({ "log.local.retention.bytes": -1 }),
    at: 'kafka.config["log.local.retention.bytes"]',
    says: "at most 1073741824",
  },
  {
    what: "a topic whose total retention is below its local retention",
    bad: topic({ ...TIERED, "local.retention.ms": 7_200_000 }, { retention: "1h" }),
    good: topic({ ...TIERED, "local.retention.ms": 3_600_000 }, { retention: "1h" }),
    at: 'topics.items.a.config["local.retention.ms"]',
    says: "(topics.items.a.retention)",
  },
  {
    what: "a topic whose total retention is below the brokers' local retention",
    bad: { ...brokers({ "log.local.retention.ms": 7_200_000 }), ...topics({ a: { retention: "1h", config: TIERED } }) },
    good: { ...brokers({ "log.local.retention.ms": 7_200_000 }), ...topics({ a: { retention: "1h" } }) },
    at: 'topics.items.a.config["local.retention.ms"]',
    says: "at most 3600000",
  },
  {
    what: "a copy lag above the local retention",
    bad: on44(topic({ ...TIERED, "local.retention.ms": 3_600_000, "remote.copy.lag.ms": 3_600_001 })),
    good: on44(topic({ ...TIERED, "local.retention.ms": 3_600_000, "remote.copy.lag.ms": 3_600_000 })),
    at: 'topics.items.a.config["remote.copy.lag.ms"]',
    says: "at most 3600000",
  },
  {
    what: "a copy lag of the brokers above the total retention of a topic without a local retention",
    bad: on44({
      ...brokers({ "log.remote.copy.lag.ms": 7_200_000 }),
      ...topics({ a: { retention: "1h", config: TIERED } }),
    }),
    good: on44({
      ...brokers({ "log.remote.copy.lag.ms": 7_200_000 }),
      ...topics({ a: { retention: "2h", config: TIERED } }),
    }),
    at: 'topics.items.a.config["remote.copy.lag.ms"]',
    says: "at most 3600000",
  },
];
