/** Finds the valid schemas that Apicurio Registry 3.3 cannot register, or cannot compare with a later version. */

import type { SchemaProblem } from "./declaration.ts";
import { DRAFT_7_ADDRESS, type JsonSchemaFile } from "./jsonSchema.ts";
import type { ParsedSchemas } from "./parsedSchemas.ts";
import { estimateReservedNumbers } from "./protobufChecks.ts";
import { blankComments } from "./protobufSource.ts";

type SubjectProblem = readonly [subject: string, problem: Required<Omit<SchemaProblem, "unresolved">>];

/**
 * To compare two versions, Apicurio lists every number that a message reserves. With `reserved 10 to max`, it runs out of
 * memory and exits.
 */
const MAX_RESERVED_NUMBERS = 100_000;

function findLargeReservation(subject: string, counts: readonly (readonly [string, number])[]): SubjectProblem[] {
  if (counts.reduce((sum, [, count]) => sum + count, 0) <= MAX_RESERVED_NUMBERS) return [];
  const [message, count] = counts.reduce((a, b) => (b[1] > a[1] ? b : a));
  const why = `${message} reserves ${count} field numbers, and Apicurio can run out of memory if a schema reserves more than ${MAX_RESERVED_NUMBERS} in total`;
  return [[subject, { at: undefined, why, remedy: `in ${message}, reserve only the numbers of removed fields` }]];
}

export const findSchemasThatApicurioRejects = ({
  protobuf,
  unparsedProtobuf,
  json,
}: ParsedSchemas): SubjectProblem[] => [
  ...[...protobuf].flatMap(([subject, { reservedCounts }]) => findLargeReservation(subject, [...reservedCounts])),
  ...[...unparsedProtobuf].flatMap(([subject, text]) =>
    findLargeReservation(subject, [["the schema", estimateReservedNumbers(blankComments(text))]]),
  ),
  // Apicurio ignores the format of a request, and detects it from the text.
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

function findComparisonObstacle({
  document,
  draft,
  external,
  hasInternalReferences,
  recursiveBranches,
}: JsonSchemaFile): SubjectProblem[1] | undefined {
  if (draft.startsWith("draft/"))
    return {
      at: "/$schema",
      why: `it uses ${draft.replace("/", " ")}`,
      remedy: `write it in draft 7, with "$schema": "${DRAFT_7_ADDRESS}"`,
    };
  const idKeyword = draft === "draft-04" ? "id" : "$id";
  const id = document[idKeyword];
  if (hasInternalReferences && typeof id === "string" && id.startsWith("urn:"))
    return {
      at: `/${idKeyword}`,
      why: "it is identified by a URN, and has a $ref to one of its own parts",
      remedy: `remove ${idKeyword}, or set it to an https address`,
    };
  if (recursiveBranches !== undefined)
    return {
      at: recursiveBranches,
      why: "several of these branches are a $ref to a definition that leads back to them",
      remedy: "replace each such $ref in this list with the definition that it refers to",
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
