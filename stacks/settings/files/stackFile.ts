/** Reads Pulumi.<stack>.yaml in the same way as the Pulumi engine, without running the engine. */

import { isJsonObject, type JsonObject } from "../../../components/shared/settings/path.ts";
import { SettingsError, type SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { parsePulumiConfigValue } from "./engineValue.ts";
import { findIgnoredKeys, type IgnoredKeyProblems } from "./ignoredKeys.ts";
import { readYamlFile } from "./yamlFile.ts";

export interface ParsedStackFile extends IgnoredKeyProblems {
  /** The file's settings, with the project's defaults for omitted keys. */
  readonly input: JsonObject;
  /** The settings that appear twice, with and without the project's name. */
  readonly duplicateKeys: readonly string[];
}

/**
 * Returns the settings in a stack file, with the project's defaults for omitted keys.
 * @param dir the folder of Pulumi.yaml
 * @param stack the name of the stack
 * @param file the stack file, by default Pulumi.<stack>.yaml
 * @param isNew whether probable mistakes are errors too
 * @throws SettingsError if the file is missing, has duplicate keys, or the engine would fail on it or ignore its
 * settings
 */
export function readStackFileSettings(dir: string, stack: string, file?: string, isNew = false): JsonObject {
  const { input, problems, doubts } = readStackFile(dir, stack, file);
  const refused = isNew ? [...problems, ...doubts] : problems;
  if (refused.length > 0) throw new SettingsError(refused);
  return input;
}

/**
 * Reads a stack file, and returns its settings together with its problems.
 * @param allowMissing whether a missing file counts as empty, as it does for the engine
 * @throws SettingsError if the file is missing or is not valid YAML
 */
export function readStackFile(
  dir: string,
  stack: string,
  file = `Pulumi.${stack}.yaml`,
  allowMissing = false,
): ParsedStackFile {
  const project = asMapping(readYamlFile(dir, "Pulumi.yaml").content);
  const name = String(project["name"]);
  const declared = asMapping(project["config"]);
  const toEngineValue = (key: string, value: unknown) => {
    const { type } = asMapping(declared[key]);
    // If Pulumi.yaml declares a mapping or a list, don't parse a string or null into one, because the engine rejects
    // such a value too.
    if ((type === "object" || type === "array") && (value === null || typeof value === "string")) return value;
    return parsePulumiConfigValue(key, typeof value === "string" ? value : value === null ? "" : JSON.stringify(value));
  };
  const defaults = Object.entries(declared).map(([key, entry]) => {
    const value = isJsonObject(entry) ? entry["default"] : entry;
    return [key, value === undefined ? undefined : toEngineValue(key, value)] as const;
  });

  const yaml = readYamlFile(dir, file, allowMissing);
  const keysBySetting = new Map<string, string[]>();
  const entries = Object.entries(asMapping(asMapping(yaml.content)["config"])).flatMap(([key, value]) => {
    const setting = settingName(key, name);
    if (setting === undefined) return [];
    keysBySetting.set(setting, [...(keysBySetting.get(setting) ?? []), key]);
    return [[setting, hasSecret(value) ? "[secret]" : toEngineValue(setting, value)] as const];
  });
  const doubled = [...keysBySetting].filter(([, keys]) => keys.length > 1);
  const duplicateProblems = doubled.map(([setting, keys]): SettingsProblem => {
    const found = `${keys.join(" and ")}, which are the same setting`;
    const remedy = `remove one of the two from ${file}`;
    return {
      rule: "duplicate-key",
      severity: "error",
      message: `${setting} is set twice.`,
      path: setting,
      found,
      expected: "each key once",
      remedy,
    };
  });
  const { problems, doubts } = findIgnoredKeys(yaml, name, file);
  const empty = entries.filter(([key, value]) => value === "" && (key === "preset" || key === "environment"));
  return {
    // A stack's value replaces the project's default as a whole, as in the engine.
    input: Object.fromEntries([...defaults, ...entries]),
    problems: [...problems, ...duplicateProblems],
    doubts: [...doubts, ...empty.map(([key]) => emptyValueProblem(key))],
    duplicateKeys: doubled.map(([setting]) => setting),
  };
}

/** Reports an empty value, which typically comes from a template with an unset variable. */
const emptyValueProblem = (path: string): SettingsProblem => {
  const remedy = `write a name, or remove ${path} to use the default`;
  return {
    rule: "invalid-value",
    severity: "error",
    message: `${path} is empty.`,
    path,
    found: "no text",
    expected: "a name",
    remedy,
  };
};

/**
 * Returns the setting that a key refers to. The engine assigns a key without a namespace to the project, and also
 * accepts the older form `<project>:config:<key>`.
 */
function settingName(key: string, project: string): string | undefined {
  if (!key.includes(":")) return key;
  return key.startsWith(`${project}:`) ? key.slice(project.length + 1).replace(/^config:/, "") : undefined;
}

/**
 * Whether a value contains an encrypted value (`secure: …`) at any depth. The engine then treats the whole top-level
 * key as a secret.
 */
function hasSecret(value: unknown): boolean {
  if (Array.isArray(value)) return value.some(hasSecret);
  if (!isJsonObject(value)) return false;
  const values = Object.values(value);
  return (values.length === 1 && typeof value["secure"] === "string") || values.some(hasSecret);
}

const asMapping = (value: unknown): JsonObject => (isJsonObject(value) ? value : {});
