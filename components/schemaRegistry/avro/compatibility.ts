/** Finds the fields in which one version of an Avro schema cannot read the other's records, or reads wrong values. */

import type { CompatibilityLevel } from "../distributions.ts";
import { parseAvroSchema } from "./parse.ts";
import { type AvroField, type AvroSchema, type AvroType, avroTypeName, type LogicalType } from "./types.ts";

/** One incompatibility between two versions of a schema. */
export interface AvroIncompatibility {
  /** The dotted path of the field, or an empty string for the schema itself. */
  readonly field: string;
  /** The problem, phrased to follow the field's name, as in `is new and has no default`. */
  readonly why: string;
  /** How to make the new version compatible. It is undefined if the only fix is to undo the change. */
  readonly remedy?: string;
}

type Difference = Omit<AvroIncompatibility, "field">;

/** The types at one place of the two versions. */
interface Pair {
  readonly writer: AvroType;
  readonly reader: AvroType;
  readonly field: string;
}

interface Comparison {
  /** True if the new version is the reader. */
  readonly isBackward: boolean;
  readonly visit: (pair: Pair) => void;
  readonly report: (field: string, difference: Difference) => void;
}

/** The types that can also read the values of a type. */
const PROMOTIONS: Readonly<Partial<Record<AvroType["kind"], readonly AvroType["kind"][]>>> = {
  int: ["long", "float", "double"],
  long: ["float", "double"],
  float: ["double"],
  string: ["bytes"],
  bytes: ["string"],
};

/** Returns the reasons why one schema cannot follow another at a compatibility level. Both schemas must be valid. */
export function findAvroIncompatibilities(
  before: string | AvroSchema,
  after: string | AvroSchema,
  level: CompatibilityLevel,
): AvroIncompatibility[] {
  const typeOf = (schema: string | AvroSchema) => (typeof schema === "string" ? parseAvroSchema(schema) : schema).type;
  return compareVersions(typeOf(before), typeOf(after), level).flatMap(({ incompatibilities }) => incompatibilities);
}

/** Returns the fields whose stored values mean something else in the new version, which the registries allow. */
export function findChangedMeanings(
  before: AvroSchema,
  after: AvroSchema,
  level: CompatibilityLevel,
): AvroIncompatibility[] {
  const changes = compareVersions(before.type, after.type, level).flatMap(({ pairs, isBackward }) =>
    pairs.flatMap(({ writer, reader, field }) => {
      if (!("logical" in writer && writer.logical && "logical" in reader && reader.logical)) return [];
      const [old, next] = isBackward ? [writer.logical, reader.logical] : [reader.logical, writer.logical];
      const losesDigits = (reader.logical.precision ?? 0) < (writer.logical.precision ?? 0);
      if (old.name === next.name && old.scale === next.scale && !losesDigits) return [];
      return [{ field, why: `changes from ${formatLogicalType(old)} to ${formatLogicalType(next)}` }];
    }),
  );
  return [...new Map(changes.map((change) => [`${change.field} ${change.why}`, change])).values()];
}

const formatLogicalType = ({ name, precision, scale }: LogicalType): string =>
  name === "decimal" ? `a decimal with precision ${precision} and scale ${scale}` : name;

function compareVersions(old: AvroType, next: AvroType, level: CompatibilityLevel) {
  return [
    ...(/^(?:BACKWARD|FULL)/.test(level) ? [resolveTypes(old, next, true)] : []),
    ...(/^(?:FORWARD|FULL)/.test(level) ? [resolveTypes(next, old, false)] : []),
  ];
}

/** Matches the types of two versions as a reader does. Each pair is visited once, so recursive types end. */
function resolveTypes(writer: AvroType, reader: AvroType, isBackward: boolean) {
  const pairs: Pair[] = [];
  const visited = new Map<AvroType, Set<AvroType>>();
  const incompatibilities: AvroIncompatibility[] = [];
  const comparison: Comparison = {
    isBackward,
    report: (field, difference) => incompatibilities.push({ field, ...difference }),
    visit: (pair) => {
      const readers = visited.get(pair.writer) ?? new Set();
      if (!readers.has(pair.reader)) pairs.push(pair);
      visited.set(pair.writer, readers.add(pair.reader));
    },
  };
  comparison.visit({ writer, reader, field: "" });
  // The list grows while it is read, which needs no stack for long chains of types.
  for (const pair of pairs) comparePair(pair, comparison);
  return { pairs, incompatibilities, isBackward };
}

