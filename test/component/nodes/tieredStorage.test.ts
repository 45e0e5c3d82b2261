/**
 * Tests the effect of `tieredStorage` and `tiered` on brokers and topics. The test cases for their rules are in
 * test/cases/ and test/unit/stacks/state/rules/cases/.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { brokerProperties } from "../../../components/brokers/config/serverProperties.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { filterByKind } from "../../../components/shared/objects.ts";
import { flattenProperties } from "../../../kafka/properties.ts";
import { componentSpecsForSettings } from "../../../stacks/contents.ts";
import { flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { planPodChanges } from "../../../stacks/state/restartPlan.ts";
import { ARCHIVES, STORE } from "../../cases/tieredStorage.ts";
import { recordedStack } from "../../support/mocks/stacks.ts";
import { projectPath } from "../../support/paths.ts";
import { loadTestSettings, settingsProblems, violatedRules } from "../../support/settings/load.ts";

type Store = SettingsInput["tieredStorage"];
type Topic = NonNullable<NonNullable<SettingsInput["topics"]>["items"]>[string];

const settingsOf = (store: Store, more: SettingsInput = {}) =>
  loadTestSettings({ tieredStorage: store, ...more }).settings;
const properties = (store: Store, more?: SettingsInput) =>
  Object.fromEntries(flattenProperties(brokerProperties(settingsOf(store, more))));
const ofStorage = (store: Store) =>
  Object.fromEntries(
    Object.entries(properties(store)).flatMap(([key, value]) =>
      key.startsWith("rsm.config.storage.") ? [[key.slice("rsm.config.storage.".length), value]] : [],
    ),
  );
const podText = (store: Store, name = "kafka") =>
  JSON.stringify(
    filterByKind(componentSpecsForSettings(settingsOf(store)), "StatefulSet").find((set) => set.name === name)?.body,
  );
const topicConfig = (orders: Topic) =>
  settingsOf(STORE, { topics: { items: { orders } } }).topics.items[0]?.config ?? {};
const FETCHED = { ...STORE, plugin: { archives: ARCHIVES } };

describe("tiered storage", () => {
  it("accepts the documented example without a warning, and annotates the brokers' ServiceAccount", () => {
    const page = readFileSync(projectPath("docs/tiered-storage.md"), "utf8");
    const [, example = ""] = /```yaml\n([\s\S]*?)```/.exec(page) ?? [];
    const { config } = parse(example.replaceAll("kafka-platform:", "")) as { config: SettingsInput };
    const { settings, warnings } = loadTestSettings(config);
    assert.deepEqual(warnings, loadTestSettings({}).warnings);
    const annotated = filterByKind(componentSpecsForSettings(settings), "ServiceAccount").filter(
      ({ annotations }) => annotations,
    );
    assert.deepEqual(
      annotated.map(({ name, annotations }) => [name, annotations]),
      [["kafka", settings.tieredStorage.accountAnnotations]],
    );
  });

  it("sets the plugin's properties for an AWS bucket, another S3 server or a folder", () => {
    const s3 = {
      "backend.class": "io.aiven.kafka.tieredstorage.storage.s3.S3Storage",
      "s3.bucket.name": "tiers",
      "s3.region": "eu-central-1",
      "s3.multipart.upload.part.size": "8388608",
      "s3.api.call.timeout": "60000",
      "s3.api.call.attempt.timeout": "20000",
    };
    assert.deepEqual(ofStorage(STORE), s3);
    assert.deepEqual(ofStorage({ ...STORE, region: null, endpoint: "https://s3.example.com" }), {
      ...s3,
      "s3.region": "us-east-1",
      "s3.endpoint.url": "https://s3.example.com",
      "s3.path.style.access.enabled": "true",
    });
    assert.deepEqual(ofStorage({ claim: "nfs", plugin: STORE.plugin }), {
      "backend.class": "io.aiven.kafka.tieredstorage.storage.filesystem.FileSystemStorage",
      root: "/var/lib/kafka-tiered",
    });
  });

  it("authenticates the client of its metadata topic, and lets kafka.config tune the plugin", () => {
    const found = properties(STORE, {
      security: { mode: "scram-tls" },
      kafka: { config: { "remote.fetch.max.wait.ms": 9000 } },
    });
    assert.match(found["rlmm.config.remote.log.metadata.common.client.sasl.jaas.config"] ?? "", /ScramLoginModule/);
    assert.deepEqual(
      [found["remote.fetch.max.wait.ms"], found["rsm.config.key.prefix"]],
      ["9000", "tiered/dev/kafka/"],
    );
  });

  it("mounts every folder that its properties refer to, into brokers only", () => {
    const store = { claim: "nfs", plugin: STORE.plugin };
    const folders = Object.entries(properties(store))
      .filter(([key, value]) => /^(?:rsm|remote)\./.test(key) && value.startsWith("/"))
      .map(([, value]) => value.replace("/*", ""));
    assert.equal(folders.length, 3);
    for (const folder of folders) assert.ok(podText(store).includes(`"mountPath":"${folder}"`), folder);
    assert.doesNotMatch(podText(store, "kafka-controller"), /tiered-/);
  });

  it("reads the access keys from a Secret reference, and requests ephemeral storage for its cache", () => {
    const text = podText({ ...STORE, secret: "keys", cache: "1Gi" });
    assert.ok(text.includes('"valueFrom":{"secretKeyRef":{"name":"keys","key":"AWS_SECRET_ACCESS_KEY"}}'));
    assert.ok(text.includes('"ephemeral-storage":"1152Mi"'));
  });

  it("registers the plugin fetcher before the brokers, which restart if the archive changes", async () => {
    const settings = () => settingsOf(FETCHED);
    const { resources } = await recordedStack({ title: "", settings });
    const fetcher = resources.find(({ name }) => name === "tiered-plugin-fetcher");
    assert.ok(JSON.stringify(fetcher?.inputs).includes("core-1.0.0.tgz"));
    const brokers = resources.find(({ name }) => name === "brokers");
    assert.ok(brokers?.options.dependsOn.some((urn) => urn.includes("::tiered-plugin")));
    const other = settingsOf({
      ...STORE,
      plugin: { archives: [{ url: "https://example.com/a.tgz", sha256: "b".repeat(64) }] },
    });
    const restarts = planPodChanges(flattenAppliedSettings(settings()), other).filter(({ restart }) => restart);
    assert.deepEqual(
      restarts.map(({ role }) => role),
      ["brokers"],
    );
  });
});

describe("a tiered topic", () => {
  const HOUR = 3_600_000;
  const times = (topic: Topic) => {
    const config = topicConfig(topic);
    return ["local.retention.ms", "segment.ms"].map((key) => Number(config[key]) / HOUR);
  };

  it("has a local retention of one day by default, and segments of half the local retention, at most a day", () => {
    assert.deepEqual(times({ tiered: true, retention: "unlimited" }), [24, 12]);
    assert.deepEqual(times({ tiered: true, localRetention: "6h" }), [6, 3]);
    assert.deepEqual(times({ tiered: true, retention: "30d", localRetention: "7d" }), [168, 24]);
    assert.deepEqual(times({ tiered: true, retention: "2h" }), [2, 1]);
    assert.deepEqual(times({ tiered: true, config: { "segment.ms": 2 * HOUR } }), [24, 2]);
  });

  it("has no separate local retention once tiering is stopped, as Kafka requires", () => {
    const config = topicConfig({ tiered: "stopped" });
    const keys = ["remote.storage.enable", "remote.log.copy.disable", "local.retention.ms", "local.retention.bytes"];
    assert.deepEqual(
      keys.map((key) => config[key]),
      ["true", "true", "-2", "-2"],
    );
    assert.deepEqual(topicConfig({ tiered: false }), topicConfig({}));
  });

  it("is refused at its `tiered` setting if the stack has no remote store or the topic is compacted", () => {
    const refusals = (input: SettingsInput) =>
      settingsProblems(input).flatMap(({ rule, path, remedy }) =>
        rule === "tiered-storage-missing" ? [path, remedy] : [],
      );
    const topics = (cleanupPolicy: "delete" | "compact") => ({ items: { orders: { tiered: true, cleanupPolicy } } });
    assert.match(
      refusals({ topics: topics("delete") }).join(" "),
      /^topics\.items\.orders\.tiered .*tieredStorage\.bucket/,
    );
    assert.deepEqual(refusals({ tieredStorage: STORE, topics: topics("compact") }), [
      "topics.items.orders.tiered",
      "remove it",
    ]);
  });

  it("needs broker disk space only for its local retention plus an outage of the remote store", () => {
    const isTooSmall = (tiered: boolean, data: string) =>
      violatedRules({
        tieredStorage: STORE,
        kafka: { load: { messagesPerSecond: 1000, recordBytes: 1000 }, storage: { data } },
        topics: { items: { orders: { retention: "365d", tiered } } },
      }).includes("disk-too-small");
    // The load writes 80 GiB in a day and 101 GiB in 30 hours. That data may fill at most 80 % of the disk.
    assert.deepEqual(
      [isTooSmall(false, "150Gi"), isTooSmall(true, "150Gi"), isTooSmall(true, "115Gi")],
      [true, false, true],
    );
  });
});
