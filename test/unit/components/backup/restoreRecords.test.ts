/** Tests the restore of archived records into a topic. */
import assert from "node:assert/strict";
import {
  ARCHIVE_HOUR_MS,
  ARCHIVE_START_MS,
  emptyArchive,
  type MemoryArchive,
} from "../../../support/fakes/archives.ts";

describe("a restore of archived records", () => {
  let archive: MemoryArchive;
  beforeEach(() => {
    archive = emptyArchive();
  });

  it("selects the records of a day by their timestamps, including records that arrived late", async () => {
    const at = (hours: number, value: string) => ({ time: ARCHIVE_START_MS + hours * ARCHIVE_HOUR_MS, value });
    archive.log.append("orders", 0, [at(-1, "before"), at(0, "first"), at(24, "after")]);
    archive.log.append("orders", 0, [{ time: ARCHIVE_START_MS + 24 * ARCHIVE_HOUR_MS - 1, value: "late" }]);
    await archive.run();
    await archive.restore("copy", { date: "2024-01-01" });
    assert.deepEqual(archive.valuesIn("copy"), [["first", "late"]]);
    const { report } = await archive.restore("none", { date: "2024-01-05" });
    assert.deepEqual([report["outcome"], archive.log.topics.has("none")], ["nothing", false]);
  });

  it("resumes after an interruption, and rejects a topic that contains other records", async () => {
    const values = Array.from({ length: 20_000 }, (_, index) => String(index).padEnd(60, "."));
    archive.append(...values);
    await archive.run();
    archive.log.room = 1;
    await assert.rejects(archive.restore("copy"), /RECORD|MESSAGE_TOO_LARGE/);
    const part = archive.valuesIn("copy")?.[0]?.length ?? 0;
    assert.ok(part > 0 && part < values.length);
    archive.log.room = Infinity;
    assert.equal((await archive.restore("copy")).report["outcome"], "restored");
    assert.deepEqual(archive.valuesIn("copy"), [values]);

    for (const name of ["empty", "other"]) archive.log.make(name, name, 1);
    archive.log.append("other", 0, [{ time: ARCHIVE_START_MS, value: "not of the archive" }]);
    assert.equal((await archive.restore("empty")).report["outcome"], "restored");
    assert.deepEqual(archive.valuesIn("empty"), [values]);
    assert.equal((await archive.restore("other")).report["outcome"], "refused");
    assert.equal(archive.valuesIn("other")?.[0]?.length, 1);
  });

  it("restores a record that is larger than the brokers' default request limit of 100 MiB", async function () {
    this.timeout(60_000);
    const bytes = 101 * 2 ** 20;
    archive.append("x".repeat(bytes));
    await archive.run();
    assert.equal((await archive.restore("copy")).report["outcome"], "restored");
    assert.equal(archive.valuesIn("copy")?.[0]?.[0]?.length, bytes);
  });

  describe("into a declared topic", () => {
    const values = Array.from({ length: 20_000 }, (_, index) => String(index).padEnd(60, "."));
    const cutShort = async () => {
      archive.append(...values);
      await archive.run();
      archive.log.make("declared", "declared", 1);
      archive.log.room = 1;
      const topic = archive.log.topics.get("declared");
      assert.ok(topic);
      return topic;
    };

    it("respects the topic's max.message.bytes, and succeeds despite its timestamp limit", async () => {
      const topic = await cutShort();
      const own = { "max.message.bytes": "20000", "message.timestamp.before.max.ms": "86400000" };
      topic.configs = { ...own };
      archive.log.room = Infinity;
      assert.equal((await archive.restore("declared")).report["outcome"], "restored");
      assert.deepEqual(archive.valuesIn("declared"), [values]);
      assert.deepEqual(topic.configs, own);
    });

    it("resumes even if retention has deleted the records that were already restored", async () => {
      const topic = await cutShort();
      await assert.rejects(archive.restore("declared"), /MESSAGE_TOO_LARGE/);
      const part = archive.valuesIn("declared")?.[0]?.length ?? 0;
      topic.start = part;
      archive.log.room = Infinity;
      assert.equal((await archive.restore("declared")).report["outcome"], "restored");
      assert.deepEqual(archive.valuesIn("declared"), [values]);
    });

    it("rejects a topic whose deleted records were written by another producer", async () => {
      const topic = await cutShort();
      archive.log.append("declared", 0, [{ time: ARCHIVE_START_MS, value: "of somebody else" }]);
      topic.start = 1;
      archive.log.room = Infinity;
      assert.equal((await archive.restore("declared")).report["outcome"], "refused");
    });

    it("resumes in a topic with LogAppendTime, and warns about that setting", async () => {
      const topic = await cutShort();
      topic.appendTime = true;
      await assert.rejects(archive.restore("declared"), /MESSAGE_TOO_LARGE/);
      archive.log.room = Infinity;
      const { lines, report } = await archive.restore("declared");
      assert.match(lines.join("\n"), /! declared has message\.timestamp\.type=LogAppendTime/);
      assert.equal(report["outcome"], "restored");
      assert.deepEqual(archive.valuesIn("declared"), [values]);
    });

    it("resumes even if the partly restored topic has been archived in the meantime", async () => {
      archive.append(...values);
      await archive.run();
      archive.log.make("orders", "second", 1);
      const topic = archive.log.topics.get("orders");
      assert.ok(topic);
      topic.appendTime = true;
      archive.log.room = 1;
      await assert.rejects(archive.restore("orders"), /MESSAGE_TOO_LARGE/);
      await archive.run();
      archive.log.room = Infinity;
      assert.equal((await archive.restore("orders")).report["outcome"], "restored");
      assert.deepEqual(archive.valuesIn("orders"), [values]);
    });

    it("writes each record once if two restores run concurrently", async () => {
      await cutShort();
      archive.log.room = Infinity;
      await Promise.all([archive.restore("declared"), archive.restore("declared")]);
      assert.deepEqual(archive.valuesIn("declared"), [values]);
    });

    it("stops if another restore has written to the partition in the meantime", async () => {
      const topic = await cutShort();
      await assert.rejects(archive.restore("declared"), /MESSAGE_TOO_LARGE/);
      archive.log.room = Infinity;
      for (const [writer, [first, last]] of topic.sequences) topic.sequences.set(writer, [first, last + 10]);
      const written = archive.valuesIn("declared");
      await assert.rejects(archive.restore("declared"), /another restore is writing to declared\/0\. Wait until/);
      assert.deepEqual(archive.valuesIn("declared"), written);
    });
  });

  it("reports a damaged object before it creates the topic", async () => {
    archive.append("a", "b");
    archive.log.append("orders", 0, [{ time: ARCHIVE_START_MS - 1, value: "c" }]);
    await archive.run(1_000_000);
    for (const bytes of archive.objects.values()) bytes[bytes.length - 3] = 0;
    await assert.rejects(
      archive.restore("copy", { date: "2024-01-01" }),
      /s3:\/\/memory\/dev\/records\/v1\/orders\/first\/0\/0+-3\.\S+: offset 2: .*corrupt/,
    );
    assert.equal(archive.log.topics.has("copy"), false);
  });
});
