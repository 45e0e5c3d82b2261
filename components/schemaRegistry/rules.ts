/** The rules that check the declared schemas. */

import { createNameIndex } from "../../kafka/values/nameIndex.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, WARN_IN_DEV_ERROR_IN_PROD } from "../shared/rule.ts";
import { formatSettingPath } from "../shared/settings/path.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import { findSchemasThatApicurioCannotCompare, findSchemasThatApicurioRejects } from "./schemas/apicurioLimits.ts";
import {
  type DeclaredSchemas,
  SCHEMA_FORMAT_TITLES,
  type SchemaProblem,
  toSchemaDeclaration,
} from "./schemas/declaration.ts";
import { formatSchemasFile } from "./schemas/jobInput.ts";
import { parseDeclaredSchemas } from "./schemas/parsedSchemas.ts";
import type { SchemaRegistrySettingsView } from "./settings.ts";

/** Kubernetes rejects a ConfigMap with more data. */
const MAX_SCHEMAS_BYTES = 2 ** 20;

const schemaKeyPath = (subject: string): string => formatSettingPath(["schemaRegistry", "schemas", subject]);

/** Shows a schema as its file or its first characters, followed by the position of the problem. */
function describeSchema(schemas: DeclaredSchemas, subject: string, { at }: SchemaProblem): string {
  const { schema, file } = toSchemaDeclaration(schemas[subject] ?? "");
  const text = schema.slice(0, 200).replaceAll(/\s+/g, " ").trim();
  const shown = file ?? (text.length > 60 ? `${text.slice(0, 60)}…` : text);
  return at === undefined ? shown : `${shown}, at ${at}`;
}

function unreadableSchemaFinding(schemas: DeclaredSchemas, subject: string, problem: SchemaProblem): RuleFinding {
  const { format, references, file } = toSchemaDeclaration(schemas[subject] ?? "");
  const { why, unresolved, remedy } = problem;
  const remedies = [remedy];
  if (unresolved !== undefined) {
    const entry = `{ name: ${JSON.stringify(unresolved)} }`;
    const add =
      references.length > 0
        ? `add ${entry} to the references of ${subject}`
        : `write ${JSON.stringify(subject)}: { schema: ${file === null ? "…" : JSON.stringify(file)}, references: [${entry}] }`;
    const isDeclared = Object.hasOwn(schemas, unresolved);
    remedies.unshift(
      isDeclared ? add : `declare the subject ${JSON.stringify(unresolved)} with that schema, and ${add}`,
    );
  }
  return {
    path: schemaKeyPath(subject),
    found: describeSchema(schemas, subject, problem),
    expected: `valid ${SCHEMA_FORMAT_TITLES[format]}, but ${why}`,
    remedy: remedies.filter((text) => text !== undefined).join("; or ") || "correct the schema",
  };
}

