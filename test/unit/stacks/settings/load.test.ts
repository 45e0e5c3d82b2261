/** Tests how layers are merged into settings, the origin of each value, and derived values. */
import assert from "node:assert/strict";
import { DEFAULT_SETTINGS } from "../../../../components/defaults.ts";
import { formatSettingPath, omitAtPath } from "../../../../components/shared/settings/path.ts";
import { formatDuration } from "../../../../kafka/values/units.ts";
import { explainSettings, formatExplainedSettings } from "../../../../stacks/settings/explain.ts";
import { deepMergeSettings, layerNamesByPath, mergeSettingsLayers } from "../../../../stacks/settings/merge.ts";
import { parseSettingsLayers } from "../../../../stacks/settings/parse.ts";
import { parseSetFlagPath } from "../../../../stacks/settings/setPath.ts";
import { loadTestSettings, presetSettings, settingsProblems, violatedRules } from "../../../support/settings/load.ts";

const DEV = { preset: "selfmonitor", environment: "dev", coordination: { mode: "kraft" } } as const;

describe("settings layers", () => {
  it("merge mappings key by key and replace lists, without modifying the lower layer", () => {
    const below = { a: { b: 1, c: [1, 2] }, d: 1 };
    const above = { a: { c: [3], e: null }, d: { f: 2 } };
    assert.deepEqual(deepMergeSettings(below, above), { a: { b: 1, c: [3], e: null }, d: { f: 2 } });
    assert.deepEqual(below, { a: { b: 1, c: [1, 2] }, d: 1 });
  });

  it("record the last layer that set each value", () => {
    const layers = [
      { name: "first", tree: { a: 1, b: { c: 1, d: [1] } } },
      { name: "second", tree: { b: { d: [2] }, e: {} } },
    ];
    const tree = mergeSettingsLayers(layers);
    assert.deepEqual(
      [...layerNamesByPath(tree, layers)],
      [
        ["a", "first"],
        ["b.c", "first"],
        ["b.d", "second"],
        ["e", "second"],
      ],
    );
  });

  it("are recorded as the origin of every resolved value", () => {
    const input = { ...DEV, kafka: { heap: "300m" }, topics: { items: { "user.events": { retention: "1d" } } } };
    const { provenance } = loadTestSettings(input, { "kafka.networkThreads": 4 });
    const layer = (path: string) => provenance.get(path);
    assert.equal(layer("kafka.ioThreads"), "defaults");
    assert.equal(layer("kafka.compression"), "preset selfmonitor");
    assert.equal(layer("kafka.replicas"), "preset selfmonitor/dev");
    assert.equal(layer("controllers.mode"), "preset selfmonitor/dev (kraft)");
    assert.equal(layer("kafka.heap"), "stack file");
    assert.equal(layer("kafka.networkThreads"), "--set");
    assert.equal(layer("kafka.image"), "derived");
    assert.equal(layer('topics.items["user.events"].partitions'), "preset selfmonitor");
    assert.equal(layer('topics.items["user.events"].config["retention.ms"]'), "stack file");
    assert.equal(layer('topics.items["user.events"].config["compression.type"]'), "derived");
    assert.ok([...provenance.values()].every((name) => name !== ""));
  });

  it("accept the preset and the environment from --set", () => {
    const { settings } = loadTestSettings(
      {},
      {
        preset: "amazon-api",
        environment: "staging",
        "kafka.version": "3.9.1",
      },
    );
    assert.equal(settings.namespace.name, "amazon-api");
    assert.equal(settings.kafka.replicas, 3);
    assert.equal(settings.kafka.image, "docker.io/apache/kafka:3.9.1");
  });

  it("let null remove a preset's topic, client namespace, property or optional value", () => {
    const topics = { items: { "system.events": null, "new.events": {} } };
    const names = loadTestSettings({ ...DEV, topics }).settings.topics.items.map(({ name }) => name);
    assert.ok(!names.includes("system.events") && names.includes("new.events"));
    const none = loadTestSettings({ ...DEV, clients: { namespaces: { selfmonitor: null } } }).settings.clients;
    assert.deepEqual([none.namespaces, none.producer["compression.type"]], [{}, "snappy"]);
    const producer = loadTestSettings(DEV, { "clients.producer.compression.type": null }).settings.clients.producer;
    assert.deepEqual(producer, { acks: "all", "enable.idempotence": "true", "request.timeout.ms": "10000" });
    assert.equal(loadTestSettings(DEV, { "kafka.heap": null }).settings.kafka.heap, "256m");
    assert.deepEqual(violatedRules({ kafka: { replicas: null } }), ["invalid-value"]);
  });

  it("give clients a shorter request.timeout.ms, unless other client properties need a longer timeout", () => {
    const timeouts = (clients: object) => {
      const { producer, consumer } = loadTestSettings({ ...DEV, clients }).settings.clients;
      return [producer, consumer].map((properties) => properties["request.timeout.ms"]);
    };
    assert.deepEqual(timeouts({}), ["10000", "10000"]);
    assert.deepEqual(timeouts({ producer: { "request.timeout.ms": 40_000 } }), ["40000", "10000"]);
    assert.deepEqual(timeouts({ producer: { "enable.idempotence": false } }), [undefined, "10000"]);
    assert.deepEqual(timeouts({ consumer: { "fetch.max.wait.ms": 10_000 } }), ["10000", undefined]);
  });

  it("warn about a null value if no lower layer has a value to remove", () => {
    const warned = (input: object) =>
      settingsProblems(input).flatMap(({ path, found }) => (found === "nothing" ? [path] : []));
    assert.deepEqual(warned({ topics: { items: { orders: { partitions: null, retention: "7d" } } } }), [
      "topics.items.orders.partitions",
    ]);
    assert.deepEqual(warned({ ...DEV, topics: { items: { "user.events": { partitions: null } } } }), []);
  });

  it("treat the empty defaults of Pulumi.yaml as unset", () => {
    const { settings } = loadTestSettings({ ...DEV, profile: "", deletionProtection: "", allowUnsafe: [], kafka: {} });
    assert.equal(settings.profile, "development");
    assert.equal(settings.deletionProtection, false);
    const amazon = loadTestSettings({ preset: "amazon-api", environment: "prod", allowUnsafe: [] });
    assert.equal(amazon.settings.allowUnsafe.length, 1);
  });

  it("report a key that has no default, and where to add the default", () => {
    for (const forgotten of ["ui", "ui.product"]) {
      const defaults = { name: "defaults", tree: omitAtPath(DEFAULT_SETTINGS, forgotten.split(".")) };
      const message = `${forgotten} has no default: add one to the defaults in its settings.ts`;
      for (const more of [[], [{ name: "stack file", tree: { ui: { enabled: true } } }]]) {
        assert.throws(() => parseSettingsLayers([defaults, ...more]), { message });
      }
    }
  });

  it("produce deeply frozen settings", () => {
    const { settings } = loadTestSettings(DEV);
    assert.throws(() => Object.assign(settings.kafka.storage, { data: "1Gi" }), TypeError);
    assert.throws(() => Object.assign(settings.topics.items[0]?.config ?? {}, { "retention.ms": "1" }), TypeError);
  });
});

