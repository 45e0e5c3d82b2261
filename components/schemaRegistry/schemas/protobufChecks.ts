/** Finds the mistakes in fields and enums that `protoc` rejects, but that the library's parser accepts. */

import type * as protobufjs from "protobufjs";
import type { SchemaProblem } from "./declaration.ts";

const MAX_FIELD_NUMBER = 2 ** 29 - 1;

/** Returns the reserved names, and the reserved ranges including their ends. */
const reservations = (message: unknown): readonly (string | readonly [number, number])[] =>
  (message as { reserved?: (string | [number, number])[] } | null)?.reserved ?? [];

export const countReservedNumbers = (message: protobufjs.Type): number =>
  reservations(message).reduce((sum, entry) => sum + (typeof entry === "string" ? 0 : entry[1] - entry[0] + 1), 0);

/** Counts the numbers in reserved ranges without a parser. Unlike `countReservedNumbers`, it includes those of enums. */
export const estimateReservedNumbers = (code: string): number =>
  [...code.matchAll(/\breserved\s[^;"']*/g)]
    .flatMap(([statement]) => [...statement.matchAll(/\b(\w+)\s+to\s+(\w+)/g)])
    .reduce((sum, [, from, to]) => sum + ((to === "max" ? MAX_FIELD_NUMBER : Number(to)) - Number(from) + 1 || 0), 0);

export function findFieldMistake(field: protobufjs.Field, syntax: string): SchemaProblem | undefined {
  const { id, name } = field;
  if (id < 1 || id > MAX_FIELD_NUMBER || (id >= 19_000 && id <= 19_999))
    return {
      why: `the field ${name} has the number ${id}`,
      remedy: `use a number from 1 to ${MAX_FIELD_NUMBER}, but not from 19000 to 19999`,
    };
  // An extension belongs to the message that it extends, and not to the message around it.
  const reserved = field.extend === undefined ? reservations(field.parent) : [];
  if (reserved.some((entry) => (typeof entry === "string" ? entry === name : entry[0] <= id && id <= entry[1])))
    return {
      why: `the field ${name} = ${id} uses a name or number that its message reserves`,
      remedy: "give the field a name and a number that are not reserved",
    };
  if (syntax === "proto3" && field.options?.["default"] !== undefined)
    return { why: `the field ${name} has a default value, which proto3 does not allow`, remedy: "remove the default" };
  return undefined;
}

/** @param taken the full names of the values of earlier enums. This enum's values are added. */
export function findEnumMistake(
  { name, values, parent }: protobufjs.Enum,
  syntax: string,
  taken: Set<string>,
): SchemaProblem | undefined {
  const prefix = name.toUpperCase();
  const remedy = `start the enum with ${prefix}_UNSPECIFIED = 0;`;
  const [first] = Object.values(values);
  if (first === undefined) return { why: `the enum ${name} has no values`, remedy };
  if (syntax === "proto3" && first !== 0)
    return { why: `the first value of the enum ${name} is not 0, which proto3 requires`, remedy };
  for (const value of Object.keys(values)) {
    const fullName = `${parent?.fullName}.${value}`;
    if (taken.has(fullName))
      return {
        why: `the value ${value} of the enum ${name} is also a value of another enum in the same scope`,
        remedy: `rename it to ${prefix}_${value}`,
      };
    taken.add(fullName);
  }
  return undefined;
}
