/** Connectors, and the workers that run them. */
import { OLDER_ICEBERG_SINK } from "../../components/connect/config/iceberg.ts";
import type { SettingsInput } from "../../components/schema.ts";
import type { CasesByRule, ComponentCases } from "../support/settings/ruleCases.ts";

type Connect = NonNullable<SettingsInput["connect"]>;
type Connector = NonNullable<NonNullable<Connect["connectors"]>[string]>;

const stack = (connect: Connect): SettingsInput => ({
  topics: { items: { "user.events": {} } },
  connect: { enabled: true, ...connect },
});
const sink = (change: Connector = {}, more: Connect = {}): SettingsInput =>
  stack({ connectors: { copy: { class: "org.example.Sink", topics: ["user.events"], ...change } }, ...more });

/** A source of Debezium that breaks no rule. */
const source = (change: Connector = {}, more: SettingsInput = {}): SettingsInput => ({
  ...more,
  topics: { items: { "shop.public.orders": {}, ...more.topics?.items } },
  connect: {
    enabled: true,
    ...more.connect,
    connectors: {
      shop: {
        class: "io.debezium.connector.postgresql.PostgresConnector",
        writes: ["shop.public.orders"],
        ...change,
        config: { "topic.prefix": "shop", "key.converter": JSON_CONVERTER, ...change.config },
      },
      ...more.connect?.connectors,
    },
  },
});
const JSON_CONVERTER = "org.apache.kafka.connect.json.JsonConverter";
const REGISTERING = { enabled: true, applicationsRegister: true };
const AVRO = { avro: { image: "registry.example.com/avro:8", converter: "io.confluent.connect.avro.AvroConverter" } };
const MYSQL = { class: "io.debezium.connector.mysql.MySqlConnector" };
const HISTORY = { ...MYSQL, config: { "schema.history.internal.kafka.topic": "shop.history" } };
const toTable = (config: Connector["config"]): Connector => ({
  class: "io.confluent.connect.jdbc.JdbcSinkConnector",
  topics: ["shop.public.orders"],
  config,
});
const WITHOUT_SCHEMAS = { "value.converter": JSON_CONVERTER, "value.converter.schemas.enable": false };
const toFile = (config: Connector["config"]): Connector => ({ ...toTable(config), class: "org.example.FileSink" });
/** A sink after a source that writes JSON with schemas. */
const fromJson = (config: Connector["config"], className = toTable({}).class): SettingsInput =>
  source(
    { config: { "value.converter": JSON_CONVERTER } },
    { connect: { connectors: { copy: { ...toTable(config), class: className } } } },
  );
const history = (topic: object): SettingsInput => source(HISTORY, { topics: { items: { "shop.history": topic } } });

const SCRAM = { mode: "scram" } as const;
/** A source in a stack with ACLs and further topics. */
const secured = (change: Connector, ...topics: string[]): SettingsInput =>
  source(change, { security: SCRAM, topics: { items: Object.fromEntries(topics.map((topic) => [topic, {}])) } });
const afterHeartbeats = (pattern: string): SettingsInput => {
  const copy = { class: "org.example.Sink", prefixes: ["shop."], config: { "topics.regex": pattern } };
  return source({ config: { "heartbeat.interval.ms": 1000 } }, { security: SCRAM, connect: { connectors: { copy } } });
};
const ANY_OVERRIDE = { config: { "connector.client.config.override.policy": "All" } };
const TWO_TABLES = { "table.include.list": "public.orders, public.refunds" };
const OUTBOX = {
  "table.include.list": "public.orders",
  transforms: "events",
  "transforms.events.type": "io.debezium.transforms.outbox.EventRouter",
};
const HISTORY_SERVERS = "schema.history.internal.kafka.bootstrap.servers";
const MASK = "org.apache.kafka.connect.transforms.MaskField$Value";
const FILTER = { transforms: "drop", "transforms.drop.type": "org.apache.kafka.connect.transforms.Filter" };
const FILTER_IF_P = { ...FILTER, "transforms.drop.predicate": "p" };
const toFileOfEvents: Connector = { class: "org.example.Sink", topics: ["user.events"] };
const inGroup = (group: string): Connector => ({ ...toFileOfEvents, config: { "consumer.override.group.id": group } });

