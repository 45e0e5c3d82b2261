/**
 * Creates and restores backups with the agent's bundle, as its Jobs do. The broker and the S3 server are real, and run
 * on loopback.
 */

import assert from "node:assert/strict";
import { ClientQuotaEntityTypes, ClientQuotaKeys, Producer } from "@platformatic/kafka";
import type { BackupManifest, MetadataSnapshot } from "../../components/backup/job/metadata/format.ts";
import type { MetadataRestoreReport } from "../../components/backup/job/metadata/restore.ts";
import { confirmedEffectsArgs } from "../../components/shared/runtime/confirmedEffects.ts";
import { createScramCredential } from "../../components/users/job/apply.ts";
import type { Acl } from "../../kafka/access/acl.ts";
import { encodeAcl } from "../../kafka/admin/aclCodes.ts";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { setTopicConfig, topicFacts, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { type AgentCluster, startAgentCluster } from "../support/processes/agentCluster.ts";
import { type S3Server, startS3Server } from "../support/processes/s3Server.ts";

const READ: Acl = {
  permission: "allow",
  operation: "Read",
  resource: "topic",
  pattern: "literal",
  name: "orders",
  host: "*",
};
const acl = { ...encodeAcl(READ), principal: "User:billing" };

describe("backup and restore on a real broker and S3 server", function () {
  this.timeout(300_000);
  let kafka: AgentCluster;
  let s3: S3Server;

  const agent = <T>(role: string, ...args: string[]) =>
    kafka.agent<T>(
      role,
      ...args,
      "--bucket",
      s3.bucket,
      "--endpoint",
      s3.endpoint,
      "--keys",
      s3.keys,
      "--prefix",
      "dev/",
    );
  const positions = async (group: string) => {
    const groups = [{ groupId: group }];
    const [found] = await withAdmin(kafka.client, (admin) => admin.listConsumerGroupOffsets({ groups }));
    return found?.topics.flatMap(({ partitions }) => partitions.map(({ committedOffset }) => Number(committedOffset)));
  };
  const commit = (groupId: string, offset: number) =>
    withAdmin(kafka.client, (admin) =>
      admin.alterConsumerGroupOffsets({
        groupId,
        topics: [{ name: "orders", partitionOffsets: [{ partition: 0, offset: BigInt(offset) }] }],
      }),
    );
  const differences = async () => {
    const { code, report } = await agent<{ differences: string[] }>("backup-diff");
    assert.equal(code, report.differences.length === 0 ? 0 : 2);
    return report.differences;
  };

  before(async () => {
    s3 = await startS3Server("kafka-backups");
    kafka = await startAgentCluster(1, {
      "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "super.users": "User:ANONYMOUS",
    });
    await kafka.create("orders", [[0]]);
    await kafka.create("audit", [[0], [0]]);
    await setTopicConfig(kafka.client, "audit", "retention.ms", "1000000");
    const producer = new Producer({ clientId: "test", bootstrapBrokers: [...kafka.client.brokers] });
    await producer.send({ messages: Array.from({ length: 10 }, () => ({ topic: "orders", value: Buffer.from("1") })) });
    await producer.close();
    await commit("billing", 7);
    const direct = createKafkaClusterClient({ brokers: kafka.client.brokers, security: { protocol: "PLAINTEXT" } });
    await direct.call("controller", "AlterUserScramCredentials", [], [await createScramCredential("clerk", "secret")]);
    await direct.close();
    await withAdmin(kafka.client, async (admin) => {
      await admin.createAcls({ creations: [acl] });
      await admin.alterClientQuotas({
        entries: [
          {
            entities: [{ entityType: ClientQuotaEntityTypes.CLIENT_ID, entityName: null }],
            ops: [{ key: ClientQuotaKeys.PRODUCER_BYTE_RATE, value: 1_000_000, remove: false }],
          },
        ],
      });
    });
  });
  after(async () => {
    await kafka.close();
    await s3.stop();
  });

  it("R-BKP-01 R-BKP-04 writes a backup that appears in the list and matches the cluster", async () => {
    const { code, report, lines } = await agent<{ manifest: BackupManifest }>("backup");
    assert.equal(code, 0, lines.join("\n"));
    const entries = Object.values(report.manifest.files).map((file) => file.entries);
    assert.deepEqual(entries, [2, 1, 1, 1, 1]);
    const { report: all } = await agent<BackupManifest[]>("backup-list");
    assert.deepEqual(all, [{ ...report.manifest, isFromPreviousCluster: false }]);
    assert.deepEqual(await differences(), []);
  });

  it("R-BKP-07 stores the users' names and SCRAM mechanisms, but no credentials", async () => {
    const { report } = await agent<{ snapshot: MetadataSnapshot }>("backup-show", "--only", "users");
    assert.deepEqual(report.snapshot.users, [{ name: "clerk", mechanisms: ["SCRAM-SHA-512"] }]);
  });

  it("R-BKP-05 R-VAL-22 lists the changes since the backup, plans a restore without changing anything, and then restores the backup", async () => {
    await withAdmin(kafka.client, async (admin) => {
      await admin.deleteTopics({ topics: ["audit"] });
      await admin.deleteAcls({ filters: [acl] });
    });
    await commit("billing", 0);
    const lost = await differences();
    assert.deepEqual(lost, [
      "- topic audit  is gone",
      "- ACLs of User:billing  is gone",
      "~ group billing in orders  0 7 → 0",
    ]);

    const planned = await agent<MetadataRestoreReport>("restore");
    assert.deepEqual([planned.code, planned.report.outcome, planned.report.plan.left], [0, "planned", []]);
    assert.deepEqual(await differences(), lost);

    const { code, report, lines } = await agent<MetadataRestoreReport>("restore", "--yes");
    assert.deepEqual([code, report.outcome], [0, "restored"], lines.join("\n"));
    assert.deepEqual(await differences(), []);
    assert.deepEqual(await positions("billing"), [7]);
    assert.equal((await topicFacts(kafka.client, ["audit"]))["audit"]?.config["retention.ms"], "1000000");
  });

  it("refuses to overwrite more than the confirmed plan listed, but tolerates new offsets of a listed group", async () => {
    const confirm = async () =>
      confirmedEffectsArgs((await agent<MetadataRestoreReport>("restore")).report.effects ?? []);
    await setTopicConfig(kafka.client, "audit", "segment.ms", "7200000");
    const outdated = await confirm();
    await setTopicConfig(kafka.client, "audit", "segment.ms", "3600000");
    await withAdmin(kafka.client, (admin) => admin.deleteAcls({ filters: [acl] }));
    await commit("billing", 9);
    const before = await differences();
    const refused = await agent<MetadataRestoreReport>("restore", ...outdated, "--yes");
    assert.deepEqual([refused.code, refused.report.outcome, await differences()], [3, "refused", before]);
    assert.match(
      refused.lines.join("\n"),
      /also overwrite segment.ms=3600000 of topic audit\n.*also give User:billing the ACL .*\n.*also overwrite the offsets of group billing in orders\n/,
    );

    const confirmed = await confirm();
    await commit("billing", 10);
    const { code, lines } = await agent("restore", ...confirmed, "--yes");
    assert.deepEqual([code, await differences()], [0, []], lines.join("\n"));
  });

  it("reports a consumer offset beyond the end of its partition instead of committing it", async () => {
    await withAdmin(kafka.client, (admin) => admin.deleteTopics({ topics: ["orders"] }));
    const { code, report, lines } = await agent<MetadataRestoreReport>("restore", "--yes");
    assert.equal(code, 0, lines.join("\n"));
    assert.match(
      report.plan.left.join("\n"),
      /^group billing in orders: offsets beyond the end .* 7 in partition 0, which ends at 0$/m,
    );
    assert.ok(!(await positions("billing"))?.includes(7));
  });
});
