/** Validates Avro schemas, and finds the fields that make a new version incompatible with the previous one. */

import { createRequire } from "node:module";
import type * as avsc from "avsc";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import type { CompatibilityLevel } from "./distributions.ts";
import { InvalidSchemaError } from "./schemas/declaration.ts";
import { DRAFT_7_ADDRESS } from "./schemas/jsonSchema.ts";

type AvroLibrary = Pick<typeof avsc, "Type">;
type RecordType = avsc.types.RecordType;
/** The library supports an enum's default, but its type declarations omit it. */
type EnumType = avsc.types.EnumType & { readonly default?: string };

let library: AvroLibrary | undefined;
/**
 * Loads the library lazily, because most commands never see a schema. It loads only the types module, because the file
 * and service support is not needed.
 */
const loadAvro = (): AvroLibrary => (library ??= createRequire(import.meta.url)("avsc/lib/types") as AvroLibrary);

export interface AvroSchema {
  readonly type: avsc.Type;
  /** The named types of the schema itself, and then of each schema that it refers to directly or indirectly. */
  readonly definitions: readonly ReadonlyMap<string, avsc.Type>[];
}

/**
 * @param references the schemas whose types the schema may use
 * @throws InvalidSchemaError
 */
export function parseAvroSchema(text: string, references: ReadonlyMap<string, AvroSchema> = new Map()): AvroSchema {
  const inherited = [...new Set([...references.values()].flatMap(({ definitions }) => definitions))];
  const own: Record<string, avsc.Type> = {};
  // The inherited types are looked up rather than copied, because many schemas can refer to one large schema.
  const registry = new Proxy(own, {
    get: (_, name: string) => own[name] ?? inherited.find((types) => types.has(name))?.get(name),
  });
  try {
    const type = loadAvro().Type.forSchema(JSON.parse(text) as avsc.Schema, { registry });
    const namedTypes = new Map(Object.entries(own).filter(([, { name }]) => name !== undefined));
    return { type, definitions: [namedTypes, ...inherited] };
  } catch (error) {
    const why = getErrorMessage(error);
    // A name without a dot or a capital letter is more likely a misspelt primitive type, such as `string`.
    const [, name] = /^undefined type name: (.*[.A-Z].*)$/.exec(why) ?? [];
    if (name !== undefined)
      throw new InvalidSchemaError({
        why: `the type ${name} is not defined in the schema or in its references`,
        remedy: `define the type where it is first used: "type": { "type": "record", "name": "${name}", "fields": […] }`,
        unresolved: name,
      });
    const isJsonSchema = /^unknown type: "(?:object|number|integer)"/.test(why);
    const remedy = `if this is a JSON Schema, add "$schema": "${DRAFT_7_ADDRESS}" to it`;
    throw new InvalidSchemaError(isJsonSchema ? { why, remedy } : { why });
  }
}

/** Returns why a text is not a valid schema, with a remedy if one is known. Returns undefined for a valid schema. */
export function findAvroSchemaProblem(text: string): { readonly why: string; readonly remedy?: string } | undefined {
  try {
    parseAvroSchema(text);
    return undefined;
  } catch (error) {
    if (error instanceof InvalidSchemaError) return error.problem;
    throw error;
  }
}

/** One incompatibility between two versions of a schema. */
export interface AvroIncompatibility {
  /** The dotted path of the field, or an empty string for the schema itself. */
  readonly field: string;
  /** The problem, phrased to follow the field's name, as in `is new and has no default`. */
  readonly why: string;
  /** How to make the new version compatible. It is undefined if the only fix is to undo the change. */
  readonly remedy?: string;
}

/** Which of the two versions reads what the other has written. */
interface Direction {
  /** True if the new version is the reader. */
  readonly back: boolean;
}

const isRecord = (type: avsc.Type): type is RecordType => type.typeName === "record";
const isEnum = (type: avsc.Type): type is EnumType => type.typeName === "enum";

function findIncompatibilities(
  writer: avsc.Type,
  reader: avsc.Type,
  direction: Direction,
  path: readonly string[] = [],
): AvroIncompatibility[] {
  try {
    reader.createResolver(writer);
    return [];
  } catch (error) {
    const field = path.join(".");
    const mismatch = nameMismatch(writer, reader, direction) ?? symbolMismatch(writer, reader, direction);
    if (mismatch) return [{ field, ...mismatch }];
    const inside =
      isRecord(writer) && isRecord(reader)
        ? fieldIncompatibilities(writer, reader, direction, path)
        : nestedIncompatibilities(writer, reader, direction, path);
    const why = getErrorMessage(error);
    return inside.length > 0 ? inside : [{ field, why: `is incompatible: ${why}` }];
  }
}

