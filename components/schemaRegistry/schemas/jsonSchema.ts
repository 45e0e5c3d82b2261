/** Validates JSON Schemas against their draft, and resolves their `$ref` keywords without using the network. */

import { createRequire } from "node:module";
import { unescape } from "node:querystring";
import type { Ajv } from "ajv";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import { isJsonObject, type JsonObject } from "../../shared/settings/path.ts";
import { InvalidSchemaError, lineAt } from "./declaration.ts";
import { findRecursiveBranches } from "./jsonRecursion.ts";

export const DRAFT_7_ADDRESS = "http://json-schema.org/draft-07/schema#";

/** The module that validates each draft. Draft 7 only added keywords to draft 6. */
const VALIDATOR_MODULES = {
  "draft-04": "ajv-draft-04",
  "draft-06": "ajv",
  "draft-07": "ajv",
  "draft/2019-09": "ajv/dist/2019.js",
  "draft/2020-12": "ajv/dist/2020.js",
} as const;
export type JsonSchemaDraft = keyof typeof VALIDATOR_MODULES;

const validators = new Map<string, Ajv>();
/** Loads the library lazily, because most stacks have no JSON Schema. */
function loadValidator(draft: JsonSchemaDraft): Ajv {
  const module = VALIDATOR_MODULES[draft];
  const Validator = (createRequire(import.meta.url)(module) as { default: typeof Ajv }).default;
  const validator = validators.get(module) ?? new Validator({ strict: false, validateFormats: false });
  validators.set(module, validator);
  return validator;
}

/** A `$ref` that leads to another schema. */
export interface ExternalJsonReference {
  /** The JSON pointer of the keyword. */
  readonly at: string;
  /** The name of the declared reference that it uses. */
  readonly name: string;
  readonly hasFragment: boolean;
  readonly target: JsonSchemaFile;
}

export interface JsonSchemaFile {
  readonly document: JsonObject;
  readonly draft: JsonSchemaDraft;
  /** The names that a fragment such as `#street` can refer to. */
  readonly anchors: ReadonlySet<string>;
  readonly external: readonly ExternalJsonReference[];
  readonly hasInternalReferences: boolean;
  /** The JSON pointer of a list of branches, several of which are references that lead back to the list. */
  readonly recursiveBranches: string | undefined;
}

/**
 * Parses the text of an Avro or JSON schema.
 * @throws InvalidSchemaError with the line of the mistake, if Node.js reports its position
 */
