import assert from "node:assert/strict";
import { archiveTopics } from "../../../../components/backup/job/archive/archive.ts";
import { type RestoreDrillReport, runRestoreDrill } from "../../../../components/backup/job/drill/drill.ts";
import {
  findMissingOffsetRanges,
  mergeOffsetRanges,
  subtractOffsetRanges,
} from "../../../../components/backup/job/drill/offsetRanges.ts";
import { BATCH_FIELD_OFFSETS } from "../../../../kafka/client/recordBatch.ts";
import { runAgentCommand } from "../../../support/agent/runCommand.ts";
import { type FakeLog, fakeLog, memoryBucket } from "../../../support/fakes/fakeLog.ts";

const DAY = Date.parse("2024-01-01T00:00:00Z");

describe("R-DR-05 a restore drill", () => {
  let log: FakeLog;
  let objects: Map<string, Buffer>;
  /** The number of successful restore drills, by topic. */
  let proven: Record<string, number>;
  const retry = () => ({ deadline: 0, say: () => undefined });
  const store = () => ({ prefix: "dev/", bucket: memoryBucket(objects) });

  const append = (...values: readonly string[]) => {
    for (const [index, value] of values.entries()) log.append("orders", 0, [{ time: DAY + index, value }]);
  };
  /** Runs the archive, which writes one object for each batch. */
  const run = () =>
    runAgentCommand((out) => archiveTopics(log.cluster, store(), { topics: ["orders"], size: 1, retry }, out));
  const tell = (topic: string) => {
    proven[topic] = (proven[topic] ?? 0) + 1;
    return Promise.resolve();
  };
  const night = async (sample = 2 ** 20, within = 60_000) => {
    const options = { topics: ["orders"], sample, within, tell, retry };
    const { code, lines, report } = await runAgentCommand((out) => runRestoreDrill(log.cluster, store(), options, out));
    const [topic] = (report as unknown as RestoreDrillReport).topics;
    assert.ok(topic);
    assert.deepEqual([...log.topics.keys()], ["orders"], "the scratch topic is gone");
    return { code, text: lines.join("\n"), ...topic };
  };
  const keys = () => [...objects.keys()].filter((key) => key.startsWith("dev/records/")).sort();
  const damage = (key: string, change: (bytes: Buffer) => Buffer) => {
    objects.set(key, change(Buffer.from(objects.get(key) ?? "")));
  };

  beforeEach(async () => {
    log = fakeLog();
    objects = new Map();
    proven = {};
    log.make("orders", "first", 1);
    append("a", "b", "c", "d");
    await run();
  });

  it("restores a sample, and compares it with the records that the topic still has", async () => {
    const topic = log.topics.get("orders");
    if (topic) topic.start = 1;
    const { code, objects: restored, records, compared, text } = await night();
    assert.deepEqual([code, restored, records, compared], [0, 4, 4, 3], text);
    assert.deepEqual(proven, { orders: 1 });
  });

  it("reports a damaged state file of the previous drill once, and replaces it", async () => {
    await night();
    damage("dev/drills/v1/orders.json", (bytes) => bytes.subarray(0, 5));
    assert.match((await night()).text, /drills\/v1\/orders\.json is damaged/);
    assert.doesNotMatch((await night()).text, /damaged/);
  });

  it("fails if the topic's size limit would reject a restored record", async () => {
    const topic = log.topics.get("orders");
    assert.ok(topic);
    topic.configs = { "max.message.bytes": "60" };
    const { code, text } = await night();
    assert.equal(code, 1);
    assert.match(text, /MESSAGE_TOO_LARGE/);
  });

  it("finds a flipped bit in any byte that Kafka reads, and names the object", async () => {
    const [, key = ""] = keys();
    const whole = objects.get(key) ?? Buffer.alloc(0);
    // The leader epoch lies between a batch's length and its magic byte. It is skipped because no reader needs it.
    const epoch = BATCH_FIELD_OFFSETS.length + 4;
    assert.ok(whole.length > BATCH_FIELD_OFFSETS.records);
    for (let at = 0; at < whole.length; at += 1) {
      if (at >= epoch && at < BATCH_FIELD_OFFSETS.magic) continue;
      damage(key, (bytes) => {
        bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at);
        return bytes;
      });
      const { code, problems } = await night();
      assert.deepEqual([code, problems.length], [1, 1], `byte ${at}: ${problems.join("; ")}`);
      assert.ok(problems[0]?.startsWith(`s3://memory/${key}`), problems[0]);
      objects.set(key, whole);
    }
    assert.deepEqual(proven, {});
  });

  it("detects a truncated object, and reports its key", async () => {
    const [first = ""] = keys();
    const whole = objects.get(first) ?? Buffer.alloc(0);
    for (const length of [0, 1, BATCH_FIELD_OFFSETS.records, whole.length - 1]) {
      objects.set(first, whole.subarray(0, length));
      const { problems } = await night();
      assert.match(
        problems.join("; "),
        new RegExp(`^s3://memory/${first} is damaged: found 0 records in it, expected 1$`),
      );
    }
  });

  it("checks a damaged object in every drill until it is repaired", async () => {
    const [first = ""] = keys();
    const whole = objects.get(first) ?? Buffer.alloc(0);
    objects.set(first, whole.subarray(1));
    // The sample is so small that each drill samples only one object.
    for (let look = 0; look < 5; look += 1) assert.match((await night(1)).problems.join(), new RegExp(first));
    objects.set(first, whole);
    assert.equal((await night(1)).code, 0);
  });

  it("reports a missing object whose records Kafka still has", async () => {
    objects.delete(keys()[1] ?? "");
    const { problems } = await night();
    assert.deepEqual(problems, [
      "s3://memory/dev/records/v1/orders/first/0/00000000000000000001-… is missing: no object has offsets 1 to 1",
    ]);
    // The next archive run fills the gap, because Kafka still has the records.
    await run();
    assert.equal((await night()).code, 0);
  });

  it("reports once that objects were lost since the last drill, even if Kafka has deleted their records", async () => {
    await night();
    const topic = log.topics.get("orders");
    if (topic) topic.start = 4;
    objects.delete(keys()[3] ?? "");
    objects.delete(keys()[1] ?? "");
    const { problems } = await night();
    assert.match(problems.join("\n"), /000001-… is missing: .* 1 to 1\n.*000003-… is missing: .* 3 to 3$/);
    assert.equal((await night()).code, 0, "it says so once");
  });

  it("treats the oldest objects as expired if Kafka has deleted their records too", async () => {
    await night();
    const topic = log.topics.get("orders");
    if (topic) topic.start = 2;
    for (const key of keys().slice(0, 2)) objects.delete(key);
    const { code, text } = await night();
    assert.equal(code, 0, text);
    assert.match(text, /offsets 0 to 1 of partition 0 have expired in the bucket/);
  });

  it("reports the offset at which an archived record differs from the topic", async () => {
    log.make("orders", "first", 1);
    append("a", "b", "other", "d");
    const [, , third = ""] = keys();
    const { problems } = await night();
    assert.deepEqual(problems, [
      `s3://memory/${third} differs from the topic: the record at 2 has a different key, value or header`,
    ]);
  });

  it("samples the objects in rotation, in addition to the newest object", async () => {
    const read = new Set<string>();
    const { bucket, prefix } = store();
    const spied = {
      prefix,
      bucket: { ...bucket, read: (key: string) => (read.add(key), bucket.read(key)) },
    };
    const options = { topics: ["orders"], sample: 1, within: 60_000, tell, retry };
    for (const seen of [2, 3, 4]) {
      await runAgentCommand((out) => runRestoreDrill(log.cluster, spied, options, out));
      assert.equal(read.size, seen);
      assert.ok(read.has(keys()[3] ?? ""));
    }
  });

  it("deletes the temporary topic of an interrupted drill, but not the topic of a running drill", async () => {
    const named = (ago: number) => `_kafka-platform-drill-${(Date.now() - ago).toString(36)}`;
    const [old, running] = [named(3 * 3_600_000), named(60_000)];
    for (const name of [old, running]) log.make(name, name, 1);
    const options = { topics: ["orders"], sample: 1, within: 60_000, tell, retry };
    const { lines } = await runAgentCommand((out) => runRestoreDrill(log.cluster, store(), options, out));
    assert.match(lines.join("\n"), new RegExp(`deleted ${old}`));
    assert.deepEqual([...log.topics.keys()], ["orders", running]);
  });

  it("records no successful restore if the archive is empty or the time limit is used up", async () => {
    assert.match((await night(1, -1)).problems.join(), /used up the time limit/);
    objects.clear();
    assert.deepEqual([(await night()).code, proven], [0, {}]);
  });
});