/** Detects a renamed type. A reader treats it as a different type unless it has the old name as an alias. */
function nameMismatch(
  writer: avsc.Type,
  reader: avsc.Type,
  { back }: Direction,
): Omit<AvroIncompatibility, "field"> | undefined {
  const [before, after] = back ? [writer, reader] : [reader, writer];
  const [oldName, newName] = [before.name, after.name];
  if (oldName === undefined || newName === undefined || oldName === newName || before.typeName !== after.typeName)
    return undefined;
  if (back && after.aliases?.includes(oldName)) return undefined;
  // An alias without a dot would be resolved in the new namespace.
  const alias = oldName.includes(".") || !newName.includes(".") ? oldName : `.${oldName}`;
  return {
    why: `is named ${newName}, but was named ${oldName}`,
    remedy: back
      ? `add "aliases": ["${alias}"] next to its name`
      : `rename it back to ${oldName}, which is the name that consumers know`,
  };
}

function symbolMismatch(
  writer: avsc.Type,
  reader: avsc.Type,
  { back }: Direction,
): Omit<AvroIncompatibility, "field"> | undefined {
  if (!isEnum(writer) || !isEnum(reader)) return undefined;
  const unknown = writer.symbols.filter((symbol) => !reader.symbols.includes(symbol));
  if (unknown.length === 0 || reader.default !== undefined) return undefined;
  const names = unknown.join(" and ");
  const [first = ""] = reader.symbols;
  return back
    ? {
        why: `no longer has the symbol ${names}, which existing records may contain`,
        remedy: `keep ${names}, or give the enum a default: "default": "${first}"`,
      }
    : {
        why: `has the new symbol ${names}, which consumers of the previous version cannot read because its enum has no default`,
        remedy: `first add "default": "${first}" to the enum in a separate version, and add ${names} once all consumers use that version`,
      };
}

/** Returns the types inside an unnamed type: the branches of a union, or the element type of an array or map. */
function nestedTypes(type: avsc.Type): readonly avsc.Type[] {
  const { types, itemsType, valuesType } = type as {
    readonly types?: readonly avsc.Type[];
    readonly itemsType?: avsc.Type;
    readonly valuesType?: avsc.Type;
  };
  return types ?? [itemsType, valuesType].filter((part) => part !== undefined);
}

function nestedIncompatibilities(
  writer: avsc.Type,
  reader: avsc.Type,
  direction: Direction,
  path: readonly string[],
): AvroIncompatibility[] {
  const others = nestedTypes(reader);
  return nestedTypes(writer).flatMap((part) => {
    const alike = others.filter(({ typeName }) => typeName === part.typeName);
    const [other] = alike;
    return other === undefined || alike.length > 1 ? [] : findIncompatibilities(part, other, direction, path);
  });
}

function fieldIncompatibilities(
  writer: RecordType,
  reader: RecordType,
  direction: Direction,
  path: readonly string[],
): AvroIncompatibility[] {
  return reader.fields.flatMap((field): AvroIncompatibility[] => {
    const fieldPath = [...path, field.name];
    const name = fieldPath.join(".");
    const written = writer.fields.find(({ name }) => name === field.name || field.aliases.includes(name));
    if (written) return findIncompatibilities(written.type, field.type, direction, fieldPath);
    if (field.defaultValue() !== undefined) return [];
    return direction.back
      ? [{ field: name, why: "is new and has no default", remedy: `give ${name} a default` }]
      : [{ field: name, why: "was removed and had no default", remedy: `keep ${name}` }];
  });
}

/** Returns the reasons why one schema cannot follow another at a compatibility level. Both schemas must be valid. */
export function findAvroIncompatibilities(
  before: string | AvroSchema,
  after: string | AvroSchema,
  level: CompatibilityLevel,
): AvroIncompatibility[] {
  const typeOf = (schema: string | AvroSchema) => (typeof schema === "string" ? parseAvroSchema(schema) : schema).type;
  const [old, next] = [typeOf(before), typeOf(after)];
  const [kind] = level.split("_");
  return [
    ...(kind === "BACKWARD" || kind === "FULL" ? findIncompatibilities(old, next, { back: true }) : []),
    ...(kind === "FORWARD" || kind === "FULL" ? findIncompatibilities(next, old, { back: false }) : []),
  ];
}
