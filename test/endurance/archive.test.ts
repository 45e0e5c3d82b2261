/** Archives a topic's records to a bucket and restores them with the command line, on real pods with authentication. */
import assert from "node:assert/strict";
import type { V1Secret } from "@kubernetes/client-node";
import { Producer } from "@platformatic/kafka";
import { EMBEDDED_NETWORK } from "../../local/layout.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { runBackupCli } from "../support/cluster/backupCommand.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { type S3Server, startS3Server } from "../support/processes/s3Server.ts";

const SECRET = "backup-keys";
const TOPIC = "user.events";
const RESTORED = "user.events.restored";
const DATE = "2024-01-01";
const RECORDS = 20_000;

describe("the archive of a platform on pods", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;
  let s3: S3Server;

  before(async () => {
    s3 = await startS3Server("kafka-backups", EMBEDDED_NETWORK.node);
    platform = await PlatformUnderTest.open("archive", {
      security: { mode: "scram" },
      verify: { enabled: false },
      deletionProtection: false,
      topics: { items: { [TOPIC]: { partitions: 3, retention: "unlimited", retentionBytes: "10Gi" } } },
      backup: { enabled: true, endpoint: s3.endpoint, bucket: s3.bucket, secret: SECRET, topics: [TOPIC] },
    });
    await platform.up();
    const body: unknown = { metadata: { name: SECRET }, stringData: s3.secret };
    await platform.pods.core.createNamespacedSecret({ namespace: platform.stack.namespace, body: body as V1Secret });
  });
  after(async () => {
    await platform.close();
    await s3.stop();
  });

  it("R-DR-04 writes it by a login that reads this topic alone, and restores a day of it", async () => {
    const admin = () => platform.login("kafka-admin", platform.stack.namespace);
    const { brokers, ...access } = await admin();
    const producer = new Producer({ clientId: "test", bootstrapBrokers: [...brokers], ...access });
    const value = Buffer.alloc(4_000, "x");
    const timestamp = BigInt(Date.parse(`${DATE}T12:00:00Z`));
    for (let sent = 0; sent < RECORDS; sent += 500) {
      const messages = Array.from({ length: 500 }, (_, i) => ({
        topic: TOPIC,
        key: Buffer.from(`${sent + i}`),
        value,
        timestamp,
      }));
      await producer.send({ messages });
    }
    await producer.close();

    assert.match(await runBackupCli(platform, "now"), new RegExp(`^${TOPIC}  ${RECORDS} records, `, "m"));
    assert.match(await runBackupCli(platform, "list"), new RegExp(`^records of ${TOPIC}  ${RECORDS} records, `, "m"));
    const asked = ["restore", "--topic", TOPIC, "--date", DATE, "--to", RESTORED];
    assert.match(
      await runBackupCli(platform, ...asked),
      new RegExp(`^plan: ${RECORDS} records, .* into ${RESTORED};`, "m"),
    );
    assert.match(await runBackupCli(platform, ...asked, "--yes"), new RegExp(`^restored: ${RECORDS} records`, "m"));
    const keys = new Set((await readTopic(await admin(), RESTORED)).map(({ key }) => key));
    assert.equal(keys.size, RECORDS);
  });

  it("R-DR-05 proves a restore by a login that writes to topics of its own alone, and writes down when", async () => {
    const { core } = platform.pods;
    const proven = async () => {
      const place = { name: "kafka-drill", namespace: platform.stack.namespace };
      return (await core.readNamespacedConfigMap(place)).data?.[TOPIC];
    };
    assert.equal(await proven(), undefined);
    const begin = Date.now();
    assert.match(
      await runBackupCli(platform, "drill"),
      new RegExp(`^${TOPIC}  restored as archived: \\d+ records? of `, "m"),
    );
    assert.ok(Date.parse((await proven()) ?? "") >= begin);
    // A deployment declares the ConfigMap, but keeps the results that the restore drills have written to it.
    await platform.up({}, { refresh: true });
    assert.ok(Date.parse((await proven()) ?? "") >= begin);
  });
});
