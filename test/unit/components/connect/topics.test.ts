/** Checks the topics, ACLs and worker properties that follow from a connector's config. */
import assert from "node:assert/strict";
import { listClientOverrides } from "../../../../components/connect/config/clientOverrides.ts";
import { buildConnectorSpec, connectorAcls } from "../../../../components/connect/config/declared.ts";
import { listPatternMatches } from "../../../../components/connect/config/javaPatterns.ts";
import { deriveWrittenTopics } from "../../../../components/connect/config/sourceTopics.ts";
import { applyConnectWorkerSettings } from "../../../../components/connect/config/workerSettings.ts";
import type { DeclaredConnector } from "../../../../components/connect/settings.ts";
import { formatAcl } from "../../../../kafka/access/acl.ts";

type Config = Record<string, string>;

const HOME = {
  names: { bootstrap: "kafka", headless: "kafka-headless" },
  namespace: { name: "kafka", clusterDomain: "cluster.local" },
  kafka: { autoCreateTopics: false },
};
const POSTGRES = "io.debezium.connector.postgresql.PostgresConnector";
const TABLES = { "topic.prefix": "shop", "table.include.list": "public.orders,public.refunds" };
const transform = (type: string, settings: Config): Config => ({
  transforms: "t",
  "transforms.t.type": `org.apache.kafka.connect.transforms.${type}`,
  ...Object.fromEntries(Object.entries(settings).map(([key, value]) => [`transforms.t.${key}`, value])),
});
const onlyOrders = {
  predicates: "p",
  "predicates.p.type": "org.apache.kafka.connect.transforms.predicates.TopicNameMatches",
  "predicates.p.pattern": ".*orders",
};
const show = (matches: readonly { name: string; isPrefix: boolean }[]): string =>
  matches.map(({ name, isPrefix }) => (isPrefix ? `${name}*` : name)).join(" ");
