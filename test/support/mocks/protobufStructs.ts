/**
 * Converts resource inputs and outputs to and from protobuf, visiting each value only once. The protobuf library
 * converts each value again for every level of nesting, which takes a fifth of a component test's time.
 *
 * The library stores a message as an array with one slot per field, and an object as a list of entries sorted by key.
 */
export type ProtobufMessageArray = readonly unknown[];

/**
 * Encodes a single value.
 * @throws Error with the library's own message if the value cannot be represented
 */
function encodeValue(value: unknown): ProtobufMessageArray {
  if (value === null) return [0];
  if (typeof value === "number") return [null, value];
  if (typeof value === "string") return [null, null, value];
  if (typeof value === "boolean") return [null, null, null, value];
  if (typeof value !== "object") throw new Error(`Unexpected struct type: ${typeof value}.`);
  if (Array.isArray(value)) return [null, null, null, null, null, [value.map(encodeValue)]];
  return [null, null, null, null, encodeProtobufStruct(value)];
}

function decodeValue([, number, text, flag, struct, list]: ProtobufMessageArray): unknown {
  if (struct) return decodeProtobufStruct(struct as ProtobufMessageArray);
  if (list) return (((list as ProtobufMessageArray)[0] ?? []) as ProtobufMessageArray[]).map(decodeValue);
  return text ?? number ?? flag ?? null;
}

/** Encodes an object as a `google.protobuf.Struct` message. */
export function encodeProtobufStruct(object: object): ProtobufMessageArray {
  const fields = object as Readonly<Record<string, unknown>>;
  const keys = Object.keys(fields).sort();
  return [keys.map((key) => [key, encodeValue(fields[key])])];
}

/** Decodes a `google.protobuf.Struct` message into an object. */
export function decodeProtobufStruct([entries]: ProtobufMessageArray): Record<string, unknown> {
  const object: Record<string, unknown> = {};
  for (const [key, value] of (entries ?? []) as [string, ProtobufMessageArray][]) object[key] = decodeValue(value);
  return object;
}
