/** Parses Protobuf schemas, and resolves their imports and types as `protoc` would. */

import { createRequire } from "node:module";
import type * as protobufjs from "protobufjs";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import { InvalidSchemaError, lineAt } from "./declaration.ts";
import { countReservedNumbers, findEnumMistake, findFieldMistake } from "./protobufChecks.ts";
import { escapeNames, nameOptionalOneofs, restoreNames } from "./protobufNames.ts";
import { blankComments, isTruncated, simplifyProtobuf } from "./protobufSource.ts";

const require = createRequire(import.meta.url);
/** Loads the library lazily, because most stacks have no Protobuf schema. */
export const loadProtobuf = (): typeof protobufjs => require("protobufjs") as typeof protobufjs;
/** Returns the definitions of a file in `google/protobuf`, if the library has them. */
export function loadWellKnownFile(path: string): protobufjs.INamespace | undefined {
  const [, name] = /^google\/protobuf\/(api|descriptor|source_context|type)\.proto$/.exec(path) ?? [];
  if (name !== undefined) return require(`protobufjs/google/protobuf/${name}.json`) as protobufjs.INamespace;
  return path.startsWith("google/protobuf/") ? (loadProtobuf().common.get(path) ?? undefined) : undefined;
}

export interface ProtobufSymbol {
  /** The full name with a leading dot. */
  readonly name: string;
  readonly isEnum: boolean;
  readonly isBuiltIn?: boolean;
}
type Symbols = ReadonlyMap<string, ProtobufSymbol>;

export interface ProtobufFile {
  /** `proto2` or `proto3`. */
  readonly syntax: string;
  readonly package: string | undefined;
  readonly imports: readonly { readonly path: string; readonly isPublic: boolean }[];
  /** The top-level definitions, in the order of the text. */
  readonly definitions: readonly protobufjs.ReflectionObject[];
  /** The type of each field that is not a scalar. */
  readonly fieldTypes: ReadonlyMap<protobufjs.Field, ProtobufSymbol>;
  /** The types that a file can use if it imports this file. */
  readonly exported: Symbols;
  /** How many field numbers each message reserves, by the message's full name. */
  readonly reservedCounts: ReadonlyMap<string, number>;
}

/** The files outside `google/protobuf` that the registries and their clients include, with their types. */
const COMMON_TYPES: Readonly<Record<string, readonly string[]>> = {
  "confluent/meta.proto": ["Meta"],
  "confluent/type/decimal.proto": ["Decimal"],
  "google/type/calendar_period.proto": ["CalendarPeriod"],
  "google/type/color.proto": ["Color"],
  "google/type/date.proto": ["Date"],
  "google/type/datetime.proto": ["DateTime", "TimeZone"],
  "google/type/dayofweek.proto": ["DayOfWeek"],
  "google/type/decimal.proto": ["Decimal"],
  "google/type/expr.proto": ["Expr"],
  "google/type/fraction.proto": ["Fraction"],
  "google/type/interval.proto": ["Interval"],
  "google/type/latlng.proto": ["LatLng"],
  "google/type/money.proto": ["Money"],
  "google/type/month.proto": ["Month"],
  "google/type/phone_number.proto": ["PhoneNumber"],
  "google/type/postal_address.proto": ["PostalAddress"],
  "google/type/quaternion.proto": ["Quaternion"],
  "google/type/timeofday.proto": ["TimeOfDay"],
};
const COMMON_ENUMS = new Set(["CalendarPeriod", "DayOfWeek", "Month"]);

function* descendants(parent: protobufjs.ReflectionObject): Generator<protobufjs.ReflectionObject> {
  const { Namespace, Service, Type } = loadProtobuf();
  if (parent instanceof Type) yield* parent.fieldsArray;
  if (parent instanceof Service) yield* parent.methodsArray;
  for (const child of parent instanceof Namespace ? parent.nestedArray : []) {
    yield child;
    yield* descendants(child);
  }
}

