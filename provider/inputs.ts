/** Converts the component's inputs, as sent by a program in another language, to the plain settings of a stack file. */
import type * as pulumi from "@pulumi/pulumi";
import {
  formatSettingPath,
  getAtPath,
  isJsonObject,
  type JsonObject,
  parseSettingPath,
  withValueAtPath,
} from "../components/shared/settings/path.ts";
import { formatRedacted, SettingsError, type SettingsProblem } from "../components/shared/settings/problem.ts";
import { suggestSimilarWords } from "../kafka/values/suggestions.ts";
import { type KafkaPlatformArgs, resolveSettingInputs } from "../stacks/embedding/inputs.ts";
import { settingKeysAt } from "../stacks/settings/schemaKeys.ts";
import { PLATFORM_INPUT_SCHEMA } from "./schema.ts";

/**
 * Returns the settings that the inputs describe.
 * @throws SettingsError if an input is unrecognised, secret, not yet known or of the wrong type
 */
export async function parseProviderInputs(inputs: pulumi.Inputs): Promise<JsonObject> {
  const unknownKeys = Object.keys(inputs).filter((key) => !Object.hasOwn(PLATFORM_INPUT_SCHEMA, key));
  if (unknownKeys.length > 0) throw new SettingsError(unknownKeys.map(unknownInputProblem));
  const settings = (await resolvePlain(inputs["settings"])) ?? {};
  if (!isJsonObject(settings)) throw invalidValueError("settings", settings, "a mapping with the keys of a stack file");
  const nulls = getAtPath(await resolvePlain({ nulls: inputs["nulls"] as unknown }), ["nulls"]) ?? [];
  if (!Array.isArray(nulls)) throw invalidValueError("nulls", nulls, "a list of paths");
  return nulls.reduce<JsonObject>(withNull, settings);
}

/** Error messages use paths relative to this value, so paths in `settings` look the same as in a stack file. */
const resolvePlain = (value: unknown): Promise<unknown> => resolveSettingInputs(value as KafkaPlatformArgs);

function unknownInputProblem(key: string): SettingsProblem {
  const known = Object.keys(PLATFORM_INPUT_SCHEMA);
  const [guess] = suggestSimilarWords(key, known);
  const suggestion = guess === undefined ? "remove it" : `did you mean ${guess}?`;
  return {
    rule: "unknown-key",
    severity: "error",
    message: `${key} is not an input of the platform.`,
    path: formatSettingPath([key]),
    found: `an input called ${key}`,
    expected: `one of ${known.join(", ")}`,
    remedy: settingKeysAt([]).includes(key) ? "move it under settings" : suggestion,
  };
}

function withNull(settings: JsonObject, text: unknown, index: number): JsonObject {
  const where = formatSettingPath(["nulls", index]);
  const path = typeof text === "string" ? parseSettingPath(text) : [];
  if (path.length === 0) throw invalidValueError(where, text, "the path of a setting, such as topics.drift.schedule");
  // A non-mapping value along the path, such as a list, would also be overwritten.
  const hasValue = path.some((_, i) => {
    const value = getAtPath(settings, path.slice(0, i + 1)) ?? null;
    return value !== null && (i === path.length - 1 || !isJsonObject(value));
  });
  if (hasValue)
    throw invalidValueError(where, text, "a path that has no value in settings", "remove it from one of the two");
  return withValueAtPath(settings, path, null);
}

const invalidValueError = (path: string, value: unknown, expected: string, remedy = "give it a value of that form") =>
  new SettingsError([
    {
      rule: "invalid-value",
      severity: "error",
      message: `${path} has an invalid value.`,
      path,
      found: formatRedacted(value),
      expected,
      remedy,
    },
  ]);
