/** Tests how a cluster's sizes, listeners and ACLs are imported into the stack file. */
import assert from "node:assert/strict";
import { parse } from "yaml";
import { mergeBrokerConfigs } from "../../../../cli/import/brokerConfig.ts";
import { describeNonAclAccess, readClusterFromBrokers } from "../../../../cli/import/brokers.ts";
import { generateImportedStackFile, type ImportedStackFile } from "../../../../cli/import/stackFile.ts";
import { readClusterFromStrimzi } from "../../../../cli/import/strimzi/index.ts";
import { cluster, documents, inFolder, resource, type Specs, specs } from "./strimziFixtures.ts";

const TODAY = "2026-12-01";
type Config = Record<string, Record<string, unknown>>;

const imported = (text: string): ImportedStackFile & { config: Config } => {
  const file = inFolder({ "all.yaml": text }, (folder) =>
    generateImportedStackFile(readClusterFromStrimzi(folder), TODAY),
  );
  const { config } = parse(file.text) as { config: Config };
  return {
    ...file,
    config: Object.fromEntries(
      Object.entries(config).map(([key, value]) => [key.replace("kafka-platform:", ""), value]),
    ),
  };
};
const withKafka = (kafka: object, others: Partial<Specs> = {}) =>
  imported(cluster({ ...others, Kafka: { kafka: { ...specs().Kafka.kafka, ...kafka } } }));

describe("import: sizes", () => {
  it("are imported, with threads, heap, StorageClass and rack awareness", () => {
    const pool = {
      ...specs().KafkaNodePool,
      storage: { type: "persistent-claim", size: "2Ti", class: "fast" },
      resources: { limits: { cpu: "4", memory: "16Gi" } },
      jvmOptions: { "-Xms": "5g", "-Xmx": "5368709120" },
    };
    const config = { "num.network.threads": 12, "num.io.threads": 24, "min.insync.replicas": 2 };
    const rack = { topologyKey: "topology.kubernetes.io/zone" };
    const { config: file, errors } = withKafka({ config, rack }, { KafkaNodePool: pool });
    assert.deepEqual(errors, []);
    assert.deepEqual(file["kafka"], {
      replicas: 3,
      heap: "5120m",
      resources: { requests: { cpu: "4", memory: "16Gi" }, limits: { cpu: "4", memory: "16Gi" } },
      storage: { class: "fast", data: "2048Gi" },
      networkThreads: 12,
      ioThreads: 24,
      minInSyncReplicas: 2,
      autoCreateTopics: true,
    });
    assert.deepEqual(file["rackAwareness"], { enabled: true });
  });

  it("of combined pools that differ are raised to the largest size, which is reported", () => {
    const large = { ...specs().KafkaNodePool, roles: ["broker", "controller"] };
    const small = { ...large, replicas: 2, resources: { limits: { memory: "2Gi" } } };
    const { config, changes } = imported(
      documents(cluster({ KafkaNodePool: large }), resource("KafkaNodePool", small, { name: "small" })),
    );
    assert.deepEqual(
      [config["kafka"]?.["replicas"], (config["kafka"]?.["resources"] as Config)["limits"]],
      [5, { memory: "8Gi" }],
    );
    assert.match(changes.join("\n"), /pool main and pool small: all nodes get the largest size/);
  });

  const controllers: readonly [string, string[], object | undefined, object][] = [
    ["lead to combined mode if the brokers are voters", ["broker", "controller"], undefined, { mode: "combined" }],
    [
      "are taken from the controllers' own node pool",
      ["broker"],
      {
        replicas: 5,
        roles: ["controller"],
        storage: { type: "persistent-claim", size: "5Gi" },
        resources: { limits: { memory: "3Gi" } },
      },
      {
        mode: "dedicated",
        replicas: 5,
        resources: { requests: { memory: "3Gi" }, limits: { memory: "3Gi" } },
        storage: { data: "5Gi" },
      },
    ],
  ];
  for (const [what, roles, pool, expected] of controllers)
    it(`of controllers ${what}`, () => {
      const all = cluster({ KafkaNodePool: { ...specs().KafkaNodePool, roles } }, pool && { voters: { ...pool } });
      const { config, errors } = imported(all);
      assert.deepEqual([config["controllers"], errors], [expected, []]);
    });

  for (const replicas of [2, 4])
    it(`of ${replicas} combined nodes lead to dedicated controllers, because the number of voters must be odd`, () => {
      const { config, errors, changes } = imported(
        cluster({
          KafkaNodePool: { ...specs().KafkaNodePool, replicas, roles: ["broker", "controller"] },
          KafkaTopic: { replicas: 2, config: { "min.insync.replicas": 1 } },
          Kafka: { kafka: { ...specs().Kafka.kafka, config: {} } },
        }),
      );
      assert.deepEqual([config["controllers"], errors], [{ mode: "dedicated" }, []]);
      assert.match(changes.join("\n"), /controllers have dedicated pods/);
    });
});

