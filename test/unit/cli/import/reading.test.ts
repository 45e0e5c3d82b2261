/** Tests reading Strimzi resources from realistic files, and the errors for files that cannot be read. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { readClusterFromStrimzi } from "../../../../cli/import/strimzi/index.ts";
import { cluster, documents, inFolder, resource, smallCluster } from "./strimziFixtures.ts";

const topicsOf = (files: Readonly<Record<string, string | Uint8Array>>, path = ""): string[] =>
  inFolder(files, (folder) => readClusterFromStrimzi(join(folder, path)).topics.map(({ name }) => name));

describe("import: files", () => {
  const utf16 = (text: string, mark = "\uFEFF") => Buffer.from(`${mark}${text}`, "utf16le");

  const readable: readonly [string, Readonly<Record<string, string | Uint8Array>>, string?][] = [
    ["if the path is a single file instead of a folder", { "all.yaml": cluster() }, "all.yaml"],
    ["without a file extension", { events: cluster() }, "events"],
    ["in UTF-16", { "all.yaml": utf16(cluster()) }],
    ["with a byte-order mark", { "all.yaml": `\uFEFF${cluster()}` }],
    ["with Windows line endings", { "all.yaml": cluster().replaceAll("\n", "\r\n") }],
    [
      "in the JSON format that kubectl writes",
      {
        "all.json": JSON.stringify({
          kind: "List",
          items: cluster()
            .split("\n---\n")
            .map((one) => JSON.parse(one) as unknown),
        }),
      },
    ],
    [
      "next to an unrelated Helm template",
      { "all.yaml": cluster(), "chart/deployment.yaml": "name: {{ .Values.name }}\n" },
    ],
    [
      "if they also contain an alert with braces in its text",
      { "all.yaml": documents(cluster(), 'kind: PrometheusRule\nspec: { text: "{{ $value }} is high" }') },
    ],
  ];
  for (const [what, files, path] of readable)
    it(`are read ${what}`, () => {
      assert.deepEqual(topicsOf(files, path), ["orders"]);
    });

  const broken = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: { name: a }\nspec:\n";
  const refused: readonly [string, string, RegExp][] = [
    ["a tab", `${broken}\tpartitions: 3\n`, /b\.yaml, line 5: found a tab, expected spaces/],
    [
      "invalid YAML",
      `${broken}  partitions: 3\n  partitions: 4\n`,
      /b\.yaml, line 6: found invalid YAML: Map keys must be unique/,
    ],
    [
      "a template expression",
      `${broken}  partitions: {{ .Values.n }}\n`,
      /line 5: found \{\{ \.Values\.n \}\}, .*helm template/,
    ],
    ["a quoted template expression", `${broken}  topicName: "{{ .Values.n }}"\n`, /line 5: found \{\{.*helm template/],
    ["a template's if block", `{{- if .Values.on }}\n${broken}  partitions: 3\n{{- end }}\n`, /line 1: found \{\{- if/],
    [
      "a placeholder",
      `${broken.replace("name: a", "name: a, labels: { strimzi.io/cluster: events }")}  partitions: \${n}\n`,
      /b\.yaml: KafkaTopic a: spec\.partitions: found the placeholder \$\{n\}, .*fill it in/,
    ],
  ];
  for (const [what, text, expected] of refused)
    it(`are rejected for ${what}, with the location of the error`, () => {
      assert.throws(() => topicsOf({ "a.yaml": cluster(), "b.yaml": text }), expected);
    });

  it("are rejected if they are in UTF-16 without a byte-order mark", () => {
    assert.throws(() => topicsOf({ "a.yaml": utf16(cluster(), "") }), /a\.yaml, line 1: .*save the file as UTF-8/);
  });

  it("that cannot be parsed and contain no Strimzi resource are listed in the notes", () => {
    const notes = inFolder(
      { "a.yaml": cluster(), "b.yaml": "a: [1\n" },
      (folder) => readClusterFromStrimzi(folder).notes,
    );
    assert.match(notes.join("\n"), /b\.yaml, which cannot be read/);
  });

  it("that do not exist are reported as missing", () => {
    assert.throws(() => readClusterFromStrimzi("/nowhere/at/all"), /found nothing there, expected a file or folder/);
  });

  it("keep integers beyond JavaScript's safe range, and YAML 1.1 booleans", () => {
    const text = `${smallCluster("events")}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata: { name: orders }
spec: { config: { retention.bytes: 9223372036854775807, preallocate: yes } }`;
    const config = inFolder({ "all.yaml": text }, (folder) => readClusterFromStrimzi(folder).topics[0]?.config);
    assert.deepEqual(config, { "retention.bytes": "9223372036854775807", preallocate: "true" });
  });
});

describe("import: one cluster of several", () => {
  const lab = { labels: { "strimzi.io/cluster": "lab" } };
  const topic = (partitions: number, metadata: object) =>
    resource("KafkaTopic", { topicName: "orders", partitions }, { ...metadata });

  it("gets only its own topics, and the topics of other clusters are reported", () => {
    const text = documents(cluster(), topic(1, { ...lab, name: "orders-lab" }));
    const { topics, notes } = inFolder({ "all.yaml": text }, (folder) => readClusterFromStrimzi(folder));
    assert.deepEqual(
      topics.map(({ partitions }) => partitions),
      [6],
    );
    assert.match(notes.join("\n"), /resources of other clusters: KafkaTopic orders-lab/);
  });

  it("is chosen by its name", () => {
    const text = documents(cluster(), smallCluster("lab"), topic(1, lab));
    const partitions = (name?: string) =>
      inFolder({ "all.yaml": text }, (folder) =>
        readClusterFromStrimzi(folder, name).topics.map((one) => one.partitions),
      );
    assert.throws(() => partitions(), /found 2 resources of kind Kafka, .*events .*lab .*--cluster/);
    assert.throws(() => partitions("live"), /found no Kafka live, expected one of events .*lab/);
    assert.deepEqual([partitions("events"), partitions("lab")], [[6], [1]]);
  });

  it("is chosen by namespace and name if two clusters have the same name", () => {
    const live = { namespace: "live" };
    const text = documents(cluster(), smallCluster("events", live), topic(2, live));
    const partitions = (name: string) =>
      inFolder({ "all.yaml": text }, (folder) =>
        readClusterFromStrimzi(folder, name).topics.map((one) => one.partitions),
      );
    assert.deepEqual(partitions("live/events"), [2]);
  });

  it("fails with a hint on what to add if there is no Kafka resource", () => {
    assert.throws(
      () => topicsOf({ "all.yaml": resource("KafkaTopic", {}) }),
      /found 0 resources of kind Kafka, expected one, only KafkaTopic\. .*kubectl get kafka/,
    );
  });

  it("gets the first of several resources for one topic, and the duplicates are reported", () => {
    const text = documents(cluster(), topic(1, { name: "again" }));
    const files = { "a.yaml": text };
    const { topics, notes } = inFolder(files, (folder) => readClusterFromStrimzi(folder));
    assert.deepEqual(
      topics.map(({ partitions }) => partitions),
      [6],
    );
    assert.match(notes.join("\n"), /KafkaTopic again of a\.yaml: KafkaTopic orders also declares topic orders/);
  });
});
