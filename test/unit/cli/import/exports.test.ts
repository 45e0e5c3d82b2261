/** Imports what `kubectl get -o yaml` prints, and the resources that accompany a Kafka resource. */
import assert from "node:assert/strict";
import { clusterWithKafka, fromBitnami, fromStrimzi } from "./sources.ts";
import { cluster, documents, resource, specs, type Tree } from "./strimziFixtures.ts";

/** Adds what the API server, kubectl, Argo CD, Flux and the operator add to the resources. */
function exported(text: string): Tree {
  const items = text.split("\n---\n").map((applied, index) => {
    const object = JSON.parse(applied) as { metadata: { labels: Tree; annotations?: Tree } };
    const metadata = {
      ...object.metadata,
      namespace: "data",
      uid: `uid-${index}`,
      labels: {
        ...object.metadata.labels,
        "kustomize.toolkit.fluxcd.io/name": "kafka",
        "app.kubernetes.io/instance": "kafka",
      },
      annotations: {
        ...object.metadata.annotations,
        "kubectl.kubernetes.io/last-applied-configuration": applied,
        "argocd.argoproj.io/sync-wave": "1",
      },
      managedFields: [{ manager: "kustomize-controller", fieldsV1: { "f:spec": { ".": {} } } }],
    };
    return { ...object, metadata, status: { conditions: [{ type: "Warning", message: "Unknown key {{ old }}" }] } };
  });
  return { apiVersion: "v1", items, kind: "List", metadata: { resourceVersion: "" } };
}

describe("import --strimzi: an export", () => {
  const withoutHeader = (text: string): string => text.slice(text.indexOf("\n"));

  it("gives the same stack file as the applied resources", () => {
    const { text } = fromStrimzi({ "all.json": exported(cluster()) });
    assert.equal(withoutHeader(text), withoutHeader(fromStrimzi(cluster()).text));
  });

  it("may contain values that look like placeholders", () => {
    const env = [{ name: "LOG_PREFIX", value: "${HOSTNAME}-{{ level }}" }];
    const text = clusterWithKafka({ template: { kafkaContainer: { env } } });
    assert.match(fromStrimzi({ "all.json": exported(text) }).text, /\$\{HOSTNAME\}-\{\{ level \}\}/);
    assert.throws(() => fromStrimzi(text), /template/);
  });

  it("may contain a topic whose name looks like a placeholder", () => {
    const text = documents(
      cluster(),
      resource("KafkaTopic", { topicName: "__audit__", partitions: 2 }, { name: "audit" }),
    );
    assert.match(fromStrimzi({ "all.json": exported(text) }).text, /__audit__/);
  });

  it("may contain node pools that a cluster with ZooKeeper does not use", () => {
    const kafka = { ...specs().Kafka.kafka, replicas: 5, storage: { type: "persistent-claim", size: "2Ti" } };
    const imported = (annotations: Tree) => {
      const text = documents(
        resource("Kafka", { kafka, zookeeper: { replicas: 3 } }, { annotations }),
        resource("KafkaNodePool", specs().KafkaNodePool),
      );
      return fromStrimzi({ "all.json": exported(text.replaceAll("io/v1", "io/v1beta2")) });
    };
    const { at, report } = imported({});
    assert.deepEqual([at("kafka.replicas"), at("kafka.storage.data")], [5, "2048Gi"]);
    assert.match(report, /^KafkaNodePool main: Strimzi ignores/m);
    assert.equal(imported({ "strimzi.io/node-pools": "enabled" }).at("kafka.replicas"), 3);
  });

  it("may contain a topic without a spec", () => {
    const text = documents(cluster(), resource("KafkaTopic", undefined, { name: "bare" }));
    assert.equal(fromStrimzi({ "all.json": exported(text) }).at("topics.items.bare.partitions"), 1);
  });
});

describe("import --bitnami: values that refer to other objects", () => {
  it("asks for the broker properties and the volume size that the values do not show", () => {
    assert.match(fromBitnami({ existingConfigmap: "own" }).errors.join(), /^existingConfigmap: .*kafka\.retention/);
    const persistence = { existingClaim: "data" };
    const errors = (more: Tree) =>
      fromBitnami({ controller: { replicaCount: 1, persistence: { ...persistence, ...more } } }).errors;
    assert.match(errors({}).join(), /^controller\.persistence\.existingClaim: .*kafka\.storage\.data/);
    assert.deepEqual(errors({ size: "500Gi" }), []);
  });
});

describe("import: logs and Connect", () => {
  const logging = { type: "external", valueFrom: { configMapKeyRef: { name: "logs", key: "log4j2.properties" } } };
  const withFile = (file: string, name = "logs") =>
    fromStrimzi({
      "all.yaml": clusterWithKafka({ logging }),
      "logs.json": { apiVersion: "v1", kind: "ConfigMap", metadata: { name }, data: { "log4j2.properties": file } },
    });
  const JSON_LAYOUT = "appender.console.layout.type = JsonTemplateLayout";

  it("sets the format if the log4j file has a JSON layout", () => {
    const files = [
      JSON_LAYOUT,
      "log4j.appender.OUT.layout=net.logstash.log4j.JSONEventLayoutV1",
      'appender.a.layout.pattern={"m":"%m"}%n',
    ];
    for (const file of files) assert.equal(withFile(file).at("logging.format"), "json", file);
    assert.equal(withFile(`# ${JSON_LAYOUT}\nappender.console.layout.type = PatternLayout`).at("logging"), undefined);
    const log4j2 = "Configuration:\n  Appenders:\n    Console:\n      JsonTemplateLayout: {}";
    assert.equal(fromBitnami({ log4j2 }).at("logging.format"), "json");
  });

  it("mentions the format if the ConfigMap is missing", () => {
    const { at, report } = withFile(JSON_LAYOUT, "other");
    assert.equal(at("logging"), undefined);
    assert.match(report, /^kafka\.logging: .*logging\.format=json/m);
  });

  it("keeps the hints for Elastic's agents, which are not placeholders", () => {
    const podAnnotations = { "co.elastic.metrics/hosts": "${data.host}:9404" };
    assert.match(fromBitnami({ controller: { podAnnotations } }).text, /\$\{data\.host\}:9404/);
  });

  it("gives the setting for Connect's basic-auth extension", () => {
    const report = (config: Tree) => fromStrimzi(documents(cluster(), resource("KafkaConnect", { config }))).report;
    const extension = "org.apache.kafka.connect.rest.basic.auth.extension.BasicAuthSecurityRestExtension";
    assert.match(report({ "rest.extension.classes": extension }), /^KafkaConnect .*connect\.authentication/m);
    assert.doesNotMatch(report({}), /connect\.authentication/);
  });
});