describe("offset ranges of an archive", () => {
  const gap = (first: number, next: number) => ({ first, next });
  it("can be merged and subtracted", () => {
    assert.deepEqual(mergeOffsetRanges([gap(5, 7), gap(0, 2), gap(2, 3), gap(6, 9), gap(4, 4)]), [
      gap(0, 3),
      gap(5, 9),
    ]);
    assert.deepEqual(subtractOffsetRanges([gap(0, 10)], [gap(2, 3), gap(5, 6)]), [gap(0, 2), gap(3, 5), gap(6, 10)]);
    assert.deepEqual(subtractOffsetRanges([gap(0, 10)], [gap(0, 10)]), []);
  });
  it("count as lost if they are missing, except for the oldest offsets that Kafka has deleted too", () => {
    assert.deepEqual(findMissingOffsetRanges([gap(0, 9)], [gap(3, 5)], gap(4, 20)), {
      lost: [gap(5, 9)],
      expired: [gap(0, 3)],
    });
    assert.deepEqual(findMissingOffsetRanges([gap(0, 9)], [], undefined), { lost: [], expired: [gap(0, 9)] });
    assert.deepEqual(findMissingOffsetRanges([gap(0, 9)], [], gap(4, 20)), { lost: [gap(0, 9)], expired: [] });
    // The missing offsets were never archived, because Kafka had already deleted them.
    assert.deepEqual(findMissingOffsetRanges([], [gap(0, 2), gap(7, 9)], gap(7, 20)), { lost: [], expired: [] });
  });
});
