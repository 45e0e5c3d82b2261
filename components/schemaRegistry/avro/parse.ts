/**
 * Parses an Avro schema by the rules of `Schema.Parser` in Avro 1.12 for Java, which the registries use. The libraries
 * for JavaScript follow older rules, under which many valid defaults and names are mistakes and nameless types are not.
 */

import { isDeepStrictEqual } from "node:util";
import { parseExactJson, stringifyExactJson } from "../../../kafka/values/exactJson.ts";
import { isJsonObject, type JsonObject } from "../../shared/settings/path.ts";
import { InvalidSchemaError, type SchemaProblem } from "../schemas/declaration.ts";
import { DRAFT_7_ADDRESS, parseJsonText } from "../schemas/jsonSchema.ts";
import { isValidFieldDefault } from "./defaults.ts";
import {
  AVRO_PRIMITIVES,
  type AvroField,
  type AvroSchema,
  type AvroType,
  avroTypeName,
  type LogicalType,
  type NamedAvroType,
} from "./types.ts";

interface Scope {
  readonly inherited: AvroSchema["definitions"];
  /** A type may be used before its definition, which then fills in the object that is stored here. */
  readonly types: Map<string, NamedAvroType>;
  /** The JSON of each type that has been defined. */
  readonly sources: Map<string, JsonObject>;
  /** The checks that need every type to be defined. */
  readonly finalChecks: (() => void)[];
}

const NAME = /^[\p{L}_][\p{L}\p{Nd}_]*$/u;
const NAME_REMEDY = "use only letters, digits and underscores, and do not start with a digit";

function fail(why: string, remedy?: string): never {
  throw new InvalidSchemaError({ why, ...(remedy !== undefined && { remedy }) });
}
const show = (value: unknown): string => (value === undefined ? "nothing" : stringifyExactJson(value).slice(0, 80));
const findPrimitive = (name: unknown) => AVRO_PRIMITIVES.find((primitive) => primitive === name);
const namespaceOf = (fullName: string): string => fullName.slice(0, Math.max(0, fullName.lastIndexOf(".")));
const qualify = (name: string, namespace: string): string =>
  name.includes(".") || namespace === "" ? name.replace(/^\./, "") : `${namespace}.${name}`;

/**
 * @param references the schemas whose types the schema may use
 * @throws InvalidSchemaError
 */
