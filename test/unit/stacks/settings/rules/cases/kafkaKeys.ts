/** Kafka's own keys, JVM flags and ports. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import { type CasesByRule, kafka, topics } from "./case.ts";
import { LOCAL_RETENTION } from "./tieredStorage.ts";

const OTHER_PORTS = { client: { port: 9192 }, replication: { port: 9191 }, controller: { port: 9193 } };
const PORTS_OVERLAP = { ...OTHER_PORTS, client: { port: 9092 } };
const READER: SettingsInput = {
  clients: { namespaces: { shop: {} } },
  users: { items: { reader: { acls: [{ operations: ["Read"], resource: "topic", name: "orders" }] } } },
};
type Values = Readonly<Record<string, number | string>>;
const OUTSIDE: SettingsInput = {
  externalAccess: { enabled: true, hostTemplate: "kafka-{id}.corp.test", sourceRanges: ["203.0.113.0/24"] },
};

/** Values that brokers reject, the nearest values that they accept, and a part of the expected message. */
const CONFLICTS: readonly (readonly [bad: Values, good: Values, says: string])[] = [
  [
    { "group.streams.session.timeout.ms": 30_000 },
    { "group.streams.session.timeout.ms": 45_000 },
    "group.streams.min.session.timeout.ms (45000)",
  ],
  [
    { "group.share.assignment.interval.ms": 15_001 },
    { "group.share.assignment.interval.ms": 15_000 },
    "group.share.max.assignment.interval.ms (15000)",
  ],
  [
    { "group.streams.num.standby.replicas": 3 },
    { "group.streams.num.standby.replicas": 3, "group.streams.max.standby.replicas": 3 },
    "group.streams.max.standby.replicas (2)",
  ],
  [
    { "log.cleaner.min.compaction.lag.ms": 2000, "log.cleaner.max.compaction.lag.ms": 1000 },
    { "log.cleaner.min.compaction.lag.ms": 2000 },
    "log.cleaner.max.compaction.lag.ms (1000)",
  ],
  ...["consumer", "share", "streams"].map((group): readonly [Values, Values, string] => [
    { [`group.${group}.session.timeout.ms`]: 5000, [`group.${group}.min.session.timeout.ms`]: 5000 },
    { [`group.${group}.session.timeout.ms`]: 5001, [`group.${group}.min.session.timeout.ms`]: 5000 },
    `group.${group}.heartbeat.interval.ms (5000) to be below`,
  ]),
  [{ "cordoned.log.dirs": "/data" }, { "cordoned.log.dirs": "*" }, "/var/lib/kafka/data/kafka-log0"],
  [{ "connections.max.idle.ms": 100 }, { "connections.max.idle.ms": -1 }, "delay.ms (100)"],
  [
    { "log.cleaner.dedupe.buffer.size": 2_097_152, "log.cleaner.threads": 2 },
    { "log.cleaner.dedupe.buffer.size": 2_097_152 },
    "log.cleaner.threads (2)",
  ],
  [
    { "max.connections.per.ip": 0 },
    { "max.connections.per.ip": 0, "max.connections.per.ip.overrides": "10.0.0.1:5" },
    "overrides is set",
  ],
];

const AS_FAR_APART = {
  "group.consumer.heartbeat.interval.ms": 15_000,
  "group.consumer.session.timeout.ms": 15_000,
  "group.consumer.min.session.timeout.ms": 15_000,
};

const DR = { brokers: "dr:9093", secret: "dr-login" };
const copies = (change: SettingsInput["mirrorMaker"]): SettingsInput => ({
  mirrorMaker: { enabled: true, clusters: { dr: DR }, ...change },
});

/** The places at which a client is configured, each with the prefix of its keys and a stack that has such properties. */
const CLIENT_PLACES: readonly (readonly [
  at: (client: string) => string,
  prefix: (client: string) => string,
  settings: (client: string, config: Record<string, string>) => SettingsInput,
])[] = [
  [(client) => `clients.${client}`, () => "", (client, config) => ({ clients: { [client]: config } })],
  [() => "connect.config", (client) => `${client}.`, (_, config) => ({ connect: { enabled: true, config } })],
  [
    () => "connect.connectors.lake.config",
    (client) => `${client}.override.`,
    (_, config) => ({
      connect: { enabled: true, connectors: { lake: { class: "org.example.Sink", prefixes: ["shop."], config } } },
    }),
  ],
];

