import assert from "node:assert/strict";
import { SettingsSchema } from "../../../../components/schema.ts";
import { findProtobufDescriptor } from "../../../../components/schemaRegistry/job/descriptorComment.ts";
import {
  type SchemaDeclaration,
  toSchemaDeclaration,
} from "../../../../components/schemaRegistry/schemas/declaration.ts";
import { formatSchemasFile } from "../../../../components/schemaRegistry/schemas/jobInput.ts";
import { loadProtobuf, loadWellKnownFile } from "../../../../components/schemaRegistry/schemas/protobuf.ts";
import { formatProblem, loadSettings, SettingsError } from "../../../../stacks/settings/load.ts";

const FOLDER = "test/support/schemas";
const MONEY = `${FOLDER}/shop/money.proto`;
const DRAFT_7 = "http://json-schema.org/draft-07/schema#";

type Schemas = Record<string, unknown>;
const load = (schemas: Schemas, distribution = "apicurio") =>
  loadSettings({ preset: "none", schemaRegistry: { enabled: true, distribution, schemas } }, { today: "2027-01-01" });

/** Returns the text of all errors and warnings about schemas. */
function problemsOf(schemas: Schemas, distribution?: string): string[] {
  let problems: SettingsError["problems"];
  try {
    problems = load(schemas, distribution).warnings;
  } catch (error) {
    assert.ok(error instanceof SettingsError, String(error));
    problems = error.problems;
  }
  return problems
    .filter(({ path }) => path.startsWith("schemaRegistry.schemas"))
    .map((problem) => formatProblem(problem));
}

const proto = (...lines: string[]): string => ['syntax = "proto3";', ...lines].join("\n");
const json = (keywords: object): object => ({ $schema: DRAFT_7, ...keywords });
const using = (schema: unknown, ...names: string[]) => ({ schema, references: names.map((name) => ({ name })) });
const record = (name: string, type: string) => ({ type: "record", name, fields: [{ name: "a", type }] });

const VALID: Record<string, Schemas> = {
  "files that refer to each other": {
    order: using(`${FOLDER}/shop/order.proto`, "shop/money.proto"),
    "shop/money.proto": MONEY,
    customer: using(`${FOLDER}/customer.schema.json`, "address.schema.json"),
    "address.schema.json": `${FOLDER}/address.schema.json`,
  },
  "well-known Protobuf types without references": {
    a: proto(
      'import "google/protobuf/api.proto"; import "google/protobuf/type.proto"; import "google/type/month.proto";',
      "message A { google.protobuf.Api a = 1; .google.type.Month b = 2; }",
    ),
  },
  "a type from a public import of an import": {
    a: using(proto('import "b"; message A { shop.Money m = 1; }'), "b"),
    b: using(proto('import public "c";'), "c"),
    c: MONEY,
  },
  "an Avro type from a reference of a reference": {
    a: using(record("x.A", "x.C"), "x.B"),
    "x.B": using(record("x.B", "C"), "x.C"),
    "x.C": record("x.C", "long"),
  },
  "a relative $ref in a schema with an $id, and a $ref that is only data": {
    a: using(
      json({ $id: "https://example.com/s/a", items: { $ref: "b" }, default: { $ref: "c" } }),
      "https://example.com/s/b",
    ),
    "https://example.com/s/b": json({
      definitions: { "a/b": { $id: "#top" } },
      anyOf: [{ $ref: "#/definitions/a~1b" }, { $ref: "#top" }],
    }),
  },
  "options that contain lists of messages, as Confluent's converters write for decimals": {
    a: proto(
      'import "confluent/meta.proto"; message A {',
      '  bytes a = 1 [(confluent.field_meta) = { params: [{ key: "scale}", value: "2" }], tags: [] }];',
      "}",
    ),
  },
  "imports and a package after a message, and empty statements": {
    a: proto(
      ";message A {; google.protobuf.Any a = 1;; .p.A b = 2; };",
      'import "google/protobuf/any.proto"; package p;',
    ),
  },
  "negative reserved numbers in an enum": { a: proto("enum E { reserved -5 to -2, 8 to max; NONE = 0; }") },
  "a JSON Schema with an example that looks like Avro": { a: json({ type: "object", examples: [{ type: "fixed" }] }) },
  "draft 4, in which exclusiveMinimum is a flag": {
    a: { $schema: "http://json-schema.org/draft-04/schema#", minimum: 1, exclusiveMinimum: true },
  },
};

