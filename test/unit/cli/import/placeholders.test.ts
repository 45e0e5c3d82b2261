/** An import refuses a placeholder wherever it would use the value. */
import assert from "node:assert/strict";
import { clusterWithKafka, clusterWithPools, fromBitnami, fromStrimzi } from "./sources.ts";
import { cluster, documents, resource, specs } from "./strimziFixtures.ts";

const TEMPLATE = /found the placeholder .* is a template|which is a template/;
const withRetention = (value: string): string => cluster({ KafkaTopic: { config: { "retention.ms": value } } });
const P = "${VALUE}";

describe("import refuses as a template", () => {
  const forms = [
    "${KEEP}",
    "${keep:-1}",
    "${KEEP:=1}",
    "${var.keep}",
    "$KEEP",
    "$(keep)",
    "{{ keep }}",
    "<keep for>",
    "<%= keep %>",
    "#{Keep}#",
    "#{Keep}",
    "__KEEP__",
    "((keep))",
    "%{keep}",
    "%KEEP%",
    "@KEEP@",
    "CHANGE_ME",
  ];
  for (const form of forms)
    it(`${form}, with and without quotes`, () => {
      for (const value of [JSON.stringify(form), form]) {
        const topic = `apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: { name: a }\nspec:\n  config:\n    retention.ms: ${value}\n`;
        assert.throws(() => fromStrimzi(documents(cluster(), topic)), TEMPLATE);
        assert.throws(() => fromBitnami(`overrideConfiguration:\n  log.retention.ms: ${value}\n`), TEMPLATE);
      }
    });

  const acls = [{ resource: { type: "topic", name: `orders-${P}` }, operations: ["Read"] }];
  const strimzi = {
    "a topic's name": documents(cluster(), resource("KafkaTopic", {}, { name: P })),
    "the label of the cluster": documents(
      cluster(),
      resource("KafkaTopic", {}, { name: "a", labels: { "strimzi.io/cluster": P } }),
    ),
    "a broker property": clusterWithKafka({ config: { "log.segment.bytes": P } }),
    "the version": clusterWithKafka({ version: P }),
    "the rack": clusterWithKafka({ rack: { topologyKey: P } }),
    "a log level": clusterWithKafka({ logging: { type: "inline", loggers: { "rootLogger.level": P } } }),
    "a StorageClass": clusterWithPools({ storage: { size: "1Ti", class: P } }),
    "a toleration": clusterWithPools({ template: { pod: { tolerations: [{ key: "a", effect: P }] } } }),
    "a variable": clusterWithPools({ template: { kafkaContainer: { env: [{ name: "TZ", value: P }] } } }),
    "an ACL": cluster({ KafkaUser: { ...specs().KafkaUser, authorization: { type: "simple", acls } } }),
  };
  for (const [where, text] of Object.entries(strimzi))
    it(`a placeholder in ${where} of Strimzi`, () => {
      assert.throws(() => fromStrimzi(text), TEMPLATE);
    });

  const bitnami = {
    "a line of extraConfig": { extraConfig: "{{- if .Values.short }}\nlog.retention.hours=1\n{{- end }}" },
    "an old chart's variable": { replicaCount: 3, extraEnvVars: [{ name: "KAFKA_CFG_LOG_RETENTION_HOURS", value: P }] },
    "the heap": { controller: { heapOpts: "-Xmx{{ .Values.heap }}" } },
    "the StorageClass": { controller: { persistence: { storageClass: "{{ .Values.class }}" } } },
    "the image's tag": { image: { tag: P } },
    "a topic's name": { provisioning: { enabled: true, topics: [{ name: "{{ .Release.Name }}" }] } },
    "a user's name": { sasl: { client: { users: ["<user>"] } } },
    "the node selector": { controller: { nodeSelector: { pool: P } } },
  };
  for (const [where, values] of Object.entries(bitnami))
    it(`a placeholder in ${where} of Bitnami's values`, () => {
      assert.throws(() => fromBitnami(values), TEMPLATE);
    });
});

describe("import accepts", () => {
  it("what Kafka, Kubernetes or a tool in the pod evaluates, and names that only look like placeholders", () => {
    const annotations = { "vault.hashicorp.com/agent-inject-template-a": "{{ .Data }}", check: "http://%%host%%" };
    const template = { pod: { metadata: { annotations } }, kafkaContainer: { env: [{ name: "A", value: "$(B)/c" }] } };
    const config = {
      "log.segment.bytes": "${env:SEGMENT}",
      "sasl.kerberos.principal.to.local.rules": "RULE:[1:$1](?<n>.*)",
    };
    const { at } = fromStrimzi(
      documents(clusterWithKafka({ template, config }), resource("KafkaTopic", {}, { name: "db__shop__orders" })),
    );
    assert.deepEqual([at("additions.kafka.annotations"), at("additions.kafka.env.0.value")], [annotations, "$(B)/c"]);
    assert.equal(at("topics.items.db__shop__orders.partitions"), 1);
  });

  it("placeholders in the fields and resources that it does not import", () => {
    const connector = resource("KafkaConnector", { config: { name: "{{topic}}" } });
    const { report, text } = fromStrimzi(
      documents(clusterWithKafka({ image: P, config: { "ssl.key.password": P } }), connector),
    );
    assert.match(report, /kafka.image: /);
    assert.ok(!text.includes(P));
  });

  it("placeholders in Bitnami's passwords, scripts and log patterns", () => {
    const { at, errors } = fromBitnami({
      sasl: { client: { passwords: [P] } },
      log4j: "log4j.rootLogger=WARN, a\nlog4j.appender.a.File=${kafka.logs.dir}/%d{yyyy}",
      sidecars: [{ name: "a", image: "example.com/a:1", args: ["echo ${HOME} $(date)"] }],
    });
    assert.deepEqual([errors, at("kafka.logLevels.root"), at("additions.kafka.containers.0.name")], [[], "warn", "a"]);
  });
});

describe("import asks for the value", () => {
  it("of a retention that is not a number, instead of using the default", () => {
    assert.match(
      fromStrimzi(withRetention("ORDERS_RETENTION")).errors.join(),
      /^topics.items.orders.retention: found retention.ms=ORDERS_RETENTION/,
    );
    assert.match(
      fromBitnami({ extraConfig: "log.retention.hours=${env:HOURS}" }).errors.join(),
      /^kafka.retention: found/,
    );
  });

  it("of a variable that only the pod knows", () => {
    const extraEnvVars = [
      { name: "KAFKA_CFG_LOG_RETENTION_HOURS", valueFrom: { configMapKeyRef: { name: "a", key: "b" } } },
    ];
    assert.match(fromBitnami({ replicaCount: 3, extraEnvVars }).errors.join(), /only the pod knows its value/);
  });
});