describe("import: listeners", () => {
  const inside = { name: "inside", port: 9093, type: "internal", tls: true, authentication: { type: "scram-sha-512" } };

  it("for external clients and for OAuth are reported, with the setting to use", () => {
    const outside = { name: "outside", port: 9094, type: "nodeport", tls: true, authentication: { type: "tls" } };
    const tokens = {
      ...inside,
      name: "tokens",
      port: 9095,
      authentication: { type: "oauth", jwksEndpointUri: "https://id" },
    };
    const { config, notes, changes } = withKafka({ listeners: [inside, outside, tokens] });
    assert.deepEqual(config["security"], { mode: "scram-tls" });
    assert.match(notes.join("\n"), /listener outside \(nodeport, port 9094\): .*externalAccess/);
    assert.match(notes.join("\n"), /listener tokens .*security\.tokens/);
    assert.match(changes.join("\n"), /port 9092 .*instead of 9093/);
  });

  it("with TLS but no authentication become scram-tls, not plaintext", () => {
    const { config, changes } = withKafka({ listeners: [{ ...inside, authentication: undefined }] });
    assert.deepEqual(config["security"], { mode: "scram-tls" });
    assert.match(changes.join("\n"), /clients must log in/);
  });

  it("are also read from the mapping format of Strimzi 0.22", () => {
    const listeners = { plain: {}, external: { type: "nodeport", overrides: { bootstrap: { nodePort: 30_000 } } } };
    const { notes } = withKafka({ listeners });
    assert.match(notes.join("\n"), /listener external \(nodeport, port 9094\)/);
    assert.match(notes.join("\n"), /kafka\.listeners\.external\.overrides\.bootstrap\.nodePort: use externalAccess/);
  });
});

describe("import: permissions", () => {
  it("of super users are not imported, which is reported", () => {
    const { notes } = withKafka({ authorization: { type: "simple", superUsers: ["CN=operator", "billing"] } });
    assert.match(notes.join("\n"), /super users operator, billing: in the stack they have only/);
  });

  it("are reported as lost for users without ACLs if the source has no authorizer", () => {
    const idle = { KafkaUser: { authentication: { type: "tls" } } };
    const { notes, changes } = withKafka({ authorization: undefined }, idle);
    assert.match(notes.join("\n"), /allows everything, but billing can do nothing until/);
    assert.match(changes.join("\n"), /billing log in with a password instead of a certificate/);
  });

  it("that broker properties grant outside of ACLs are reported", () => {
    const notes = describeNonAclAccess({
      "super.users": "User:root;User:ops",
      "allow.everyone.if.no.acl.found": "true",
    });
    assert.match(notes.join("\n"), /has no authorizer .*\n.*User:root, User:ops.*\n.*allow\.everyone/);
    // A broker lists the properties of its authorizer without their values.
    const hidden = describeNonAclAccess({ "authorizer.class.name": "some.Authorizer", "super.users": "" });
    assert.match(hidden.join("\n"), /super users, whose names the brokers do not report/);
    assert.deepEqual(describeNonAclAccess({ "authorizer.class.name": "some.Authorizer" }), []);
  });
});

describe("import: other notes and defaults", () => {
  it("one line explains why the profile is development, regardless of the number of topics", () => {
    const topics = ["a", "b", "c"].map((name) => resource("KafkaTopic", { partitions: 1, replicas: 1 }, { name }));
    const { notes, changes } = imported(documents(cluster(), ...topics));
    assert.doesNotMatch(notes.join("\n"), /production/);
    assert.deepEqual(
      changes
        .filter((line) => line.includes("production"))
        .map((line) => /production-single-copy \(.*? more\)/.exec(line)?.[0]),
      ["production-single-copy (topics.items.a.replicationFactor and 2 more)"],
    );
  });

  it("internal topics such as _schemas are reported", () => {
    const { notes } = imported(documents(cluster(), resource("KafkaTopic", { topicName: "_schemas" }, { name: "s" })));
    assert.match(notes.join("\n"), /topics _schemas: /);
  });

  it("topics keep the cleanup policy that they inherited from the brokers", () => {
    const { config } = withKafka({ config: { "log.cleanup.policy": "compact" } });
    assert.equal((config["topics"]?.["items"] as Config)["orders"]?.["cleanupPolicy"], "compact");
  });

  it("future timestamps are still accepted if the source runs Kafka 3.9, but not if it runs 4.0", () => {
    const limitOf = (version: string) =>
      (withKafka({ version }).config["kafka"]?.["config"] as Config | undefined)?.[
        "log.message.timestamp.after.max.ms"
      ];
    assert.deepEqual([limitOf("3.9.0"), limitOf("4.0.0")], ["9223372036854775807", undefined]);
  });
});

describe("import: broker properties", () => {
  it("are imported if all brokers agree, and reported if they differ or cannot be read", () => {
    const { config, notes } = mergeBrokerConfigs([
      new Map([
        ["num.io.threads", "8"],
        ["log.segment.bytes", "5000000"],
        ["password.encoder.secret", null],
      ]),
      new Map([
        ["num.io.threads", "16"],
        ["log.segment.bytes", "5000000"],
        ["password.encoder.secret", null],
      ]),
    ]);
    assert.deepEqual(config, { "log.segment.bytes": "5000000" });
    assert.match(notes.join("\n"), /num\.io\.threads \(8, 16\)/);
    assert.match(notes.join("\n"), /password\.encoder\.secret/);
  });
});

describe("import: client properties", () => {
  const forms: readonly [string, string][] = [
    ["continuation lines", 'sasl.jaas.config=some.Module required \\\n    username="a" \\\r\n  password="b";'],
    [
      "a colon and spaces as the separator, and escape sequences",
      'sasl.jaas.config : some.Module required username\\="a" password="\\u0062";',
    ],
    [
      "a comment that ends in a backslash",
      '# none \\\nsasl.jaas.config some.Module required username="a" password="b";',
    ],
  ];
  for (const [what, login] of forms)
    it(`are parsed like Java properties if they have ${what}`, async () => {
      const text = `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n${login}\n`;
      // Nothing listens on this port, so the connection error shows that the file was parsed.
      const failed = inFolder({ "client.properties": text }, (folder) =>
        readClusterFromBrokers(["localhost:1"], `${folder}/client.properties`),
      );
      await assert.rejects(failed, /brokers at localhost:1: .*ECONNREFUSED/);
    });
});
