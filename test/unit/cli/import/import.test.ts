/** Tests the stack file that is generated from an existing Kafka cluster. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ScramMechanisms } from "@platformatic/kafka";
import { parse } from "yaml";
import { readClusterFromBrokers, readSourceUsers } from "../../../../cli/import/brokers.ts";
import { convertAclsToRoles } from "../../../../cli/import/roles.ts";
import type { SourceCluster } from "../../../../cli/import/source.ts";
import { generateImportedStackFile } from "../../../../cli/import/stackFile.ts";
import { readClusterFromStrimzi } from "../../../../cli/import/strimzi/index.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { type Acl, parseAcl } from "../../../../kafka/access/acl.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { loadSettings } from "../../../../stacks/settings/load.ts";

const TODAY = "2026-12-01";
const acls = (...lines: string[]): Acl[] =>
  lines.map((line) => {
    const acl = parseAcl(`allow ${line} from "*"`);
    assert.ok(acl, line);
    return acl;
  });

const settingsOf = (text: string) => {
  const { config } = parse(text) as { config: Record<string, unknown> };
  const own = Object.entries(config).map(([key, value]) => [key.replace("kafka-platform:", ""), value]);
  return loadSettings(Object.fromEntries(own) as SettingsInput, { today: TODAY }).settings;
};

describe("import: a user's ACLs", () => {
  const topics = new Set(["orders", "payments"]);

  it("become roles if the roles grant the same permissions", () => {
    const { grants, acls: others } = convertAclsToRoles(
      acls(
        'Read on topic "orders"',
        'Describe on topic "orders"',
        'Read on group "billing"',
        'Write on topic "payments"',
        'Describe on topic "payments"',
        'IdempotentWrite on cluster "kafka-cluster"',
      ),
      topics,
    );
    assert.deepEqual(
      grants.map((grant) => [grant.role, grant.topics, grant.groups]),
      [
        ["producer", ["payments"], []],
        ["consumer", ["orders"], ["billing"]],
      ],
    );
    assert.deepEqual(others, []);
  });

  it("are kept exactly as they are if no role matches", () => {
    const { grants, acls: others } = convertAclsToRoles(
      acls('Read on topic "orders"', 'Write on topic "unknown"', 'Read on topic "*"', 'Alter on topic "orders"'),
      topics,
    );
    assert.deepEqual(grants, [], "it reads in no group");
    assert.deepEqual(
      others.map(({ name, operations }) => `${operations.join()} ${name}`),
      ["Alter,Read orders", "Write unknown", "Read *"],
    );
  });
});

describe("import: reading from running brokers", () => {
  it("includes a user with SCRAM-SHA-256 credentials and no ACLs, and reports the missing ACLs", async () => {
    const credentialInfos = [{ mechanism: ScramMechanisms.SCRAM_SHA_256, iterations: 4096 }];
    const answers: Record<string, unknown> = {
      DescribeUserScramCredentials: { errorCode: 0, results: [{ user: "billing", credentialInfos }] },
      DescribeAcls: { errorCode: 0, resources: [] },
      DescribeClientQuotas: { errorCode: 0, entries: [] },
    };
    const call = ((_: unknown, name: string) => Promise.resolve(answers[name])) as KafkaClusterClient["call"];
    const { users, notes } = await readSourceUsers({ call, close: () => Promise.resolve() });
    assert.deepEqual(users, [{ name: "billing", acls: [], quotas: {} }]);
    assert.match(notes.join("\n"), /permissions of billing: they have no ACL/);
  });

  it("fails with the connection error if no broker answers", async () => {
    await assert.rejects(readClusterFromBrokers(["localhost:1"], undefined), /brokers at localhost:1: .*ECONNREFUSED/);
  });
});

describe("import: the stack file", () => {
  const source: SourceCluster = {
    from: "the brokers at old:9092",
    mode: "scram",
    brokers: 3,
    volumeBytes: 100 * 2 ** 30,
    config: {
      "num.partitions": "6",
      "log.retention.hours": "48",
      "log.retention.bytes": "9223372036854775807",
      "message.max.bytes": "2000000",
      listeners: "A://:1",
      "x.y": "1",
    },
    topics: [
      {
        name: "orders",
        partitions: 12,
        replicationFactor: 3,
        config: { "retention.ms": "-1", "cleanup.policy": "compact" },
      },
      { name: "payments", partitions: 6, replicationFactor: 3, config: { "segment.ms": "3600000", "old.key": "1" } },
    ],
    users: [
      {
        name: "billing",
        acls: acls(
          'Read on topic "orders"',
          'Read on group "billing"',
          'DeleteTokens on cluster "kafka-cluster"'.replace("DeleteTokens", "Describe"),
        ),
        quotas: { "": { consumer_byte_rate: 1_048_576 } },
      },
    ],
    notes: [],
  };

  it("has the source's topics, users and sizes, and no errors", () => {
    const { text, notes, errors } = generateImportedStackFile(source, TODAY);
    assert.deepEqual(errors, []);
    const { kafka, topics, users, security } = settingsOf(text);
    assert.deepEqual(
      [kafka.replicas, kafka.storage.data, kafka.defaultPartitions, kafka.retention, kafka.config["message.max.bytes"]],
      [3, "100Gi", 6, 2 * 86_400_000, "2000000"],
    );
    const [orders, payments] = topics.items;
    assert.deepEqual(
      [orders?.partitions, orders?.config["cleanup.policy"], orders?.config["retention.ms"]],
      [12, "compact", "-1"],
    );
    assert.equal(payments?.config["segment.ms"], "3600000");
    assert.equal(security.mode, "scram");
    assert.deepEqual(users.items["billing"]?.quotas, { "": { consumer_byte_rate: 1_048_576 } });
    assert.equal(users.items["billing"].acls.length, 3);
    assert.match(notes.join("\n"), /x\.y/);
    assert.match(text, /^# Imported from the brokers at old:9092\.\n# Not imported: /);
    assert.match(notes.join("\n"), /old\.key=1 of topic payments/);
  });

  it("uses combined mode for a source with one broker", () => {
    const { text, errors } = generateImportedStackFile(
      { ...source, brokers: 1, topics: [], users: [], mode: "plaintext" },
      TODAY,
    );
    assert.deepEqual([errors, settingsOf(text).controllers.mode], [[], "combined"]);
  });
});

const RESOURCES = `
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: { name: main }
spec:
  kafka:
    config: { default.replication.factor: 3, min.insync.replicas: 2 }
    listeners:
      - { name: tls, port: 9093, type: internal, tls: true, authentication: { type: scram-sha-512 } }
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: { name: controllers }
spec: { replicas: 3, roles: [controller], storage: { type: persistent-claim, size: 10Gi } }
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: { name: brokers }
spec: { replicas: 4, roles: [broker], storage: { type: jbod, volumes: [{ id: 0, size: 200Gi }] } }
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata: { name: orders-placed }
spec: { topicName: orders.placed, partitions: 8, replicas: 3, config: { retention.ms: 604800000 } }
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata: { name: billing }
spec:
  authentication: { type: tls }
  authorization:
    type: simple
    acls:
      - { resource: { type: topic, name: orders.placed, patternType: literal }, operations: [Describe, Read] }
      - { resource: { type: group, name: billing, patternType: prefix }, operations: [Read] }
  quotas: { producerByteRate: 1048576 }
`;

describe("import: Strimzi's resources", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "strimzi-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  it("provide the brokers from the node pools, topics under their topicName, and users with roles", () => {
    writeFileSync(join(folder, "kafka.yaml"), RESOURCES);
    const { text, errors, changes } = generateImportedStackFile(readClusterFromStrimzi(folder), TODAY);
    assert.deepEqual(errors, []);
    const { kafka, topics, users, security } = settingsOf(text);
    assert.deepEqual([kafka.replicas, kafka.storage.data, security.mode], [4, "200Gi", "scram-tls"]);
    assert.deepEqual(
      topics.items.map(({ name, partitions }) => [name, partitions]),
      [["orders.placed", 8]],
    );
    assert.deepEqual(
      users.items["billing"]?.grants.map(({ role, groupPrefixes }) => [role, groupPrefixes]),
      [["consumer", ["billing"]]],
    );
    assert.match(changes.join("\n"), /billing log in with a password instead of a certificate/);
  });

  it("must include a resource of kind Kafka", () => {
    writeFileSync(join(folder, "none.yaml"), "kind: ConfigMap\n");
    assert.throws(() => readClusterFromStrimzi(folder), /found 0 resources of kind Kafka, expected one/);
  });
});
