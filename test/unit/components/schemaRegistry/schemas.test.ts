import assert from "node:assert/strict";
import type { SchemaRegistryClient, SchemaRequest } from "../../../../components/schemaRegistry/job/api.ts";
import { type ReconcileSchemasOptions, reconcileSchemas } from "../../../../components/schemaRegistry/job/schemas.ts";
import { type DeclaredSchemas, toDeclaredSchema } from "../../../../components/schemaRegistry/schemas/declaration.ts";
import { createReporter } from "../../../../components/shared/runtime/reporter.ts";

/** Writes a version as its text and references, as in `1 b@2`. */
const stored = ({ schema, references }: SchemaRequest): string =>
  [schema, ...references.map(({ subject, version }) => `${subject}@${version}`)].join(" ");
const referring = (schema: string, ...subjects: string[]): string =>
  toDeclaredSchema({
    format: "avro",
    schema,
    references: subjects.map((subject) => ({ name: subject, subject })),
    file: null,
  });

/**
 * Creates a registry that treats every schema as compatible unless it starts with `bad`. It cannot check a schema that
 * ends with `unchecked` in advance.
 */
function registry(
  versions: Record<string, string[]>,
  levels: Record<string, string | undefined> = {},
  canRepeatVersions = true,
) {
  const registered: string[] = [];
  const api = {
    canRepeatVersions,
    compatibility: () => Promise.resolve("BACKWARD"),
    subjectCompatibility: (subject: string) => Promise.resolve(levels[subject]),
    setSubjectCompatibility: (subject: string, level: string | undefined) =>
      Promise.resolve(void (levels[subject] = level)),
    subjects: () => Promise.resolve(Object.keys(versions)),
    newestSchema: (subject: string) => Promise.resolve({ version: versions[subject]?.length, schemaType: "AVRO" }),
    versionOf: (subject: string, request: SchemaRequest) => {
      const at = versions[subject]?.lastIndexOf(stored(request)) ?? -1;
      return Promise.resolve(at < 0 ? undefined : at + 1);
    },
    canCheck: ({ schema }: SchemaRequest) => !schema.endsWith("unchecked"),
    findObjection: (_: string, { schema }: SchemaRequest) =>
      Promise.resolve(schema.startsWith("bad") ? { isIncompatible: true, reason: "" } : undefined),
    addVersion: (subject: string, request: SchemaRequest) => {
      if (request.schema.startsWith("bad")) return Promise.reject(new Error("POST /subjects: 409 a field changed"));
      registered.push(`${subject} ${stored(request)}`);
      (versions[subject] ??= []).push(stored(request));
      return Promise.resolve(registered.length);
    },
  };
  return { api: { ...api, exactVersionOf: api.versionOf } as unknown as SchemaRegistryClient, registered };
}

