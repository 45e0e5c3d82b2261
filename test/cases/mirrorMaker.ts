/** Copies to and from other clusters. */

import type { SettingsInput } from "../../components/schema.ts";
import { constantSeries } from "../support/monitoring/series.ts";
import type { CasesByRule, ComponentCases } from "../support/settings/ruleCases.ts";

type Cluster = NonNullable<NonNullable<NonNullable<SettingsInput["mirrorMaker"]>["clusters"]>[string]>;

const copy = (change: Cluster = {}, alias = "dr"): SettingsInput => ({
  mirrorMaker: {
    enabled: true,
    clusters: { [alias]: { brokers: "kafka.dr.example.com:9093", secret: "dr-login", ...change } },
  },
});

/** To a cluster and back, by an entry each. */
const twice = (there: Cluster, back: Cluster): SettingsInput => {
  const one = { brokers: "kafka.dr.example.com:9093", secret: "dr-login", names: "same" } as const;
  const clusters = { dr: { ...one, ...there }, back: { ...one, direction: "from" as const, ...back } };
  return { mirrorMaker: { enabled: true, clusters } };
};

/** A copy to one cluster, and one from another. */
const both = (): SettingsInput => {
  const { clusters } = copy().mirrorMaker ?? {};
  const from = { brokers: "kafka.eu.example.com:9093", secret: "eu-login", direction: "from" } as const;
  return { mirrorMaker: { enabled: true, clusters: { ...clusters, eu: from } } };
};

const outside = (more: SettingsInput["externalAccess"]): SettingsInput => ({
  externalAccess: { enabled: true, hostTemplate: "b{id}.corp.test", sourceRanges: ["203.0.113.0/24"], ...more },
});
const shared = outside({ bootstrapHost: "kafka.standby.corp.test", sharedHost: "kafka.corp.test" });

