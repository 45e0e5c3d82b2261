import assert from "node:assert/strict";
import { findAvroIncompatibilities } from "../../../../components/schemaRegistry/avro/compatibility.ts";
import { findAvroSchemaProblem } from "../../../../components/schemaRegistry/avro/parse.ts";
import { INVALID_AVRO, VALID_AVRO } from "../../../support/schemas/avroSamples.ts";

const record = (name: string, type: unknown, more: object = {}) => ({
  type: "record",
  name,
  fields: [{ name: "a", type }],
  ...more,
});
const remedies = (before: unknown, after: unknown, level: "BACKWARD" | "FORWARD" = "BACKWARD") =>
  findAvroIncompatibilities(JSON.stringify(before), JSON.stringify(after), level).map(
    ({ why, remedy }) => remedy ?? why,
  );

describe("the Avro parser", () => {
  for (const [what, text] of VALID_AVRO)
    it(`accepts ${what}`, () => {
      assert.equal(findAvroSchemaProblem(text), undefined);
    });
  for (const [what, text] of INVALID_AVRO)
    it(`rejects ${what}`, () => {
      assert.ok(findAvroSchemaProblem(text)?.why);
    });
});

describe("the comparison of Avro schemas", () => {
  it("matches the branches of a union by name, in any order", () => {
    const before = [record("A", "int"), record("B", "string")];
    assert.deepEqual(remedies(before, [record("B", "string"), record("A", "long")]), []);
    assert.deepEqual(remedies(before, [record("B", "int"), record("A", "int")]), [
      "is incompatible: string cannot be read as int",
    ]);
  });

  it("advises an alias only if a union has one named type", () => {
    assert.deepEqual(remedies(["null", record("A", "int")], ["null", record("C", "int")]), [
      'add "aliases": ["A"] next to its name',
    ]);
    const [a, b] = [record("A", "int"), record("B", "int")];
    assert.deepEqual(remedies([a, b], [a, record("C", "int")]), ["keep B in the union"]);
    assert.deepEqual(remedies([a, b], [a, record("C", "int", { aliases: ["B"] })]), []);
  });

  it("lets a type become optional, but not for consumers of the previous version", () => {
    assert.deepEqual(remedies("int", ["null", "long"]), []);
    assert.match(remedies("int", ["null", "int"], "FORWARD").join(), /^remove null/);
  });

  it("reports a problem once if two records refer to each other", () => {
    const nested = (type: string) =>
      record("A", {
        type: "record",
        name: "B",
        fields: [
          { name: "up", type: { type: "array", items: "A" } },
          { name: "n", type },
        ],
      });
    assert.deepEqual(remedies(nested("long"), nested("int")), ["is incompatible: long cannot be read as int"]);
  });
});
