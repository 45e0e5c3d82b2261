/** Checks that restored records can still be decoded after a cluster was lost with its registry and its state. */
import assert from "node:assert/strict";
import { SchemaRegistry, SchemaType } from "@kafkajs/confluent-schema-registry";
import type { V1Namespace, V1Secret } from "@kubernetes/client-node";
import { Consumer, Producer } from "@platformatic/kafka";
import { EMBEDDED_NETWORK } from "../../local/layout.ts";
import { runBackupCli } from "../support/cluster/backupCommand.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { type S3Server, startS3Server } from "../support/processes/s3Server.ts";

const TOPIC = "orders";
const SUBJECT = `${TOPIC}-value`;
const KEYS_SECRET = "backup-keys";
const ID = { name: "id", type: "string" };
const schema = (...fields: object[]) => JSON.stringify({ type: "record", name: "Order", fields });
const [FIRST, SECOND] = [schema(ID), schema(ID, { name: "amount", type: "long", default: 0 })];

describe("the schemas of a lost cluster", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;
  let s3: S3Server;
  let registry: SchemaRegistry;

  const open = () =>
    PlatformUnderTest.open("lost-schemas", {
      preset: "none",
      controllers: { mode: "combined" },
      kafka: { replicas: 1 },
      topics: { items: { [TOPIC]: { partitions: 1 } } },
      backup: { enabled: true, endpoint: s3.endpoint, bucket: s3.bucket, secret: KEYS_SECRET, topics: [TOPIC] },
    });
  /** Creates the namespace and the Secret with the access key before it deploys, as docs/backup-recovery.md describes. */
  const up = async (declaredSchema: string) => {
    const { core } = platform.pods;
    const { namespace } = platform.stack;
    const [namespaceBody, secretBody]: unknown[] = [
      { metadata: { name: namespace } },
      { metadata: { name: KEYS_SECRET }, stringData: s3.secret },
    ];
    await core.createNamespace({ body: namespaceBody as V1Namespace });
    await core.createNamespacedSecret({ namespace, body: secretBody as V1Secret });
    const { outputs } = await platform.up({
      schemaRegistry: {
        enabled: true,
        replicas: 1,
        resources: { requests: { cpu: "100m", memory: "512Mi" }, limits: { memory: "1Gi" } },
        applicationsRegister: true,
        schemas: { [SUBJECT]: declaredSchema },
      },
    });
    registry = new SchemaRegistry({ host: String(outputs["schemaRegistry"]), retry: { retries: 5 } });
  };

  before(async () => {
    s3 = await startS3Server("kafka-backups", EMBEDDED_NETWORK.node);
    platform = await open();
  });
  after(async () => {
    await platform.close();
    await s3.stop();
  });

  it("R-BKP-05 keep their ids, so that the records of each schema version can be decoded", async () => {
    await up(FIRST);
    // Register another schema between the two versions, so that an empty registry would give the second version a
    // different id.
    const other = { type: SchemaType.AVRO, schema: schema({ name: "other", type: "string" }) } as const;
    await registry.register(other, { subject: "other-value" });
    const { id } = await registry.register({ type: SchemaType.AVRO, schema: SECOND }, { subject: SUBJECT });
    const records = [
      await registry.encode(await registry.getRegistryIdBySchema(SUBJECT, { type: SchemaType.AVRO, schema: FIRST }), {
        id: "a",
      }),
      await registry.encode(id, { id: "b", amount: 5 }),
    ];
    const producer = new Producer({ clientId: "app", bootstrapBrokers: [...platform.client.brokers] });
    await producer.send({ messages: records.map((value) => ({ topic: TOPIC, value })) });
    await producer.close();
    assert.match(await runBackupCli(platform, "now"), /2 schemas/);

    await platform.close();
    platform = await open();
    await up(SECOND);
    const { log } = await platform.pods.jobLog("schema-registry-schemas");
    assert.match(log, /restored 2 subjects from backup/);
    assert.match(
      await runBackupCli(platform, "restore", "--topic", TOPIC, "--to", TOPIC, "--yes"),
      /restored: 2 records/,
    );

    const brokers = [...platform.client.brokers];
    const consumer = new Consumer({ clientId: "reader", groupId: "reader", bootstrapBrokers: brokers });
    const read: object[] = [];
    for await (const { value } of await consumer.consume({ topics: [TOPIC], mode: "earliest" })) {
      read.push({ ...((await registry.decode(value)) as object) });
      if (read.length === 2) break;
    }
    await consumer.close(true);
    assert.deepEqual(read, [{ id: "a" }, { id: "b", amount: 5 }]);
  });
});
