/**
 * Loses a whole cluster, and recovers the platform with one command from the stack file and the backup bucket. The stack's
 * state is lost too in one case, and survives in the other. test/clouds/newCluster.test.ts has two real API servers.
 */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { SchemaRegistry, SchemaType } from "@kafkajs/confluent-schema-registry";
import type { V1Secret } from "@kubernetes/client-node";
import {
  AclOperations,
  AclPermissionTypes,
  Consumer,
  Producer,
  ResourcePatternTypes,
  ResourceTypes,
} from "@platformatic/kafka";
import type { SettingsInput } from "../../components/schema.ts";
import { cacheFolder } from "../../local/cache.ts";
import { EMBEDDED_NETWORK, embeddedClusterPaths } from "../../local/layout.ts";
import { topicFacts, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { writeKubeconfig } from "../support/clouds/contexts.ts";
import { runBackupCli } from "../support/cluster/backupCommand.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { GUARDED_SETTINGS } from "../support/maintenance/guarded.ts";
import { type S3Server, startS3Server } from "../support/processes/s3Server.ts";
import { recordEvent } from "../support/reporting/reliability.ts";

const [TOPIC, OTHER, GROUP, KEYS] = ["orders", "made-by-hand", "billing", "backup-keys"];
const [RECORDS, READ] = [1_000, 400];
/** An ACL for a user that the stack file does not declare. */
const RIGHT = {
  resourceType: ResourceTypes.TOPIC,
  resourceName: TOPIC,
  resourcePatternType: ResourcePatternTypes.LITERAL,
  principal: "User:auditor",
  host: "*",
  operation: AclOperations.READ,
  permissionType: AclPermissionTypes.ALLOW,
} as const;
const ORDER = JSON.stringify({ type: "record", name: "Order", fields: [{ name: "id", type: "long" }] });

describe("a platform whose cluster is lost", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;
  let s3: S3Server;
  let registry: SchemaRegistry;
  let folder: string;

  const settings = (): SettingsInput => ({
    preset: "none",
    controllers: { mode: "combined" },
    kafka: { replicas: 1 },
    security: { mode: "scram" },
    verify: { enabled: false },
    deletionProtection: false,
    topics: { items: { [TOPIC]: { partitions: 1, retention: "unlimited" } } },
    schemaRegistry: {
      enabled: true,
      replicas: 1,
      resources: { requests: { cpu: "100m", memory: "512Mi" }, limits: { memory: "1Gi" } },
      applicationsRegister: true,
    },
    backup: { enabled: true, endpoint: s3.endpoint, bucket: s3.bucket, secret: KEYS, topics: [TOPIC] },
  });
  const open = async () => {
    platform = await PlatformUnderTest.open("recovery", settings());
  };
  const admin = () => platform.login("kafka-admin", platform.stack.namespace);
  const openRegistry = () => {
    registry = new SchemaRegistry({ host: String(platform.outputs["schemaRegistry"]), retry: { retries: 5 } });
  };

  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "recovery-"));
    s3 = await startS3Server("kafka-backups", EMBEDDED_NETWORK.node);
    await open();
  });
  afterEach(async () => {
    await platform.close();
    await s3.stop();
    rmSync(folder, { recursive: true });
  });

  /** Deploys the platform, fills it, and backs it up. */
  async function prepareBackup(): Promise<void> {
    await platform.up();
    const body: unknown = { metadata: { name: KEYS }, stringData: s3.secret };
    await platform.pods.core.createNamespacedSecret({ namespace: platform.stack.namespace, body: body as V1Secret });
    openRegistry();
    // Register another schema first, so that an empty registry would give the topic's schema a different id.
    const first = { type: SchemaType.AVRO, schema: ORDER.replace("Order", "First") } as const;
    await registry.register(first, { subject: "first-value" });
    const { id } = await registry.register({ type: SchemaType.AVRO, schema: ORDER }, { subject: `${TOPIC}-value` });
    const messages = await Promise.all(
      Array.from({ length: RECORDS }, async (_, number) => ({
        topic: TOPIC,
        key: Buffer.from(String(number)),
        value: await registry.encode(id, { id: number }),
      })),
    );
    const { brokers, ...access } = await admin();
    const producer = new Producer({ clientId: "app", bootstrapBrokers: [...brokers], ...access });
    await producer.send({ messages });
    await producer.close();
    await withAdmin(await admin(), async (client) => {
      await client.createTopics({ topics: [OTHER], partitions: 3, replicas: 1 });
      await client.createAcls({ creations: [RIGHT] });
      await client.alterConsumerGroupOffsets({
        groupId: GROUP,
        topics: [{ name: TOPIC, partitionOffsets: [{ partition: 0, offset: BigInt(READ) }] }],
      });
    });
    assert.match(await runBackupCli(platform, "now"), /2 schemas/);
  }

  /** @param event the name under which the result is recorded. By default it is not recorded. */
  async function assertRecovers(event?: Parameters<typeof recordEvent>[0]): Promise<void> {
    const begin = Date.now();
    const said = await platform.recover(s3.secret);
    const longestGapMs = Date.now() - begin;
    console.log(said.join("\n"));
    assert.match(said.join("\n"), new RegExp(`^restored: ${RECORDS} records`, "m"));
    openRegistry();

    const log = (await readTopic(await admin(), TOPIC)).map(({ key }) => key);
    const report = {
      acknowledged: RECORDS,
      lost: Array.from({ length: RECORDS }, (_, key) => String(key)).filter((key) => !log.includes(key)),
      duplicates: log.filter((key, index) => log.indexOf(key) !== index),
      outOfOrder: log.filter((key, index) => index > 0 && Number(key) < Number(log[index - 1])),
      longestGapMs,
    };
    if (event !== undefined) recordEvent(event, report);
    assert.deepEqual([report.lost, report.duplicates, report.outOfOrder], [[], [], []]);

    const facts = await topicFacts(await admin(), [TOPIC, OTHER]);
    assert.deepEqual(Object.keys(facts).toSorted(), [OTHER, TOPIC].toSorted());
    const rights = await withAdmin(await admin(), (client) => client.describeAcls({ filter: RIGHT }));
    assert.equal(rights.length, 1);
    const { brokers: bootstrap, ...login } = await admin();
    const consumer = new Consumer({ clientId: "billing", groupId: GROUP, bootstrapBrokers: [...bootstrap], ...login });
    const read: unknown[] = [];
    for await (const { value } of await consumer.consume({ topics: [TOPIC], mode: "committed" })) {
      read.push(((await registry.decode(value)) as { id: unknown }).id);
      if (read.length === RECORDS - READ) break;
    }
    await consumer.close(true);
    assert.deepEqual(
      read.map(Number),
      Array.from({ length: RECORDS - READ }, (_, index) => READ + index),
    );
  }

  it("R-BKP-05 R-DR-05 is recovered with one command, including topics, ACLs, group offsets, records and their schemas", async () => {
    await prepareBackup();
    const restored = new RegExp(`^${TOPIC}  restored as archived: ${RECORDS} records .* ${RECORDS} of them`, "m");
    assert.match(await runBackupCli(platform, "drill"), restored);
    const { namespace } = platform.stack;
    const { data = {} } = await platform.pods.core.readNamespacedConfigMap({ name: "kafka-drill", namespace });
    assert.ok(Date.now() - Date.parse(data[TOPIC] ?? "") < 300_000, JSON.stringify(data));

    await platform.close();
    await open();
    await assertRecovers("A whole cluster and its state are lost, and recovered with `backup recover`");
  });

  it("is recovered into a new context with its surviving state, although it is unattended and no window is open", async () => {
    const [kubeconfig, local] = [join(folder, "kubeconfig"), embeddedClusterPaths(cacheFolder()).kubeconfig];
    writeKubeconfig(kubeconfig, { old: local });
    platform.keep(GUARDED_SETTINGS);
    platform.stack.selectContext(kubeconfig, "old");
    await prepareBackup();
    const { sasl } = await admin();

    await platform.removeObjects();
    writeKubeconfig(kubeconfig, { new: local });
    platform.stack.selectContext(kubeconfig, "new");
    await assertRecovers();
    assert.deepEqual((await admin()).sasl, sasl);
  });
});
