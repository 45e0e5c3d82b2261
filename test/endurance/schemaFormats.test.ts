/** Uses Protobuf and JSON schemas with references from Confluent's Python client, before and after a cluster is lost. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import type { V1Namespace, V1Secret } from "@kubernetes/client-node";
import type { SettingsInput } from "../../components/schema.ts";
import { EMBEDDED_NETWORK } from "../../local/layout.ts";
import { runBackupCli } from "../support/cluster/backupCommand.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { projectPath } from "../support/paths.ts";
import { PYTHON, pythonRequirements, withClusterNames } from "../support/processes/programs.ts";
import { type S3Server, startS3Server } from "../support/processes/s3Server.ts";

const FOLDER = "test/support/schemas";
const TOPICS = ["orders", "customers"];
const KEYS_SECRET = "backup-keys";
const MONEY = "shop/money.proto";
const ADDRESS = "address.schema.json";

const edited = (file: string, from: string, to: string): string =>
  readFileSync(projectPath(FOLDER, file), "utf8").replace(from, to);
const NEXT_MONEY = edited(MONEY, "cents = 2;", "cents = 2; string note = 3;");

/** The referring schemas come first, so that the Job has to reorder them. */
const registry = (money = `${FOLDER}/${MONEY}`, order = `${FOLDER}/shop/order.proto`): SettingsInput => ({
  schemaRegistry: {
    enabled: true,
    replicas: 1,
    resources: { requests: { cpu: "100m", memory: "512Mi" }, limits: { memory: "1Gi" } },
    schemas: {
      "orders-value": { schema: order, references: [{ name: MONEY }] },
      "customers-value": {
        schema: `${FOLDER}/customer.schema.json`,
        references: [{ name: ADDRESS, subject: "address" }],
      },
      [MONEY]: money,
      address: `${FOLDER}/${ADDRESS}`,
    },
  },
});

interface RegisteredVersion {
  readonly id: number;
  readonly version: number;
  readonly schemaType: string;
  readonly references?: readonly object[];
}

describe("Protobuf and JSON schemas", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;
  let s3: S3Server;
  let packages: string;
  /** What the consumer must read, with the ids of the first schema versions. */
  let records: object;

  const open = async () => {
    platform = await PlatformUnderTest.open("schema-formats", {
      preset: "none",
      controllers: { mode: "combined" },
      kafka: { replicas: 1 },
      topics: { items: Object.fromEntries(TOPICS.map((topic) => [topic, { partitions: 1 }])) },
      backup: { enabled: true, endpoint: s3.endpoint, bucket: s3.bucket, secret: KEYS_SECRET, topics: TOPICS },
    });
    const { namespace } = platform.stack;
    const [namespaceBody, secretBody]: unknown[] = [
      { metadata: { name: namespace } },
      { metadata: { name: KEYS_SECRET }, stringData: s3.secret },
    ];
    await platform.pods.core.createNamespace({ body: namespaceBody as V1Namespace });
    await platform.pods.core.createNamespacedSecret({ namespace, body: secretBody as V1Secret });
  };
  const url = () => String(platform.outputs["schemaRegistry"]);
  const newest = async (subject: string): Promise<RegisteredVersion> => {
    const response = await fetch(`${url()}/subjects/${encodeURIComponent(subject)}/versions/latest`, {
      headers: { connection: "close" },
    });
    assert.equal(response.status, 200, subject);
    return (await response.json()) as RegisteredVersion;
  };
  const runClient = async (action: "produce" | "consume"): Promise<unknown> => {
    const script = projectPath("test/support/python/schema_client.py");
    const args = [script, platform.client.brokers.join(","), url(), projectPath(FOLDER), action];
    return JSON.parse(await withClusterNames(PYTHON, args, { PYTHONPATH: packages }));
  };

  before(async () => {
    packages = await pythonRequirements(projectPath("test/support/python/schema-client.txt"));
    s3 = await startS3Server("kafka-backups", EMBEDDED_NETWORK.node);
    await open();
    await platform.up(registry());
  });
  after(async () => {
    await platform.close();
    await s3.stop();
  });

  it("let a client write and read records without registering, and reject a record that violates a reference", async () => {
    assert.deepEqual(await runClient("produce"), { rejected: "7 is not of type 'string'" });
    records = {
      orders: { schemaId: (await newest("orders-value")).id, value: { id: "a", cents: 250 } },
      customers: { schemaId: (await newest("customers-value")).id, value: { name: "b", address: { city: "Oslo" } } },
    };
    assert.deepEqual(await runClient("consume"), records);
  });

  it("are all left unchanged if one of them is incompatible", async () => {
    const order = edited("shop/order.proto", "string id", "int32 id");
    await assert.rejects(platform.up(registry(NEXT_MONEY, order)), /refused: orders-value: .* incompatible/);
    assert.deepEqual([(await newest(MONEY)).version, (await newest("orders-value")).version], [1, 1]);
  });

  it("get a new version when a schema that they refer to changes", async () => {
    await platform.up(registry(NEXT_MONEY));
    const { version, references } = await newest("orders-value");
    assert.deepEqual([version, references], [2, [{ name: MONEY, subject: MONEY, version: 2 }]]);
    assert.equal((await newest("customers-value")).version, 1);
  });

  it("keep their formats, references, versions and ids when the cluster is lost, so old records stay readable", async () => {
    const readAll = () => Promise.all(["orders-value", "customers-value", MONEY, "address"].map(newest));
    const original = await readAll();
    assert.match(await runBackupCli(platform, "now"), /4 schemas/);

    await platform.close();
    await open();
    await platform.up(registry(NEXT_MONEY));
    const { log } = await platform.pods.jobLog("schema-registry-schemas");
    assert.match(log, /restored 4 subjects from backup/);
    assert.doesNotMatch(log, /^registered /m);
    assert.deepEqual(await readAll(), original);

    for (const topic of TOPICS) {
      const output = await runBackupCli(platform, "restore", "--topic", topic, "--to", topic, "--yes");
      assert.match(output, /restored: 1 record/);
    }
    assert.deepEqual(await runClient("consume"), records);
  });
});
