/** The faster conversion that the mocks use must give the same results as the protobuf library. */
import "../../support/mocks/fastSdk.ts";
import assert from "node:assert/strict";
import structPb from "google-protobuf/google/protobuf/struct_pb.js";

const { Struct, Value } = structPb;
type Fields = Parameters<typeof Struct.fromJavaScript>[0];

const INPUTS: Fields = {
  text: "Grüße",
  empty: "",
  number: -1.5,
  zero: 0,
  yes: true,
  no: false,
  none: null,
  object: { b: { c: [] }, a: {} },
  list: ["one", 2, [null, { three: 3 }], []],
  "a key.with signs": "=",
};

/** Builds the value with the library, field by field. */
function slowly(value: unknown): structPb.Value {
  const made = new Value();
  if (value === null) made.setNullValue(structPb.NullValue.NULL_VALUE);
  if (typeof value === "string") made.setStringValue(value);
  if (typeof value === "number") made.setNumberValue(value);
  if (typeof value === "boolean") made.setBoolValue(value);
  if (Array.isArray(value)) made.setListValue(new structPb.ListValue().setValuesList(value.map(slowly)));
  else if (typeof value === "object" && value !== null) made.setStructValue(slowStruct(value));
  return made;
}
function slowStruct(fields: object): structPb.Struct {
  const made = new Struct();
  for (const [key, value] of Object.entries(fields)) made.getFieldsMap().set(key, slowly(value));
  return made;
}

describe("resource inputs under mocks", () => {
  it("are encoded to the same bytes as the library produces", () => {
    const made = Struct.fromJavaScript(INPUTS);
    assert.deepEqual(made.serializeBinary(), slowStruct(INPUTS).serializeBinary());
  });

  it("are read back as they were, from bytes and from fields that were set one by one", () => {
    const expected = Object.fromEntries(Object.entries(INPUTS).sort(([a], [b]) => (a < b ? -1 : 1)));
    for (const found of [
      Struct.fromJavaScript(INPUTS),
      Struct.deserializeBinary(Struct.fromJavaScript(INPUTS).serializeBinary()),
      slowStruct(INPUTS),
    ])
      assert.deepEqual(found.toJavaScript(), expected);
    assert.equal(Struct.fromJavaScript(INPUTS).getFieldsMap().get("text")?.getStringValue(), INPUTS["text"]);
    assert.deepEqual(new Struct().toJavaScript(), {});
  });

  it("are rejected if protobuf cannot represent them", () => {
    assert.throws(() => Struct.fromJavaScript({ wrong: undefined } as unknown as Fields), /Unexpected struct type/);
  });
});