export const KAFKA_KEYS: CasesByRule = {
  "record-over-request": [
    {
      what: "a maximum record size above the maximum request size",
      bad: kafka({ config: { "message.max.bytes": 52_428_800, "socket.request.max.bytes": 10_485_760 } }),
      good: kafka({ config: { "message.max.bytes": 52_428_800, "socket.request.max.bytes": 53_477_376 } }),
      at: 'kafka.config["message.max.bytes"]',
      says: 'kafka.config["socket.request.max.bytes"]=53477376',
    },
    {
      what: "a topic's maximum record size that would need unsafely large requests",
      bad: topics({ films: { config: { "max.message.bytes": 536_870_912 } } }),
      good: topics({ films: { config: { "max.message.bytes": 209_715_200 } } }),
      at: 'topics.items.films.config["max.message.bytes"]',
      says: "at most 369295359",
    },
  ],
  "owned-broker-key": [
    {
      what: "a broker property that the platform sets itself",
      bad: kafka({ config: { "log.dirs": "/mnt" } }),
      good: kafka({ config: { "log.cleaner.threads": 2 } }),
      at: 'kafka.config["log.dirs"]',
      says: "use kafka.storage",
    },
  ],
  "property-over-another": [
    {
      what: "a record that does not fit into a segment",
      bad: topics({ films: { config: { "max.message.bytes": 30_000_000, "segment.bytes": 20_000_000 } } }),
      good: topics({ films: { config: { "max.message.bytes": 30_000_000, "segment.bytes": 30_000_000 } } }),
      at: 'topics.items.films.config["max.message.bytes"]',
      says: "does not fit into a segment",
    },
    ...(
      [
        ["producer", { "max.request.size": 50_000_000 }, { "buffer.memory": 50_000_000 }, "buffer.memory (33554432)"],
        [
          "producer",
          { "transaction.timeout.ms": 900_001 },
          { "transaction.timeout.ms": 900_000 },
          "brokers' transaction.max",
        ],
        [
          "producer",
          { "request.timeout.ms": 9_000, "delivery.timeout.ms": 9_000 },
          { "linger.ms": 0 },
          "plus linger.ms",
        ],
        ["consumer", { "session.timeout.ms": 4_000 }, { "session.timeout.ms": 6_000 }, "group.min.session.timeout.ms"],
        ["consumer", { "heartbeat.interval.ms": 45_000 }, { "session.timeout.ms": 90_000 }, "below session.timeout.ms"],
        [
          "consumer",
          { "session.timeout.ms": 9_000, "group.protocol": "consumer" },
          { "group.protocol": "classic" },
          "reject",
        ],
      ] as const
    ).flatMap(([client, bad, change, says]) =>
      CLIENT_PLACES.map(([at, prefix, settings]) => {
        const prefixed = (config: object) =>
          settings(
            client,
            Object.fromEntries(Object.entries(config).map(([key, value]) => [prefix(client) + key, value])),
          );
        return {
          what: `${JSON.stringify(bad)} in ${at(client)}`,
          bad: prefixed(bad),
          good: prefixed({ ...bad, ...change }),
          at: `${at(client)}["${prefix(client)}${Object.keys(bad)[0] ?? ""}"]`,
          says,
        };
      }),
    ),
    {
      what: "a default session timeout above its maximum",
      bad: kafka({ config: { "group.consumer.session.timeout.ms": 90_000 } }),
      good: kafka({
        config: { "group.consumer.session.timeout.ms": 90_000, "group.consumer.max.session.timeout.ms": 90_000 },
      }),
      at: 'kafka.config["group.consumer.session.timeout.ms"]',
      says: "group.consumer.max.session.timeout.ms (60000)",
    },
    {
      what: "a request queue that is smaller than the largest request",
      bad: kafka({ config: { "queued.max.request.bytes": 52_428_800 } }),
      good: kafka({ config: { "queued.max.request.bytes": 209_715_200 } }),
      at: 'kafka.config["queued.max.request.bytes"]',
      says: "socket.request.max.bytes",
    },
    ...CONFLICTS.map(([bad, good, says]) => ({
      what: JSON.stringify(bad),
      bad: kafka({ config: bad }),
      good: kafka({ config: good }),
      at: `kafka.config["${Object.keys(bad)[0] ?? ""}"]`,
      says,
    })),
    ...(
      [
        ["group.streams.num.warmup.replicas", 21, 20],
        ["group.streams.task.offset.interval.ms", 14_999, 15_000],
      ] as const
    ).map(([key, bad, limit]) => ({
      what: `${key} beyond its limit in Kafka 4.4`,
      bad: kafka({ version: "4.4.0", config: { [key]: bad } }),
      good: kafka({ version: "4.4.0", config: { [key]: limit } }),
      at: `kafka.config["${key}"]`,
      says: `(${limit})`,
    })),
    {
      what: "a value above a limit that only newer Kafka versions have",
      bad: kafka({ config: { "group.share.partition.max.record.locks": 5000 } }),
      good: kafka({ version: "4.2.0", config: { "group.share.partition.max.record.locks": 5000 } }),
      at: 'kafka.config["group.share.partition.max.record.locks"]',
      says: "(4000)",
    },
    {
      what: "a heartbeat interval as long as the session timeout, in the versions that forbid it",
      bad: kafka({ version: "4.0.0", config: AS_FAR_APART }),
      good: kafka({ version: "3.9.2", config: AS_FAR_APART }),
      at: 'kafka.config["group.consumer.heartbeat.interval.ms"]',
      says: "below group.consumer.session.timeout.ms (15000)",
    },
    ...LOCAL_RETENTION,
    {
      what: "a topic whose minimum compaction lag exceeds its maximum",
      bad: topics({ a: { config: { "min.compaction.lag.ms": 2000, "max.compaction.lag.ms": 1000 } } }),
      good: topics({ a: { config: { "min.compaction.lag.ms": 2000, "max.compaction.lag.ms": 2000 } } }),
      at: 'topics.items.a.config["min.compaction.lag.ms"]',
      says: "max.compaction.lag.ms (1000)",
    },
    {
      what: "a topic whose minimum compaction lag exceeds the brokers' maximum",
      bad: {
        ...topics({ a: { config: { "min.compaction.lag.ms": 2000 } } }),
        ...kafka({ config: { "log.cleaner.max.compaction.lag.ms": 1000 } }),
      },
      good: topics({ a: { config: { "min.compaction.lag.ms": 2000 } } }),
      at: 'topics.items.a.config["min.compaction.lag.ms"]',
      says: "max.compaction.lag.ms (1000)",
    },
  ],
  "unknown-broker-key": [
    {
      what: "a producer property",
      bad: kafka({ config: { "max.request.size": 16_777_216 } }),
      good: { clients: { producer: { "max.request.size": 16_777_216 } } },
      at: 'kafka.config["max.request.size"]',
      says: "move it to clients.producer, because it is a producer property",
    },
    {
      what: "a property of both producers and consumers",
      bad: kafka({ config: { "client.id": "orders" } }),
      good: kafka({}),
      at: 'kafka.config["client.id"]',
      says: "move it to clients.producer or clients.consumer",
    },
    {
      what: "a misspelt broker key",
      bad: kafka({ config: { "log.cleaner.treads": 2 } }),
      good: kafka({ config: { "log.cleaner.threads": 2 } }),
      at: 'kafka.config["log.cleaner.treads"]',
      says: "did you mean log.cleaner.threads?",
    },
    {
      what: "a broker key that the stack's Kafka version does not have",
      bad: kafka({ version: "4.0.0", config: { "message.max.bytes": 1, "controller.quorum.auto.x": 1 } }),
      good: kafka({ version: "4.0.0", config: { "message.max.bytes": 1 } }),
      at: 'kafka.config["controller.quorum.auto.x"]',
      says: "Kafka 4.0.0",
    },
    {
      what: "a topic config, and suggests the matching broker key",
      bad: kafka({ config: { "delete.retention.ms": 86_400_000 } }),
      good: kafka({ config: { "log.cleaner.delete.retention.ms": 86_400_000 } }),
      at: 'kafka.config["delete.retention.ms"]',
      says: "did you mean log.cleaner.delete.retention.ms?",
    },
    {
      what: "a key that resembles no other in spelling, and suggests a key with the same words",
      bad: kafka({ config: { "connections.idle.timeouts.ms": 600_000 } }),
      good: kafka({ config: { "connections.max.idle.ms": 600_000 } }),
      at: 'kafka.config["connections.idle.timeouts.ms"]',
      says: "did you mean connections.max.idle.ms?",
    },
  ],
  "owned-topic-key": [
    {
      what: "a topic config that has a dedicated setting",
      bad: topics({ a: { config: { "retention.ms": 1000 } } }),
      good: topics({ a: { config: { "segment.ms": 1000 } } }),
      at: 'topics.items.a.config["retention.ms"]',
      says: "use retention",
    },
  ],
  "unknown-topic-key": [
    {
      what: "a producer property",
      bad: topics({ a: { config: { "linger.ms": 5 } } }),
      good: { clients: { producer: { "linger.ms": 5 } }, ...topics({ a: {} }) },
      at: 'topics.items.a.config["linger.ms"]',
      says: "move it to clients.producer",
    },
    {
      what: "a topic config that Kafka 4 has removed",
      bad: topics({ a: { config: { "message.format.version": "3.0" } } }),
      good: { kafka: { version: "3.9.2" }, ...topics({ a: { config: { "message.format.version": "3.0" } } }) },
      at: 'topics.items.a.config["message.format.version"]',
      says: "though 3.9 does",
    },
    {
      what: "the brokers' retention key, and suggests the topic's retention setting",
      bad: topics({ orders: { config: { "log.retention.ms": 86_400_000 } } }),
      good: topics({ orders: { retention: "1d" } }),
      at: 'topics.items.orders.config["log.retention.ms"]',
      says: "use retention instead",
    },
    {
      what: "a broker key in hours, and suggests the topic config in milliseconds",
      bad: topics({ orders: { config: { "log.roll.hours": 1 } } }),
      good: topics({ orders: { config: { "segment.ms": 3_600_000 } } }),
      at: 'topics.items.orders.config["log.roll.hours"]',
      says: "segment.ms, which is in milliseconds",
    },
  ],
  "property-value-invalid": [
    {
      what: "a broker property with a unit",
      bad: kafka({ config: { "replica.lag.time.max.ms": "30s" } }),
      good: kafka({ config: { "replica.lag.time.max.ms": 30_000 } }),
      at: 'kafka.config["replica.lag.time.max.ms"]',
      says: "a whole number write 30000",
    },
    {
      what: "a time with a unit for Connect's workers",
      bad: { connect: { enabled: true, config: { "offset.flush.interval.ms": "10s" } } },
      good: { connect: { enabled: true, config: { "offset.flush.interval.ms": 10_000 } } },
      at: 'connect.config["offset.flush.interval.ms"]',
      says: "write 10000",
    },
    {
      what: "a time with a unit in mirrorMaker.config",
      bad: copies({ config: { "sync.group.offsets.interval.seconds": "1m" } }),
      good: copies({ config: { "sync.group.offsets.interval.seconds": 60 } }),
      at: 'mirrorMaker.config["sync.group.offsets.interval.seconds"]',
      says: "write 60",
    },
    {
      what: "a size with a unit in the config of one MirrorMaker cluster",
      bad: copies({ clusters: { dr: { ...DR, config: { "producer.max.request.size": "10MB" } } } }),
      good: copies({ clusters: { dr: { ...DR, config: { "producer.max.request.size": 10_000_000 } } } }),
      at: 'mirrorMaker.clusters.dr.config["producer.max.request.size"]',
      says: "write 10000000",
    },
    {
      what: "a boolean topic config that is neither true nor false",
      bad: topics({ orders: { config: { preallocate: "yes" } } }),
      good: topics({ orders: { config: { preallocate: true } } }),
      at: "topics.items.orders.config.preallocate",
      says: "true or false",
    },
    {
      what: "a number that is too large for the property's type",
      bad: kafka({ config: { "log.segment.bytes": 2_147_483_648 } }),
      good: kafka({ config: { "log.segment.bytes": 2_147_483_647 } }),
      at: 'kafka.config["log.segment.bytes"]',
      says: "at most 2147483647",
    },
    {
      what: "a number below the minimum of the stack's Kafka version",
      bad: topics({ orders: { config: { "segment.bytes": 1000 } } }),
      good: { kafka: { version: "4.0.0" }, ...topics({ orders: { config: { "segment.bytes": 1000 } } }) },
      at: 'topics.items.orders.config["segment.bytes"]',
      says: "at least 1048576",
    },
    {
      what: "a word that is not among the key's valid values",
      bad: kafka({ config: { "log.cleanup.policy": "Compact" } }),
      good: kafka({ config: { "log.cleanup.policy": "compact, delete" } }),
      at: 'kafka.config["log.cleanup.policy"]',
      says: "any of compact, delete",
    },
    {
      what: "a topic config with a line break, which a topic file cannot store",
      bad: topics({ orders: { config: { "message.timestamp.type": "Create\nTime" } } }),
      good: topics({ orders: { config: { "message.timestamp.type": "CreateTime\n" } } }),
      at: 'topics.items.orders.config["message.timestamp.type"]',
      says: "one line",
    },
  ],
  "variable-not-read": [
    {
      what: "a variable that only an image's entry script would turn into a property",
      bad: { additions: { kafka: { env: [{ name: "KAFKA_LOG_RETENTION_HOURS", value: "720" }] } } },
      good: { additions: { kafka: { env: [{ name: "TZ", value: "UTC" }] } } },
      at: "additions.kafka.env[0].name",
      says: "set kafka.retention=30d",
    },
  ],
  "secret-in-plain-text": [
    {
      what: "the secret key for delegation tokens",
      bad: kafka({ config: { "delegation.token.secret.key": "s3cret" } }),
      good: kafka({ config: { "delegation.token.max.lifetime.ms": 4096 } }),
      at: 'kafka.config["delegation.token.secret.key"]',
      says: "not shown",
    },
    {
      what: "a plugin's credentials",
      bad: kafka({ config: { "rsm.config.storage.aws.secret.access.key": "s3cret" } }),
      good: kafka({ config: { "rsm.config.storage.aws.access.key.id": "AKIA" } }),
      at: 'kafka.config["rsm.config.storage.aws.secret.access.key"]',
      says: "its pod's identity",
    },
  ],
  "listener-port-clash": [
    {
      what: "two listeners on the same port",
      rows: "R-LSN-13",
      bad: { listeners: { replication: { port: 9092 } } },
      good: { listeners: { replication: { port: 9094 } } },
      at: "listeners.replication.port",
      says: "also used by listeners.client.port",
    },
    {
      what: "a listener on the port of the sidecar's gate",
      rows: "R-LSN-13",
      bad: { listeners: { client: { port: 9081 } } },
      good: { listeners: { client: { port: 9082 } } },
      at: "listeners.client.port",
      says: "also used by the sidecar's stop gate",
    },
    {
      what: "a listener on the metrics port",
      rows: "R-LSN-13",
      bad: { listeners: { client: { port: 7071 } } },
      good: { listeners: { client: { port: 7072 } } },
      at: "listeners.client.port",
      says: "broker metrics",
    },
    {
      what: "a listener in security.alongside on the port of a current listener",
      bad: { security: { alongside: { mode: "scram", listeners: PORTS_OVERLAP } } },
      good: { security: { alongside: { mode: "scram", listeners: OTHER_PORTS } } },
      at: "security.alongside.listeners.client.port",
      says: "also used by listeners.client.port",
    },
  ],
  "alongside-same-mode": [
    {
      what: "a second set of listeners in the same mode",
      bad: { security: { mode: "scram", alongside: { mode: "scram", listeners: OTHER_PORTS } } },
      good: { security: { mode: "scram", alongside: { mode: "plaintext", listeners: OTHER_PORTS } } },
      at: "security.alongside.mode",
      says: "a mode that differs",
    },
  ],
  "alongside-external-access": [
    {
      what: "a second security mode while external access is enabled",
      bad: { ...OUTSIDE, ...READER, security: { alongside: { mode: "scram", listeners: OTHER_PORTS } } },
      good: OUTSIDE,
      at: "security.alongside",
      says: "the owners of these clients",
    },
  ],
};
