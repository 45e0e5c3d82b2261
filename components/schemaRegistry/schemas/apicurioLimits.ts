/** Finds the valid schemas that Apicurio Registry 3.3 cannot register, or cannot compare with a later version. */

import type { SchemaProblem } from "./declaration.ts";
import { DRAFT_7_ADDRESS, type JsonSchemaFile } from "./jsonSchema.ts";
import type { ParsedSchemas } from "./parsedSchemas.ts";

type SubjectProblem = readonly [subject: string, problem: Required<Omit<SchemaProblem, "unresolved">>];

/** Apicurio ignores the format of a request, and detects it from the text. */
export const findSchemasThatApicurioRejects = ({ protobuf, json }: ParsedSchemas): SubjectProblem[] => [
  ...[...protobuf]
    .filter(([, { syntax }]) => !syntax.startsWith("proto"))
    .map(
      ([subject, { syntax }]): SubjectProblem => [
        subject,
        { at: undefined, why: `it uses edition ${syntax}`, remedy: 'rewrite it with syntax = "proto3"' },
      ],
    ),
  ...[...json]
    .filter(([, { document }]) => !("$schema" in document || "properties" in document))
    .map(
      ([subject]): SubjectProblem => [
        subject,
        { at: undefined, why: "it has neither $schema nor properties", remedy: `add "$schema": "${DRAFT_7_ADDRESS}"` },
      ],
    ),
];

/** Apicurio accepts the first version of these schemas, and then fails on every later version. */
export const findSchemasThatApicurioCannotCompare = ({ json }: ParsedSchemas): SubjectProblem[] =>
  [...json].flatMap(([subject, file]) => {
    const problem = findComparisonObstacle(file);
    return problem === undefined ? [] : [[subject, problem] as const];
  });

function findComparisonObstacle({ draft, external }: JsonSchemaFile): SubjectProblem[1] | undefined {
  if (draft.startsWith("draft/"))
    return {
      at: "/$schema",
      why: `it uses ${draft.replace("/", " ")}`,
      remedy: `write it in draft 7, with "$schema": "${DRAFT_7_ADDRESS}"`,
    };
  // Apicurio only provides the schemas that the text itself refers to.
  const used = new Set(external.map(({ name }) => name));
  for (const { at, name, hasFragment, target } of external) {
    if (hasFragment)
      return {
        at,
        why: `it refers to a part of ${name}`,
        remedy: "declare that part as its own subject, and refer to it without #",
      };
    const indirect = target.external.find((reference) => !used.has(reference.name));
    if (indirect)
      return {
        at,
        why: `it refers to ${indirect.name} only through ${name}`,
        remedy: `add "definitions": { "indirect": { "$ref": "${indirect.name}" } } to the schema, and ${indirect.name} to its references`,
      };
  }
  return undefined;
}
