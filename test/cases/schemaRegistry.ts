/** Schemas that a stack declares. */
import type { SettingsInput } from "../../components/schema.ts";
import type { CasesByRule, ComponentCases } from "../support/settings/ruleCases.ts";

const schemas = (declared: Record<string, string | Record<string, unknown>>): SettingsInput => ({
  topics: { items: { "user.events": {} } },
  schemaRegistry: { enabled: true, schemas: declared },
});
const SUBJECT = "user.events-value";

const MESSAGE = "message A { int32 a = 1; }";
const PROTO3 = `syntax = "proto3"; ${MESSAGE}`;
const referringTo = (subject: string) => ({ schema: PROTO3, references: [{ name: "b.proto", subject }] });

const DRAFT_2020 = { $schema: "https://json-schema.org/draft/2020-12/schema" };
const TERM = { $ref: "#/definitions/term" };
const SUM = { properties: { sum: { type: "array", items: TERM } } };
const expression = (branches: readonly object[]) => ({
  $schema: "http://json-schema.org/draft-07/schema#",
  properties: { root: TERM },
  definitions: { term: { oneOf: branches }, minus: { properties: { minus: TERM } }, sum: SUM },
});

const RULES: CasesByRule = {
  "schema-unreadable": [
    {
      what: "a schema file that does not exist",
      rows: "R-SR-09",
      bad: schemas({ [SUBJECT]: "schemas/gone.avsc" }),
      good: schemas({ [SUBJECT]: '"string"' }),
      at: `schemaRegistry.schemas["${SUBJECT}"]`,
      says: "schemas/gone.avsc",
    },
    {
      what: "a schema that refers to a type from another subject",
      bad: schemas({ [SUBJECT]: '{"type":"record","name":"A","fields":[{"name":"a","type":"acme.B"}]}' }),
      good: schemas({
        [SUBJECT]:
          '{"type":"record","name":"A","fields":[{"name":"a","type":{"type":"record","name":"acme.B","fields":[]}}]}',
      }),
      at: `schemaRegistry.schemas["${SUBJECT}"]`,
      says: "define the type where it is first used",
    },
    {
      what: "a type that Avro does not know",
      rows: "R-SR-04",
      bad: schemas({ [SUBJECT]: '{"type":"record","name":"A","fields":[{"name":"a","type":"txt"}]}' }),
      good: schemas({ [SUBJECT]: '{"type":"record","name":"A","fields":[{"name":"a","type":"string"}]}' }),
      at: `schemaRegistry.schemas["${SUBJECT}"]`,
      says: "undefined type name: txt",
    },
  ],
  "schema-reference-invalid": [
    {
      what: "a reference to a subject that is not declared",
      bad: schemas({ a: referringTo("comon"), common: PROTO3 }),
      good: schemas({ a: referringTo("common"), common: PROTO3 }),
      at: "schemaRegistry.schemas.a.references[0]",
      says: 'set the reference\'s subject to "common"',
    },
  ],
  "schema-unchecked": [
    {
      what: "valid Protobuf that the parser does not support",
      bad: schemas({ a: `${PROTO3} message Hex { int32 a = 0X1F; }` }),
      good: schemas({ a: PROTO3 }),
      at: "schemaRegistry.schemas.a",
      says: "Only the registry checks",
    },
  ],
  "schema-unsupported": [
    {
      what: "a reserved range without an end",
      bad: schemas({ a: `${PROTO3} message Open { reserved 2 to max; }` }),
      good: schemas({ a: PROTO3 }),
      at: "schemaRegistry.schemas.a",
      says: "Open reserves",
    },
  ],
  "schema-cannot-evolve": [
    {
      what: "a JSON Schema draft that Apicurio cannot compare",
      bad: schemas({ a: { $schema: "https://json-schema.org/draft/2020-12/schema" } }),
      good: schemas({ a: { $schema: "http://json-schema.org/draft-07/schema#" } }),
      at: "schemaRegistry.schemas.a",
      says: "write it in draft 7",
    },
    {
      what: "alternatives that refer back to themselves through two definitions",
      bad: schemas({ a: expression([{ $ref: "#/definitions/minus" }, { $ref: "#/definitions/sum" }]) }),
      good: schemas({ a: expression([{ $ref: "#/definitions/minus" }, SUM]) }),
      at: "schemaRegistry.schemas.a",
      says: "/definitions/term/oneOf",
    },
    {
      what: "such a schema, unless its subject has the level NONE",
      bad: schemas({ a: { schema: DRAFT_2020, compatibility: "FULL" } }),
      good: schemas({ a: { schema: DRAFT_2020, compatibility: "NONE" } }),
      at: "schemaRegistry.schemas.a",
      says: "compatibility: NONE",
    },
  ],
  "schemas-too-large": [
    {
      what: "schemas that do not fit into a ConfigMap",
      bad: schemas({ a: '"int"', b: { type: "string", doc: "x".repeat(2 ** 20) } }),
      good: schemas({ a: '"int"', b: { type: "string", doc: "x".repeat(2 ** 19) } }),
      at: "schemaRegistry.schemas",
      says: "shorten b",
    },
  ],
  "schema-without-topic": [
    {
      what: "a subject that matches no topic",
      bad: schemas({ "user.event-value": '"string"' }),
      good: schemas({ [SUBJECT]: '"string"', "com.example.Order": '"string"' }),
      at: 'schemaRegistry.schemas["user.event-value"]',
      says: "did you mean user.events?",
    },
  ],
};

export const cases: ComponentCases = {
  needs: { schemaRegistry: { schemas: { "orders-value": { type: "string" } } } },
  rules: RULES,
};
