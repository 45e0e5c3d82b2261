/** The examples and tables in docs/broker-configuration.md agree with the program. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { renderStackManifests } from "../../../cli/render/objects.ts";
import { clusterWideBrokerConfig } from "../../../components/brokers/config/serverProperties.ts";
import { getAtPath, type JsonObject } from "../../../components/shared/settings/path.ts";
import { flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { planPodChanges } from "../../../stacks/state/restartPlan.ts";
import { findCodeBlocks } from "../../support/pages/codeBlocks.ts";
import { projectPath } from "../../support/paths.ts";
import { loadTestSettings, type SetValues, violatedRules } from "../../support/settings/load.ts";

const PAGE = readFileSync(projectPath("docs/broker-configuration.md"), "utf8");
const EXAMPLES = findCodeBlocks(PAGE, "yaml").map(
  (text) => parse(text.replaceAll(/^kafka-platform:/gm, "")) as JsonObject,
);
const [PROPERTIES = {}, TOPIC_LIMIT = {}, BROKER_LIMIT = {}, MIRROR_LIMIT = {}, VERY_LARGE = {}] = EXAMPLES;

const MIB = 2 ** 20;
const BASE: SetValues = { preset: "none", "clients.namespaces.apps": {} };
const POOL: SetValues = { "kafka.pools.a": { firstId: 10, replicas: 1 } };
const WRITERS: SetValues = { "connect.enabled": true, "ksqldb.enabled": true };
const MIRROR: SetValues = {
  "mirrorMaker.enabled": true,
  "mirrorMaker.clusters.dr": { brokers: "kafka.dr.test:9093", secret: "dr-login" },
};

const settingsOf = (input: JsonObject, set: SetValues = {}) => loadTestSettings(input, { ...BASE, ...set }).settings;
const topicLimit = (bytes: number) => ({
  topics: { items: { documents: { config: { "max.message.bytes": bytes } } } },
});

/** Returns the contents of the files with this name in all rendered ConfigMaps, or of all files. */
async function renderFiles(input: JsonObject, set: SetValues = {}, name?: string): Promise<string[]> {
  const objects = await renderStackManifests(settingsOf(input, set));
  return objects
    .filter(({ kind }) => kind === "ConfigMap")
    .flatMap(({ object }) => Object.entries((getAtPath(object, ["data"]) ?? {}) as Record<string, string>))
    .filter(([key]) => name === undefined || key === name)
    .map(([, text]) => text);
}

/** Returns the values that the files give a key, either as properties or in JSON. */
function valuesOf(files: readonly string[], key: string): string[] {
  const pattern = new RegExp(`(?:^|")${key.replaceAll(".", "\\.")}(?:=|": ?")([^"\\n]*)`, "gm");
  return files.flatMap((text) => [...text.matchAll(pattern)].map(([, value = ""]) => value));
}

function restartedRoles(input: JsonObject, set: SetValues = {}): string {
  const changes = planPodChanges(flattenAppliedSettings(settingsOf({})), settingsOf(input, set));
  return changes.flatMap(({ role, restart }) => (restart ? [role] : [])).join(" and ") || "nothing";
}