export const SCHEMA_REGISTRY_RULES: readonly ComponentRule<SchemaRegistrySettingsView>[] = [
  {
    id: "schema-unreadable",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Each declared schema must be valid Avro, Protobuf or JSON Schema, and must have a reference for each other schema that it uses.",
    check: ({ schemaRegistry: { enabled, schemas } }) =>
      enabled
        ? [...parseDeclaredSchemas(schemas).problems].map(([subject, problem]) =>
            unreadableSchemaFinding(schemas, subject, problem),
          )
        : [],
  },
  {
    id: "schema-unchecked",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "If the platform cannot parse a Protobuf schema that may be valid, only the registry checks that schema.",
    check: ({ schemaRegistry: { enabled, schemas } }) =>
      enabled
        ? [...parseDeclaredSchemas(schemas).unchecked].map(([subject, problem]) => ({
            path: schemaKeyPath(subject),
            found: describeSchema(schemas, subject, problem),
            expected: `Protobuf that the platform can parse, but its parser reports: ${problem.why}. Only the registry checks this schema and the schemas that refer to it, and Apicurio cannot serve their binary descriptors`,
            remedy: "if the schema has a mistake, correct it; otherwise deploy it as it is",
          }))
        : [],
  },
  {
    id: "schema-reference-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A schema's references must lead to declared schemas of the same format, and must not form a cycle.",
    check: ({ schemaRegistry: { enabled, schemas } }) =>
      enabled
        ? parseDeclaredSchemas(schemas).referenceProblems.map(({ subject, index, ...finding }) => ({
            path: `${schemaKeyPath(subject)}.references[${index}]`,
            ...finding,
          }))
        : [],
  },
  {
    id: "schema-unsupported",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "With Apicurio Registry, a Protobuf schema must not reserve more than 100,000 field numbers, and a JSON Schema must contain `$schema` or `properties`.",
    check: ({ schemaRegistry: { enabled, schemas, distribution } }) =>
      enabled && distribution === "apicurio"
        ? findSchemasThatApicurioRejects(parseDeclaredSchemas(schemas)).map(([subject, problem]) => ({
            path: schemaKeyPath(subject),
            found: describeSchema(schemas, subject, problem),
            expected: `a schema that Apicurio Registry accepts, but ${problem.why}`,
            remedy: problem.remedy,
          }))
        : [],
  },
  {
    id: "schema-cannot-evolve",
    severity: WARN_IN_DEV_ERROR_IN_PROD,
    overridable: true,
    summary:
      "Apicurio Registry must be able to check a JSON Schema for compatibility. Otherwise it accepts the first version, and rejects every later version.",
    check: ({ schemaRegistry: { enabled, schemas, distribution, compatibility } }) =>
      enabled && distribution === "apicurio"
        ? findSchemasThatApicurioCannotCompare(parseDeclaredSchemas(schemas))
            .filter(
              ([subject]) => (toSchemaDeclaration(schemas[subject] ?? "").compatibility ?? compatibility) !== "NONE",
            )
            .map(([subject, problem]) => ({
              path: schemaKeyPath(subject),
              found: describeSchema(schemas, subject, problem),
              expected: `a schema that Apicurio Registry can compare with its next version, but ${problem.why}`,
              remedy: `${problem.remedy}; or give this subject compatibility: NONE, so that its versions are not compared`,
            }))
        : [],
  },
  {
    id: "schemas-too-large",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "The declared schemas must not exceed 1 MiB in total, because they are stored in one ConfigMap.",
    check: ({ schemaRegistry: { enabled, schemas, distribution } }) => {
      const bytes = enabled ? Buffer.byteLength(formatSchemasFile(schemas, distribution)) : 0;
      if (bytes <= MAX_SCHEMAS_BYTES) return [];
      const size = (subject: string) => toSchemaDeclaration(schemas[subject] ?? "").schema.length;
      const largest = Object.keys(schemas).reduce((a, b) => (size(b) > size(a) ? b : a));
      return [
        {
          path: "schemaRegistry.schemas",
          found: `${bytes} bytes as stored`,
          expected: `at most ${MAX_SCHEMAS_BYTES} bytes`,
          remedy: `shorten ${largest}, which is the largest schema, or move repeated types into a schema that the others refer to`,
        },
      ];
    },
  },
  {
    id: "schema-without-topic",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A schema's subject should refer to a declared topic, because producers look up the subjects `<topic>-value` and `<topic>-key`.",
    check: ({ schemaRegistry: { enabled, schemas }, topics }) => {
      const names = createNameIndex(topics.items.map(({ name }) => name));
      return Object.keys(schemas).flatMap((subject) => {
        const topic = /^(.+)-(?:key|value)$/.exec(subject)?.[1];
        if (!enabled || topic === undefined || names.has(topic)) return [];
        const guess = names.findClosest(topic);
        return [
          {
            path: schemaKeyPath(subject),
            found: `${topic}, which is not a declared topic`,
            expected: "a topic's name followed by -value or -key",
            remedy:
              guess === undefined ? `declare the topic: topics.items: { ${topic}: {} }` : `did you mean ${guess}?`,
          },
        ];
      });
    },
  },
];
