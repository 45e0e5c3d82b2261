/**
 * The exact connections that each preset needs in production. They are listed explicitly, based on how the components
 * communicate.
 */
import { EVERYBODY, type FlowCase } from "./flowMatrix.ts";

const on = { security: { networkPolicies: true } } as const;
const ENSEMBLE = {
  "zookeeper:2181": ["kafka", "zookeeper", "jobs"],
  "zookeeper:2888": ["zookeeper"],
  "zookeeper:3888": ["zookeeper"],
  "zookeeper:7070": ["prometheus"],
};
/** ZooKeeper servers and a Job query the servers on port 2181. Clients that store data need a certificate. */
const ENCRYPTED_ENSEMBLE = {
  ...ENSEMBLE,
  "zookeeper:2181": ["jobs", "zookeeper"],
  "zookeeper:2281": ["kafka", "jobs"],
};
const BROKERS = { "kafka:9091": ["kafka"], "kafka:9080": ["kafka"] };
/** With monitoring enabled, only Prometheus may reach the metrics ports of the Kafka nodes and the exporter. */
const MONITORED = { "kafka:7071": ["prometheus"], "kafka-exporter:9308": ["prometheus"] };
const OWN = ["kafka", "kafka-disk-guard", "kafka-exporter", "jobs"];
/** The additional components of the SelfMonitor and VoiceCore presets. */
const PARTS = ["kafka-connect", "schema-registry"];
const ofParts = (...clients: readonly string[]) => ({
  "kafka-connect:8083": ["kafka-connect", "jobs"],
  "schema-registry:8081": [...clients, "jobs", "kafka-connect"],
});
/** SelfMonitor has two more components. Access to ksqlDB is restricted, because it allows running statements. */
const MORE = ["kafka-ui", "ksqldb"];
const ofMore = (...clients: readonly string[]) => ({
  "kafka-connect:8083": ["kafka-connect", "jobs", ...MORE],
  "schema-registry:8081": [...clients, "jobs", "kafka-connect", ...MORE],
  "ksqldb:8088": MORE,
});
const WITH_PARTS = { ...MONITORED, "schema-registry:9000": ["prometheus"], "kafka-connect:7071": ["prometheus"] };
/**
 * The preset selects its client namespace by a label, so anyone who may label namespaces can make another namespace
 * match.
 */
const SELFMONITOR = ["client in selfmonitor", "namesake of selfmonitor"];

