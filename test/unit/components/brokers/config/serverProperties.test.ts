import assert from "node:assert/strict";
import * as fc from "fast-check";
import {
  brokerProperties,
  clusterWideBrokerConfig,
  controllerProperties,
  type ServerPropertiesInput,
  splitStaticAndDynamic,
} from "../../../../../components/brokers/config/serverProperties.ts";
import type { Settings } from "../../../../../components/settings.ts";
import { findBrokerConfigKey, knownConfigKeys } from "../../../../../kafka/catalogue/catalogue.ts";
import { managedBrokerKeyReason } from "../../../../../kafka/managedKeys.ts";
import { flattenProperties, type GroupedProperties } from "../../../../../kafka/properties.ts";
import { findKafkaVersionInfo, KAFKA_VERSION_LINES } from "../../../../../kafka/versions.ts";
import { DEDICATED, INPUT, withKafka } from "../../../../support/nodes/serverInput.ts";

/** Fails to compile if the settings can no longer be passed directly as the input of the properties. */
const fits = (settings: Settings): ServerPropertiesInput => settings;

const map = (properties: GroupedProperties) => new Map(flattenProperties(properties));
const broker = (input: ServerPropertiesInput) => map(brokerProperties(input));

/** Any valid input, on any version and layout, with config keys that the version knows. */
const anyInput = fc
  .constantFrom(...KAFKA_VERSION_LINES)
  .chain((line) => {
    const version = findKafkaVersionInfo(`${line}.0`)?.newest ?? "";
    const config = fc.dictionary(fc.constantFrom(...knownConfigKeys(version, "broker")), fc.string(), { maxKeys: 5 });
    return fc.record({
      version: fc.constant(version),
      replicas: fc.integer({ min: 1, max: 9 }),
      replicationFactor: fc.integer({ min: 1, max: 5 }),
      minInSyncReplicas: fc.integer({ min: 1, max: 5 }),
      retentionBytes: fc.constantFrom("unlimited", "10Gi", "1.5Gi"),
      autoCreateTopics: fc.boolean(),
      config,
      mode: fc.constantFrom("combined" as const, "dedicated" as const),
    });
  })
  .map(({ mode, ...kafka }) => withKafka(kafka, { controllers: { mode, replicas: 3 } }));

