/** Tests which records of a topic are in the bucket, wherever the archive runs started and stopped. */
import assert from "node:assert/strict";
import { crc32c } from "@platformatic/kafka";
import { readArchivedPartitions } from "../../../../components/backup/job/archive/inspect.ts";
import { BATCH_FIELD_OFFSETS } from "../../../../kafka/client/recordBatch.ts";
import { emptyArchive, type MemoryArchive } from "../../../support/fakes/archives.ts";

describe("the record archive", () => {
  let archive: MemoryArchive;
  beforeEach(() => {
    archive = emptyArchive();
  });

  it("restores each record once, even if archive runs overlap", async () => {
    archive.append("a", "b");
    archive.append("c");
    await archive.run(1_000_000);
    archive.append("d");
    // Simulate an earlier run that writes its object only after a later run has finished.
    const [early] = archive.objects;
    archive.objects.clear();
    await archive.run();
    if (early) archive.objects.set(...early);
    assert.equal(archive.objects.size, 4);
    await archive.run();
    assert.equal(archive.objects.size, 4);
    await archive.restore("copy");
    assert.deepEqual(archive.valuesIn("copy"), [["a", "b", "c", "d"]]);
  });

  it("reports offsets that were deleted before archiving, and continues after them", async () => {
    archive.append("a");
    await archive.run();
    archive.append("b", "c");
    archive.append("d");
    const topic = archive.log.topics.get("orders");
    // The log now starts in the middle of a batch, as it can after records are deleted up to an offset.
    if (topic) topic.start = 2;
    const { code, lines } = await archive.run();
    assert.equal(code, 1);
    assert.match(lines.join("\n"), /partition 0: 1 offset deleted before archiving/);
    assert.equal((await archive.run()).code, 0);
    assert.deepEqual(
      (await readArchivedPartitions(archive.store)).map(({ missing }) => missing),
      [1],
    );
    await archive.restore("copy");
    assert.deepEqual(archive.valuesIn("copy"), [["a", "c", "d"]]);
  });

  it("detects missing objects, and archives their records again if Kafka still has them", async () => {
    for (const value of ["a", "b", "c", "d", "e"]) archive.append(value);
    await archive.run();
    const stored = [...archive.objects.keys()];
    for (const index of [1, 2, 4]) archive.objects.delete(stored[index] ?? "");
    const { lines } = await archive.restore("before");
    assert.deepEqual(archive.valuesIn("before"), [["a", "d"]]);
    assert.match(lines.join("\n"), /! 2 offsets in between are not archived/);
    const topic = archive.log.topics.get("orders");
    if (topic) topic.start = 2;
    assert.deepEqual((await archive.run()).code, 1);
    const records = () => [...archive.objects.keys()].filter((key) => key.startsWith("dev/records/")).sort();
    assert.deepEqual(records(), stored.toSpliced(1, 1));
    await archive.run();
    assert.equal(records().length, 4);
    await archive.restore("after");
    assert.deepEqual(archive.valuesIn("after"), [["a", "c", "d", "e"]]);
  });

  it("lists only part of a large archive to find its end offset", async () => {
    const { bucket } = archive.store;
    for (let index = 0; index < 5_000; index += 1)
      archive.objects.set(
        `dev/records/v1/orders/first/0/${String(index).padStart(20, "0")}-${index + 1}.0-0.1.log`,
        Buffer.alloc(0),
      );
    let listed = 0;
    async function* find(prefix: string, after?: string) {
      for await (const one of bucket.find(prefix, after)) {
        listed += 1;
        yield one;
      }
    }
    archive.append(...Array.from({ length: 5_000 }, () => "old"));
    archive.append("new");
    const topic = archive.log.topics.get("orders");
    if (topic) topic.start = 4_990;
    const { report } = await archive.run(1, { ...archive.store, bucket: { ...bucket, find } });
    assert.deepEqual([(report["topics"] as { records: number }[])[0]?.records, listed < 1_100], [1, true]);
  });

  it("does not count compacted offsets as missing, even at the end of a batch", async () => {
    archive.append("a", "b");
    archive.append("c");
    const [first, second] = archive.log.topics.get("orders")?.partitions[0] ?? [];
    assert.ok(first && second);
    first.writeInt32BE(9, BATCH_FIELD_OFFSETS.lastDelta);
    first.writeUInt32BE(crc32c(first.subarray(BATCH_FIELD_OFFSETS.attributes)), BATCH_FIELD_OFFSETS.crc);
    second.writeBigInt64BE(10n, BATCH_FIELD_OFFSETS.first);
    await archive.run();
    assert.deepEqual(
      (await readArchivedPartitions(archive.store)).map(({ next, records, missing }) => [next, records, missing]),
      [[11, 3, 0]],
    );
    await archive.restore("copy");
    assert.deepEqual(archive.valuesIn("copy"), [["a", "b", "c"]]);
  });
});
