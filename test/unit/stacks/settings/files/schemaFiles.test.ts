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

  it("are kept as literal text if no such file exists", () => {
    assert.equal(loadSchema("schemas/gone.avsc"), "schemas/gone.avsc");
  });
});