const debezium = (release: string, version: string): SettingsInput => {
  const url = `https://example.com/debezium-connector-postgres-${release}.Final-plugin.tar.gz`;
  return { ...stack({ plugins: { cdc: { archives: [{ url, sha256: "a".repeat(64) }] } } }), kafka: { version } };
};
const IMAGE = { image: "registry.example.com/s3:10.5.23" };

const withLogin = (connect: Connect = {}, more: SettingsInput = {}): SettingsInput => ({
  security: { mode: "scram" },
  ...stack({ authentication: true, ...connect }),
  ...more,
});
const FENCED = { mode: "scram", networkPolicies: true } as const;
const UNFENCED = { mode: "scram", networkPolicies: false } as const;
const UNPROTECTED: SettingsInput = { environment: "prod", security: UNFENCED };
const JAAS_FLAG = "-Djava.security.auth.login.config=/etc/kerberos/jaas.conf";
const MIRROR = { enabled: true, clusters: { dr: { brokers: "kafka.dr.example.com:9093", secret: "dr-login" } } };

const RULES: CasesByRule = {
  "connect-authentication-conflict": [
    {
      what: "an admin listener, which would need no login",
      bad: withLogin({ config: { "admin.listeners": "http://0.0.0.0:8084" } }),
      good: withLogin({ config: { "admin.listeners": "http://0.0.0.0:8084" }, authentication: false }),
      at: 'connect.config["admin.listeners"]',
      says: "does not apply the login",
    },
    {
      what: "a protocol that does not sign the requests between workers",
      bad: withLogin({ config: { "connect.protocol": "compatible" } }),
      good: withLogin({ config: { "connect.protocol": "Sessioned" } }),
      at: 'connect.config["connect.protocol"]',
      says: "sessioned with connect.authentication",
    },
    {
      what: "another JAAS file for Connect's workers",
      bad: withLogin({ jvmOptions: [JAAS_FLAG] }),
      good: withLogin({ jvmOptions: [JAAS_FLAG], authentication: false }),
      at: "connect.jvmOptions",
      says: "set connect.authentication=false",
    },
    {
      what: "another JAAS file for MirrorMaker's workers",
      bad: withLogin({}, { mirrorMaker: { ...MIRROR, jvmOptions: [JAAS_FLAG], authentication: true } }),
      good: withLogin({}, { mirrorMaker: { ...MIRROR, jvmOptions: [JAAS_FLAG] } }),
      at: "mirrorMaker.jvmOptions",
      says: "set mirrorMaker.authentication=false",
    },
  ],
  "connect-authentication-bypassed": [
    {
      what: "a login for the REST API while the brokers need none",
      bad: withLogin({}, { security: { mode: "plaintext" } }),
      good: withLogin({ authentication: false }, { security: { mode: "plaintext" } }),
      at: "security.mode",
      says: "writing to the workers' topics",
    },
    {
      what: "a login for the REST API while other namespaces read the workers' signing key through ksqlDB",
      bad: withLogin({}, { security: FENCED, ksqldb: { enabled: true, namespaces: ["analytics"] } }),
      good: withLogin({}, { security: FENCED, ksqldb: { enabled: true } }),
      at: "ksqldb.reads",
      says: "kafka-connect-configs",
    },
    {
      what: "a login for the REST API while every pod may reach ksqlDB",
      bad: withLogin({}, { security: UNFENCED, ksqldb: { enabled: true } }),
      good: withLogin({}, { security: UNFENCED, ksqldb: { enabled: true, reads: [] } }),
      at: "ksqldb.reads",
      says: "security.networkPolicies=false",
    },
    {
      what: "a login for MirrorMaker's REST API while every pod may reach a web UI without a login",
      bad: { security: UNFENCED, mirrorMaker: { ...MIRROR, authentication: true }, ui: { enabled: true } },
      good: {
        security: UNFENCED,
        mirrorMaker: { ...MIRROR, authentication: true },
        ui: { enabled: true, login: "people" },
      },
      at: "ui.login",
      says: "kafka-mirror-maker-configs",
    },
  ],
  "prod-connect-without-authentication": [
    {
      what: "a production stack with neither a login for the REST API nor network policies",
      bad: withLogin({ authentication: false }, UNPROTECTED),
      good: withLogin({}, UNPROTECTED),
      at: "connect.authentication",
      says: "set connect.authentication=true",
    },
  ],
  "connect-plugin-waits": [
    {
      what: "a connector whose plugin has no source yet",
      rows: "R-CON-07",
      bad: sink({ plugin: "s3" }, { plugins: { s3: {} } }),
      good: sink({ plugin: "s3" }, { plugins: { s3: IMAGE } }),
      at: "connect.plugins.s3.image",
      says: "copy waits for it",
    },
  ],
  "connect-plugin-too-old": [
    {
      what: "Debezium 3.6 with Kafka 4.4",
      bad: debezium("3.6.2", "4.4.0"),
      good: debezium("3.7.0", "4.4.0"),
      at: "connect.plugins.cdc.archives",
      says: "Debezium 3.7 or later",
    },
    {
      what: "Debezium 2.7 with Kafka 4.4, but not with Kafka 4.3",
      bad: debezium("2.7.4", "4.4.0"),
      good: debezium("2.7.4", "4.3.2"),
      at: "connect.plugins.cdc.archives",
      says: "Debezium 3.7 or later",
    },
  ],
  "connector-restart-unused": [
    {
      what: "autoRestart on a connector while connect.autoRestart is false",
      bad: sink({ autoRestart: true }, { autoRestart: false }),
      good: sink({ autoRestart: true }, { autoRestart: true }),
      at: "connect.connectors.copy.autoRestart",
      says: "set connect.autoRestart=true",
    },
    {
      what: "autoRestart: false on a connector while connect.autoRestart is not set",
      bad: sink({ autoRestart: false }),
      good: sink({ autoRestart: false }, { autoRestart: false }),
      at: "connect.connectors.copy.autoRestart",
      says: "connect.autoRestart is not set",
    },
    {
      what: "autoRestart inside a connector's config",
      bad: sink({ config: { autoRestart: false } }, { autoRestart: true }),
      good: sink({ autoRestart: false }, { autoRestart: true }),
      at: "connect.connectors.copy.config.autoRestart",
      says: "set connect.connectors.copy.autoRestart=false",
    },
  ],
  "connector-topic-unknown": [
    {
      what: "an undeclared topic",
      rows: "R-CON-09",
      bad: sink({ topics: ["user.evnts"] }),
      good: sink(),
      at: "connect.connectors.copy.topics",
      says: "did you mean user.events?",
    },
    {
      what: "an undeclared dead letter topic",
      bad: sink({ config: { "errors.deadletterqueue.topic.name": "letters" } }),
      good: sink({ config: { "errors.deadletterqueue.topic.name": "user.events" } }),
      at: 'connect.connectors.copy.config["errors.deadletterqueue.topic.name"]',
      says: "declare the topic",
    },
  ],
  "connector-plugin-unknown": [
    {
      what: "a misspelt plugin name",
      bad: sink({ plugin: "s4" }, { plugins: { s3: IMAGE } }),
      good: sink({ plugin: "s3" }, { plugins: { s3: IMAGE } }),
      at: "connect.connectors.copy.plugin",
      says: "did you mean s3?",
    },
  ],
  "connector-secret-unknown": [
    {
      what: "a reference to a Secret that the connector does not list",
      bad: sink({ config: { "database.password": "${databse:password}" }, secrets: { database: "shop-db" } }),
      good: sink({ config: { "database.password": "${database:password}" }, secrets: { database: "shop-db" } }),
      at: 'connect.connectors.copy.config["database.password"]',
      says: "did you mean database?",
    },
  ],
  "connector-secret-plain": [
    {
      what: "a password in a connector's settings",
      bad: sink({ config: { "database.password": "opensesame" } }),
      good: sink({ config: { "database.password": "${database:password}" }, secrets: { database: "shop-db" } }),
      at: 'connect.connectors.copy.config["database.password"]',
      says: "not shown",
    },
    ...(
      [
        [
          "connection.url",
          "jdbc:x://db/a?user=${db:user}&password=opensesame",
          "jdbc:x://db/a?password=${db:password}&ssl=true",
        ],
        ["basic.auth.user.info", "${db:user}:opensesame", "shop:${db:password}"],
        ["basic.auth.user.info", "${db:user}:opensesame", "${db:user}:${db:password}"],
        ["http.token", "opensesame${db:suffix}", "Token ${db:token}"],
      ] as const
    ).map(([key, bad, good]) => ({
      what: `a password beside a reference in ${key}, but not ${good}`,
      bad: sink({ config: { [key]: bad }, secrets: { db: "shop-db" } }),
      good: sink({ config: { [key]: good }, secrets: { db: "shop-db" } }),
      at: `connect.connectors.copy.config["${key}"]`,
      says: "not shown",
    })),
  ],
  "connector-key-owned": [
    {
      what: "topics in a connector's config",
      bad: sink({ config: { topics: "user.events" } }),
      good: sink({ topics: [], config: { "topics.regex": "user.*" } }),
      at: 'connect.connectors.copy.config["topics"]',
      says: "use topics",
    },
  ],
  "connect-key-owned": [
    {
      what: "group.id in the workers' config",
      bad: stack({ config: { "group.id": "mine" } }),
      good: stack({ config: { "offset.flush.interval.ms": 5000 } }),
      at: 'connect.config["group.id"]',
      says: "creates their topics",
    },
    ...["consumer.group.id", "consumer.group.instance.id", "producer.transactional.id", "producer.client.id"].map(
      (key) => ({
        what: `${key} in the workers' config, which all connectors would share`,
        bad: stack({ config: { [key]: "lake" } }),
        good: stack({}),
        at: `connect.config["${key}"]`,
        says: "remove it, because",
      }),
    ),
  ],
  "connect-secret-in-config": [
    {
      what: "a reference in the workers' config that no config provider resolves",
      bad: stack({ config: { "value.converter.basic.auth.user.info": "${file:/opt/external/login:user}" } }),
      good: stack({ config: { "client.id": "${env:POD_IP}" } }),
      at: 'connect.config["value.converter.basic.auth.user.info"]',
      says: "${file:/opt/external/login:user}",
    },
    {
      what: "a plain-text password in the workers' config",
      bad: stack({ config: { "value.converter.basic.auth.user.info": "shop:opensesame" } }),
      good: sink({
        config: {
          "value.converter": "org.example.Converter",
          "value.converter.basic.auth.user.info": "${registry:user}",
        },
        secrets: { registry: "registry-login" },
      }),
      at: 'connect.config["value.converter.basic.auth.user.info"]',
      says: "not shown",
    },
  ],
  "connect-key-misplaced": [
    {
      what: "a producer config without the producer. prefix",
      bad: stack({ config: { "max.request.size": 8388608 } }),
      good: stack({ config: { "producer.max.request.size": 8388608, "session.timeout.ms": 20000 } }),
      at: 'connect.config["max.request.size"]',
      says: "write producer.max.request.size",
    },
    {
      what: "a consumer config with the producer. prefix",
      bad: stack({ config: { "producer.max.poll.records": 100 } }),
      good: stack({ config: { "consumer.max.poll.records": 100, "producer.acme.tracing": true } }),
      at: 'connect.config["producer.max.poll.records"]',
      says: "write consumer.max.poll.records",
    },
    {
      what: "a misspelt client config",
      bad: stack({ config: { "consumer.max.pol.records": 100 } }),
      good: stack({ config: { "consumer.max.poll.records": 100 } }),
      at: 'connect.config["consumer.max.pol.records"]',
      says: "write consumer.max.poll.records",
    },
    {
      what: "a key that identifies one client, without advising it for all clients",
      bad: stack({ config: { "group.instance.id": "lake" } }),
      good: stack({}),
      at: 'connect.config["group.instance.id"]',
      says: "remove it, because all tasks would have this id",
    },
  ],
  "connector-provider-unknown": [
    ...(
      [
        ["database.password", "${LEDGER_PASSWORD}", "${pg:password}"],
        ["database.password", "${password}", "${pg:password}"],
        ["database.hostname", "${LEDGER_HOST}", "${pg:host}"],
        ["database.hostname", "$LEDGER_HOST", "${pg:host}"],
        ["database.hostname", "${pg:host", "${pg:host}"],
        ["database.password", "${pg: password}", "${pg:password}"],
        ["collection.name.format", "${vault:names:table}", "${pg.table}_${TABLE}"],
        ["database.user", "${pg.user}", "${pg:user}"],
        ["connection.url", "jdbc:x://db/a?user=a&password=${pw}", "jdbc:x://db/${topic}?user=a&password=${pg:pw}"],
        ["camel.sink.endpoint.fileName", "${vault:files:name}", "${date:now:yyyy-MM-dd}/${file:name.noext}"],
      ] as const
    ).map(([key, bad, good]) => ({
      what: `${bad} in ${key}, which nothing resolves`,
      bad: source({ config: { [key]: bad }, secrets: { pg: "pg-login" } }),
      good: source({ config: { [key]: good }, secrets: { pg: "pg-login" } }),
      at: `connect.connectors.shop.config["${key}"]`,
      says: "write ${",
    })),
    {
      what: "a reference to a config provider that the workers do not have",
      bad: source({ config: { "database.password": "${secrets:stock/pg-login:password}" } }),
      good: source({ config: { "database.password": "${pg:password}" }, secrets: { pg: "pg-login" } }),
      at: 'connect.connectors.shop.config["database.password"]',
      says: "set connect.connectors.shop.secrets.login=<Secret>, and write ${login:password} here",
    },
    {
      what: "a reference to a missing file, although the connector lists the Secret",
      bad: source({ config: { "database.user": "${file:/opt/external/pg-login:user}" }, secrets: { pg: "pg-login" } }),
      good: source({ config: { "database.user": "${pg:user}" }, secrets: { pg: "pg-login" } }),
      at: 'connect.connectors.shop.config["database.user"]',
      says: "write ${pg:user} here",
    },
  ],
  "connector-client-override": [
    ...(
      [
        ["producer.override.bootstrap.servers", "other:9092", "use the workers' brokers and credentials"],
        ["admin.override.security.protocol", "PLAINTEXT", "use the workers' brokers and credentials"],
        ["producer.override.transactional.id", "mine", "exactly once"],
        ["producer.override.max.poll.records", "5", "write consumer.override.max.poll.records"],
        ["producer.override.linger.mss", "5", "write producer.override.linger.ms"],
        ["consumer.override.group.id", "lake", "a source reads no topic"],
      ] as const
    ).map(([key, value, says]) => ({
      what: `${key} in a source's config`,
      bad: source({ config: { [key]: value } }),
      good: source({ config: { "producer.override.max.request.size": 20971520 } }),
      at: `connect.connectors.shop.config["${key}"]`,
      says,
    })),
    {
      what: "other brokers for a sink, although the workers' policy would allow them",
      bad: sink({ config: { "consumer.override.bootstrap.servers": "other:9092" } }, ANY_OVERRIDE),
      good: sink({ config: { "consumer.override.check.crcs": false } }, ANY_OVERRIDE),
      at: 'connect.connectors.copy.config["consumer.override.bootstrap.servers"]',
      says: "use the workers' brokers and credentials",
    },
    {
      what: "a sink with the group of another sink",
      bad: stack({ connectors: { copy: inGroup("connect-lake"), lake: toFileOfEvents } }),
      good: stack({ connectors: { copy: inGroup("events-to-lake"), lake: toFileOfEvents } }),
      at: 'connect.connectors.copy.config["consumer.override.group.id"]',
      says: "the group of lake",
    },
    {
      what: "an override on workers that can only allow all overrides or none",
      bad: { ...sink(inGroup("lake")), kafka: { version: "4.1.2" } },
      good: {
        ...sink(inGroup("lake"), ANY_OVERRIDE),
        kafka: { version: "4.1.2" },
      },
      at: 'connect.connectors.copy.config["consumer.override.group.id"]',
      says: "Kafka 4.2 or later",
    },
  ],
  "connector-key-ignored": (
    [
      [{ "transforms.hide.type": MASK }, { transforms: "hide" }, 'config["transforms"]=hide'],
      [{ "transforms.a.b.type": MASK }, { transforms: "a.b" }, "a.b is not in transforms"],
      [{ "predicates.p.type": "P", ...FILTER_IF_P }, { predicates: "p" }, "p is not in predicates"],
      [{ "predicates.p.type": "P", predicates: "p", ...FILTER }, FILTER_IF_P, 'config["transforms.drop.predicate"]=p'],
      [{ "topic.creation.big.include": "a" }, { "topic.creation.groups": "big" }, "not in topic.creation.groups"],
      [{ "value.converter.schemas.enable": true }, { "value.converter": JSON_CONVERTER }, `=${JSON_CONVERTER}`],
      [{ "transform.hide.type": MASK }, undefined, "write transforms.hide.type"],
      [{ "producer.linger.ms": 5 }, undefined, "write producer.override.linger.ms"],
      [{ "max.request.size": 5_000_000 }, undefined, "write producer.override.max.request.size"],
      [{ "errors.deadletterqueue.topic.name": "shop.public.orders" }, undefined, "only sinks"],
    ] as const
  ).map(([config, addition, says]) => ({
    what: `a source with only ${JSON.stringify(config)}`,
    bad: source({ config }),
    good: source({ config: addition ? { ...config, ...addition } : { "batch.size": 5 } }),
    at: `connect.connectors.shop.config["${Object.keys(config)[0] ?? ""}"]`,
    says,
  })),
  "connector-topic-not-allowed": [
    {
      what: "a table whose topic is not in writes",
      bad: secured({ config: TWO_TABLES }, "shop.public.refunds"),
      good: secured({ config: TWO_TABLES, prefixes: ["shop.public.re"] }, "shop.public.refunds"),
      at: 'connect.connectors.shop.config["table.include.list"]',
      says: "add shop.public.refunds to connect.connectors.shop.writes",
    },
    {
      what: "a table whose topic may be written but does not exist",
      bad: secured({ config: TWO_TABLES, prefixes: ["shop."] }),
      good: secured({ config: { ...TWO_TABLES, "topic.creation.default.partitions": 1 }, prefixes: ["shop."] }),
      at: 'connect.connectors.shop.config["table.include.list"]',
      says: "declare shop.public.refunds in topics.items",
    },
    {
      what: "an outbox router, which does not write to the topic of its table",
      bad: secured({ config: OUTBOX }),
      good: secured({ config: OUTBOX, prefixes: ["outbox.event."] }, "outbox.event.refund"),
      at: 'connect.connectors.shop.config["transforms"]',
      says: "outbox.event.*",
    },
    {
      what: "a source for all tables whose only matching topic is the one for its transactions",
      bad: secured({ writes: ["orders"], config: { "provide.transaction.metadata": true } }, "orders"),
      good: secured({ config: { "provide.transaction.metadata": true } }),
      at: 'connect.connectors.shop.config["topic.prefix"]',
      says: "shop.*",
    },
    {
      what: "a source that lists its topics as a sink would",
      bad: secured({ writes: [], topics: ["shop.public.orders"] }),
      good: secured({}),
      at: "connect.connectors.shop.topics",
      says: "list them in connect.connectors.shop.writes",
    },
    {
      what: "a pattern from which no ACL follows",
      bad: { ...sink({ topics: [], config: { "topics.regex": ".*events" } }), security: SCRAM },
      good: { ...sink({ config: { "topics.regex": ".*events" } }), security: SCRAM },
      at: 'connect.connectors.copy.config["topics.regex"]',
      says: "no ACL for user.events",
    },
    {
      what: "a pattern that also matches the heartbeats of a source, which the sink may not read",
      bad: afterHeartbeats(".*shop.*"),
      good: afterHeartbeats("shop.*"),
      at: 'connect.connectors.copy.config["topics.regex"]',
      says: "no ACL for __debezium-heartbeat.shop",
    },
    {
      what: "the older Iceberg sink without its control topic",
      bad: { ...sink({ class: OLDER_ICEBERG_SINK.className }), security: SCRAM },
      good: {
        ...sink({
          class: OLDER_ICEBERG_SINK.className,
          acls: OLDER_ICEBERG_SINK.acls.map(({ operation, resource, name, pattern }) => ({
            operations: [operation],
            resource,
            name,
            pattern,
          })),
        }),
        security: SCRAM,
        topics: { items: { "user.events": {}, "control-iceberg": {} } },
      },
      at: "connect.connectors.copy.class",
      says: "declare control-iceberg in topics.items",
    },
  ],
  "connector-uses-other-cluster": [
    {
      what: "a schema history on the cluster from which the connector has moved",
      bad: source({ ...MYSQL, config: { [HISTORY_SERVERS]: "previous-kafka:9092" } }),
      good: source({ ...MYSQL, config: { [HISTORY_SERVERS]: "kafka:9092" } }),
      at: `connect.connectors.shop.config["${HISTORY_SERVERS}"]`,
      says: "another Kafka cluster",
    },
  ],
  "connector-without-topics": [
    {
      what: "a sink whose prefix matches no topic",
      bad: sink({ topics: [], prefixes: ["usr."] }),
      good: sink({ topics: [], prefixes: ["user."] }),
      at: "connect.connectors.copy.topics",
      says: "which no declared topic matches",
    },
    {
      what: "a source connector that lists no topics",
      bad: source({ writes: [] }),
      good: source(),
      at: "connect.connectors.shop.writes",
      says: "set connect.connectors.shop.writes=<topics>",
    },
  ],
  "schema-history-limited": [
    {
      what: "a schema history topic with a retention of seven days",
      bad: history({}),
      good: history({ retention: "unlimited" }),
      at: 'topics.items["shop.history"].retention',
      says: "7 days",
    },
  ],
  "connector-keys-as-text": [
    {
      what: "a source connector that writes its keys as plain text",
      bad: source({ config: { "key.converter": "org.apache.kafka.connect.storage.StringConverter" } }),
      good: source(),
      at: 'connect.connectors.shop.config["key.converter"]',
      says: JSON_CONVERTER,
    },
  ],
  "sink-without-schemas": [
    {
      what: "a database sink that reads records without schemas",
      bad: source(
        { config: { "value.converter": JSON_CONVERTER } },
        { connect: { connectors: { copy: toTable({}) } } },
      ),
      good: source(
        { config: { "value.converter": JSON_CONVERTER } },
        { connect: { connectors: { copy: toTable({ "value.converter": JSON_CONVERTER }) } } },
      ),
      at: 'connect.connectors.copy.config["value.converter"]',
      says: "in both the source and the sink",
    },
    {
      what: "a source connector that omits the schemas which a database sink needs",
      bad: source({}, { connect: { connectors: { copy: toTable({ "value.converter": JSON_CONVERTER }) } } }),
      good: source({}, { connect: { plugins: AVRO, connectors: { copy: toTable({}) } }, schemaRegistry: REGISTERING }),
      at: 'connect.connectors.shop.config["value.converter"]',
      says: "which copy needs",
    },
  ],
  "sink-reads-otherwise": [
    {
      what: "a database sink that would use the text of a JSON key as its primary key",
      bad: fromJson({ "value.converter": JSON_CONVERTER, "pk.mode": "record_key", "pk.fields": "id" }),
      good: fromJson({ "value.converter": JSON_CONVERTER, "key.converter": JSON_CONVERTER, "pk.mode": "record_key" }),
      at: 'connect.connectors.copy.config["key.converter"]',
      says: `set connect.connectors.copy.config["key.converter"]=${JSON_CONVERTER}`,
    },
    {
      what: "a sink that would treat a record's embedded schema as data",
      bad: fromJson({}, "org.example.FileSink"),
      good: fromJson({ "value.converter": JSON_CONVERTER }, "org.example.FileSink"),
      at: 'connect.connectors.copy.config["value.converter"]',
      says: "as shop writes them",
    },
    {
      what: "a sink that expects schemas which its source does not write",
      bad: source({}, { connect: { connectors: { copy: toFile({ "value.converter": JSON_CONVERTER }) } } }),
      good: source({}, { connect: { connectors: { copy: toFile(WITHOUT_SCHEMAS) } } }),
      at: 'connect.connectors.copy.config["value.converter"]',
      says: 'set connect.connectors.copy.config["value.converter.schemas.enable"]=false',
    },
    {
      what: "a sink that reads a different format than its source writes",
      bad: source(
        { config: { "value.converter": AVRO.avro.converter, "value.converter.schema.registry.url": "http://r" } },
        { connect: { connectors: { copy: toFile({}) } } },
      ),
      good: source({}, { connect: { connectors: { copy: toFile({}) } } }),
      at: 'connect.connectors.copy.config["value.converter"]',
      says: "give value.converter and its settings the same values as in connect.connectors.shop.config",
    },
  ],
  "source-cannot-register": [
    {
      what: "a source connector that is not allowed to register its schemas",
      bad: source({}, { connect: { plugins: AVRO }, schemaRegistry: { enabled: true } }),
      good: source({}, { connect: { plugins: AVRO }, schemaRegistry: REGISTERING }),
      at: "connect.connectors.shop.writes",
      says: "schemaRegistry.applicationsRegister=true",
    },
  ],
};

export const cases: ComponentCases = {
  needs: {
    connect: {
      plugins: { files: { image: "registry.test/plugins:1" } },
      connectors: { files: { class: "com.example.FileSink", topics: ["orders"] } },
    },
  },
  rules: RULES,
};
