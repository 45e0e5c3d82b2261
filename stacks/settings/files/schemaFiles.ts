/** Loads the schemas that a stack file refers to by path. */
import { existsSync, statSync } from "node:fs";
import { resolve } from "node:path";
import {
  type DeclaredSchema,
  type DeclaredSchemas,
  formatOfSchemaFile,
  isSchemaPath,
  parseSchemaMapping,
  type SchemaFormat,
  toDeclaredSchema,
} from "../../../components/schemaRegistry/schemas/declaration.ts";
import { toSchemaInput } from "../../../components/schemaRegistry/schemas/input.ts";
import { isJsonObject } from "../../../components/shared/settings/path.ts";
import { SettingsError } from "../../../components/shared/settings/problem.ts";
import { parseExactJson, stringifyExactJson } from "../../../kafka/values/exactJson.ts";
import { PROJECT_ROOT } from "../../projectFolder.ts";
import { decodeTextBytes } from "./engineYaml.ts";
import type { TextProblem } from "./limits.ts";
import { findFileProblem, readTextFile } from "./textFile.ts";

/** Reads the files of the declared schemas, and fills in their formats and the subjects of their references. */
export const loadSchemas = (schemas: Readonly<Record<string, string>>): DeclaredSchemas =>
  Object.fromEntries(Object.entries(schemas).map(([subject, input]) => [subject, loadSchema(input)]));

/**
 * The path of a file that cannot be read takes the place of its text, so that a rule can report it.
 * @throws SettingsError if the file is too large, a pipe or a device, or is not text
 */
export function loadSchema(parsed: string): DeclaredSchema {
  const { schema: source, format: declaredFormat, references = [], compatibility } = toSchemaInput(parsed);
  const file = isSchemaPath(source) ? source : null;
  const text = (file === null ? source : readSchemaFile(file)).replace(/^\uFEFF/, "");
  const formatOfFile = file === null ? undefined : formatOfSchemaFile(file);
  const format = declaredFormat ?? formatOfFile ?? detectFormat(text);
  const schema = normalizeText(text, format);
  // A file with the wrong extension or without JSON keeps its path, which the rule's message shows.
  const isFaultyFile = file !== null && (formatOfFile === "protobuf" || (text !== file && !isJson(schema)));
  const isPlainAvro = format === "avro" && references.length === 0 && compatibility === undefined;
  if (isPlainAvro && !isFaultyFile && !parseSchemaMapping(schema)) return schema;
  const resolvedReferences = references.map(({ name, subject = name }) => ({ name, subject }));
  return toDeclaredSchema({ format, schema, references: resolvedReferences, file, compatibility });
}

function detectFormat(text: string): SchemaFormat {
  if (!/^\s*[{["]/.test(blankJsonComments(text)))
    return /\b(?:syntax|edition)\s*=|\b(?:message|enum)\s+\w+\s*\{/.test(text) ? "protobuf" : "avro";
  // Avro allows any extra key, so its complex types are Avro whatever their `$schema` is.
  const value: unknown = isJson(text) ? JSON.parse(text) : { $schema: null };
  const isAvro =
    !isJsonObject(value) || !("$schema" in value) || ["record", "enum", "fixed"].some((type) => type === value["type"]);
  return !isAvro && /"\$schema"\s*:\s*"https?:[\\/]+json-schema\.org/.test(text) ? "json" : "avro";
}

/** Removes the differences in whitespace that would otherwise count as a change. Invalid JSON keeps its lines. */
function normalizeText(text: string, format: SchemaFormat): string {
  if (format === "protobuf") return text.replaceAll("\r\n", "\n");
  const json = format === "avro" && !isSchemaPath(text) ? blankJsonComments(text) : text;
  if (!isJson(json)) return json;
  if (format === "avro") return stringifyExactJson(parseExactJson(json));
  // The numbers of a JSON Schema are kept as written, because a limit such as 9223372036854775807 would be rounded.
  return text.replaceAll(/("[^"\\]*(?:\\.[^"\\]*)*")|\s+/g, "$1");
}

/** Avro for Java allows comments, but most other clients could not read them from the registry. */
const blankJsonComments = (text: string): string =>
  text.replaceAll(/"[^"\\\n]*(?:\\.[^"\\\n]*)*"?|\/\/.*|\/\*[^]*?(?:\*\/|$)/g, (token) =>
    token.startsWith('"') ? token : token.replaceAll(/./g, " "),
  );

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function readSchemaFile(path: string): string {
  // Resolve the path against the running Pulumi program's folder first, because that program may be another project
  // that imports this package. Fall back to this package's root.
  const programPath = resolve(process.env["PULUMI_NODEJS_ROOT_DIRECTORY"] || PROJECT_ROOT, path);
  const file = existsSync(programPath) ? programPath : resolve(PROJECT_ROOT, path);
  let problem: TextProblem | undefined;
  try {
    if (statSync(file).isDirectory()) return path;
    problem = findFileProblem(file);
    if (problem === undefined) {
      const { text, unreadable } = readTextFile(file, decodeTextBytes);
      if (unreadable === undefined) return text;
      problem = { ...unreadable, found: `${unreadable.found} in line ${unreadable.line}` };
    }
  } catch {
    return path;
  }
  const { found, expected, remedy } = problem;
  const message = `${path} cannot be read as a schema.`;
  throw new SettingsError([{ rule: "invalid-value", severity: "error", message, path, found, expected, remedy }]);
}
