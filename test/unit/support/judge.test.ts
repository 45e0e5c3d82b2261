import assert from "node:assert/strict";
import { checkDelivery } from "../../support/clients/deliveryCheck.ts";
import type { LogRecord } from "../../support/clients/topicReader.ts";

const log = (...records: [partition: number, key: string, value: number][]): LogRecord[] =>
  records.map(([partition, key, value], offset) => ({ partition, offset, key, value: String(value) }));
const sent = (key: string, ...values: number[]) => values.map((value) => ({ key, value: String(value) }));

describe("the delivery check after a load test", () => {
  it("finds nothing if every acknowledged record is present once and in order per key", () => {
    const found = checkDelivery(sent("a", 0, 1, 2), log([0, "a", 0], [1, "b", 0], [0, "a", 1], [0, "a", 2]));
    assert.deepEqual(found, { lost: [], duplicates: [], outOfOrder: [] });
  });

  it("reports an acknowledged record that is not in the log", () => {
    assert.deepEqual(checkDelivery(sent("a", 0, 1, 2), log([0, "a", 0], [0, "a", 2])).lost, ["a=1"]);
  });

  it("accepts a record that was never acknowledged, whether or not it is in the log", () => {
    assert.deepEqual(checkDelivery(sent("a", 0), log([0, "a", 0], [0, "a", 1])).lost, []);
    assert.deepEqual(checkDelivery(sent("a", 0), log([0, "a", 0])).lost, []);
  });

  it("reports a duplicate record, whether or not it was acknowledged", () => {
    const found = checkDelivery(sent("a", 0), log([0, "a", 0], [0, "a", 1], [0, "a", 1], [0, "a", 0]));
    assert.deepEqual(found.duplicates, ["a=1", "a=0"]);
  });

  it("reports a record that is out of order within its key, and ignores the order across keys", () => {
    const found = checkDelivery([], log([0, "a", 0], [0, "a", 2], [0, "b", 0], [0, "a", 1], [0, "a", 3]));
    assert.deepEqual(found, { lost: [], duplicates: [], outOfOrder: ["a=1"] });
  });
});
