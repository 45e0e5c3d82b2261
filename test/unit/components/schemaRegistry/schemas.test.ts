import assert from "node:assert/strict";
import type { SchemaRegistryClient } from "../../../../components/schemaRegistry/job/api.ts";
import { type ReconcileSchemasOptions, reconcileSchemas } from "../../../../components/schemaRegistry/job/schemas.ts";
import { createReporter } from "../../../../components/shared/runtime/reporter.ts";

/** Creates a registry that treats every schema as compatible unless it starts with `bad`. */
function registry(versions: Record<string, string[]>) {
  const registered: string[] = [];
  const api = {
    subjects: () => Promise.resolve(Object.keys(versions)),
    newest: (subject: string) => Promise.resolve(versions[subject]?.length),
    versionOf: (subject: string, schema: string) => {
      const at = versions[subject]?.indexOf(schema) ?? -1;
      return Promise.resolve(at < 0 ? undefined : at + 1);
    },
    fits: (_: string, schema: string) => Promise.resolve(!schema.startsWith("bad")),
    register: (subject: string, schema: string) => {
      registered.push(`${subject} ${schema}`);
      (versions[subject] ??= []).push(schema);
      return Promise.resolve(registered.length);
    },
  };
  return { api: api as unknown as SchemaRegistryClient, registered };
}

async function run(
  of: SchemaRegistryClient,
  declared: Record<string, string>,
  options: Partial<ReconcileSchemasOptions> = {},
) {
  let text = "";
  const out = createReporter(false, { out: { write: (line) => (text += line) }, err: { write: () => "" } });
  const asked = { declared, check: false, alone: true, deadline: Date.now(), ...options };
  const code = await reconcileSchemas(of, asked, out);
  return { code, text };
}

describe("reconciling schemas", () => {
  it("R-SR-09 registers missing schemas, and changes nothing in a second run", async () => {
    const { api, registered } = registry({ a: ["1"] });
    const declared = { a: "2", b: "1" };
    assert.equal((await run(api, declared)).code, 0);
    assert.deepEqual(registered, ["a 2", "b 1"]);
    assert.equal((await run(api, declared)).code, 0);
    assert.equal(registered.length, 2);
  });

  it("R-SR-03 registers no schema if any schema is incompatible", async () => {
    const { api, registered } = registry({ a: ["1"] });
    const { code, text } = await run(api, { b: "1", a: "bad" });
    assert.equal(code, 3);
    assert.match(text, /^refused: a: .*version 1/m);
    assert.deepEqual(registered, []);
  });

  it("reports undeclared versions and subjects as drift, and leaves them unchanged", async () => {
    const { api, registered } = registry({ a: ["1", "by hand"], other: ["1"] });
    const { code, text } = await run(api, { a: "1" });
    assert.equal(code, 0);
    assert.match(text, /^drift: a: the newest version is 2, .* version 1/m);
    assert.match(text, /^drift: other: not declared/m);
    assert.equal((await run(api, { a: "1" }, { check: true })).code, 2);
    assert.deepEqual(registered, []);
    assert.equal((await run(api, { a: "by hand" }, { check: true, alone: false })).code, 0);
  });
});
