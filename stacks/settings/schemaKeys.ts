/**
 * Answers questions about the settings schema, such as which keys a mapping may have and which values `null` can unset.
 */
import * as z from "zod";
import { SettingsSchema } from "../../components/schema.ts";
import { getAtPath, parseSettingPath, type SettingPathSegment } from "../../components/shared/settings/path.ts";
import { RESTART_ONLY_SETTINGS_REGISTRY } from "../../components/shared/settings/restartOnly.ts";
import { NODE_SHARED_SETTINGS_REGISTRY } from "../../components/shared/settings/sharedByNodes.ts";

/** Returns the sorted keys that the schema allows at a path. The list is empty for a map with free-form keys. */
export function settingKeysAt(path: readonly SettingPathSegment[]): string[] {
  const schema = path.reduce<unknown>(childSchema, SettingsSchema);
  const object = unwrap(schema);
  return object instanceof z.ZodObject ? Object.keys(object.shape).sort() : [];
}

/** Whether a path refers to a setting that a stack file may contain. */
export const isSettingPath = (path: readonly SettingPathSegment[]): boolean =>
  path.reduce<unknown>(childSchema, SettingsSchema) instanceof z.ZodType;

/** Returns the keys at a path that hold maps of named entries, such as `items` under `topics`. */
export function entryMapKeysAt(path: readonly SettingPathSegment[]): string[] {
  return settingKeysAt(path).filter((key) => {
    const map = unwrap([...path, key].reduce<unknown>(childSchema, SettingsSchema));
    return map instanceof z.ZodRecord && unwrap(map.valueType) instanceof z.ZodObject;
  });
}

/** Whether the setting at a path accepts a value. Missing keys are ignored, because other layers may supply them. */
export function settingAcceptsValue(path: readonly SettingPathSegment[], value: unknown): boolean {
  const schema = path.reduce<unknown>(childSchema, SettingsSchema);
  if (!(schema instanceof z.ZodType)) return false;
  const issues = schema.safeParse(value).error?.issues ?? [];
  return issues.every((issue) => getAtPath(value, issue.path.map(String)) === undefined);
}

/** Whether a path refers to an entry of a map with free-form keys. */
export function isMapEntryPath(path: readonly SettingPathSegment[]): boolean {
  return unwrap(path.slice(0, -1).reduce<unknown>(childSchema, SettingsSchema)) instanceof z.ZodRecord;
}

/**
 * Whether `null` at a path unsets the value. That is true for map entries, and for optional values that cannot be null
 * themselves.
 */
export function canBeUnsetWithNull(path: readonly SettingPathSegment[]): boolean {
  const schema = path.reduce<unknown>(childSchema, SettingsSchema);
  return isMapEntryPath(path) || (schema instanceof z.ZodOptional && !(schema.unwrap() instanceof z.ZodNullable));
}

/**
 * Whether all Kafka nodes must use the same value for a setting. The schema marks such settings with
 * `markSharedByNodes`.
 * @param value the setting's value as JSON text
 */
export function isSharedByNodes(path: string, value: string): boolean {
  const keys = parseSettingPath(path);
  return keys.some((_, index) => {
    const mark = withWrappedSchemas(keys.slice(0, index + 1).reduce<unknown>(childSchema, SettingsSchema)).find(
      (schema) => NODE_SHARED_SETTINGS_REGISTRY.has(schema),
    );
    return mark !== undefined && (NODE_SHARED_SETTINGS_REGISTRY.get(mark)?.only ?? value) === value;
  });
}

/**
 * Whether a path is at or below a setting that the schema marks with `markRestartOnly`.
 * @param isUnchanged whether another setting keeps its value in the same change. By default every setting does.
 */
export function isRestartOnly(
  path: readonly string[],
  isUnchanged: (other: readonly string[]) => boolean = () => true,
): boolean {
  return path.some((_, index) => {
    const marked = withWrappedSchemas(path.slice(0, index + 1).reduce<unknown>(childSchema, SettingsSchema)).find(
      (schema) => RESTART_ONLY_SETTINGS_REGISTRY.has(schema),
    );
    if (marked === undefined) return false;
    const { keys, whileUnchanged = [] } = RESTART_ONLY_SETTINGS_REGISTRY.get(marked) ?? {};
    const key = path[index + 1];
    return (!keys || (key !== undefined && keys(key))) && whileUnchanged.map(parseSettingPath).every(isUnchanged);
  });
}

/** Returns a schema followed by the schemas that it wraps. */
function withWrappedSchemas(schema: unknown): z.ZodType[] {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodNullable)
    return [schema, ...withWrappedSchemas(schema.unwrap())];
  return schema instanceof z.ZodType ? [schema] : [];
}

function childSchema(schema: unknown, segment: SettingPathSegment): unknown {
  const inner = unwrap(schema);
  if (inner instanceof z.ZodObject) return (inner.shape as Record<string, unknown>)[segment];
  if (inner instanceof z.ZodRecord) return inner.valueType;
  return inner instanceof z.ZodArray ? inner.element : undefined;
}

function unwrap(schema: unknown): unknown {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodNullable) return unwrap(schema.unwrap());
  return schema;
}
