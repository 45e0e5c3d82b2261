import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { PROJECT_ROOT } from "../../../../../stacks/projectFolder.ts";
import { loadSchema } from "../../../../../stacks/settings/files/schemaFiles.ts";

describe("schemas of a stack file", () => {
  it("R-SR-09 are read from files, with paths relative to the folder of Pulumi.yaml", () => {
    const folder = mkdtempSync(join(tmpdir(), "schemas-"));
    try {
      const file = join(folder, "order.avsc");
      writeFileSync(file, '{\n  "type": "record",\n  "name": "Order",\n  "fields": []\n}\n');
      const text = '{"type":"record","name":"Order","fields":[]}';
      assert.equal(loadSchema(relative(PROJECT_ROOT, file)), text);
      assert.equal(loadSchema(file), text);
      assert.equal(loadSchema(' { "type": "record", "name": "Order", "fields": [] }'), text);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it("are decoded as stack files are, but may contain a code fence", () => {
    const folder = mkdtempSync(join(tmpdir(), "schemas-"));
    const load = (name: string, bytes: Buffer) => {
      writeFileSync(join(folder, name), bytes);
      return loadSchema(join(folder, name));
    };
    try {
      const text = '{"type":"string","doc":"Malmö"}';
      assert.equal(load("a.avsc", Buffer.from(`\uFEFF${text}`, "utf16le")), text);
      assert.throws(() => load("b.avsc", Buffer.from(text, "latin1")), /bytes that are not UTF-8 in line 1/);
      assert.match(load("c.proto", Buffer.from("/*\n```\n*/ message A {}")), /message A/);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it("lose the comments of an Avro schema, and keep its long numbers", () => {
    const text = '// An id.\n{ "type": "long", /* at most */ "max": 9223372036854775807, "see": "http://a/*b*/" }';
    assert.equal(loadSchema(text), '{"type":"long","max":9223372036854775807,"see":"http://a/*b*/"}');
  });

  it("are kept as literal text if no such file exists", () => {
    assert.equal(loadSchema("schemas/gone.avsc"), "schemas/gone.avsc");
  });
});