const RULES: CasesByRule = {
  "shared-host-copied": [
    {
      what: "the shared host as the address of the other cluster",
      bad: { ...shared, ...copy({ brokers: "b0.main.corp.test:9095, Kafka.corp.test.:9095" }) },
      good: { ...shared, ...copy({ brokers: "main.kafka.corp.test:9095" }) },
      at: "mirrorMaker.clusters.dr.brokers",
      says: "<its bootstrapHost>",
    },
  ],
  "shared-host-own": [
    {
      what: "a shared host that is also a broker's host",
      bad: outside({ bootstrapHost: "kafka.standby.corp.test", sharedHost: "b0.corp.test" }),
      good: shared,
      at: "externalAccess.sharedHost",
      says: "a broker's host",
    },
  ],
  "mirror-port-unreachable": [
    {
      what: "a mirror port that is also the client port",
      bad: outside({ mirrorPort: 9443, advertisedPort: 9443 }),
      good: outside({ mirrorPort: 9095, advertisedPort: 9443 }),
      at: "externalAccess.mirrorPort",
      says: "also used by externalAccess.advertisedPort",
    },
    {
      what: "a mirror port together with node ports",
      bad: outside({ type: "nodePort", nodePorts: { first: 31_000 }, sourceRanges: [], mirrorPort: 9095 }),
      good: outside({ type: "nodePort", nodePorts: { first: 31_000 }, sourceRanges: [] }),
      at: "externalAccess.mirrorPort",
      says: "externalAccess.mirrorPort=null",
    },
  ],
  "mirror-maker-without-cluster": [
    {
      what: "MirrorMaker without another cluster",
      bad: { mirrorMaker: { enabled: true } },
      good: copy(),
      at: "mirrorMaker.clusters",
      says: "mirrorMaker.clusters.dr.brokers",
    },
  ],
  "mirror-brokers-invalid": [
    {
      what: "a bootstrap server without a port",
      bad: copy({ brokers: "kafka-0:9092,kafka-1" }),
      good: copy({ brokers: "kafka-0:9092, [2001:db8::1]:9092" }),
      at: "mirrorMaker.clusters.dr.brokers",
      says: "host:port",
    },
    {
      what: "a host alone, but not a reference to a Secret",
      bad: copy({ brokers: "kafka" }),
      good: copy({ brokers: "${secret:/run/secrets/kafka-platform/logins/dr:brokers}" }),
      at: "mirrorMaker.clusters.dr.brokers",
      says: "host:port",
    },
  ],
  "mirror-without-login": [
    {
      what: "a cluster that needs credentials but has no Secret",
      bad: { mirrorMaker: { enabled: true, clusters: { dr: { brokers: "kafka:9092" } } } },
      good: { mirrorMaker: { enabled: true, clusters: { dr: { brokers: "kafka:9092", protocol: "PLAINTEXT" } } } },
      at: "mirrorMaker.clusters.dr.secret",
      says: "sasl.jaas.config",
    },
  ],
  "mirror-alias-hides-topic": [
    {
      what: "an alias for which MirrorMaker would skip a topic",
      rows: "R-DR-01",
      bad: { ...copy({}, "user"), topics: { items: { "user.events": {} } } },
      good: { ...copy({}, "events"), topics: { items: { "user.events": {} } } },
      at: "mirrorMaker.clusters.user",
      says: "user.events",
    },
  ],
  "mirror-endless": [
    {
      what: "replication in both directions with unchanged topic names",
      bad: copy({ direction: "both", names: "same" }),
      good: copy({ direction: "both" }),
      at: "mirrorMaker.clusters.dr.names",
      says: "direction=to",
    },
  ],
  "mirror-pattern-invalid": [
    {
      what: "a pattern that Kafka would split into two at its comma",
      bad: copy({ topics: ["tenant-[0-9]{1,4}\\.events"] }),
      good: copy({ topics: ["tenant-[0-9]{1}\\.events", "tenant-[0-9]{2}\\.events", "orders,payments"] }),
      at: "mirrorMaker.clusters.dr.topics[0]",
      says: "tenant-[0-9]{4}",
    },
    {
      what: "a pattern with a comma between parentheses",
      bad: copy({ groups: ["(shop,stock)-.*"] }),
      good: copy({ groups: ["(shop|stock)-.*"] }),
      at: "mirrorMaker.clusters.dr.groups[0]",
      says: "pattern for each",
    },
    {
      what: "a pattern in topics.exclude that Kafka would split at its comma",
      bad: copy({ config: { "topics.exclude": "test-.*,tenant-[0-9]{1,4}" } }),
      good: copy({ config: { "topics.exclude": "test-.*,tenant-[0-9]+" } }),
      at: 'mirrorMaker.clusters.dr.config["topics.exclude"]',
      says: "tenant-[0-9]{4}",
    },
    {
      what: "a shell wildcard instead of a regular expression",
      bad: copy({ topics: ["*"] }),
      good: copy({ topics: ["(?i)orders.*", "[\\w]++"] }),
      at: "mirrorMaker.clusters.dr.topics[0]",
      says: ".*",
    },
  ],
  "mirror-topic-unknown": [
    {
      what: "a misspelt topic, which would be missing in the other cluster",
      bad: { ...copy({ topics: ["ordres", "payments-.*"] }), topics: { items: { orders: {} } } },
      good: { ...copy({ topics: ["orders", "written-by-an-application"] }), topics: { items: { orders: {} } } },
      at: "mirrorMaker.clusters.dr.topics",
      says: "did you mean orders?",
    },
    {
      what: "a misspelt topic in mirrorMaker.topics only once",
      bad: {
        mirrorMaker: { ...both().mirrorMaker, topics: ["order\\.events"] },
        topics: { items: { "orders.events": {} } },
      },
      good: {
        mirrorMaker: { ...copy({ direction: "from" }).mirrorMaker, topics: ["ordres"] },
        topics: { items: { orders: {} } },
      },
      at: "mirrorMaker.topics",
      says: "order.events",
    },
  ],
  "mirror-topic-left-out": [
    {
      what: "a declared topic that MirrorMaker would skip",
      bad: { ...copy(), topics: { items: { "stock.replica": {} } } },
      good: { ...copy(), topics: { items: { "billing.internal": {}, "price-replica": {} } } },
      at: "mirrorMaker.topics",
      says: "stock.replica",
    },
    {
      what: "a skipped topic if replication runs in both directions",
      bad: { ...both(), topics: { items: { "stock.replica": {} } } },
      good: { ...both(), topics: { items: { stock: {} } } },
      at: "mirrorMaker.topics",
      says: "rename the topic",
    },
    {
      what: "a topic that MirrorMaker would rename despite names: same",
      bad: { ...copy({ names: "same" }), topics: { items: { "device-heartbeats": {} } } },
      good: { ...copy(), topics: { items: { "device-heartbeats": {} } } },
      at: "mirrorMaker.topics",
      says: "source.device-heartbeats",
    },
    {
      what: "a declared topic that would arrive from the other cluster under a different name",
      rows: "R-DR-02",
      bad: { ...copy({ direction: "from", names: "same" }), topics: { items: { "device.heartbeats": {} } } },
      good: { ...copy({ direction: "from" }), topics: { items: { "device.heartbeats": {} } } },
      at: "mirrorMaker.topics",
      says: "dr.device.heartbeats",
    },
    {
      what: "a listed topic that MirrorMaker never replicates",
      bad: copy({ topics: ["_schemas", "orders"] }),
      good: copy({ topics: ["orders"] }),
      at: "mirrorMaker.clusters.dr.topics",
      says: "remove it from mirrorMaker.clusters.dr.topics",
    },
    {
      what: "a pattern that matches the _schemas topic, which is never replicated",
      bad: copy({ topics: ["orders", "_schema.*"] }),
      good: copy({ topics: [".*"] }),
      at: "mirrorMaker.clusters.dr.topics",
      says: "_schemas, a schema registry's",
    },
    {
      what: "a pattern that matches Apicurio's journal topic in the other cluster",
      bad: copy({ direction: "from", topics: ["kafkasql-.*"] }),
      good: copy({ direction: "from", topics: ["[a-z-]+"] }),
      at: "mirrorMaker.clusters.dr.topics",
      says: "kafkasql-journal",
    },
    {
      what: "a topic that MirrorMaker 3.9 treats as internal",
      bad: { ...copy(), kafka: { version: "3.9.2" }, topics: { items: { "billing.internal": {} } } },
      good: { ...copy(), kafka: { version: "4.3.2" }, topics: { items: { "billing.internal": {} } } },
      at: "mirrorMaker.topics",
      says: "run Kafka 4.0 or later",
    },
  ],
  "mirror-two-ways": [
    {
      what: "two entries for one cluster that replicate in opposite directions",
      bad: twice({}, { topics: ["order.*"] }),
      good: twice({}, { names: "prefix" }),
      at: "mirrorMaker.clusters.back.names",
      says: "names=prefix",
    },
    {
      what: "opposite entries whose topics overlap",
      bad: twice({ topics: ["orders-.*"] }, { topics: ["orders-eu", "stock"] }),
      good: twice({ topics: ["orders-.*", "stock"] }, { topics: ["payments-.*", "stocks"] }),
      at: "mirrorMaker.clusters.back.names",
      says: "state=paused",
    },
    {
      what: "opposite entries, unless one of them is paused",
      bad: twice({}, {}),
      good: twice({ state: "paused" }, {}),
      at: "mirrorMaker.clusters.back.names",
      says: "dr copies",
    },
  ],
  "mirror-behind-retention": [
    {
      what: "a retention that is too short to survive an overnight outage of MirrorMaker",
      bad: { ...copy(), topics: { items: { clicks: { retention: "6h" } } } },
      good: { ...copy({ topics: ["orders"] }), topics: { items: { clicks: { retention: "6h" }, orders: {} } } },
      at: "mirrorMaker.topics",
      says: 'topics.items["clicks"].retention=1d',
    },
  ],
  "mirror-config-unknown": [
    {
      what: "a config for a feature that is always enabled",
      bad: copy({ config: { "emit.checkpoints.enabled": "true" } }),
      good: copy({ config: { "emit.checkpoints.interval.seconds": 10 } }),
      at: 'mirrorMaker.clusters.dr.config["emit.checkpoints.enabled"]',
      says: "it is always enabled",
    },
    {
      what: "a client config without a prefix",
      bad: { mirrorMaker: { ...copy().mirrorMaker, config: { "max.request.size": 8388608 } } },
      good: { mirrorMaker: { ...copy().mirrorMaker, config: { "producer.max.request.size": 8388608 } } },
      at: 'mirrorMaker.config["max.request.size"]',
      says: "producer.max.request.size",
    },
    {
      what: "a SASL mechanism in config instead of the cluster's settings",
      bad: copy({ config: { "producer.sasl.mechanism": "PLAIN" } }),
      good: copy({ mechanism: "PLAIN", config: { "offset.lag.max": 0 } }),
      at: 'mirrorMaker.clusters.dr.config["producer.sasl.mechanism"]',
      says: "mechanism",
    },
    {
      what: "a config that the platform sets itself",
      bad: copy({ config: { "replication.factor": 2 } }),
      good: copy({ replicationFactor: 2 }),
      at: 'mirrorMaker.clusters.dr.config["replication.factor"]',
      says: "remove it",
    },
  ],
};

const LATENCY =
  'kafka_connect_mirror_mirrorsourceconnector_replication_latency_ms_avg{job="kafka-mirror-maker",target="dr",topic="orders"}';

export const cases: ComponentCases = {
  needs: { mirrorMaker: { clusters: { there: { brokers: "kafka.example.com:9092", secret: "there" } } } },
  rules: RULES,
  well: {
    [LATENCY]: constantSeries(900),
  },
  alerts: {
    KafkaMirrorMakerLagHigh: { [LATENCY]: constantSeries(90_000) },
  },
};
