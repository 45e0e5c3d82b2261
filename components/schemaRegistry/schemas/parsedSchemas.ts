/** Parses all declared schemas together, so that each can use the schemas that it refers to. */

import { createNameIndex } from "../../../kafka/values/nameIndex.ts";
import { memoizeByValue } from "../../shared/memoize.ts";
import { parseAvroSchema } from "../avro/parse.ts";
import type { AvroSchema } from "../avro/types.ts";
import {
  type DeclaredSchemas,
  formatOfSchemaFile,
  InvalidSchemaError,
  isSchemaPath,
  SCHEMA_FORMAT_TITLES,
  type SchemaDeclaration,
  type SchemaProblem,
  sortSubjectsByReferences,
  toSchemaDeclarations,
} from "./declaration.ts";
import { type JsonSchemaFile, parseJsonSchema } from "./jsonSchema.ts";
import { type ProtobufFile, parseProtobufSchema, UncheckedSchemaError } from "./protobuf.ts";

/** A mistake in an entry of `references`. */
export interface ReferenceProblem {
  readonly subject: string;
  readonly index: number;
  readonly found: string;
  readonly expected: string;
  readonly remedy: string;
}

/** The valid schemas and the problems, by subject. A schema is in none of the maps if it refers to an invalid or unchecked schema. */
export interface ParsedSchemas {
  readonly avro: ReadonlyMap<string, AvroSchema>;
  readonly protobuf: ReadonlyMap<string, ProtobufFile>;
  readonly json: ReadonlyMap<string, JsonSchemaFile>;
  readonly problems: ReadonlyMap<string, SchemaProblem>;
  /** The schemas that only the registry can judge, with the reason. */
  readonly unchecked: ReadonlyMap<string, SchemaProblem>;
  /** The text of each Protobuf schema that is neither parsed nor known to be invalid. */
  readonly unparsedProtobuf: ReadonlyMap<string, string>;
  readonly referenceProblems: readonly ReferenceProblem[];
}

type Declarations = ReadonlyMap<string, SchemaDeclaration>;

/** A schema can use the types of all schemas that it reaches, so longer chains would take quadratic time. */
const MAX_REACHABLE_SCHEMAS = 500;

export const parseDeclaredSchemas = memoizeByValue((schemas: DeclaredSchemas): ParsedSchemas => {
  const declarations = toSchemaDeclarations(schemas);
  const { sorted, blocked } = sortSubjectsByReferences(declarations);
  const parsed = {
    avro: new Map<string, AvroSchema>(),
    protobuf: new Map<string, ProtobufFile>(),
    json: new Map<string, JsonSchemaFile>(),
  };
  const problems = new Map<string, SchemaProblem>();
  const unchecked = new Map<string, SchemaProblem>();
  const reachable = new Map<string, ReadonlySet<string>>();
  for (const subject of sorted) {
    const declaration = declarations.get(subject);
    if (declaration === undefined) continue;
    const { format, schema, references } = declaration;
    if (references.some(({ subject: other }) => declarations.has(other) && !reachable.has(other))) continue;
    const reached = new Set(references.flatMap(({ subject: other }) => [other, ...(reachable.get(other) ?? [])]));
    if (reached.size > MAX_REACHABLE_SCHEMAS) {
      problems.set(subject, {
        why: `it refers to more than ${MAX_REACHABLE_SCHEMAS} schemas, directly or through other schemas`,
        remedy: "combine some of these schemas into one",
      });
      continue;
    }
    reachable.set(subject, reached);
    const parseInto = <File>(files: Map<string, File>, parse: (text: string, used: Map<string, File>) => File) => {
      const used = references.flatMap(({ name, subject: other }) => {
        const file = files.get(other);
        return file === undefined ? [] : [[name, file] as const];
      });
      if (used.length === references.length) files.set(subject, parse(schema, new Map(used)));
    };
    try {
      assertFileFitsFormat(declaration);
      if (format === "protobuf") parseInto(parsed.protobuf, parseProtobufSchema);
      else if (format === "json") parseInto(parsed.json, parseJsonSchema);
      else parseInto(parsed.avro, parseAvroSchema);
    } catch (error) {
      if (error instanceof UncheckedSchemaError) unchecked.set(subject, error.problem);
      else if (error instanceof InvalidSchemaError) problems.set(subject, error.problem);
      else if (error instanceof RangeError) problems.set(subject, { why: "the schema is nested too deeply" });
      else throw error;
    }
  }
  const referenceProblems = [
    ...findWrongTargets(declarations, parsed.avro),
    ...findCycles(declarations, blocked),
    ...findAmbiguousNames(declarations, [...reachable.keys()]),
  ];
  const unparsedProtobuf = new Map(
    [...declarations]
      .filter(
        ([subject, { format }]) => format === "protobuf" && !parsed.protobuf.has(subject) && !problems.has(subject),
      )
      .map(([subject, { schema }]) => [subject, schema]),
  );
  return { ...parsed, problems, unchecked, unparsedProtobuf, referenceProblems };
});