function definedSymbols(root: protobufjs.ReflectionObject): ProtobufSymbol[] {
  const { Type, Enum } = loadProtobuf();
  return [...descendants(root)]
    .filter((item) => item instanceof Type || item instanceof Enum)
    .map((item) => ({ name: item.fullName, isEnum: item instanceof Enum }));
}

/** Returns the types of a file that needs no reference, or undefined for any other file. */
function builtInSymbols(path: string): ProtobufSymbol[] | undefined {
  const definitions = loadWellKnownFile(path);
  if (definitions) return definedSymbols(new (loadProtobuf().Root)().addJSON(definitions.nested ?? {}));
  if (!Object.hasOwn(COMMON_TYPES, path)) return undefined;
  const scope = path.split("/").slice(0, -1).join(".");
  return COMMON_TYPES[path]?.map((name) => ({ name: `.${scope}.${name}`, isEnum: COMMON_ENUMS.has(name) }));
}

/** Looks for a type from the innermost scope outwards. The library's own lookup also finds types that are out of scope. */
function findSymbol(symbols: Symbols, scope: string, type: string): ProtobufSymbol | undefined {
  if (type.startsWith(".")) return symbols.get(type);
  for (let outer = scope; ; outer = outer.slice(0, outer.lastIndexOf("."))) {
    const symbol = symbols.get(`${outer}.${type}`);
    if (symbol !== undefined || outer === "") return symbol;
  }
}

/** The library cannot parse a schema that may be valid, so only the registry can judge it. */
export class UncheckedSchemaError extends InvalidSchemaError {}

