/**
 * Inputs and outputs of resources to protobuf and back, each value once. The library lays every value out anew for each level that
 * it lies in, which is a quarter of a rendering.
 *
 * protobuf keeps a message as an array, a field a place; an object is a list of entries, sorted by key.
 */
export type Message = readonly unknown[];

/** @throws Error as the library's own, where a value has no place in a message */
function messageOf(value: unknown): Message {
  if (value === null) return [0];
  if (typeof value === "number") return [null, value];
  if (typeof value === "string") return [null, null, value];
  if (typeof value === "boolean") return [null, null, null, value];
  if (typeof value !== "object") throw new Error(`Unexpected struct type: ${typeof value}.`);
  if (Array.isArray(value)) return [null, null, null, null, null, [value.map(messageOf)]];
  return [null, null, null, null, structOf(value)];
}

function valueOf([, number, text, flag, struct, list]: Message): unknown {
  if (struct) return objectOf(struct as Message);
  if (list) return (((list as Message)[0] ?? []) as Message[]).map(valueOf);
  return text ?? number ?? flag ?? null;
}

/** The message `google.protobuf.Struct` of an object. */
export function structOf(object: object): Message {
  const fields = object as Readonly<Record<string, unknown>>;
  const keys = Object.keys(fields).sort();
  return [keys.map((key) => [key, messageOf(fields[key])])];
}

/** The object of a message `google.protobuf.Struct`. */
export function objectOf([entries]: Message): Record<string, unknown> {
  const object: Record<string, unknown> = {};
  for (const [key, value] of (entries ?? []) as [string, Message][]) object[key] = valueOf(value);
  return object;
}