export function parseAvroSchema(text: string, references: ReadonlyMap<string, AvroSchema> = new Map()): AvroSchema {
  const inherited = [...new Set([...references.values()].flatMap(({ definitions }) => definitions))];
  const scope: Scope = { inherited, types: new Map(), sources: new Map(), finalChecks: [] };
  const type = parseType(parseJsonText(text, parseExactJson), "", scope);
  const undefinedName = [...scope.types.keys()].find((name) => !scope.sources.has(name));
  if (undefinedName !== undefined) throw new InvalidSchemaError(describeUndefinedType(undefinedName));
  for (const check of scope.finalChecks) check();
  return { type, definitions: [scope.types, ...inherited] };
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

function describeUndefinedType(name: string): SchemaProblem {
  const shortName = name.slice(name.lastIndexOf(".") + 1);
  // A name without a capital letter is more likely a misspelt primitive type.
  if (shortName === shortName.toLowerCase() && name === shortName)
    return { why: `undefined type name: ${name}`, remedy: `use a defined type, or ${AVRO_PRIMITIVES.join(", ")}` };
  return {
    why: `the type ${name} is not defined in the schema or in its references`,
    remedy: `define the type where it is first used: "type": { "type": "record", "name": "${name}", "fields": […] }`,
    unresolved: name,
  };
}

function parseType(json: unknown, namespace: string, scope: Scope): AvroType {
  if (typeof json === "string") return findType(json, namespace, scope);
  if (Array.isArray(json)) return parseUnion(json, namespace, scope);
  if (!isJsonObject(json))
    return fail(`found ${show(json)} in place of a type`, 'write a type, such as "null" in quotes');
  const { type } = json;
  const primitive = findPrimitive(type);
  if (primitive !== undefined) return { kind: primitive, logical: readLogicalType(json) };
  if (type === "array" || type === "map") {
    const key = type === "array" ? "items" : "values";
    return { kind: type, element: parseType(json[key] ?? fail(`the ${type} has no "${key}"`), namespace, scope) };
  }
  if (type === "record" || type === "error" || type === "enum" || type === "fixed")
    return defineType(type, json, namespace, scope);
  if (type === "object" || type === "number" || type === "integer")
    return fail(`unknown type: "${type}"`, `if this is a JSON Schema, add "$schema": "${DRAFT_7_ADDRESS}" to it`);
  return fail(
    `unknown type: ${show(type)}`,
    type === undefined ? 'add "type"' : 'write a defined type or a union without a surrounding { "type": … }',
  );
}

function findType(name: string, namespace: string, { types, inherited }: Scope): AvroType {
  const primitive = findPrimitive(name);
  if (primitive !== undefined) return { kind: primitive, logical: undefined };
  const find = (fullName: string) =>
    types.get(fullName) ?? inherited.find((other) => other.has(fullName))?.get(fullName);
  const fullName = qualify(name, namespace);
  const known = find(fullName) ?? find(name);
  if (known) return known;
  const pending = { name: fullName } as NamedAvroType;
  types.set(fullName, pending);
  return pending;
}

function parseUnion(json: readonly unknown[], namespace: string, scope: Scope): AvroType {
  const branches = json.map((branch) => parseType(branch, namespace, scope));
  const names = branches.map(avroTypeName);
  if (json.some(Array.isArray)) fail("a union contains another union", "list all their types in one union");
  assertUnique(names, "a union has two branches of the type");
  return { kind: "union", branches };
}

function defineType(kind: NamedAvroType["kind"] | "error", json: JsonObject, outer: string, scope: Scope): AvroType {
  if (typeof json["name"] !== "string")
    return fail(`a type of the kind ${kind} has no name`, `add "name" to the ${kind}`);
  const name = toFullName(json["name"], typeof json["namespace"] === "string" ? json["namespace"] : outer);
  const type = scope.types.get(name) ?? ({ name } as NamedAvroType);
  const earlier = scope.sources.get(name);
  if (earlier && isDeepStrictEqual(withoutDescriptions(earlier), withoutDescriptions(json))) return type;
  if (scope.sources.has(name) || findPrimitive(name) || scope.inherited.some((other) => other.has(name)))
    fail(`the type ${name} is defined twice`, `rename one of the types, or write only "${name}" for the second`);
  scope.types.set(name, type);
  scope.sources.set(name, json);
  const namespace = namespaceOf(name);
  const aliases = readTexts("aliases" in json ? json["aliases"] : [], `the aliases of ${name}`).map((alias) =>
    toFullName(alias, namespace),
  );
  if (kind === "enum") return Object.assign(type, { kind, aliases }, parseSymbols(json, name));
  if (kind === "fixed") {
    const { size } = json;
    if (!Number.isInteger(size) || Number(size) < 0)
      fail(`the size of ${name} is ${show(size)}`, "write its number of bytes");
    return Object.assign(type, { kind, aliases, size, logical: readLogicalType(json) });
  }
  const list: unknown = json["fields"];
  if (!Array.isArray(list)) return fail(`the record ${name} has no list of fields`, 'add "fields": […]');
  const fields = list.map((field) => parseField(field, name, scope));
  assertUnique(
    fields.map((field) => field.name),
    `${name} has two fields named`,
  );
  return Object.assign(type, { kind: "record", aliases, fields });
}

/** Returns the parts of a definition that must be equal if a schema repeats it. */
const withoutDescriptions = ({ name: _name, namespace: _namespace, ...others }: JsonObject): unknown =>
  JSON.parse(JSON.stringify(others), (key, value: unknown) => (key === "doc" ? undefined : value));

function parseSymbols({ symbols: list, default: fallback }: JsonObject, name: string) {
  const symbols = readTexts(list, `the symbols of ${name}`);
  for (const symbol of symbols) if (!NAME.test(symbol)) fail(`${show(symbol)} is not a valid symbol`, NAME_REMEDY);
  assertUnique(symbols, `${name} has two symbols named`);
  const hasDefault = typeof fallback === "string";
  if (hasDefault && !symbols.includes(fallback)) fail(`the default of ${name}, ${fallback}, is not one of its symbols`);
  return { symbols, hasDefault };
}

function parseField(json: unknown, record: string, scope: Scope): AvroField {
  const { name, type: typeJson, aliases = [], order = "ascending", default: value } = isJsonObject(json) ? json : {};
  if (typeof name !== "string" || !NAME.test(name))
    return fail(`${record} has a field named ${show(name)}`, NAME_REMEDY);
  const field = `the field ${name} of ${record}`;
  if (typeJson === undefined) fail(`${field} has no type`, 'add "type"');
  if (typeof order !== "string" || !/^(?:ascending|descending|ignore)$/i.test(order))
    fail(`${field} has the order ${show(order)}`, "write ascending, descending or ignore");
  const type = parseType(typeJson, namespaceOf(record), scope);
  scope.finalChecks.push(() => {
    if (value === undefined || isValidFieldDefault(type, value)) return;
    const allowNull = value === null ? ', or add "null" to its type, as in ["null", "string"]' : "";
    fail(`${field} has the default ${show(value)}, which is not a value of its type`, `change the default${allowNull}`);
  });
  return { name, aliases: readTexts(aliases, `the aliases of ${field}`), type, default: value };
}

function toFullName(name: string, namespace: string): string {
  const fullName = qualify(name, namespace);
  return fullName.split(".").every((part) => NAME.test(part))
    ? fullName
    : fail(`${show(fullName)} is not a valid name`, `between the dots, ${NAME_REMEDY}`);
}

const readTexts = (json: unknown, what: string): string[] =>
  Array.isArray(json) && json.every((item) => typeof item === "string")
    ? json
    : fail(`${what} are ${show(json)}`, "write them as a list of names");

function assertUnique(names: readonly string[], problem: string): void {
  const seen = new Set<string>();
  for (const name of names) {
    if (seen.has(name)) fail(`${problem} ${name}`, "remove one of them");
    seen.add(name);
  }
}

function readLogicalType({ logicalType: name, precision, scale = 0 }: JsonObject): LogicalType | undefined {
  if (typeof name !== "string") return undefined;
  return name === "decimal" ? { name, precision: Number(precision), scale: Number(scale) } : { name };
}
