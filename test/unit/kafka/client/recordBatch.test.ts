import assert from "node:assert/strict";
import { RecordBatchWriter } from "../../../../components/backup/job/archive/batchWriter.ts";
import { BATCH_FIELD_OFFSETS, parseBatchRecords, parseRecordBatches } from "../../../../kafka/client/recordBatch.ts";

describe("record batches", () => {
  it("wrap the sequence number around after Kafka's maximum", () => {
    const writer = new RecordBatchWriter();
    writer.add({ offset: 0, time: 0, content: Buffer.alloc(3) }, 0);
    const batch = writer.take({ producer: 5n, epoch: 1 }, 2 ** 31 + 4);
    assert.equal(batch.readInt32BE(BATCH_FIELD_OFFSETS.sequence), 4);
  });

  it("preserve timestamps that are centuries apart, and content of any length", () => {
    const records = [0, -62_135_596_800_000, 253_402_300_799_999].map((time, offset) => {
      return { offset, time, content: Buffer.alloc(700_000 * offset, offset) };
    });
    for (const codec of [0, 1, 2, 3, 4]) {
      const writer = new RecordBatchWriter();
      for (const record of records) writer.add(record, codec);
      const [batch, ...others] = parseRecordBatches(writer.take({ producer: 5n, epoch: 1 }, 7));
      assert.ok(batch && others.length === 0);
      assert.deepEqual([...parseBatchRecords(batch)], records);
    }
  });
});
