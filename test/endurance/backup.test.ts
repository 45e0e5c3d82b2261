/**
 * Tests backups on real pods with authentication. It covers backups from the command line, backups before a change, and
 * a restore after the whole platform is lost.
 */

import assert from "node:assert/strict";
import type { V1Secret } from "@kubernetes/client-node";
import { Producer } from "@platformatic/kafka";
import type { OperationResult } from "../../deploy/index.ts";
import type { Acl } from "../../kafka/access/acl.ts";
import { encodeAcl } from "../../kafka/admin/aclCodes.ts";
import { EMBEDDED_NETWORK } from "../../local/layout.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { assertBackupOutcome, tryBackupCli } from "../support/cluster/backupCommand.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { type S3Server, startS3Server } from "../support/processes/s3Server.ts";

const SECRET = "backup-keys";
const TOPIC = "by.hand";
const GROUP = "billing";
const READ: Acl = {
  permission: "allow",
  operation: "Read",
  resource: "topic",
  pattern: "literal",
  name: TOPIC,
  host: "*",
};

/** Returns the warnings about backups. Other warnings mention the stack file, Pulumi.backup.yaml. */
const told = ({ warnings }: OperationResult): string[] =>
  warnings.map((warning) => warning.text).filter((line) => /(?<!Pulumi\.)backup/.test(line));

describe("backups of a platform on pods", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;
  let s3: S3Server;

  const admin = () => platform.login("kafka-admin", platform.stack.namespace);
  const backup = async (...args: string[]) => {
    const { code, out, said } = await tryBackupCli(platform, ...args);
    return { code, said, lines: out.trimEnd().split("\n") };
  };
  const makeSecret = (keys: Readonly<Record<string, string>>) => {
    const body: unknown = { metadata: { name: SECRET }, stringData: keys };
    return platform.pods.core.createNamespacedSecret({
      namespace: platform.stack.namespace,
      body: body as V1Secret,
    });
  };
  const write = async (records: number) => {
    const { brokers, ...access } = await admin();
    const producer = new Producer({ clientId: "test", bootstrapBrokers: [...brokers], ...access });
    await producer.send({
      messages: Array.from({ length: records }, () => ({ topic: TOPIC, value: Buffer.from("1") })),
    });
    await producer.close();
  };

  before(async () => {
    s3 = await startS3Server("kafka-backups", EMBEDDED_NETWORK.node);
    platform = await PlatformUnderTest.open("backup", {
      security: { mode: "scram" },
      deletionProtection: false,
      backup: { enabled: true, endpoint: s3.endpoint, bucket: s3.bucket, secret: SECRET },
    });
    // There is nothing to back up yet, but missing keys would otherwise be noticed only after the first night.
    assert.match(told(await platform.up()).join(), /AWS_ACCESS_KEY_ID/);
  });
  after(async () => {
    await platform.close();
    await s3.stop();
  });

  it("R-TOP-17 a deployment continues if its backup fails, and a warning gives the reason", async () => {
    const [warning = ""] = told(await platform.up({ topics: { items: { "one.more": {} } } }));
    assert.match(warning, /No backup was made before this change: .*AWS_ACCESS_KEY_ID/);
  });

  it("R-BKP-01 R-BKP-04 a backup succeeds once its Secret exists, and `diff` then finds no difference", async () => {
    await makeSecret(s3.secret);
    await withAdmin(await admin(), async (one) => {
      await one.createTopics({
        topics: [TOPIC],
        partitions: 1,
        replicas: 1,
        configs: [{ name: "retention.ms", value: "9000000" }],
      });
      await one.createAcls({ creations: [{ ...encodeAcl(READ), principal: `User:${GROUP}` }] });
    });
    await write(10);
    await withAdmin(await admin(), (one) =>
      one.alterConsumerGroupOffsets({
        groupId: GROUP,
        topics: [{ name: TOPIC, partitionOffsets: [{ partition: 0, offset: 7n }] }],
      }),
    );
    const made = await backup("now");
    assert.equal(made.code, 0, made.said);
    const diff = await backup("diff");
    assert.equal(diff.code, 0, diff.said);
  });

  it("R-TOP-17 another backup is made before the next change", async () => {
    assert.deepEqual(told(await platform.up()), []);
    const { lines } = await backup("list");
    assert.equal(lines.length, 2, lines.join("\n"));
    assert.match(lines[0] ?? "", /before a change/);
    const { backups, archives } = await assertBackupOutcome(platform, ["list"], [0, "listed"]);
    assert.deepEqual([(backups as unknown[]).length, archives], [2, []]);
  });

  it("R-BKP-05 R-VAL-22 everything except the records is restored after the platform and its volumes are lost", async () => {
    await platform.destroy();
    await platform.up();
    await makeSecret(s3.secret);
    const planned = await backup("restore");
    assert.equal(planned.code, 0, planned.said);
    assert.ok(
      planned.lines.some((line) => line.startsWith(`+ create ${TOPIC} `)),
      planned.said,
    );
    const restored = await backup("restore", "--yes");
    assert.equal(restored.code, 0, restored.said);
    assert.match(
      restored.said,
      /group billing in by\.hand: offsets beyond the end .* 7 in partition 0, which ends at 0/,
    );
    // The group's offsets can be restored only after the topic contains enough records again.
    assert.deepEqual((await backup("diff")).lines.slice(0, -1), [`- group ${GROUP} in ${TOPIC}  is gone`]);
    await write(10);
    await assertBackupOutcome(platform, ["restore"], [2, "planned"]);
    await assertBackupOutcome(platform, ["diff"], [4, "differs"]);
    await assertBackupOutcome(platform, ["restore", "--yes"], [0, "restored"]);
    const diff = await backup("diff");
    assert.equal(diff.code, 0, diff.said);
    await assertBackupOutcome(platform, ["restore"], [0, "nothing"]);
    await assertBackupOutcome(platform, ["create"], [0, "written"]);
  });
});
