/** Rejected changes to schemas, each with the nearest change that passes. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import type { ChangeCases } from "./case.ts";

interface Field {
  readonly name: string;
  readonly type: unknown;
  readonly default?: unknown;
}
type Registry = NonNullable<SettingsInput["schemaRegistry"]>;

const record = (name: string, fields: readonly Field[]) => ({ type: "record", name, fields });
const order = (fields: readonly Field[], more: Registry = {}): SettingsInput => ({
  schemaRegistry: {
    enabled: true,
    schemas: { "orders-value": JSON.stringify(record("Order", fields)) },
    ...more,
  },
});
const ID: Field = { name: "id", type: "string" };
const amount = (type: string): Field => ({ name: "amount", type });
const within = (...fields: Field[]): Field => ({ name: "price", type: record("Price", fields) });
const state = (...symbols: string[]): Field => ({ name: "state", type: { type: "enum", name: "State", symbols } });
/** Declares an order whose price is in one of two subjects with different versions of the same type. */
const pricedBy = (subject: string, old = [ID]): SettingsInput =>
  order([], {
    schemas: {
      "orders-value": {
        schema: record("Order", [{ name: "price", type: "Price" }]),
        references: [{ name: "Price", subject }],
      },
      old: record("Price", old),
      required: record("Price", [ID, amount("long")]),
      optional: record("Price", [ID, { ...amount("long"), default: 0 }]),
    },
  });
const AT = "schemaRegistry.schemas.orders-value";

export const SCHEMAS: ChangeCases = {
  "schema-format-changed": [
    {
      what: "a subject that changes from Avro to Protobuf",
      from: order([ID]),
      bad: order([], { schemas: { "orders-value": 'syntax = "proto3"; message Order {}' } }),
      good: order([], { schemas: { "orders.v2-value": 'syntax = "proto3"; message Order {}' } }),
      at: AT,
      says: "Protobuf, but the deployed version is Avro",
    },
  ],
  "schema-incompatible": [
    {
      what: "a reference to a type that cannot read the previous type",
      from: pricedBy("old"),
      bad: pricedBy("required"),
      good: pricedBy("optional"),
      at: AT,
      says: "field price.amount is new and has no default",
    },
    {
      what: "an unchanged schema whose reference can no longer read the previous type",
      from: pricedBy("old"),
      bad: pricedBy("old", [ID, amount("long")]),
      good: pricedBy("old", [ID, { ...amount("long"), default: 0 }]),
      at: AT,
      says: "field price.amount is new and has no default",
    },
    {
      what: "a new field without a default, and gives the field's name",
      rows: "R-SR-03",
      from: order([ID]),
      bad: order([ID, amount("long")]),
      good: order([ID, { ...amount("long"), default: 0 }]),
      at: AT,
      says: "field amount is new and has no default",
    },
    {
      what: "another type for a nested field",
      from: order([ID, within(amount("string"))]),
      bad: order([ID, within(amount("int"))]),
      good: order([ID]),
      at: AT,
      says: "field price.amount is incompatible",
    },
    {
      what: "the removal of a field without a default under FORWARD compatibility",
      from: order([ID, amount("long")], { compatibility: "FORWARD" }),
      bad: order([ID], { compatibility: "FORWARD" }),
      good: order([ID], { compatibility: "BACKWARD" }),
      at: AT,
      says: "field amount was removed and had no default",
    },
    {
      what: "the removal of an enum symbol, and gives the symbol's name",
      from: order([state("OPEN", "PAID")]),
      bad: order([state("OPEN")]),
      good: order([{ name: "state", type: { type: "enum", name: "State", symbols: ["OPEN"], default: "OPEN" } }]),
      at: AT,
      says: 'keep PAID, or give the enum a default: "default": "OPEN"',
    },
    {
      what: "a new enum symbol that consumers of the previous version cannot read",
      from: order([state("OPEN")], { compatibility: "FULL" }),
      bad: order([state("OPEN", "PAID")], { compatibility: "FULL" }),
      good: order([state("OPEN", "PAID")], { compatibility: "BACKWARD" }),
      at: AT,
      says: "field state has the new symbol PAID",
    },
    {
      what: "a record that moves to another namespace without an alias",
      from: order([within(ID)]),
      bad: order([{ name: "price", type: { ...record("Price", [ID]), namespace: "acme" } }]),
      good: order([{ name: "price", type: { ...record("Price", [ID]), namespace: "acme", aliases: [".Price"] } }]),
      at: AT,
      says: 'add "aliases": [".Price"] next to its name',
    },
  ],
  "schema-registry-exchanged": [
    {
      what: "a switch to another registry, which would give the schemas other ids",
      from: order([ID]),
      bad: order([ID], { distribution: "confluent" }),
      good: { schemaRegistry: { enabled: false, distribution: "confluent" } },
      at: "schemaRegistry.distribution",
      says: "copy the schemas with their ids",
    },
  ],
};