const aclsOf = (connector: DeclaredConnector): string[] =>
  connectorAcls("lake", connector, HOME).map((acl) => formatAcl(acl).replace(/^allow | from .*|"/g, ""));
const configOf = (connector: DeclaredConnector) =>
  buildConnectorSpec("lake", connector, { own: { brokers: "kafka:9092", protocol: "PLAINTEXT" }, home: HOME }).config;

describe("the literal start of a Java pattern", () => {
  for (const [pattern, expected] of [
    [String.raw`shop\..*`, "shop.*"],
    ["shop.public.+", "shop.public*"],
    [String.raw`shop\.+x`, "shop.*"],
    ["^a[.]b$|orders?", "a.b order*"],
    [String.raw`public\.(orders|refunds_\d+)`, "public.orders public.refunds_*"],
    ["a(b|c)?d", "a*"],
    ["(?i)orders", "*"],
  ] as const)
    it(`is ${expected} for ${pattern}`, () => {
      assert.equal(show(listPatternMatches(pattern)), expected);
    });
});

describe("the topics that a source writes to", () => {
  const cases: readonly (readonly [what: string, className: string, config: Config, expected: string])[] = [
    [
      "a pattern of tables",
      POSTGRES,
      { ...TABLES, "table.include.list": String.raw`public\.part_.*` },
      "shop.public.part_*",
    ],
    ["all tables", POSTGRES, { "topic.prefix": "shop", "topic.delimiter": "_" }, "shop_*"],
    [
      "the databases of SQL Server",
      "io.debezium.connector.sqlserver.SqlServerConnector",
      { "topic.prefix": "erp", "database.names": "eu,us", "table.include.list": "dbo.parts" },
      "erp.eu.dbo.parts erp.us.dbo.parts",
    ],
    [
      "a JDBC source",
      "io.confluent.connect.jdbc.JdbcSourceConnector",
      { "topic.prefix": "db-", "table.whitelist": "s.a, b" },
      "db-a db-b",
    ],
    ["a key that names the topic", "org.example.FileSource", { topic: "lines" }, "lines"],
    [
      "a router with a named group",
      POSTGRES,
      {
        ...TABLES,
        ...transform("RegexRouter", { regex: String.raw`shop\.\w+\.(?<table>.*)`, replacement: "cdc.${table}" }),
      },
      "cdc.orders cdc.refunds",
    ],
    [
      "a router with a negated predicate",
      POSTGRES,
      {
        ...TABLES,
        ...onlyOrders,
        ...transform("RegexRouter", { regex: "(.*)", replacement: "$1-old", predicate: "p", negate: "true" }),
      },
      "shop.public.orders shop.public.refunds-old",
    ],
    [
      "a filter",
      POSTGRES,
      { ...TABLES, ...onlyOrders, ...transform("Filter", { predicate: "p" }) },
      "shop.public.refunds",
    ],
    [
      "a router for the shards of a table",
      POSTGRES,
      {
        ...TABLES,
        "table.include.list": "public.orders_.*",
        ...transform("RegexRouter", { regex: "(.*)orders_.*", replacement: "all_orders" }),
      },
      "all_orders",
    ],
    [
      "a router for other topics",
      POSTGRES,
      { "topic.prefix": "shop", ...transform("RegexRouter", { regex: ".*heartbeat.*", replacement: "heartbeats" }) },
      "shop.*",
    ],
    [
      "Oracle's capitals",
      "io.debezium.connector.oracle.OracleConnector",
      TABLES,
      "shop.PUBLIC.ORDERS shop.PUBLIC.REFUNDS",
    ],
    [
      "a router that drops a schema of Oracle's common users",
      "io.debezium.connector.oracle.OracleConnector",
      {
        "topic.prefix": "shop",
        "table.include.list": "C##SALES.ORDERS",
        ...transform("RegexRouter", { regex: "shop\\.[^.]+\\.(.*)", replacement: "$1" }),
      },
      "ORDERS",
    ],
    ["a router by time", "org.example.FileSource", { topic: "lines", ...transform("TimestampRouter", {}) }, "lines-*"],
    ["an unknown router", POSTGRES, { ...TABLES, ...transform("ContentBasedRouter", {}) }, ""],
  ];
  for (const [what, className, config, expected] of cases)
    it(`follow from ${what}`, () => {
      assert.equal(show(deriveWrittenTopics({ class: className, config })), expected);
    });

  it("include the heartbeat topic under the name that a router gives it", () => {
    const config = {
      ...TABLES,
      "heartbeat.interval.ms": "1",
      ...transform("RegexRouter", { regex: "(.*)", replacement: "eu.$1" }),
    };
    assert.ok(aclsOf({ class: POSTGRES, config }).includes("Write on topic eu.__debezium-heartbeat.shop"));
  });
});

describe("a sink", () => {
  const SINK = "org.example.LakeSink";

  it("subscribes to its topics and prefixes with one pattern, and may read them in its own group", () => {
    const sink = {
      class: SINK,
      topics: ["a.b"],
      prefixes: ["shop."],
      config: { "consumer.override.group.id": "mine" },
    };
    assert.deepEqual(
      [configOf(sink)["topics.regex"], configOf(sink)["topics"]],
      [String.raw`a\.b|shop\..*`, undefined],
    );
    assert.deepEqual(aclsOf(sink), ["Read on topic a.b", "Read on group mine", "Read on prefixed topic shop."]);
  });

  it("gets no ACL for all topics from a pattern without a literal start", () => {
    assert.deepEqual(aclsOf({ class: SINK, config: { "topics.regex": ".*-events|audit-.*" } }), [
      "Read on group connect-lake",
      "Read on prefixed topic audit-",
    ]);
  });

  it("subscribes neither to the workers' own topics nor to its dead letters", () => {
    const config = { "topics.regex": ".*", "errors.deadletterqueue.topic.name": "dead.letters" };
    const pattern = new RegExp(`^(?:${configOf({ class: SINK, config })["topics.regex"]})$`);
    const topics = ["orders", "kafka-connect-configs", "dead.letters", "dead.letters2"];
    assert.deepEqual(
      topics.filter((topic) => pattern.test(topic)),
      ["orders", "dead.letters2"],
    );
  });

  it("keeps text that only looks like a reference", () => {
    assert.equal(configOf({ class: SINK, config: { path: "${header:day}" } })["path"], "${header:day}");
  });
});

describe("the workers", () => {
  const propertiesFor = (config: Config, connector: Config = {}, brokerConfig: Config = {}): Config => {
    const settings = { plugins: {}, registry: false, namespace: HOME.namespace, config, brokerConfig };
    const groups = applyConnectWorkerSettings([], { ...settings, overrides: listClientOverrides(connector) });
    return Object.fromEntries(groups.flatMap(({ entries }) => entries));
  };

  it("allow overrides only if a connector has one, and never those of the connection", () => {
    assert.equal(propertiesFor({})["connector.client.config.override.policy"], "None");
    const properties = propertiesFor({}, { "consumer.override.group.id": "mine" });
    assert.equal(properties["connector.client.config.override.policy"], "Allowlist");
    assert.doesNotMatch(
      properties["connector.client.config.override.allowlist"] ?? "ssl",
      /bootstrap|security|sasl|ssl/,
    );
  });

  it("get no session timeout that contradicts a setting", () => {
    const timeouts = [
      propertiesFor({}),
      propertiesFor({ "consumer.group.protocol": "consumer" }),
      propertiesFor({}, { "consumer.override.group.protocol": "CONSUMER" }),
      propertiesFor({ "consumer.heartbeat.interval.ms": "20000" }),
      propertiesFor({}, {}, { "group.max.session.timeout.ms": "15000" }),
    ].map((properties) => properties["consumer.session.timeout.ms"]);
    assert.deepEqual(timeouts, ["20000", undefined, undefined, undefined, "15000"]);
  });
});
