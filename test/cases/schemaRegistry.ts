/** Schemas that a stack declares. */
import type { SettingsInput } from "../../components/schema.ts";
import type { CasesByRule, ComponentCases } from "../support/settings/ruleCases.ts";

const schemas = (declared: Record<string, string>): SettingsInput => ({
  topics: { items: { "user.events": {} } },
  schemaRegistry: { enabled: true, schemas: declared },
});
const SUBJECT = "user.events-value";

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
