/** Walks the schema beside the data: which keys a mapping of the settings may have, and which values null takes back. */
import * as z from "zod";
import { SettingsSchema } from "../../components/schema.ts";
import { parsePath, type Segment, valueAt } from "../../components/shared/settings/path.ts";
import { SHARED } from "../../components/shared/settings/sharedByNodes.ts";

/** Keys that the schema knows at a path, sorted; none where the keys are free. */
export function keysAt(path: readonly Segment[]): string[] {
  const schema = path.reduce<unknown>(below, SettingsSchema);
  const object = unwrap(schema);
  return object instanceof z.ZodObject ? Object.keys(object.shape).sort() : [];
}

/** Whether a stack file may say something at a path. */
export const isSetting = (path: readonly Segment[]): boolean =>
  path.reduce<unknown>(below, SettingsSchema) instanceof z.ZodType;

/** Keys at a path below which people name entries that are mappings, such as `items` of `topics`. */
export function entryMapsAt(path: readonly Segment[]): string[] {
  return keysAt(path).filter((key) => {
    const map = unwrap([...path, key].reduce<unknown>(below, SettingsSchema));
    return map instanceof z.ZodRecord && unwrap(map.valueType) instanceof z.ZodObject;
  });
}

/** Whether the setting at a path takes a value, of which other layers may say the rest. */
export function takes(path: readonly Segment[], value: unknown): boolean {
  const schema = path.reduce<unknown>(below, SettingsSchema);
  if (!(schema instanceof z.ZodType)) return false;
  const issues = schema.safeParse(value).error?.issues ?? [];
  return issues.every((issue) => valueAt(value, issue.path.map(String)) === undefined);
}

/** Whether a path is that of an entry of a free map. */
export function isEntry(path: readonly Segment[]): boolean {
  return unwrap(path.slice(0, -1).reduce<unknown>(below, SettingsSchema)) instanceof z.ZodRecord;
}

/** Whether null at a path takes the value back: an entry of a free map, or a value that may be missing and is never null. */
export function canBeTakenBack(path: readonly Segment[]): boolean {
  const schema = path.reduce<unknown>(below, SettingsSchema);
  return isEntry(path) || (schema instanceof z.ZodOptional && !(schema.unwrap() instanceof z.ZodNullable));
}

/** Whether nodes must have the setting in common, see `sharedByNodes`. @param value as JSON text */
export function isSharedByNodes(path: string, value: string): boolean {
  const keys = parsePath(path);
  return keys.some((_, at) => {
    const mark = layers(keys.slice(0, at + 1).reduce<unknown>(below, SettingsSchema)).find((one) => SHARED.has(one));
    return mark !== undefined && (SHARED.get(mark)?.only ?? value) === value;
  });
}

/** A schema with those that it wraps. */
function layers(schema: unknown): z.ZodType[] {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodNullable) return [schema, ...layers(schema.unwrap())];
  return schema instanceof z.ZodType ? [schema] : [];
}

function below(schema: unknown, segment: Segment): unknown {
  const inner = unwrap(schema);
  if (inner instanceof z.ZodObject) return (inner.shape as Record<string, unknown>)[segment];
  if (inner instanceof z.ZodRecord) return inner.valueType;
  return inner instanceof z.ZodArray ? inner.element : undefined;
}

function unwrap(schema: unknown): unknown {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodNullable) return unwrap(schema.unwrap());
  return schema;
}