const INVALID: Record<string, readonly [Schemas, RegExp]> = {
  "a syntax error in Protobuf": [{ a: proto("message A {", "  string a = 1", "}") }, /at line 4, .*';' expected/],
  "a truncated Protobuf schema": [{ a: proto("message A {", "  string") }, /at line 3, .*ends in the middle/],
  "an import without a reference": [
    { a: `${FOLDER}/shop/order.proto`, "shop/money.proto": MONEY },
    /order\.proto, at line 6, .* write "a": \{ schema: ".*order\.proto", references: \[\{ name: "shop\/money\.proto" \}\] \}/,
  ],
  "a misspelt well-known import": [{ a: proto('import "google/protobuf/time.proto";') }, /line 2, .*has no reference/],
  "a type that only an indirect import defines": [
    {
      a: using(proto('import "b";', "// shop.Money m", "message A { shop.Money m = 1; }"), "b"),
      b: using(proto('import "c";'), "c"),
      c: MONEY,
    },
    /at line 4, .*the type shop\.Money of the field m is not defined/,
  ],
  "a nested type that is out of scope": [
    { a: proto("message A { message B {} }", "message C { B b = 1; }") },
    /the type B /,
  ],
  "a type that an import also defines": [
    { a: using(proto('package shop; import "b"; message Money {}'), "b"), b: MONEY },
    /shop\.Money is defined twice/,
  ],
  "a reserved field number": [{ a: proto("message A { int32 a = 19000; }") }, /has the number 19000/],
  "a proto3 enum without zero": [{ a: proto("enum State { OPEN = 1; }") }, /STATE_UNSPECIFIED = 0/],
  "the line of a mistake after an option of several lines": [
    { a: proto("option (o) = {", "  a: [{}]", "};", "message A { string a = 1 }") },
    /at line 5, /,
  ],
  "a value that two enums of one package share": [
    { a: proto("enum A { UNKNOWN = 0; }", "enum B { UNKNOWN = 0; }") },
    /at line 3, .*rename it to B_UNKNOWN/,
  ],
  "an enum without values": [{ a: "enum A {}" }, /has no values/],
  "a field at the end of a reserved range": [
    { a: proto("message A { reserved 2 to 5; int32 a = 5; }") },
    /5 is reserved/,
  ],
  "a field whose name is reserved later": [{ a: proto('message A { int32 a = 1; reserved "a"; }') }, /reserves/],
  "a default value in proto3": [{ a: proto("message A { int32 a = 1 [default = 2]; }") }, /remove the default/],
  "a method with an unknown type": [
    { a: proto("message A {}", "service S { rpc Get(A) returns (B); }") },
    /at line 3, .*the type B of the method Get/,
  ],
  "a repeated import": [{ a: proto('import "google/type/date.proto";'.repeat(2)) }, /imported twice/],
  "a reserved range that exhausts Apicurio's memory": [
    { a: proto("message A { message B { reserved 40 to max; } }") },
    /A\.B reserves 536870872 /,
  ],
  "a pattern with an unclosed bracket": [{ a: json({ items: { pattern: "[a" } }) }, /at \/items\/pattern/],
  "a $ref that Apicurio cannot resolve against a URN": [
    { a: json({ $id: "urn:shop:a", items: { $ref: "#/definitions/a" }, definitions: { a: {} } }) },
    /at \/\$id, .*URN/,
  ],
  "a chain of too many references, once": [
    Object.fromEntries(
      Array.from({ length: 600 }, (_, index) => [
        `T${index}`,
        index === 0 ? record("T0", "int") : using(record(`T${index}`, `T${index - 1}`), `T${index - 1}`),
      ]),
    ),
    /schemas\.T501[^]*more than 500 /,
  ],
  "a mistake in a mapping that is written as JSON text": [
    { a: '{"schema":"a.proto","references":1}' },
    /a\.references/,
  ],
  "a syntax error in JSON": [
    { a: `{\n"$schema": "${DRAFT_7}",\n"type" "object"\n}` },
    /at line 3, .*valid JSON Schema/,
  ],
  "a wrong keyword value": [
    { a: json({ properties: { a: { type: "text" } } }) },
    /at \/properties\/a\/type, .*one of array, /,
  ],
  "an unknown draft": [{ a: { $schema: "http://json-schema.org/draft-03/schema#" } }, /at \/\$schema/],
  "a $ref without a reference, in an unused definition": [
    { a: json({ definitions: { default: { $ref: "b.json#/c" } } }) },
    /at \/definitions\/default\/\$ref, .*declare the subject "b\.json"/,
  ],
  "a $ref to a missing definition": [{ a: json({ items: { $ref: "#/definitions/b" } }) }, /does not exist/],
  "a JSON Schema without $schema": [{ a: { type: "object" } }, /if this is a JSON Schema, add "\$schema"/],
  "a format that contradicts the extension": [{ a: { schema: MONEY, format: "avro" } }, /set its format to protobuf/],
  "a missing file": [{ a: "gone.proto" }, /gone\.proto, .*no such file/],
  "a reference to another format": [
    { a: using(json({}), "b"), b: MONEY },
    /a\.references\[0\][^]*whose format is Protobuf/,
  ],
  "an Avro reference with the wrong name": [
    { a: using(record("A", "x.B"), "b"), b: record("x.B", "int") },
    /name to x\.B/,
  ],
  "a cycle, once": [
    { z: using(json({}), "a"), a: using(json({}), "b"), b: using(json({}), "a") },
    /the cycle b → a → b/,
  ],
  "one name for two subjects": [
    {
      a: using(json({}), "b", "c"),
      b: { schema: json({}), references: [{ name: "c", subject: "d" }] },
      c: json({}),
      d: json({}),
    },
    /the name c for both d and c/,
  ],
  "a misspelt key": [
    { a: { schema: MONEY, refs: [] } },
    /schemas\.a\.refs[^]*schema, format, references and compatibility/,
  ],
  "an unknown format": [{ a: { schema: MONEY, format: "proto" } }, /schemas\.a\.format[^]*protobuf/],
  "a fragment that Apicurio cannot compare": [
    { a: using(json({ items: { $ref: "b#/items" } }), "b"), b: json({ items: {} }) },
    /refers to a part of b/,
  ],
  "an indirect $ref that Apicurio cannot compare": [
    { a: using(json({ items: { $ref: "b" } }), "b"), b: using(json({ items: { $ref: "c" } }), "c"), c: json({}) },
    /refers to c only through b/,
  ],
};

