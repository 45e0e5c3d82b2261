/** Avro schemas on which parsers disagree. A pod test checks that Apicurio Registry gives the same verdicts. */

const record = (fields: readonly object[], more: object = {}) => ({ type: "record", name: "Parcel", fields, ...more });
const field = (type: unknown, more: object = {}) => record([{ name: "a", type, ...more }]);
const SIZE = { type: "enum", name: "Size", symbols: ["S"] };
const pair = (first: unknown, second: unknown, more: object = {}) =>
  record(
    [
      { name: "a", type: first },
      { name: "b", type: second },
    ],
    more,
  );
const asText = (schemas: Record<string, object | string>) =>
  Object.entries(schemas).map(
    ([what, schema]) => [what, typeof schema === "string" ? schema : JSON.stringify(schema)] as const,
  );
const withLong = (digits: string) => JSON.stringify(field("long", { default: 0 })).replace(":0", `:${digits}`);

export const VALID_AVRO = asText({
  "a default for the second branch of a union": field(["string", "null"], { default: null }),
  "the largest long as a default": withLong("9223372036854775807"),
  "NaN as a default": field("double", { default: "NaN" }),
  "a default for a record that relies on the defaults of its fields": field(
    { ...field("int", { default: 1 }), name: "Inner" },
    { default: {} },
  ),
  "a name with an umlaut": record([{ name: "größe", type: "int" }]),
  "a type that is used before its definition": pair("Size", SIZE),
  "a type that is defined twice in the same way": pair(SIZE, { ...SIZE, doc: "Again" }),
  "a type without a namespace inside a namespace": pair({ ...SIZE, namespace: "" }, "Size", { namespace: "post" }),
  "an order in capitals": field("int", { order: "ASCENDING" }),
  "an enum without symbols": field({ ...SIZE, symbols: [] }),
});

export const INVALID_AVRO = asText({
  "an enum without a name": field({ type: "enum", symbols: ["S"] }),
  "a record without a name": field({ type: "record", fields: [] }),
  "a fixed type without a size": field({ type: "fixed", name: "Hash" }),
  "null as the default of a string": field("string", { default: null }),
  "a default beyond the largest long": withLong("9223372036854775808"),
  "a dash in a field's name": record([{ name: "a-b", type: "int" }]),
  "a dash in a namespace": record([], { namespace: "my-post" }),
  "a dash in an alias": record([], { aliases: ["a-b"] }),
  "a dash in a symbol": field({ ...SIZE, symbols: ["X-L"] }),
  "an enum default that is no symbol": field({ ...SIZE, default: "M" }),
  "two different types of one name": pair(SIZE, { ...SIZE, symbols: ["M"] }),
  "two fields of one name": record([
    { name: "a", type: "int" },
    { name: "a", type: "int" },
  ]),
  "a union with two branches of one type": field(["int", { type: "int", logicalType: "date" }]),
  "a union in a union": field(["null", ["int"]]),
  "a defined type inside an object": pair(SIZE, { type: "Size" }),
  "a record with the name of a primitive type": record([], { name: "string" }),
});
