/** Avro schemas: whether a text is one, and which fields of a new version do not fit what was written, or is read, by the one before. */

import { createRequire } from "node:module";
import type * as avsc from "avsc";
import { messageOf } from "../../kafka/values/words.ts";
import type { CompatibilityLevel } from "./distributions.ts";

type Library = Pick<typeof avsc, "Type">;
type RecordType = avsc.types.RecordType;
/** The library knows the default, and its declarations leave it out. */
type EnumType = avsc.types.EnumType & { readonly default?: string };

let library: Library | undefined;
/** Loaded where there are schemas: most commands never see one. Its files and services, which would come with it, are not needed. */
const avro = (): Library => (library ??= createRequire(import.meta.url)("avsc/lib/types") as Library);

const parse = (schema: string): avsc.Type => avro().Type.forSchema(JSON.parse(schema) as avsc.Schema);

/** What is wrong with a text that is to be a schema, and what helps where that is known; undefined where it is one. */
export function schemaProblem(text: string): { readonly why: string; readonly remedy?: string } | undefined {
  try {
    parse(text);
    return undefined;
  } catch (error) {
    const why = messageOf(error);
    // Without dot and capital it is rather a misspelt `string`.
    const [, name] = /^undefined type name: (.*[.A-Z].*)$/.exec(why) ?? [];
    if (name === undefined) return { why };
    return {
      why: `the type ${name} is not in it, and a schema stands for itself`,
      remedy: `write the type out where it is first used: "type": { "type": "record", "name": "${name}", "fields": […] }`,
    };
  }
}

/** Where two versions of a schema do not go together. */
export interface Misfit {
  /** Names of the fields on the way, with dots; empty for the schema itself. */
  readonly field: string;
  /** What is the matter with it, after its name: `is new and has no default`. */
  readonly why: string;
  /** What would let the new version pass; undefined where nothing does but leaving it as it was. */
  readonly remedy?: string;
}

/** Which of two versions reads what the other one has written. */
interface Direction {
  /** Whether the new one reads. */
  readonly back: boolean;
}

const isRecord = (type: avsc.Type): type is RecordType => type.typeName === "record";
const isEnum = (type: avsc.Type): type is EnumType => type.typeName === "enum";

function misfits(writer: avsc.Type, reader: avsc.Type, direction: Direction, path: readonly string[] = []): Misfit[] {
  try {
    reader.createResolver(writer);
    return [];
  } catch (error) {
    const field = path.join(".");
    const named = namesApart(writer, reader, direction) ?? symbolsApart(writer, reader, direction);
    if (named) return [{ field, ...named }];
    const inside =
      isRecord(writer) && isRecord(reader)
        ? fieldMisfits(writer, reader, direction, path)
        : partMisfits(writer, reader, direction, path);
    const why = messageOf(error);
    return inside.length > 0 ? inside : [{ field, why: `does not fit: ${why}` }];
  }
}

/** Types with another name are others to a reader, unless it knows the former one. */
function namesApart(writer: avsc.Type, reader: avsc.Type, { back }: Direction): Omit<Misfit, "field"> | undefined {
  const [before, after] = back ? [writer, reader] : [reader, writer];
  const [was, is] = [before.name, after.name];
  if (was === undefined || is === undefined || was === is || before.typeName !== after.typeName) return undefined;
  if (back && after.aliases?.includes(was)) return undefined;
  // Without a dot it would be of the new namespace.
  const alias = was.includes(".") || !is.includes(".") ? was : `.${was}`;
  return {
    why: `is named ${is}, and was ${was}`,
    remedy: back ? `add "aliases": ["${alias}"] beside its name` : `name it ${was} again, as consumers know it`,
  };
}

function symbolsApart(writer: avsc.Type, reader: avsc.Type, { back }: Direction): Omit<Misfit, "field"> | undefined {
  if (!isEnum(writer) || !isEnum(reader)) return undefined;
  const unknown = writer.symbols.filter((symbol) => !reader.symbols.includes(symbol));
  if (unknown.length === 0 || reader.default !== undefined) return undefined;
  const names = unknown.join(" and ");
  const [first = ""] = reader.symbols;
  return back
    ? {
        why: `no longer has the symbol ${names}, which is in records`,
        remedy: `keep ${names}, or give the enum a default for it: "default": "${first}"`,
      }
    : {
        why: `has the new symbol ${names}, which consumers of the version before cannot read: its enum has no default`,
        remedy: `first add "default": "${first}" to the enum by a version of its own, and ${names} once all consumers have that`,
      };
}

/** Types within a type that has no name: those of a union, and what a list or map holds. */
function partsOf(type: avsc.Type): readonly avsc.Type[] {
  const { types, itemsType, valuesType } = type as {
    readonly types?: readonly avsc.Type[];
    readonly itemsType?: avsc.Type;
    readonly valuesType?: avsc.Type;
  };
  return types ?? [itemsType, valuesType].filter((part) => part !== undefined);
}

function partMisfits(writer: avsc.Type, reader: avsc.Type, direction: Direction, path: readonly string[]): Misfit[] {
  const others = partsOf(reader);
  return partsOf(writer).flatMap((part) => {
    const alike = others.filter(({ typeName }) => typeName === part.typeName);
    const [other] = alike;
    return other === undefined || alike.length > 1 ? [] : misfits(part, other, direction, path);
  });
}

function fieldMisfits(writer: RecordType, reader: RecordType, direction: Direction, path: readonly string[]): Misfit[] {
  return reader.fields.flatMap((field): Misfit[] => {
    const at = [...path, field.name];
    const name = at.join(".");
    const written = writer.fields.find(({ name }) => name === field.name || field.aliases.includes(name));
    if (written) return misfits(written.type, field.type, direction, at);
    if (field.defaultValue() !== undefined) return [];
    return direction.back
      ? [{ field: name, why: "is new and has no default", remedy: `give ${name} a default` }]
      : [{ field: name, why: "is gone and had no default", remedy: `keep ${name}` }];
  });
}

/** What keeps a schema from following another one, both of them valid. */
export function incompatibilities(before: string, after: string, level: CompatibilityLevel): Misfit[] {
  const [old, next] = [parse(before), parse(after)];
  const [kind] = level.split("_");
  return [
    ...(kind === "BACKWARD" || kind === "FULL" ? misfits(old, next, { back: true }) : []),
    ...(kind === "FORWARD" || kind === "FULL" ? misfits(next, old, { back: false }) : []),
  ];
}
