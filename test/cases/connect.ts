/** Connectors, and the workers that run them. */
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
  ],
  "connector-key-owned": [
    {
      what: "topics.regex in a connector's config, from which no ACLs can be derived",
      bad: sink({ config: { "topics.regex": "user.*" } }),
      good: sink({ config: { "tasks.max": 3 } }),
      at: 'connect.connectors.copy.config["topics.regex"]',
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
  ],
  "connector-provider-unknown": [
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
    {
      what: "a client override in a connector's config, which Connect would reject",
      bad: source({ config: { "producer.override.max.request.size": 20971520 } }),
      good: source({}, { connect: { config: { "producer.max.request.size": 20971520 } } }),
      at: 'connect.connectors.shop.config["producer.override.max.request.size"]',
      says: 'connect.config: { producer.max.request.size: "20971520" }',
    },
  ],
  "connector-without-topics": [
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
