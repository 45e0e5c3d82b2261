import assert from "node:assert/strict";
import {
  loadProtobuf,
  loadWellKnownFile,
  parseProtobufSchema,
} from "../../../../components/schemaRegistry/schemas/protobuf.ts";
import { encodeProtobufDescriptor } from "../../../../components/schemaRegistry/schemas/protobufDescriptor.ts";
import { formatProblem, loadSettings } from "../../../../stacks/settings/load.ts";

const proto3 = (body: string): string => `syntax = "proto3";\n${body}`;
const parse = (text: string) => parseProtobufSchema(text, new Map());

function descriptorOf(text: string): string {
  const type = loadProtobuf()
    .Root.fromJSON(loadWellKnownFile("google/protobuf/descriptor.proto") ?? {})
    .lookupType("google.protobuf.FileDescriptorProto");
  return JSON.stringify(type.decode(Buffer.from(encodeProtobufDescriptor(parse(text)), "base64")));
}

describe("Protobuf schemas", () => {
  it("may allow aliases after the values, for that enum only", () => {
    const text = proto3("enum E { A = 0; B = 0; option allow_alias = true; }");
    assert.match(descriptorOf(text), /"name":"B","number":0.*"allowAlias":true/);
    assert.throws(() => parse(`${text} enum F { C = 0; D = 0; }`), /duplicate id 0/);
  });

  for (const name of [...Object.getOwnPropertyNames(Object.prototype), "_a"])
    it(`may use the name ${name} for every kind of definition`, () => {
      for (const body of [
        "enum E { NAME = 0; }",
        "enum NAME { A = 0; } message M { NAME a = 1; }",
        "message NAME { .NAME a = 1; map<string, NAME> b = 2; } service S { rpc NAME(.NAME) returns (.NAME); }",
        "message M { int32 NAME = 1; } message N { oneof NAME { int32 a = 1; } }",
        "package p.NAME.NAME; message M { p.NAME.NAME.M a = 1; }",
      ]) {
        const descriptorWith = (word: string): string => descriptorOf(proto3(body.replaceAll("NAME", word)));
        assert.equal(descriptorWith(name), descriptorWith("plain").replaceAll("plain", name));
      }
      assert.throws(() => parse(proto3(`enum E { ${name} = 0; ${name} = 1; }`)), new RegExp(`name '${name}'`));
    });

  it("give the oneof of an optional field a free name, as protoc does", () => {
    const text = proto3("message M { optional int32 b = 1; int32 _b = 2; optional int32 _c = 3; }");
    assert.match(descriptorOf(text), /"oneofDecl":\[\{"name":"X_b"\},\{"name":"X_c"\}\]/);
  });

  it("resolve the type of an extension where it is declared", () => {
    parse("message A { extensions 5 to 9; } message B { message C {} extend A { optional C c = 5; } }");
  });

  it("may import a well-known file both directly and through a public import", () => {
    const references = new Map([["b", parse(proto3('import public "google/protobuf/any.proto";'))]]);
    parseProtobufSchema(proto3('import "google/protobuf/any.proto"; import "b";'), references);
  });

  it("may split the syntax into several strings", () => {
    assert.equal(parse('syntax = "proto" "3"; message A {}').syntax, "proto3");
  });

  for (const schema of [
    "message A { optional group G = 1 { oneof k { int32 a = 1; } } }",
    "message A { optional group G = 1 [deprecated = true] {} }",
    proto3("message map {} message A { map m = 1; }"),
    proto3("package a . b; message A { int32 a = 0X1F; }"),
  ])
    it(`are left to the registry with a warning: ${schema.split("\n").at(-1)}`, () => {
      const { warnings } = loadSettings(
        { preset: "none", schemaRegistry: { enabled: true, schemas: { a: schema } } },
        { today: "2027-01-01" },
      );
      assert.match(
        warnings.map((warning) => formatProblem(warning)).join(),
        /schemas\.a[^]*at line \d[^]*registry checks/,
      );
    });
});