function comparePair(pair: Pair, comparison: Comparison): void {
  const { writer, reader, field } = pair;
  const { isBackward, visit, report } = comparison;
  if (writer.kind === "union" || reader.kind === "union") {
    compareBranches(pair, comparison);
    return;
  }
  if (writer.kind !== reader.kind) {
    if (PROMOTIONS[writer.kind]?.includes(reader.kind) !== true)
      report(field, { why: `is incompatible: ${avroTypeName(writer)} cannot be read as ${avroTypeName(reader)}` });
    return;
  }
  if ("name" in writer && "name" in reader && writer.name !== reader.name && !reader.aliases.includes(writer.name)) {
    report(field, isBackward ? renamed(writer.name, reader.name) : renamedForConsumers(reader.name, writer.name));
    return;
  }
  if ("element" in writer && "element" in reader) visit({ writer: writer.element, reader: reader.element, field });
  if ("fields" in writer && "fields" in reader) compareFields(writer.fields, reader.fields, field, comparison);
  if ("size" in writer && "size" in reader && writer.size !== reader.size)
    report(field, { why: `is incompatible: ${writer.size} bytes cannot be read as ${reader.size} bytes` });
  if ("symbols" in writer && "symbols" in reader && !reader.hasDefault) {
    const known = new Set(reader.symbols);
    const unknown = writer.symbols.filter((symbol) => !known.has(symbol));
    if (unknown.length > 0) report(field, unknownSymbols(unknown.join(" and "), reader.symbols[0] ?? "", isBackward));
  }
}

function renamed(oldName: string, newName: string): Difference {
  // An alias without a dot would be resolved in the new namespace.
  const alias = oldName.includes(".") || !newName.includes(".") ? oldName : `.${oldName}`;
  return {
    why: `is named ${newName}, but was named ${oldName}`,
    remedy: `add "aliases": ["${alias}"] next to its name`,
  };
}

const renamedForConsumers = (oldName: string, newName: string): Difference => ({
  ...renamed(oldName, newName),
  remedy: `rename it back to ${oldName}, which is the name that consumers know`,
});

const unknownSymbols = (names: string, fallback: string, isBackward: boolean): Difference =>
  isBackward
    ? {
        why: `no longer has the symbol ${names}, which existing records may contain`,
        remedy: `keep ${names}, or give the enum a default: "default": "${fallback}"`,
      }
    : {
        why: `has the new symbol ${names}, which consumers of the previous version cannot read because its enum has no default`,
        remedy: `first add "default": "${fallback}" to the enum in a separate version, and add ${names} once all consumers use that version`,
      };

const branchesOf = (type: AvroType): readonly AvroType[] => (type.kind === "union" ? type.branches : [type]);

function compareBranches({ writer, reader, field }: Pair, { isBackward, visit, report }: Comparison): void {
  const [written, read] = [branchesOf(writer), branchesOf(reader)];
  const byName = new Map([
    ...read.flatMap((type) => ("aliases" in type ? type.aliases.map((alias) => [alias, type] as const) : [])),
    ...read.map((type) => [avroTypeName(type), type] as const),
  ]);
  // If each side has one named type, another name is a renaming. Among several types, it may as well be another event.
  const [onlyWritten, onlyRead] = [written, read].map((types) => {
    const named = types.filter((type) => "name" in type);
    return named.length === 1 ? named[0] : undefined;
  });
  for (const branch of written) {
    const name = avroTypeName(branch);
    const match =
      byName.get(name) ??
      PROMOTIONS[branch.kind]?.map((kind) => byName.get(kind)).find((type) => type !== undefined) ??
      (branch === onlyWritten ? onlyRead : undefined);
    if (match) visit({ writer: branch, reader: match, field });
    else if (isBackward)
      report(field, {
        why: `no longer has the type ${name}, which existing records may contain`,
        remedy: `keep ${name} in the union`,
      });
    else
      report(field, {
        why: `has the new type ${name}, which consumers of the previous version cannot read`,
        remedy: `remove ${name}, or give the subject the compatibility BACKWARD and update its consumers first`,
      });
  }
}

function compareFields(
  written: readonly AvroField[],
  read: readonly AvroField[],
  parent: string,
  { isBackward, visit, report }: Comparison,
): void {
  const writtenTypes = new Map(written.map(({ name, type }) => [name, type]));
  for (const { name, aliases, type: reader, default: fallback } of read) {
    const field = parent === "" ? name : `${parent}.${name}`;
    const [match, other] = [...new Set([name, ...aliases])].filter((alias) => writtenTypes.has(alias));
    const writer = writtenTypes.get(match ?? "");
    if (other !== undefined)
      report(field, { why: `matches both ${match} and ${other}`, remedy: `remove the alias ${other}` });
    else if (writer) visit({ writer, reader, field });
    else if (fallback !== undefined) continue;
    else if (isBackward) report(field, { why: "is new and has no default", remedy: `give ${field} a default` });
    else report(field, { why: "was removed and had no default", remedy: `keep ${field}` });
  }
}