async function run(
  of: SchemaRegistryClient,
  declared: DeclaredSchemas,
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
    assert.deepEqual(registered, ["b 1", "a 2"]);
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

  it("reports undeclared subjects as drift, and leaves them unchanged", async () => {
    const { api, registered } = registry({ a: ["1"], other: ["1"] });
    const { code, text } = await run(api, { a: "1" });
    assert.equal(code, 0);
    assert.match(text, /^drift: other: not declared/m);
    assert.equal((await run(api, { a: "1" }, { check: true })).code, 2);
    assert.deepEqual(registered, []);
    assert.equal((await run(api, { a: "1" }, { check: true, alone: false })).code, 0);
  });

  it("makes an earlier version the newest again, unless an application may have registered the newer version", async () => {
    const { api, registered } = registry({ a: ["1", "2"] });
    assert.match((await run(api, { a: "1" }, { alone: false })).text, /^drift: a: .*version 2 stays the newest/m);
    assert.equal((await run(api, { a: "1" }, { check: true })).code, 2);
    assert.deepEqual(registered, []);
    await run(api, { a: "1" });
    assert.deepEqual(registered, ["a 1"]);
  });

  it("refuses an earlier version if the registry cannot repeat it", async () => {
    const { code, text } = await run(registry({ a: ["1", "2"] }, {}, false).api, { a: "1" });
    assert.equal(code, 3);
    assert.match(text, /^refused: a: .*declare version 2, or delete the versions/m);
  });

  it("sets declared levels, restores them after a refusal, and keeps a level that was set by hand", async () => {
    const levels: Record<string, string | undefined> = { manual: "FULL", same: "BACKWARD" };
    const { api } = registry({ a: ["1"], manual: ["1"], same: ["1"] }, levels);
    const atLevel = (schema: string) =>
      toDeclaredSchema({ schema, format: "avro", references: [], file: null, compatibility: "FORWARD" });
    for (const refused of [{ a: atLevel("bad") }, { a: atLevel("2"), later: "bad" }]) {
      assert.equal((await run(api, refused)).code, 3);
      assert.equal(levels["a"], undefined);
    }
    const { text } = await run(api, { a: atLevel("2"), b: atLevel("1"), manual: "1", same: "1" });
    assert.deepEqual(levels, { a: "FORWARD", b: "FORWARD", manual: "FULL", same: undefined });
    assert.match(text, /^drift: manual: its compatibility FULL is not declared/m);
  });

  it("registers referenced subjects first, and new versions of all that refer to a changed subject", async () => {
    const { api, registered } = registry({});
    const declared = { a: referring("1", "b"), b: referring("1", "c"), c: "1", d: "1" };
    await run(api, declared);
    assert.deepEqual(registered.splice(0), ["c 1", "d 1", "b 1 c@1", "a 1 b@1"]);
    assert.equal((await run(api, { ...declared, c: "2" }, { check: true })).code, 2);
    await run(api, { ...declared, c: "2" });
    assert.deepEqual(registered.splice(0), ["c 2", "b 1 c@2", "a 1 b@2"]);
    assert.equal((await run(api, { ...declared, c: "2" }, { check: true })).code, 0);
    await run(api, { ...declared, c: "2" });
    assert.deepEqual(registered, []);
  });

  it("refers to the version of the declared schema, even if the subject has a newer version", async () => {
    const { api, registered } = registry({ b: ["1", "by hand"] });
    await run(api, { a: referring("1", "b"), b: "1" }, { alone: false });
    assert.deepEqual(registered, ["a 1 b@1"]);
  });

  it("leaves a referenced subject unchanged if a schema that refers to it is incompatible", async () => {
    const { api, registered } = registry({ a: ["1 b@1"], b: ["1"] });
    assert.equal((await run(api, { a: referring("bad", "b"), b: "2" })).code, 3);
    assert.deepEqual(registered, []);
  });

  it("changes no existing subject if the registry rejects a new subject", async () => {
    const { api, registered } = registry({ a: ["1"] });
    assert.match((await run(api, { a: "2", b: "bad" })).text, /^refused: b: .*nothing was registered$/m);
    assert.deepEqual(registered, []);
  });

  it("refuses another format", async () => {
    const { api, registered } = registry({ a: ["1"] });
    const { text } = await run(api, {
      b: "1",
      a: toDeclaredSchema({ schema: "2", format: "json", references: [], file: null }),
    });
    assert.match(text, /^refused: a: the declared schema is JSON, but version 1 is AVRO/m);
    assert.deepEqual(registered, []);
  });

  it("starts with a schema that cannot be checked, and backs up its references if it is refused", async () => {
    const { api, registered } = registry({ a: ["1 b@1"], b: ["1"] });
    let backups = 0;
    const { code, text } = await run(
      api,
      { c: "1", b: "2", a: referring("bad unchecked", "b") },
      { registered: () => Promise.resolve(void (backups += 1)) },
    );
    assert.match(text, /^refused: a: .*incompatible.*a field changed; already registered: b$/m);
    assert.deepEqual([code, registered, backups], [3, ["b 2"], 1]);
  });
});
