/** Derives changes from the settings schema, so that a test over all settings covers a new setting without further work. */
import { isDeepStrictEqual } from "node:util";
import * as z from "zod";
import { type SettingsInput, SettingsSchema } from "../../../components/schema.ts";
import { getAtPath, isJsonObject, withValueAtPath } from "../../../components/shared/settings/path.ts";
import { buildSettingsLayers } from "../../../stacks/settings/layers.ts";
import { mergeSettingsLayers } from "../../../stacks/settings/merge.ts";
import { settingAcceptsValue } from "../../../stacks/settings/schemaKeys.ts";

export interface SettingEdit {
  readonly path: readonly string[];
  /** Values that the schema accepts and that the stack does not have. A rule may still refuse them. */
  readonly values: readonly unknown[];
}

/** One or two values for each kind of setting. */
const SAMPLES: readonly unknown[] = [
  ...[true, false, 2, 5, 9192, 31_500, "2", "45s", "45d", "400m", "1536Mi", "30Gi", "other", "/other"],
  ...["kafka.example.com", "https://example.com/other", "example.com/other:1.2.3", "0 3 * * *"],
  ...[["other"], ["192.0.2.0/24"], ["-XX:+AlwaysPreTouch"], ["TLSv1.3"], [{ operator: "Exists" }], null],
  ...[["TLS_AES_256_GCM_SHA384"], ["overview"], ["shop/app"], ["192.0.2.53"], ["orders."], "assigned", "1.20.0"],
  ...[[{ name: "OTHER", value: "1" }], [{ name: "other" }], [{ role: "producer", topics: ["orders"] }]],
  ...["https://example.com", "example.com:25", "4.3.1"],
];

function unwrap(schema: unknown): unknown {
  return schema instanceof z.ZodOptional || schema instanceof z.ZodNullable ? unwrap(schema.unwrap()) : schema;
}

/** Returns values close to the current one, which rules accept more often than the samples. */
function nearbyValues(current: unknown): unknown[] {
  if (typeof current === "number") return [current + 2, current - 1];
  const [, amount, unit] = /^(\d+)([A-Za-z]*)$/.exec(typeof current === "string" ? current : "") ?? [];
  return amount === undefined ? [] : [1.25, 0.75].map((factor) => `${Math.ceil(Number(amount) * factor)}${unit}`);
}

/** Lists every setting of the schema. For a map, it lists the stack's entries or else one new entry. */
export function listSettingEdits(stack: SettingsInput): SettingEdit[] {
  const merged = mergeSettingsLayers(buildSettingsLayers(stack));
  function walk(wrapped: unknown, path: readonly string[]): SettingEdit[] {
    const [schema, current] = [unwrap(wrapped), getAtPath(merged, path)];
    if (schema instanceof z.ZodObject)
      return Object.entries(schema.shape).flatMap(([key, child]) => walk(child, [...path, key]));
    if (schema instanceof z.ZodRecord) {
      const keys = isJsonObject(current) ? Object.keys(current) : [];
      return (keys.length > 0 ? keys : ["other"]).flatMap((key) => walk(schema.valueType, [...path, key]));
    }
    const options = schema instanceof z.ZodEnum ? schema.options : [];
    const values = [...options, ...nearbyValues(current), ...SAMPLES].filter(
      (value) => !isDeepStrictEqual(value, current ?? null) && settingAcceptsValue(path, value),
    );
    return [{ path, values }];
  }
  return walk(SettingsSchema, []);
}

export const withEdit = (stack: SettingsInput, path: readonly string[], value: unknown): SettingsInput =>
  withValueAtPath(stack, path, value);
