/** Whether records still find their schemas: what the ids of a backup mean in a registry now. */
import type { SchemaEntry, SchemaVersion } from "../metadata/format.ts";

/** An id that means another schema, or none. */
export interface Changed {
  readonly id: number;
  /** Such as `orders-value version 2`. */
  readonly was: string;
  /** The same of the schema that has the id now; undefined where none has it. */
  readonly is: string | undefined;
}

interface Meaning {
  readonly text: string;
  readonly name: string;
}

export function changedIds(backup: readonly SchemaEntry[], now: readonly SchemaEntry[]): Changed[] {
  const [then, today] = [meanings(backup), meanings(now)];
  return [...then]
    .filter(([id, { text }]) => today.get(id)?.text !== text)
    .map(([id, { name }]) => ({ id, was: name, is: today.get(id)?.name }))
    .sort((a, b) => a.id - b.id);
}

export const changedText = ({ id, was, is }: Changed): string =>
  `id ${id} was ${was}, and ${is === undefined ? "is unknown now" : `is ${is} now`}`;

function meanings(entries: readonly SchemaEntry[]): Map<number, Meaning> {
  const all = entries.flatMap(({ subject, versions }) =>
    versions.map((one) => {
      const name = `${subject} version ${one.version}`;
      return [one.id, { text: textOf(one), name }] as const;
    }),
  );
  // Of several subjects with the same schema the first one gives the name.
  return new Map(all.reverse());
}

/** Registries write the same schema with other blanks. */
function textOf({ type, schema, references = [] }: SchemaVersion): string {
  const named = references.map(({ name, subject, version }) => [name, subject, version]);
  const text = plain(schema);
  return JSON.stringify([type, type === "AVRO" ? meaning(text as Avro) : text, named]);
}

type Avro = string | readonly Avro[] | AvroType;
interface AvroType {
  readonly type: Avro;
  readonly name?: string;
  readonly namespace?: string;
  readonly fields?: readonly { readonly name: string; readonly type: Avro }[];
  readonly symbols?: readonly string[];
  readonly size?: number;
  readonly items?: Avro;
  readonly values?: Avro;
}

const PRIMITIVE = /^(?:null|boolean|int|long|float|double|bytes|string)$/;
const fullName = (name: string, space: string): string =>
  space === "" || name.includes(".") || PRIMITIVE.test(name) ? name : `${space}.${name}`;

/** What readers of records go by, as Avro's canonical form has it: Confluent's registry writes the keys of a schema in another order. */
function meaning(schema: Avro, space = ""): unknown {
  if (typeof schema === "string") return fullName(schema, space);
  if (!("type" in schema)) return schema.map((one) => meaning(one, space));
  const { type, name, namespace = space, fields, symbols, size, items, values } = schema;
  const part = items ?? values;
  if (part !== undefined) return [type, meaning(part, space)];
  if (name === undefined) return meaning(type, space);
  const own = name.includes(".") ? name.slice(0, name.lastIndexOf(".")) : namespace;
  return [type, fullName(name, own), fields?.map((one) => [one.name, meaning(one.type, own)]), symbols, size];
}

function plain(schema: string): unknown {
  try {
    return JSON.parse(schema);
  } catch {
    return schema.trim();
  }
}