export const FLOW_CASES: readonly FlowCase[] = [
  {
    title: "llm-analytics-hub, prod",
    rows: "R-NET-04",
    input: { preset: "llm-analytics-hub", environment: "prod" },
    reach: { ...ENCRYPTED_ENSEMBLE, ...BROKERS, ...MONITORED, "kafka:9092": [...OWN], "kafka:9094": [EVERYBODY] },
  },
  {
    title: "llm-analytics-hub, prod, where load balancers keep the addresses of clients",
    input: {
      preset: "llm-analytics-hub",
      environment: "prod",
      externalAccess: { trafficPolicy: "Local", sourceRanges: ["198.51.100.0/24"] },
    },
    reach: { ...ENCRYPTED_ENSEMBLE, ...BROKERS, ...MONITORED, "kafka:9092": [...OWN], "kafka:9094": ["office"] },
  },
  {
    title: "selfmonitor, prod",
    rows: "R-NET-01 R-NET-03 R-NET-04",
    input: { preset: "selfmonitor", environment: "prod" },
    reach: {
      ...ENSEMBLE,
      ...BROKERS,
      ...ofMore(...SELFMONITOR),
      ...WITH_PARTS,
      "kafka:9092": [...SELFMONITOR, ...OWN, ...PARTS, ...MORE],
    },
  },
  {
    title: "selfmonitor, staging",
    rows: "R-NET-04",
    input: { preset: "selfmonitor", environment: "staging", ...on },
    reach: {
      ...ENSEMBLE,
      ...BROKERS,
      ...ofMore(...SELFMONITOR),
      ...WITH_PARTS,
      "kafka:9092": [...SELFMONITOR, ...OWN, ...PARTS, ...MORE],
    },
  },
  {
    title: "selfmonitor, prod, on KRaft",
    input: { preset: "selfmonitor", environment: "prod", coordination: { mode: "kraft" } },
    reach: {
      ...BROKERS,
      ...ofMore(...SELFMONITOR),
      ...WITH_PARTS,
      "kafka:9092": [...SELFMONITOR, ...OWN, ...PARTS, ...MORE],
      "kafka-controller:9093": ["kafka", "kafka-controller"],
      "kafka-controller:9080": ["kafka-controller"],
      "kafka-controller:7071": ["prometheus"],
    },
  },
  {
    title: "selfmonitor, prod, on KRaft, during the migration to TLS",
    input: {
      preset: "selfmonitor",
      environment: "prod",
      coordination: { mode: "kraft" },
      security: {
        alongside: {
          mode: "scram-tls",
          listeners: { client: { port: 9192 }, replication: { port: 9191 }, controller: { port: 9193 } },
        },
      },
    },
    reach: {
      ...BROKERS,
      ...ofMore(...SELFMONITOR),
      ...WITH_PARTS,
      "kafka:9191": ["kafka"],
      "kafka:9092": [...SELFMONITOR, ...OWN, ...PARTS, ...MORE],
      "kafka:9192": [...SELFMONITOR, ...OWN, ...PARTS, ...MORE],
      "kafka-controller:9093": ["kafka", "kafka-controller"],
      "kafka-controller:9193": ["kafka", "kafka-controller"],
      "kafka-controller:9080": ["kafka-controller"],
      "kafka-controller:7071": ["prometheus"],
    },
  },
  {
    title: "selfmonitor, prod, during the migration to KRaft",
    rows: "R-NET-04",
    input: {
      preset: "selfmonitor",
      environment: "prod",
      coordination: { phase: "dual-write" },
      kafka: { version: "3.9.2" },
    },
    reach: {
      ...ENSEMBLE,
      ...BROKERS,
      ...ofMore(...SELFMONITOR),
      ...WITH_PARTS,
      "kafka:9091": ["kafka", "kafka-controller"],
      "kafka:9092": [...SELFMONITOR, ...OWN, ...PARTS, ...MORE],
      "kafka-controller:9093": ["kafka", "kafka-controller"],
      "kafka-controller:9080": ["kafka-controller"],
      "kafka-controller:7071": ["prometheus"],
      "zookeeper:2181": ["kafka", "kafka-controller", "zookeeper", "jobs"],
    },
  },
  {
    title: "selfmonitor, prod, with clients in a namespace that exists and no Prometheus",
    input: {
      preset: "selfmonitor",
      environment: "prod",
      clients: { namespaces: { selfmonitor: { create: false } } },
      monitoring: { prometheus: { namespace: null } },
    },
    reach: {
      "zookeeper:2181": ["kafka", "zookeeper", "jobs"],
      "zookeeper:2888": ["zookeeper"],
      "zookeeper:3888": ["zookeeper"],
      ...BROKERS,
      ...ofMore("client in selfmonitor"),
      "kafka:9092": ["client in selfmonitor", ...OWN, ...PARTS, ...MORE],
    },
  },
  {
    title: "voicecore, prod",
    rows: "R-NET-07",
    input: { preset: "voicecore", environment: "prod", clients: { namespaces: { calls: {} } }, ...on },
    reach: {
      ...ENSEMBLE,
      ...BROKERS,
      ...ofParts("client in calls"),
      ...WITH_PARTS,
      "kafka:9092": ["client in calls", ...OWN, ...PARTS],
    },
  },
  {
    title: "voicecore, prod, on combined nodes",
    input: { preset: "voicecore", environment: "prod", coordination: { mode: "kraft" }, ...on },
    reach: { ...BROKERS, ...ofParts(), ...WITH_PARTS, "kafka:9092": [...OWN, ...PARTS], "kafka:9093": ["kafka"] },
  },
  {
    title: "additional listeners, each with its own sources",
    input: {
      preset: "none",
      security: { mode: "scram-tls", networkPolicies: true },
      controllers: { mode: "combined" },
      monitoring: { enabled: false },
      clients: { namespaces: { shop: {}, billing: {} } },
      listeners: {
        additional: {
          apps: { type: "internal", port: 9095 },
          billing: { type: "internal", port: 9096, namespaces: ["billing"] },
          closed: { type: "internal", port: 9097, namespaces: [] },
          office: {
            type: "loadBalancer",
            port: 9098,
            hostTemplate: "b{id}.office.example.com",
            trafficPolicy: "Local",
            sourceRanges: ["198.51.100.0/24"],
          },
          public: { type: "loadBalancer", port: 9099, hostTemplate: "b{id}.example.com" },
        },
      },
    },
    reach: {
      ...BROKERS,
      "kafka:9092": ["client in shop", "client in billing", "kafka", "kafka-disk-guard", "jobs"],
      "kafka:9093": ["kafka"],
      "kafka:9095": ["client in shop", "client in billing"],
      "kafka:9096": ["client in billing"],
      "kafka:9098": ["office"],
      "kafka:9099": [EVERYBODY],
    },
  },
  {
    title: "amazon-api, prod, in the namespace of its applications",
    rows: "R-NET-07",
    input: { preset: "amazon-api", environment: "prod", ...on },
    // Every pod of that namespace is a client.
    reach: {
      ...ENSEMBLE,
      ...BROKERS,
      "kafka:9092": ["kafka", "kafka-disk-guard", "kafka-image-check", "zookeeper", "jobs", "neighbour"],
    },
    shared: true,
  },
];