describe("server.properties", () => {
  it("accepts the stack's settings as its input type (checked at compile time)", () => {
    assert.equal(typeof fits, "function");
  });

  it("sets each key once, and only keys that the Kafka version knows, for every version and layout", async () => {
    await fc.assert(
      fc.property(anyInput, (input) => {
        for (const properties of [brokerProperties(input), controllerProperties(input)]) {
          const keys = flattenProperties(properties).map(([key]) => key);
          assert.equal(new Set(keys).size, keys.length);
          for (const key of keys)
            assert.ok(findBrokerConfigKey(input.kafka.version, key), `${key} on ${input.kafka.version}`);
        }
      }),
    );
  });

  it("lets kafka.config override every key except those that the platform manages", async () => {
    await fc.assert(
      fc.property(anyInput, (input) => {
        const without = broker({ ...input, kafka: { ...input.kafka, config: {} } });
        const all = broker(input);
        for (const [key, value] of Object.entries(input.kafka.config))
          assert.equal(all.get(key), managedBrokerKeyReason(key) === undefined ? value : without.get(key), key);
      }),
    );
  });

  it("R-BRK-29 caps replication factors at the number of brokers, and tolerates one broker being down", async () => {
    const one = broker(withKafka({ replicas: 1 }));
    for (const key of [...one.keys()].filter((name) => /replication\.factor$|min\.isr$|min\.insync/.test(name)))
      assert.equal(one.get(key), "1", key);
    await fc.assert(
      fc.property(anyInput, (input) => {
        const properties = broker(input);
        const factor = Number(properties.get("offsets.topic.replication.factor"));
        const minInSync = Number(properties.get("min.insync.replicas"));
        assert.ok(factor <= input.kafka.replicas && (minInSync < factor || factor === 1));
        assert.equal(map(controllerProperties(input)).get("default.replication.factor"), String(factor));
        assert.equal(properties.get("transaction.state.log.replication.factor"), String(factor));
        assert.equal(properties.get("transaction.state.log.min.isr"), String(minInSync));
      }),
    );
  });

  const rows: [title: string, input: ServerPropertiesInput, expected: Record<string, string>][] = [
    [
      "R-BRK-09 sets a replication factor of 3 and min.insync.replicas of 2",
      INPUT,
      { "default.replication.factor": "3", "min.insync.replicas": "2" },
    ],
    ["R-BRK-10 sets the default number of partitions", INPUT, { "num.partitions": "3" }],
    [
      "R-BRK-11 enables automatic topic creation if the settings do",
      withKafka({ autoCreateTopics: true }),
      { "auto.create.topics.enable": "true" },
    ],
    [
      "R-BRK-12 disables unclean leader election, and enables leader rebalancing",
      INPUT,
      { "unclean.leader.election.enable": "false", "auto.leader.rebalance.enable": "true" },
    ],
    ["R-BRK-13 sets the number of network threads", INPUT, { "num.network.threads": "8" }],
    ["R-BRK-14 sets the number of I/O threads", INPUT, { "num.io.threads": "16" }],
    ["R-BRK-15 sets the compression type", INPUT, { "compression.type": "lz4" }],
    ["R-BRK-16 sets a retention of 7 days", INPUT, { "log.retention.ms": "604800000" }],
    [
      "R-BRK-30 sets the size limit in bytes",
      withKafka({ retentionBytes: "10Gi" }),
      { "log.retention.bytes": "10737418240" },
    ],
    ["sets no size limit by default", INPUT, { "log.retention.bytes": "-1" }],
    ["R-BRK-34 keeps the socket send buffer at Kafka's default", INPUT, { "socket.send.buffer.bytes": "102400" }],
    ["R-CRD-21 gives a combined node both roles", INPUT, { "process.roles": "broker,controller" }],
    [
      "R-CRD-28 gives a broker only the broker role if the controllers are dedicated",
      DEDICATED,
      { "process.roles": "broker" },
    ],
    [
      "R-BRK-25 replicates the transaction log like other topics",
      INPUT,
      { "transaction.state.log.replication.factor": "3", "transaction.state.log.min.isr": "2" },
    ],
  ];
  for (const [title, input, expected] of rows)
    it(title, () => {
      const properties = broker(input);
      for (const [key, value] of Object.entries(expected)) assert.equal(properties.get(key), value, key);
    });

  it("shortens the timeout for the active controller with KRaft, and keeps Kafka's default with ZooKeeper", () => {
    const key = "controller.socket.timeout.ms";
    assert.equal(broker(INPUT).get(key), "10000");
    assert.equal(broker(DEDICATED).get(key), "10000");
    const coordination = { ...INPUT.coordination, mode: "zookeeper" } as const;
    assert.equal(broker(withKafka({ version: "3.9.2" }, { coordination })).get(key), undefined);
  });

  it("gives dedicated controllers the defaults for creating topics and electing leaders", () => {
    const controller = map(controllerProperties(DEDICATED));
    assert.equal(controller.get("process.roles"), "controller");
    for (const key of ["min.insync.replicas", "log.retention.ms", "auto.leader.rebalance.enable"])
      assert.equal(controller.get(key), broker(DEDICATED).get(key), key);
    assert.equal(controller.get("offsets.topic.replication.factor"), undefined);
  });

  it("sets num.partitions and default.replication.factor only on dedicated controllers from Kafka 4.3 on", () => {
    const keys = ["default.replication.factor", "num.partitions"];
    for (const version of ["4.2.1", "4.3.1"]) {
      const input = { ...DEDICATED, kafka: { ...DEDICATED.kafka, version } };
      for (const key of keys) {
        assert.equal(broker(input).get(key), version === "4.3.1" ? undefined : "3", key);
        assert.equal(map(controllerProperties(input)).get(key), "3", key);
        assert.equal(broker(withKafka({ version })).get(key), "3", key);
      }
    }
  });

  it("configures the share coordinator's topic only if the Kafka version has that topic", () => {
    const key = "share.coordinator.state.topic.replication.factor";
    assert.equal(broker(withKafka({ version: "3.9.2" })).get(key), undefined);
    assert.equal(broker(withKafka({ version: "4.0.2" })).get(key), "3");
  });

  it("contains the cluster-wide dynamic configuration on every node, including dedicated controllers", async () => {
    await fc.assert(
      fc.property(anyInput, (input) => {
        const wanted = clusterWideBrokerConfig(input);
        for (const properties of [brokerProperties(input), controllerProperties(input)]) {
          const { dynamic } = splitStaticAndDynamic(properties, input.kafka.version);
          assert.deepEqual(Object.fromEntries(dynamic), wanted);
        }
        for (const key of Object.keys(wanted))
          assert.equal(findBrokerConfigKey(input.kafka.version, key)?.dynamic, "cluster-wide");
      }),
    );
    assert.deepEqual(Object.keys(clusterWideBrokerConfig(INPUT)), [
      "compression.type",
      "log.retention.bytes",
      "log.retention.ms",
      "log.roll.ms",
      "min.insync.replicas",
      "num.io.threads",
      "num.network.threads",
      "num.recovery.threads.per.data.dir",
      "unclean.leader.election.enable",
    ]);
  });

  it("does not update per-broker keys or config.providers dynamically", () => {
    const config = { "principal.builder.class": "x.Y", "config.providers": "env", "log.cleaner.threads": "2" };
    const { dynamic } = splitStaticAndDynamic(brokerProperties(withKafka({ config })), "4.3.1");
    const keys = dynamic.map(([key]) => key);
    assert.ok(keys.includes("log.cleaner.threads"));
    assert.ok(!keys.includes("config.providers") && !keys.includes("principal.builder.class"));
    assert.equal(findBrokerConfigKey("4.3.1", "principal.builder.class")?.dynamic, "per-broker");
  });

  it("is split into keys that need a restart and keys that are updated dynamically", () => {
    const { restart, dynamic } = splitStaticAndDynamic(brokerProperties(INPUT), "4.3.1");
    assert.ok(restart.some(([key]) => key === "node.id") && dynamic.some(([key]) => key === "num.io.threads"));
    assert.equal(restart.length + dynamic.length, flattenProperties(brokerProperties(INPUT)).length);
  });
});
