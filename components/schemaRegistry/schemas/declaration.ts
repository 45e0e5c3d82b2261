/** The form in which the settings and the Job's input hold a declared schema. */

import { type DependencyOrder, sortByDependencies } from "../../backup/job/schemas/dependencyOrder.ts";
import type { CompatibilityLevel } from "../distributions.ts";

export const SCHEMA_FORMATS = ["avro", "protobuf", "json"] as const;
export type SchemaFormat = (typeof SCHEMA_FORMATS)[number];

export const SCHEMA_FORMAT_TITLES: Readonly<Record<SchemaFormat, string>> = {
  avro: "Avro",
  protobuf: "Protobuf",
  json: "JSON Schema",
};

export interface DeclaredReference {
  /** The name that the schema uses: the path of an `import`, the address of a `$ref`, or the full name of an Avro type. */
  readonly name: string;
  readonly subject: string;
}

export interface SchemaDeclaration {
  readonly format: SchemaFormat;
  /** The text of the schema. If its file could not be read, this is the path. */
  readonly schema: string;
  readonly references: readonly DeclaredReference[];
  /** The path in the stack file, or null for an inline schema. */
  readonly file: string | null;
  /** Set if the subject does not have the level of the registry. */
  readonly compatibility?: CompatibilityLevel | undefined;
}

/**
 * The text of an Avro schema without references or its own level, or the JSON text of a {@link SchemaDeclaration}.
 * It is always a string, because released programs read the schemas in the settings as strings.
 */
export type DeclaredSchema = string;
/** The declared schemas, keyed by subject. */
export type DeclaredSchemas = Readonly<Record<string, DeclaredSchema>>;

/** Returns the mapping that a text contains if its first key is `schema`. It has no `type`, so it cannot be valid Avro. */
export function parseSchemaMapping(text: string): Record<string, unknown> | undefined {
  if (!text.startsWith('{"schema":')) return undefined;
  try {
    const mapping = JSON.parse(text) as Record<string, unknown>;
    return "type" in mapping || "$schema" in mapping ? undefined : mapping;
  } catch {
    return undefined;
  }
}

export const toDeclaredSchema = ({
  schema,
  format,
  references,
  file,
  compatibility,
}: SchemaDeclaration): DeclaredSchema => JSON.stringify({ schema, format, references, file, compatibility });

export const toSchemaDeclaration = (schema: DeclaredSchema): SchemaDeclaration => ({
  schema,
  format: "avro",
  references: [],
  file: null,
  ...parseSchemaMapping(schema),
});

export const toSchemaDeclarations = (schemas: DeclaredSchemas): ReadonlyMap<string, SchemaDeclaration> =>
  new Map(Object.entries(schemas).map(([subject, schema]) => [subject, toSchemaDeclaration(schema)]));

/** Parses the Job's input. That file contains the declarations as objects, because text in text would need more space. */
export function parseSchemasFile(text: string): DeclaredSchemas {
  const entries = Object.entries(JSON.parse(text) as Record<string, string | SchemaDeclaration>);
  return Object.fromEntries(
    entries.map(([subject, schema]) => [subject, typeof schema === "string" ? schema : toDeclaredSchema(schema)]),
  );
}

/** Returns the subjects in an order in which they can be registered. */
export const sortSubjectsByReferences = (schemas: ReadonlyMap<string, SchemaDeclaration>): DependencyOrder<string> =>
  sortByDependencies(
    [...schemas.keys()],
    (subject) => schemas.get(subject)?.references.map((reference) => reference.subject) ?? [],
  );

/** Returns whether a value of the stack file is the path of a file rather than the text of a schema. */
export const isSchemaPath = (schemaOrPath: string): boolean => !/^\s*[{["]|[\n{;]/.test(schemaOrPath);

/** Returns the format that a file's extension stands for. A `.json` file can contain Avro or JSON Schema. */
export function formatOfSchemaFile(path: string): SchemaFormat | undefined {
  if (/\.proto$/i.test(path)) return "protobuf";
  return /\.avsc$/i.test(path) ? "avro" : undefined;
}

/** Why a schema cannot be registered. */
export interface SchemaProblem {
  /** The position in the schema, such as `line 4` or `/properties/id`, if it is known. */
  readonly at?: string | undefined;
  readonly why: string;
  readonly remedy?: string;
  /** A name that the schema uses, and for which it has no reference. */
  readonly unresolved?: string;
}

export class InvalidSchemaError extends Error {
  readonly problem: SchemaProblem;

  constructor(problem: SchemaProblem) {
    super(problem.why);
    this.problem = problem;
  }
}

/** Returns the number of the line that contains an offset. */
export const lineAt = (text: string, offset: number): number => text.slice(0, offset).split("\n").length;
