/**
 * Archives topics to a bucket and restores them with the agent's bundle, as its Jobs do. The test uses a real broker, a
 * real S3 server and Kafka's own clients.
 */

import assert from "node:assert/strict";
import type { ArchiveReport } from "../../components/backup/job/archive/archive.ts";
import type { RestoreRecordsReport } from "../../components/backup/job/archive/restore.ts";
import type { RestoreDrillReport } from "../../components/backup/job/drill/drill.ts";
import { openS3Bucket } from "../../components/backup/job/metadata/bucket.ts";
import { confirmedEffectsArgs } from "../../components/shared/runtime/confirmedEffects.ts";
import { javaRecords } from "../support/clients/javaRecords.ts";
import { setTopicConfig, topicFacts, topicNames, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { type HttpRelay, type RelayPhase, startHttpRelay } from "../support/fakes/httpRelay.ts";
import { type AgentCluster, startAgentCluster } from "../support/processes/agentCluster.ts";
import { type S3Server, startS3Server } from "../support/processes/s3Server.ts";

const TOPIC = "user.events";
const RESTORED = "user.events.restored";
const RECORDS = 100_000;
const DAY = Date.parse("2024-01-01T00:00:00Z");
const DAY_MS = 24 * 3_600_000;

describe("the archive of a topic on a real broker and S3 server", function () {
  this.timeout(300_000);
  let kafka: AgentCluster;
  let s3: S3Server;
  let relay: HttpRelay;

  const java = (...args: readonly string[]) => {
    const [command = "", ...rest] = args;
    return javaRecords(kafka.libs, command, kafka.brokers.addresses.join(","), ...rest);
  };
  const place = () => ["--bucket", s3.bucket, "--endpoint", relay.endpoint, "--keys", s3.keys, "--prefix", "dev/"];
  const archive = () => kafka.agent<ArchiveReport>("archive", ...place(), "--topic", TOPIC, "--size", "64Ki");
  const restore = (...args: readonly string[]) =>
    kafka.agent<RestoreRecordsReport>("restore-records", ...place(), "--topic", TOPIC, "--date", "2024-01-01", ...args);

  before(async () => {
    s3 = await startS3Server("kafka-backups");
    relay = await startHttpRelay(s3.endpoint);
    kafka = await startAgentCluster(1);
    await kafka.create(TOPIC, [[0], [0], [0]]);
    await setTopicConfig(kafka.client, TOPIC, "retention.ms", "-1");
    await java("write", TOPIC, String(RECORDS), String(DAY));
  });
  after(async () => {
    await kafka.close();
    relay.close();
    await s3.stop();
  });

  it("R-DR-04 restores a day's committed records once and in order, although the archiver was killed three times", async () => {
    for (const moment of ["before", "half", "after"] as const satisfies readonly RelayPhase[]) {
      let uploads = 0;
      const killed = await kafka.killed(
        (kill) => {
          relay.meanwhile = (now) => {
            if (now === moment) uploads += 1;
            if (uploads < 4) return false;
            kill();
            return true;
          };
        },
        "archive",
        ...place(),
        "--topic",
        TOPIC,
        "--size",
        "64Ki",
      );
      assert.equal(killed, "SIGKILL");
    }
    relay.meanwhile = () => false;
    const { code, report, lines } = await archive();
    assert.equal(code, 0, lines.join("\n"));
    assert.ok((report.topics[0]?.objects ?? 0) > 3, "the runs before have left something to do");
    assert.equal((await archive()).report.topics[0]?.objects, 0);

    const planned = await restore("--to", RESTORED);
    assert.deepEqual([planned.code, planned.report.outcome, planned.report.records], [0, "planned", RECORDS]);
    assert.deepEqual(await topicNames(kafka.client), [TOPIC]);
    const restored = await restore("--to", RESTORED, ...confirmedEffectsArgs(planned.report.effects ?? []), "--yes");
    assert.equal(restored.code, 0, restored.lines.join("\n"));

    // Each line starts with its partition number. The sort is stable, so it keeps the order within a partition.
    const byPartition = (lines: readonly string[]) => lines.toSorted((a, b) => a.charCodeAt(0) - b.charCodeAt(0));
    const original = (await java("read", TOPIC)).filter((line) => {
      const time = Number(line.split(" ")[1]);
      return time >= DAY && time < DAY + DAY_MS;
    });
    const copy = await java("read", RESTORED);
    assert.deepEqual([original.length, copy.length], [RECORDS, RECORDS]);
    assert.deepEqual(byPartition(copy), byPartition(original));
    const { config } = (await topicFacts(kafka.client, [RESTORED]))[RESTORED] ?? {};
    assert.equal(config?.["retention.ms"], "-1");
  });

  it("refuses to write into a topic that somebody created after the plan was confirmed", async () => {
    const to = "user.events.taken";
    const { effects = [] } = (await restore("--to", to)).report;
    await kafka.create(to, [[0], [0], [0]]);
    const { code, lines } = await restore("--to", to, ...confirmedEffectsArgs(effects), "--yes");
    assert.deepEqual([code, (await readTopic(kafka.client, to)).length], [3, 0]);
    assert.match(lines.join("\n"), /would now also write into the existing topic user\.events\.taken/);
  });

  it("restores each record once into a declared topic, although the restore is killed and then runs twice concurrently", async () => {
    const to = "user.events.declared";
    await kafka.create(to, [[0], [0], [0]]);
    await setTopicConfig(kafka.client, to, "retention.ms", "-1");
    await kafka.killed(
      (kill) => {
        void pollUntil(
          "the first records of the restore",
          60,
          async () => (await readTopic(kafka.client, to, "read_committed")).length > 0,
        ).finally(kill);
      },
      "restore-records",
      ...[...place(), "--topic", TOPIC, "--date", "2024-01-01", "--to", to, "--yes"],
    );
    await Promise.all([restore("--to", to, "--yes"), restore("--to", to, "--yes")]);
    const { code, report, lines } = await restore("--to", to, "--yes");
    assert.deepEqual([code, report.outcome], [0, "restored"], lines.join("\n"));
    const found = (await java("read", to)).toSorted();
    assert.deepEqual([found.length, new Set(found).size], [RECORDS, RECORDS]);
  });

  it("R-DR-05 is checked by a restore drill, which reports a corrupted, a truncated and a missing object", async () => {
    const drill = () => kafka.agent<RestoreDrillReport>("drill", ...place(), "--topic", TOPIC);
    const well = await drill();
    const [restored] = well.report.topics;
    assert.equal(well.code, 0, well.lines.join("\n"));
    assert.ok(restored && restored.records > 0 && restored.compared === restored.records, well.lines.join("\n"));

    const { AWS_ACCESS_KEY_ID: accessKeyId = "", AWS_SECRET_ACCESS_KEY: secretAccessKey = "" } = s3.secret;
    const { bucket: name, endpoint } = s3;
    const retry = () => ({ deadline: Date.now() + 10_000, say: console.log });
    const bucket = openS3Bucket(
      { bucket: name, region: "us-east-1", endpoint },
      { accessKeyId, secretAccessKey },
      retry,
    );
    // Delete the record of the previous drill, so that the next drill starts with the first object again.
    await bucket.remove(`dev/drills/v1/${TOPIC}.json`);
    const [flipped = "", cut = "", gone = ""] = await bucket.list(`dev/records/v1/${TOPIC}/`);
    const whole = await Promise.all(
      [flipped, cut, gone].map(async (key) => (await bucket.read(key)) ?? Buffer.alloc(0)),
    );
    const [first = Buffer.alloc(0), second = Buffer.alloc(0)] = whole;
    const other = Buffer.from(first);
    other.writeUInt8(other.readUInt8(first.length >> 1) ^ 1, first.length >> 1);
    await bucket.put(flipped, other);
    await bucket.put(cut, second.subarray(0, second.length >> 1));
    await bucket.remove(gone);

    const found = await drill();
    const problems = found.report.topics.flatMap((one) => one.problems).toSorted();
    assert.deepEqual([found.code, problems.length], [1, 3], found.lines.join("\n"));
    const beginning = gone.replace(/-[^/]*$/, "-… is missing");
    for (const key of [flipped, cut, beginning])
      assert.ok(
        problems.some((problem) => problem.startsWith(`s3://${name}/${key}`)),
        `${key}: ${problems.join("\n")}`,
      );
    assert.ok(!(await topicNames(kafka.client)).some((topic) => topic.includes("drill")));

    for (const [index, key] of [flipped, cut, gone].entries()) await bucket.put(key, whole[index] ?? "");
    const mended = await drill();
    assert.equal(mended.code, 0, mended.lines.join("\n"));
  });

  it("R-BKP-05 restores a lost topic under its original name, and moves a consumer group's offset to its next record", async () => {
    const group = "billing";
    const offset = 12_345;
    const groups = [{ groupId: group }];
    await withAdmin(kafka.client, (admin) =>
      admin.alterConsumerGroupOffsets({
        groupId: group,
        topics: [{ name: TOPIC, partitionOffsets: [{ partition: 0, offset: BigInt(offset) }] }],
      }),
    );
    assert.equal((await kafka.agent("backup", ...place())).code, 0);
    const before = await readTopic(kafka.client, TOPIC, "read_committed");
    await withAdmin(kafka.client, (admin) => admin.deleteTopics({ topics: [TOPIC] }));
    await kafka.create(TOPIC, [[0], [0], [0]]);
    await setTopicConfig(kafka.client, TOPIC, "retention.ms", "-1");

    const { code, report, lines } = await kafka.agent<RestoreRecordsReport>(
      "restore-records",
      ...place(),
      ...["--topic", TOPIC, "--to", TOPIC, "--yes"],
    );
    assert.equal(code, 0, lines.join("\n"));
    assert.equal(report.records, before.length);
    const [found] = await withAdmin(kafka.client, (admin) => admin.listConsumerGroupOffsets({ groups }));
    const next = before.filter((record) => record.partition === 0 && record.offset < offset).length;
    assert.deepEqual(
      found?.topics.flatMap(({ partitions }) => partitions.map(({ committedOffset }) => Number(committedOffset))),
      [next],
    );
  });
});
