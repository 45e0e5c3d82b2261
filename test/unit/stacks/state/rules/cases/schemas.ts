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
const NEXT: Field = { name: "next", type: ["null", "Order"], default: null };
const events = (...names: string[]): Field => ({ name: "event", type: names.map((name) => record(name, [])) });
const decimal = (precision: number, scale: number): Field => ({
  name: "amount",
  type: { type: "bytes", logicalType: "decimal", precision, scale },
});
const time = (logicalType: string): Field => ({
  name: "at",
  type: ["null", { type: "long", logicalType }],
  default: null,
});
const withLevel = (fields: readonly Field[], compatibility: Registry["compatibility"]): SettingsInput =>
  order([], { schemas: { "orders-value": { schema: record("Order", fields), compatibility } } });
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
      what: "a new field without a default in a recursive record",
      from: order([NEXT]),
      bad: order([NEXT, amount("long")]),
      good: order([NEXT, { ...amount("long"), default: 0 }]),
      at: AT,
      says: "field amount is new and has no default",
    },
    {
      what: "the removal of an event from a union, without advising an alias",
      from: order([events("Opened", "Closed")]),
      bad: order([events("Opened")]),
      good: order([events("Closed", "Moved", "Opened")]),
      at: AT,
      says: "keep Closed in the union",
    },
    {
      what: "a change that only the subject's own level forbids",
      from: order([ID, amount("long")]),
      bad: withLevel([ID], "FULL"),
      good: order([ID]),
      at: AT,
      says: "not FULL compatible",
    },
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
  "schema-meaning-changed": [
    {
      what: "another scale of a decimal",
      from: order([decimal(9, 2)]),
      bad: order([decimal(9, 3)]),
      good: order([decimal(12, 2)]),
      at: AT,
      says: "field amount changes from a decimal with precision 9 and scale 2 to a decimal with precision 9 and scale 3",
    },
    {
      what: "another time unit in an optional field",
      from: order([time("timestamp-millis")]),
      bad: order([time("timestamp-micros")]),
      good: order([time("timestamp-millis"), { ...time("timestamp-micros"), name: "micros" }]),
      at: AT,
      says: "from timestamp-millis to timestamp-micros",
    },
  ],
  "schema-level-removed": [
    {
      what: "the removal of a subject's level, which the registry would keep",
      from: withLevel([ID], "NONE"),
      bad: order([ID]),
      good: withLevel([ID], "BACKWARD"),
      at: `${AT}.compatibility`,
      says: "write compatibility: BACKWARD",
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