describe("the parser for --set paths", () => {
  const below = { topics: { items: { "user.events": {}, user: {} } }, clients: { namespaces: { "a.b": {} } } };
  const cases: readonly (readonly [string, readonly string[]])[] = [
    ["kafka.storage.data", ["kafka", "storage", "data"]],
    ['topics.items["user.events"].partitions', ["topics", "items", "user.events", "partitions"]],
    ["topics.items['user.events'].partitions", ["topics", "items", "user.events", "partitions"]],
    ["topics.items.user.events.partitions", ["topics", "items", "user.events", "partitions"]],
    ["topics.items.user.partitions", ["topics", "items", "user", "partitions"]],
    ["topics.items.user.events", ["topics", "items", "user.events"]],
    ["topics.items.new.topic.partitions", ["topics", "items", "new.topic", "partitions"]],
    ["topics.items.new.topic.config.segment.ms", ["topics", "items", "new.topic", "config", "segment.ms"]],
    ["topics.items.user.events.config.segment.ms", ["topics", "items", "user.events", "config", "segment.ms"]],
    ["kafka.config.log.segment.bytes", ["kafka", "config", "log.segment.bytes"]],
    ['kafka.config["log.segment.bytes"]', ["kafka", "config", "log.segment.bytes"]],
    ["clients.producer.linger.ms", ["clients", "producer", "linger.ms"]],
    ["clients.namespaces.a.b.env.A.B", ["clients", "namespaces", "a.b", "env", "A.B"]],
    ["labels.example.com/team", ["labels", "example.com/team"]],
  ];
  for (const [text, path] of cases)
    it(`reads ${text}`, () => {
      assert.deepEqual(parseSetFlagPath(text, below), path);
      assert.deepEqual(parseSetFlagPath(formatSettingPath(path), below), path);
    });
});