/** Returns the cells of a section's table, without the heading row and without backticks. */
function tableRows(heading: string): string[][] {
  const section = PAGE.split(/^#+ /m).find((text) => text.startsWith(`${heading}\n`)) ?? "";
  const rows = section.split("\n").filter((line) => line.startsWith("| "));
  assert.ok(rows.length > 1, `the section "${heading}" has no table`);
  return rows.slice(1).map((row) => row.replaceAll("`", "").slice(2, -2).split(" | "));
}

describe("the page on broker configuration", function () {
  this.timeout(120_000);

  it("has examples that break no rule", () => {
    assert.equal(EXAMPLES.length, 5);
    for (const example of EXAMPLES) assert.deepEqual(violatedRules(example, BASE), [], JSON.stringify(example));
  });

  it("sets properties for the controllers and all pools, and restarts them only for the static property", async () => {
    const files = await renderFiles(PROPERTIES, POOL, "server.properties");
    assert.ok(files.length >= 2);
    const expected = { "num.io.threads": "12", "num.replica.fetchers": "2", "transaction.max.timeout.ms": "1800000" };
    for (const file of files)
      for (const [key, value] of Object.entries(expected)) assert.deepEqual(valuesOf([file], key), [value], key);
    assert.equal(clusterWideBrokerConfig(settingsOf(PROPERTIES))["num.replica.fetchers"], "2");
    assert.equal(restartedRoles({ kafka: { config: { "num.replica.fetchers": 2 } } }), "nothing");
    assert.equal(restartedRoles(PROPERTIES), "controllers and brokers");
  });

  it("shows the property of each setting, and what a change restarts", async () => {
    const values: Record<string, readonly [setting: unknown, property: string]> = {
      "kafka.networkThreads": [5, "5"],
      "kafka.ioThreads": [12, "12"],
      "kafka.compression": ["zstd", "zstd"],
      "kafka.retention": ["1d", "86400000"],
      "kafka.retentionBytes": ["1Gi", "1073741824"],
      "kafka.defaultPartitions": [6, "6"],
      "kafka.autoCreateTopics": [true, "true"],
      "kafka.replicationFactor": [2, "2"],
      "kafka.minInSyncReplicas": [1, "1"],
    };
    for (const [setting = "", property = "", restarts] of tableRows("Properties with their own setting")) {
      const [value, expected] = values[setting] ?? [];
      const files = await renderFiles({}, { [setting]: value }, "server.properties");
      assert.deepEqual([...new Set(valuesOf(files, property))], [expected], setting);
      assert.equal(restartedRoles({}, { [setting]: value }), restarts, setting);
    }
  });

  it("lists only properties that the platform owns", () => {
    for (const key of tableRows("Properties that the platform owns").flatMap(([, keys = ""]) => keys.split(", ")))
      assert.ok(violatedRules({ kafka: { config: { [key]: "1" } } }, BASE).includes("owned-broker-key"), key);
  });

  it("allows larger records from the producer to MirrorMaker, without restarting a broker", async () => {
    const files = await renderFiles(TOPIC_LIMIT, { ...WRITERS, ...MIRROR });
    assert.deepEqual(valuesOf(files, "max.message.bytes"), [String(10 * MIB)]);
    assert.deepEqual(valuesOf(files, "max.request.size"), [String(10 * MIB)]);
    for (const prefix of ["producer", "ksql.streams.producer", "producer.override"])
      assert.deepEqual([...new Set(valuesOf(files, `${prefix}.max.request.size`))], [String(32 * MIB)], prefix);
    assert.equal(restartedRoles(TOPIC_LIMIT), "nothing");
  });

  it("sets the brokers' limit without a restart, as a cluster-wide default that MirrorMaker copies", () => {
    assert.equal(clusterWideBrokerConfig(settingsOf(BROKER_LIMIT))["message.max.bytes"], String(10 * MIB));
    assert.equal(restartedRoles(BROKER_LIMIT), "nothing");
    const mirrored = { ...BASE, ...MIRROR, "topics.items.documents": {} };
    assert.deepEqual(violatedRules(BROKER_LIMIT, mirrored), violatedRules({}, mirrored));
  });

  it("increases MirrorMaker's buffer together with its request size", async () => {
    const files = await renderFiles(MIRROR_LIMIT);
    for (const key of ["max.request.size", "buffer.memory"])
      assert.deepEqual([...new Set(valuesOf(files, `producer.override.${key}`))], [String(64 * MIB)], key);
  });

  it("shows the sizes at which the derived limits end", async () => {
    assert.equal(restartedRoles(topicLimit(99 * MIB)), "nothing");
    assert.equal(restartedRoles(topicLimit(99 * MIB + 1)), "brokers");
    const derived = await renderFiles(topicLimit(351 * MIB), WRITERS);
    assert.deepEqual(valuesOf(derived, "socket.request.max.bytes"), [String(352 * MIB)]);
    assert.deepEqual(valuesOf(derived, "producer.max.request.size"), [String(100 * MIB)]);
    assert.ok(violatedRules(topicLimit(353 * MIB), BASE).includes("record-over-request"));
    const files = await renderFiles(VERY_LARGE, WRITERS);
    for (const key of ["max.message.bytes", "producer.max.request.size", "producer.buffer.memory"])
      assert.deepEqual(valuesOf(files, key), [String(128 * MIB)], key);
  });
});