function assertFileFitsFormat({ format, schema, file }: SchemaDeclaration): void {
  if (schema.trim() === "") throw new InvalidSchemaError({ why: "the schema is empty" });
  if (isSchemaPath(schema) && (file === null || file === schema))
    throw new InvalidSchemaError({
      why: "no such file can be read",
      remedy: "correct the path, which is relative to the folder of Pulumi.yaml",
    });
  const formatOfFile = file === null ? undefined : formatOfSchemaFile(file);
  if (formatOfFile !== undefined && formatOfFile !== format)
    throw new InvalidSchemaError({
      why: `the format is ${format}, but the file's extension stands for ${SCHEMA_FORMAT_TITLES[formatOfFile]}`,
      remedy: `set its format to ${formatOfFile}, or rename the file`,
    });
}

function findWrongTargets(declarations: Declarations, avro: ParsedSchemas["avro"]): ReferenceProblem[] {
  const subjects = createNameIndex(declarations.keys());
  return [...declarations].flatMap(([subject, { format, references }]) =>
    references.flatMap(({ name, subject: other }, index): ReferenceProblem[] => {
      const target = declarations.get(other);
      if (target === undefined) {
        const guess = subjects.findClosest(other);
        const remedy =
          guess === undefined || guess === subject
            ? `declare ${JSON.stringify(other)} in schemaRegistry.schemas, or set the reference's subject`
            : `set the reference's subject to ${JSON.stringify(guess)}`;
        return [{ subject, index, found: `${other}, which is not declared`, expected: "a declared subject", remedy }];
      }
      if (target.format !== format) {
        const title = SCHEMA_FORMAT_TITLES[format];
        const found = `${other}, whose format is ${SCHEMA_FORMAT_TITLES[target.format]}`;
        const remedy = `refer to another subject, or set the format of ${other} to ${format}`;
        return [{ subject, index, found, expected: `a subject whose format is also ${title}`, remedy }];
      }
      const avroTarget = avro.get(other);
      if (avroTarget === undefined || avroTarget.definitions.some((types) => types.has(name))) return [];
      const { type, definitions } = avroTarget;
      const [typeName = "name" in type ? type.name : undefined] = definitions[0]?.keys() ?? [];
      const remedy = typeName === undefined ? "remove the reference" : `set the reference's name to ${typeName}`;
      return [{ subject, index, found: `the name ${name}`, expected: `the full name of a type in ${other}`, remedy }];
    }),
  );
}

/** Reports each cycle once. Every blocked subject refers to a blocked subject, so a walk along them ends in a cycle. */
function findCycles(declarations: Declarations, blocked: readonly string[]): ReferenceProblem[] {
  const blockedSubjects = new Set(blocked);
  const visited = new Set<string>();
  return blocked.flatMap((start): ReferenceProblem[] => {
    const walk: string[] = [];
    let [subject, index] = [start, 0];
    while (!visited.has(subject)) {
      visited.add(subject);
      walk.push(subject);
      const references = declarations.get(subject)?.references ?? [];
      index = references.findIndex((reference) => blockedSubjects.has(reference.subject));
      subject = references[index]?.subject ?? subject;
    }
    const last = walk.at(-1);
    if (last === undefined || !walk.includes(subject)) return [];
    return [
      {
        subject: last,
        index,
        found: `the cycle ${[last, ...walk.slice(walk.indexOf(subject))].join(" → ")}`,
        expected: "no cycle, because a schema can only refer to a schema that is registered before it",
        remedy: "move the types that refer to each other into one schema, and remove the reference",
      },
    ];
  });
}

/** Both registries collect direct and indirect references by name, and ignore the second subject with the same name. */
function findAmbiguousNames(declarations: Declarations, sorted: readonly string[]): ReferenceProblem[] {
  const subjectsByName = new Map<string, Set<string>>();
  for (const { name, subject } of [...declarations.values()].flatMap(({ references }) => references))
    subjectsByName.set(name, (subjectsByName.get(name) ?? new Set<string>()).add(subject));
  // Only the names that stand for several subjects are tracked, so that long chains stay cheap.
  const reachable = new Map<string, ReadonlyMap<string, string>>();
  return sorted.flatMap((subject) => {
    const seen = new Map<string, string>();
    reachable.set(subject, seen);
    return (declarations.get(subject)?.references ?? []).flatMap((reference, index): ReferenceProblem[] => {
      const isShared = (subjectsByName.get(reference.name)?.size ?? 0) > 1;
      const own = isShared ? [[reference.name, reference.subject] as const] : [];
      for (const [name, target] of [...own, ...(reachable.get(reference.subject) ?? [])]) {
        const earlier = seen.get(name) ?? target;
        seen.set(name, earlier);
        if (earlier === target) continue;
        const expected = "one subject for each name, also in the references of the referenced schemas";
        const found = `the name ${name} for both ${earlier} and ${target}`;
        return [{ subject, index, found, expected, remedy: "use the same subject in both references, or rename one" }];
      }
      return [];
    });
  });
}