describe("declared schemas", () => {
  for (const [title, schemas] of Object.entries(VALID))
    it(`accept ${title}`, () => {
      assert.deepEqual(problemsOf(schemas), []);
    });

  for (const [title, [schemas, expected]] of Object.entries(INVALID))
    it(`report ${title}`, () => {
      const problems = problemsOf(schemas);
      assert.equal(problems.length, 1, problems.join("\n"));
      assert.match(problems[0] ?? "", expected);
    });

  it("may use newer drafts and open reserved ranges with Confluent's registry", () => {
    const schemas = {
      a: { $schema: "https://json-schema.org/draft/2020-12/schema", prefixItems: [{ type: "string" }] },
      b: proto("message A { reserved 2 to max; }"),
    };
    assert.deepEqual(problemsOf(schemas, "confluent"), []);
    assert.equal(problemsOf(schemas).length, 2);
  });

  it("may not exhaust Apicurio's memory even if the platform cannot parse them", () => {
    const schemas = { a: proto("message A { string a = 0X1F; reserved 2, 40 to max; }") };
    assert.match(problemsOf(schemas).join(), /the schema reserves 536870872 /);
  });

  it("may not use editions, which the parser of both registries rejects", () => {
    for (const edition of ["2023", "2024"])
      assert.match(problemsOf({ a: `edition = "${edition}"; message A {}` }, "confluent").join(), /neither registry/);
  });

  it("keep the large numbers and the strings of a JSON Schema as written", () => {
    const text = `{ "$schema": "${DRAFT_7}",\n "title": "a \\" b", "maximum": 9223372036854775807 }`;
    const { schema } = toSchemaDeclaration(load({ a: text }).settings.schemaRegistry.schemas["a"] ?? "");
    assert.equal(schema, `{"$schema":"${DRAFT_7}","title":"a \\" b","maximum":9223372036854775807}`);
  });

  it("stay plain text for Avro without references, so that existing stacks do not change", () => {
    const { schemas } = load({ a: { type: "string" }, b: { schema: '"int"', format: "avro" } }).settings.schemaRegistry;
    assert.deepEqual(JSON.parse(formatSchemasFile(schemas, "apicurio")), { a: '{"type":"string"}', b: '"int"' });
  });

  it("are strings in the parsed and the resolved settings, as the released types promise", () => {
    const schemas = { a: { schema: MONEY, format: "protobuf" }, b: json({}) };
    const { shape } = SettingsSchema.shape.schemaRegistry;
    const parsed: Readonly<Record<string, string>> = shape.schemas.parse(schemas);
    const resolved: Readonly<Record<string, string>> = load(schemas).settings.schemaRegistry.schemas;
    for (const value of [parsed, resolved].flatMap((all) => Object.values(all))) assert.equal(typeof value, "string");
    assert.deepEqual(load(parsed).settings.schemaRegistry.schemas, resolved);
  });

  it("carry their Protobuf descriptor for Apicurio only", () => {
    const text = proto(
      'package p; import "b";',
      "message Z { optional int32 o = 1; oneof k { shop.Money m = 2; } map<string, E> by_id = 3; }",
      "message A {} enum E { NONE = 0; }",
    );
    const { schemas } = load({ a: using(text, "b"), b: MONEY }).settings.schemaRegistry;
    const registered = (kind: "apicurio" | "confluent") =>
      (JSON.parse(formatSchemasFile(schemas, kind)) as { a: SchemaDeclaration }).a.schema;
    assert.equal(registered("confluent"), text);
    const type = loadProtobuf()
      .Root.fromJSON(loadWellKnownFile("google/protobuf/descriptor.proto") ?? {})
      .lookupType("FileDescriptorProto");
    const bytes = Buffer.from(findProtobufDescriptor(registered("apicurio")) ?? "", "base64");
    const field = (name: string, number: number, kind: string, more: object = {}) => ({
      name,
      number,
      label: "LABEL_OPTIONAL",
      type: `TYPE_${kind}`,
      ...more,
    });
    assert.deepEqual(type.toObject(type.decode(bytes), { enums: String }), {
      syntax: "proto3",
      package: "p",
      dependency: ["b"],
      messageType: [
        {
          name: "Z",
          field: [
            field("o", 1, "INT32", { oneofIndex: 1, proto3Optional: true }),
            field("m", 2, "MESSAGE", { oneofIndex: 0, typeName: ".shop.Money" }),
            field("by_id", 3, "MESSAGE", { label: "LABEL_REPEATED", typeName: ".p.Z.ByIdEntry" }),
          ],
          nestedType: [
            {
              name: "ByIdEntry",
              field: [field("key", 1, "STRING"), field("value", 2, "ENUM", { typeName: ".p.E" })],
              options: { mapEntry: true },
            },
          ],
          oneofDecl: [{ name: "k" }, { name: "_o" }],
        },
        { name: "A" },
      ],
      enumType: [{ name: "E", value: [{ name: "NONE", number: 0 }] }],
    });
  });
});
