/**
 * Checks whether records can still find their schemas, by comparing what each id in a backup refers to in the registry
 * now.
 */
import { isDeepStrictEqual } from "node:util";
import type { SchemaVersion, SubjectBackupEntry } from "../metadata/format.ts";
import { isBinaryProtobufSchema, listProtobufDeclarations } from "./protobufText.ts";

/** A schema id that now refers to a different schema, or to none. */
export interface ChangedSchemaId {
  readonly id: number;
  /** The schema that had the id, such as `orders-value version 2`. */
  readonly was: string;
  /** The schema that has the id now, in the same form, or undefined if no schema has it. */
  readonly is: string | undefined;
}

interface SchemaIdentity {
  readonly schema: SchemaVersion;
  readonly name: string;
}

export function findChangedSchemaIds(
  backup: readonly SubjectBackupEntry[],
  now: readonly SubjectBackupEntry[],
): ChangedSchemaId[] {
  const [backupSchemas, currentSchemas] = [schemasById(backup), schemasById(now)];
  return [...backupSchemas]
    .filter(([id, identity]) => !isSameSchema(identity, currentSchemas.get(id)))
    .map(([id, { name }]) => ({ id, was: name, is: currentSchemas.get(id)?.name }))
    .sort((a, b) => a.id - b.id);
}

export const formatChangedSchemaId = ({ id, was, is }: ChangedSchemaId): string =>
  `id ${id} was ${was}, and ${is === undefined ? "is unknown now" : `is ${is} now`}`;

function schemasById(entries: readonly SubjectBackupEntry[]): Map<number, SchemaIdentity> {
  const all = entries.flatMap(({ subject, versions }) =>
    versions.map((version) => {
      const name = `${subject} version ${version.version}`;
      return [version.id, { schema: version, name }] as const;
    }),
  );
  // If several subjects share a schema, the first subject provides the name.
  return new Map(all.reverse());
}

function isSameSchema(before: SchemaIdentity, now: SchemaIdentity | undefined): boolean {
  if (now === undefined || before.schema.type !== now.schema.type) return false;
  const [first, second] = [before.schema, now.schema];
  if (!isDeepStrictEqual(listReferences(first), listReferences(second))) return false;
  if (first.schema === second.schema) return true;
  // Confluent's registry converts a binary descriptor to text, and the two forms cannot be compared here.
  if (first.type === "PROTOBUF" && isBinaryProtobufSchema(first.schema) !== isBinaryProtobufSchema(second.schema))
    return before.name === now.name;
  return isDeepStrictEqual(comparableContent(first), comparableContent(second));
}

const listReferences = ({ references = [] }: SchemaVersion): string[] =>
  references.map(({ name, subject, version }) => JSON.stringify([name, subject, version])).sort();

/** Returns a schema in a normalized form, because each registry formats the same schema differently. */
function comparableContent({ type, schema }: SchemaVersion): unknown {
  if (type === "PROTOBUF") return isBinaryProtobufSchema(schema) ? schema : listProtobufDeclarations(schema);
  const content = parseOrTrim(schema);
  return type === "AVRO" ? canonicalAvro(content as Avro) : content;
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
const fullName = (name: string, enclosingNamespace: string): string =>
  enclosingNamespace === "" || name.includes(".") || PRIMITIVE.test(name) ? name : `${enclosingNamespace}.${name}`;

/**
 * Reduces a schema to the parts that readers depend on, like Avro's canonical form. This is needed because Confluent's
 * registry reorders a schema's keys.
 */
function canonicalAvro(schema: Avro, enclosingNamespace = ""): unknown {
  if (typeof schema === "string") return fullName(schema, enclosingNamespace);
  if (!("type" in schema)) return schema.map((branch) => canonicalAvro(branch, enclosingNamespace));
  const { type, name, namespace = enclosingNamespace, fields, symbols, size, items, values } = schema;
  const elementType = items ?? values;
  if (elementType !== undefined) return [type, canonicalAvro(elementType, enclosingNamespace)];
  if (name === undefined) return canonicalAvro(type, enclosingNamespace);
  const ownNamespace = name.includes(".") ? name.slice(0, name.lastIndexOf(".")) : namespace;
  return [
    type,
    fullName(name, ownNamespace),
    fields?.map((field) => [field.name, canonicalAvro(field.type, ownNamespace)]),
    symbols,
    size,
  ];
}

function parseOrTrim(schema: string): unknown {
  try {
    return JSON.parse(schema);
  } catch {
    return schema.trim();
  }
}