export function parseJsonText(text: string, parse: (text: string) => unknown = JSON.parse): unknown {
  try {
    return parse(text);
  } catch (error) {
    const message = getErrorMessage(error);
    const [, why = message, offset] = /^(.*) at position (\d+)/s.exec(message) ?? [];
    // For some mistakes, the message quotes the surrounding text instead of giving a position.
    const [, token, excerpt] =
      /^(Unexpected token '.'), (?:\.\.\.)?"(.*)"(?:\.\.\.)? is not valid JSON$/s.exec(why) ?? [];
    const quoted = excerpt === undefined ? undefined : text.indexOf(excerpt) + Math.min(10, excerpt.length);
    const position = offset === undefined ? (quoted ?? text.trimEnd().length) : Number(offset);
    throw new InvalidSchemaError({
      at: `line ${lineAt(text, position)}`,
      why: token ?? why,
      ...(/^\/[/*]/.test(text.slice(position)) && { remedy: "remove the comment, because JSON has none" }),
    });
  }
}

function findDraft({ $schema: address = DRAFT_7_ADDRESS }: JsonObject): JsonSchemaDraft {
  const [, draft = ""] =
    /^https?:\/\/json-schema\.org\/(.+)\/schema#?$/.exec(typeof address === "string" ? address : "") ?? [];
  if (Object.hasOwn(VALIDATOR_MODULES, draft)) return draft as JsonSchemaDraft;
  throw new InvalidSchemaError({
    at: "/$schema",
    why: `${JSON.stringify(address)} is not the address of draft 4, 6, 7, 2019-09 or 2020-12`,
    remedy: `write "$schema": "${DRAFT_7_ADDRESS}"`,
  });
}

function assertMatchesDraft({ $schema: _address, ...keywords }: JsonObject, draft: JsonSchemaDraft): void {
  const validator = loadValidator(draft);
  // Without `$schema`, the validator uses its own draft, however the address was spelt.
  if (validator.validateSchema(keywords) === true) return;
  const [error] = validator.errors ?? [];
  const allowed = error?.params["allowedValues"] as readonly string[] | undefined;
  throw new InvalidSchemaError({
    at: error?.instancePath || "/",
    why: `the value ${allowed ? `must be one of ${allowed.join(", ")}` : (error?.message ?? "is invalid")}`,
  });
}

/** The base for relative addresses in a schema that has no `$id`. */
const DEFAULT_BASE = "schema://local/";
/** The keywords whose values are data, in which `$ref` has no meaning. */
const DATA_KEYWORDS = new Set(["const", "default", "enum", "examples"]);
/** The keywords whose keys are names that the author chose. */
const NAMED_SCHEMAS = new Set([
  "$defs",
  "definitions",
  "dependencies",
  "dependentSchemas",
  "patternProperties",
  "properties",
]);

function resolveAddress(address: string, base: string): { readonly document: string; readonly fragment: string } {
  const [document = "", fragment = ""] = address.split("#");
  if (document === "") return { document: base, fragment };
  return { document: URL.canParse(document, base) ? new URL(document, base).href : document, fragment };
}

interface Subschema {
  readonly schema: JsonObject;
  readonly pointer: string;
  /** The address of the document that the subschema belongs to. */
  readonly base: string;
}

function* subschemas(schema: unknown, idKeyword: string, pointer = "", outerBase = DEFAULT_BASE): Generator<Subschema> {
  if (Array.isArray(schema))
    for (const [index, item] of schema.entries()) yield* subschemas(item, idKeyword, `${pointer}/${index}`, outerBase);
  if (!isJsonObject(schema)) return;
  const id = schema[idKeyword];
  const base = typeof id === "string" ? resolveAddress(id, outerBase).document : outerBase;
  yield { schema, pointer, base };
  for (const [keyword, value] of Object.entries(schema)) {
    if (NAMED_SCHEMAS.has(keyword) && isJsonObject(value))
      for (const [name, item] of Object.entries(value))
        yield* subschemas(item, idKeyword, `${pointer}/${keyword}/${name}`, base);
    else if (!DATA_KEYWORDS.has(keyword)) yield* subschemas(value, idKeyword, `${pointer}/${keyword}`, base);
  }
}

function hasFragment({ document, anchors }: Pick<JsonSchemaFile, "document" | "anchors">, fragment: string): boolean {
  if (!fragment.startsWith("/")) return fragment === "" || anchors.has(fragment);
  let value: unknown = document;
  for (const segment of unescape(fragment).split("/").slice(1)) {
    const key = segment.replaceAll("~1", "/").replaceAll("~0", "~");
    if (typeof value !== "object" || value === null || !Object.hasOwn(value, key)) return false;
    value = (value as JsonObject)[key];
  }
  return true;
}

/** Other mistakes are ignored, because the registries use Java's regular expressions, which allow more than JavaScript's. */
function assertBalancedPattern(pattern: string, at: string): void {
  try {
    RegExp(pattern);
  } catch (error) {
    if (/: Unterminated (?:group|character class)$/.test(getErrorMessage(error)))
      throw new InvalidSchemaError({ at, why: "the pattern has an unclosed bracket", remedy: "close or escape it" });
  }
}

/**
 * @param references the schemas that a `$ref` may lead to, by the name of their reference
 * @throws InvalidSchemaError
 */
export function parseJsonSchema(text: string, references: ReadonlyMap<string, JsonSchemaFile>): JsonSchemaFile {
  const document = parseJsonText(text);
  if (!isJsonObject(document)) throw new InvalidSchemaError({ why: "the schema is not a JSON object" });
  const draft = findDraft(document);
  assertMatchesDraft(document, draft);

  // The library resolves only the references that validation reaches, but the registries resolve all of them.
  const idKeyword = draft === "draft-04" ? "id" : "$id";
  const all = [...subschemas(document, idKeyword)];
  const anchors = new Set<string>();
  const ownDocuments = new Map<string, JsonObject>();
  for (const { schema, base } of all) {
    if (!ownDocuments.has(base)) ownDocuments.set(base, schema);
    const { $anchor, $dynamicAnchor, [idKeyword]: id } = schema;
    for (const anchor of [$anchor, $dynamicAnchor, typeof id === "string" ? id.split("#")[1] : undefined])
      if (typeof anchor === "string") anchors.add(anchor);
  }
  const rootBase = all[0]?.base ?? DEFAULT_BASE;
  const names = new Map([...references.keys()].map((name) => [resolveAddress(name, rootBase).document, name]));

  const external: ExternalJsonReference[] = [];
  for (const { schema, pointer, base } of all) {
    const { $ref: address, pattern } = schema;
    if (typeof pattern === "string") assertBalancedPattern(pattern, `${pointer}/pattern`);
    if (typeof address !== "string") continue;
    const at = `${pointer}/$ref`;
    const { document: targetAddress, fragment } = resolveAddress(address, base);
    const own = ownDocuments.get(targetAddress);
    const name = own ? undefined : names.get(targetAddress);
    const referenced = name === undefined ? undefined : references.get(name);
    const target = own ? { document: own, anchors } : referenced;
    const [unresolved = ""] = address.split("#");
    if (target === undefined) throw new InvalidSchemaError({ at, why: `"${unresolved}" has no reference`, unresolved });
    if (!hasFragment(target, fragment))
      throw new InvalidSchemaError({
        at,
        why: `"${address}" refers to a definition that does not exist`,
        remedy: "correct the part after #, or add the definition",
      });
    if (name !== undefined && referenced) external.push({ at, name, hasFragment: fragment !== "", target: referenced });
  }
  const hasInternalReferences = all.some(({ schema: { $ref } }) => typeof $ref === "string" && $ref.startsWith("#"));
  const recursiveBranches = hasInternalReferences ? findRecursiveBranches(all) : undefined;
  return { document, draft, anchors, external, hasInternalReferences, recursiveBranches };
}