/** The library implements only a part of the grammar, so few of its errors prove a mistake. */
function provesMistake(why: string, code: string): boolean {
  if (/^illegal token '(?:\w+|\})', ';' expected/.test(why)) return true;
  // The library can add an extension to the wrong message, and gives the field of a group another name than protoc.
  return /^duplicate |is reserved in /.test(why) && !/\b(?:extend|group)\s+[\w.]+\s*[={[]/.test(code);
}

function parseCode(code: string): protobufjs.IParserResult & Pick<ProtobufFile, "definitions"> {
  const { Namespace, Type, parse } = loadProtobuf();
  if (isTruncated(code))
    throw new InvalidSchemaError({
      at: `line ${lineAt(code, code.trimEnd().length)}`,
      why: "the schema ends in the middle of a definition",
      remedy: "add the missing ; or }",
    });
  const { code: escaped, restore } = escapeNames(simplifyProtobuf(code));
  let result: protobufjs.IParserResult;
  try {
    result = parse(escaped, { keepCase: true });
  } catch (error) {
    const message = restore(getErrorMessage(error));
    const [, why = message, line] = /^(.*) \(line (\d+)\)$/s.exec(message) ?? [];
    const problem = { at: line === undefined ? undefined : `line ${line}`, why };
    throw provesMistake(why, code) ? new InvalidSchemaError(problem) : new UncheckedSchemaError(problem);
  }
  const scope = result.package === undefined ? result.root : result.root.lookup(`.${result.package}`);
  const items = [...descendants(result.root)];
  const messages = items.filter((item) => item instanceof Type);
  for (const item of [...items, ...messages.flatMap(({ oneofsArray }) => oneofsArray)]) restoreNames(item, restore);
  for (const message of messages) nameOptionalOneofs(message);
  return {
    ...result,
    package: result.package === undefined ? undefined : restore(result.package),
    definitions: scope instanceof Namespace ? scope.nestedArray : [],
  };
}

/**
 * @param references the files that the schema may import, by path
 * @throws InvalidSchemaError
 */
export function parseProtobufSchema(text: string, references: ReadonlyMap<string, ProtobufFile>): ProtobufFile {
  const { Enum, Field, Method, Type, types } = loadProtobuf();
  const code = blankComments(text);
  // The library keeps no positions, so the text is searched for the name.
  const lineOf = (...words: readonly string[]): string | undefined => {
    const escaped = words.map((word) => word.replaceAll(/\W/g, "\\$&")).join("[\\s>]*");
    const offset = code.search(new RegExp(`(?<!\\w)${escaped}(?!\\w)`));
    return offset < 0 ? undefined : `line ${lineAt(text, offset)}`;
  };
  const [, keyword, strings = "proto2"] = /^\s*(syntax|edition)\s*=\s*((?:["']\w*["']\s*)+)/.exec(code) ?? [];
  const syntax = strings.replaceAll(/\W/g, "");
  if (!/^proto[23]$/.test(syntax))
    throw new InvalidSchemaError({
      at: lineOf(syntax),
      why: `it uses the ${keyword} ${syntax}, which neither registry supports`,
      remedy: 'write it with syntax = "proto3" or syntax = "proto2"',
    });
  const { root, package: packageName, imports: paths = [], weakImports = [], definitions } = parseCode(code);
  const publicPaths = new Set([...code.matchAll(/\bimport\s+public\s*["']([^"']*)/g)].map(([, path]) => path));
  const imports = [...paths, ...weakImports].map((path) => ({ path, isPublic: publicPaths.has(path) }));

  const own = definedSymbols(root);
  const visible = new Map(own.map((symbol) => [symbol.name, symbol]));
  const exported = new Map(visible);
  const imported = new Set<string>();
  for (const { path, isPublic } of imports) {
    if (imported.has(path))
      throw new InvalidSchemaError({
        at: lineOf(path),
        why: `"${path}" is imported twice`,
        remedy: "remove one import",
      });
    imported.add(path);
    const symbols =
      references.get(path)?.exported.values() ??
      builtInSymbols(path)?.map((symbol) => ({ ...symbol, isBuiltIn: true }));
    if (symbols === undefined)
      throw new InvalidSchemaError({
        at: lineOf(path),
        why: `the import "${path}" has no reference`,
        unresolved: path,
      });
    for (const symbol of symbols) {
      // The library's copies of the well-known files overlap.
      if (!symbol.isBuiltIn && (visible.get(symbol.name) ?? symbol) !== symbol)
        throw new InvalidSchemaError({
          at: lineOf(path),
          why: `${symbol.name.slice(1)} is defined twice, once in "${path}"`,
          remedy: "remove or rename one of the definitions",
        });
      visible.set(symbol.name, symbol);
      if (isPublic) exported.set(symbol.name, symbol);
    }
  }

  const resolveType = (user: protobufjs.Field | protobufjs.Method, type: string): ProtobufSymbol => {
    const symbol = findSymbol(visible, user.parent?.fullName ?? "", type);
    if (symbol !== undefined) return symbol;
    const [kind, start] = user instanceof Field ? ["field", type] : ["method", "rpc"];
    throw new InvalidSchemaError({
      at: lineOf(start, user.name),
      why: `the type ${type} of the ${kind} ${user.name} is not defined in the schema or in its imports`,
      remedy: "correct the type's name, or import the file that defines it",
    });
  };
  const fieldTypes = new Map<protobufjs.Field, ProtobufSymbol>();
  const reservedCounts = new Map<string, number>();
  const enumValues = new Set<string>();
  for (const item of descendants(root)) {
    if (item instanceof Enum) {
      const mistake = findEnumMistake(item, syntax, enumValues);
      if (mistake) throw new InvalidSchemaError({ at: lineOf("enum", item.name), ...mistake });
    } else if (item instanceof Field) {
      // The library copies an extension into the extended message, where its type may be out of scope.
      if (item.declaringField !== null) continue;
      const mistake = findFieldMistake(item, syntax);
      if (mistake) throw new InvalidSchemaError({ at: lineOf(item.type, item.name), ...mistake });
      if (!Object.hasOwn(types.basic, item.type)) fieldTypes.set(item, resolveType(item, item.type));
    } else if (item instanceof Method) {
      for (const type of [item.requestType, item.responseType]) resolveType(item, type);
    } else if (item instanceof Type) {
      reservedCounts.set(item.fullName.slice(1), countReservedNumbers(item));
    }
  }

  if (definitions.length === 0 && imports.length === 0)
    throw new InvalidSchemaError({ why: "the schema defines nothing", remedy: "define a message" });
  return { syntax, package: packageName, imports, definitions, fieldTypes, exported, reservedCounts };
}