describe("the settings loader", () => {
  it("R-BRK-29 derives the default replication factor and min.insync.replicas from the number of brokers", () => {
    const derived = (replicas: number) => {
      const { kafka } = loadTestSettings({ kafka: { replicas } }).settings;
      return [kafka.replicationFactor, kafka.minInSyncReplicas];
    };
    assert.deepEqual([1, 2, 3, 4, 9].map(derived), [
      [1, 1],
      [2, 1],
      [3, 2],
      [3, 2],
      [3, 2],
    ]);
  });

  it("derives the heap from the memory request, 6g at most", () => {
    const heap = (memory: string) =>
      loadTestSettings({ kafka: { resources: { requests: { memory }, limits: { memory: "64Gi" } } } }).settings.kafka
        .heap;
    assert.deepEqual(["1Gi", "4Gi", "5Gi", "64Gi"].map(heap), ["512m", "2g", "2560m", "6g"]);
  });

  it("derives one controller per combined broker, or else three controllers, or one for a single broker", () => {
    const voters = (mode: "combined" | "dedicated", replicas: number) =>
      loadTestSettings({ controllers: { mode }, kafka: { replicas } }).settings.controllers.replicas;
    assert.deepEqual([voters("combined", 5), voters("dedicated", 5), voters("dedicated", 1)], [5, 3, 1]);
  });

  it("derives one Schema Registry replica for a single broker, and two for three brokers", () => {
    const registries = (replicas: number) => loadTestSettings({ kafka: { replicas } }).settings.schemaRegistry.replicas;
    assert.deepEqual([registries(1), registries(3)], [1, 2]);
  });

  it("derives image and version from mode and distribution", () => {
    const image = (kafka: object) => loadTestSettings({ kafka }).settings.kafka.image;
    assert.equal(image({}), "docker.io/apache/kafka:4.3.2");
    assert.equal(image({ version: "3.9.0" }), "docker.io/apache/kafka:3.9.0");
    assert.match(image({ distribution: "confluent" }), /^docker\.io\/confluentinc\/cp-kafka:8\.3\./);
  });

  it("fills in a topic's defaults, and translates its settings into Kafka configs", () => {
    const items = {
      inherits: {},
      audit: { cleanupPolicy: "compact" as const, critical: true },
      own: {
        retention: "1h",
        retentionBytes: "1Gi",
        compression: "zstd" as const,
        config: { "segment.bytes": 1_048_576 },
      },
      two: { replicationFactor: 2 },
    };
    const { topics } = loadTestSettings({
      kafka: { defaultPartitions: 6, compression: "lz4" },
      topics: { items },
    }).settings;
    const [inherits, audit, own, two] = topics.items;
    assert.deepEqual(inherits, {
      name: "inherits",
      partitions: 6,
      replicationFactor: 3,
      minInSyncReplicas: 2,
      critical: false,
      config: {
        "cleanup.policy": "delete",
        "compression.type": "lz4",
        "min.insync.replicas": "2",
        "retention.ms": "604800000",
      },
      state: "present",
      recreate: false,
    });
    assert.equal(audit?.config["retention.ms"], "-1");
    assert.equal(audit.config["unclean.leader.election.enable"], "false");
    assert.deepEqual(own?.config, {
      "cleanup.policy": "delete",
      "compression.type": "zstd",
      "min.insync.replicas": "2",
      "retention.bytes": "1073741824",
      "retention.ms": "3600000",
      "segment.bytes": "1048576",
      "segment.ms": "3600000",
    });
    assert.equal(two?.minInSyncReplicas, 1);
  });

  it("trims whitespace around Kafka config values, and keeps Long.MAX_VALUE exact", () => {
    const config = { "segment.bytes": "1073741824\n", "max.message.bytes": "1048576 ", "flush.messages": 2 ** 63 };
    const { kafka, topics } = loadTestSettings({
      kafka: { config: { "log.segment.bytes": " 1048576\n" } },
      topics: { items: { orders: { config } } },
    }).settings;
    assert.equal(kafka.config["log.segment.bytes"], "1048576");
    const [orders] = topics.items;
    assert.deepEqual(
      ["segment.bytes", "max.message.bytes", "flush.messages"].map((key) => orders?.config[key]),
      ["1073741824", "1048576", "9223372036854775807"],
    );
  });

  it("adds an undeclared dead-letter topic, and leaves a declared dead-letter topic unchanged", () => {
    const added = loadTestSettings({ topics: { deadLetter: "dead" } }).settings.topics.items;
    assert.deepEqual(
      added.map(({ name, partitions }) => [name, partitions]),
      [["dead", 1]],
    );
    const declared = loadTestSettings({ topics: { deadLetter: "dead", items: { dead: { partitions: 8 } } } }).settings
      .topics.items;
    assert.deepEqual(
      declared.map(({ name, partitions }) => [name, partitions]),
      [["dead", 8]],
    );
  });
});

describe("the explanation of settings", () => {
  it("lists every resolved value with its layer, and can filter by path prefix", () => {
    const loaded = presetSettings("selfmonitor", "dev");
    const all = explainSettings(loaded);
    assert.equal(all.length, loaded.provenance.size);
    assert.deepEqual(explainSettings(loaded, "kafka.resources"), [
      { path: "kafka.resources.requests.cpu", value: "250m", layer: "preset selfmonitor/dev" },
      { path: "kafka.resources.requests.memory", value: "512Mi", layer: "preset selfmonitor/dev" },
      { path: "kafka.resources.limits.memory", value: "1Gi", layer: "preset selfmonitor/dev" },
    ]);
  });

  it("aligns its columns and writes durations as a stack file does", () => {
    const text = formatExplainedSettings(explainSettings(presetSettings("selfmonitor", "dev"), "kafka.retention"));
    assert.equal(
      text,
      ["kafka.retention       604800000 (7d)  defaults", "kafka.retentionBytes  unlimited       defaults"].join("\n"),
    );
    assert.deepEqual([-1, 0, 1500, 60_000, 5_400_000].map(formatDuration), ["unlimited", "0ms", "1500ms", "1m", "90m"]);
  });
});
