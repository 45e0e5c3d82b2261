/** Reads Pulumi.<stack>.yaml as the engine would, without an engine. */

import { isTree, type Tree } from "../../../components/shared/settings/path.ts";
import { type Problem, SettingsError } from "../../../components/shared/settings/problem.ts";
import { engineValue } from "./engineValue.ts";
import { type Ignored, ignoredKeys } from "./ignoredKeys.ts";
import { readYamlFile } from "./yamlFile.ts";

export interface StackFile extends Ignored {
  /** What the file says, with the project's defaults for keys that it leaves out. */
  readonly input: Tree;
  /** Settings that stand there twice, with and without the project's name. */
  readonly doubled: readonly string[];
}

/**
 * What a stack's file says, with the project's defaults for keys that it leaves out.
 * @param dir folder of Pulumi.yaml
 * @param stack name of the stack
 * @param file its file; default Pulumi.<stack>.yaml
 * @param isNew whether what is hardly meant is refused, too
 * @throws SettingsError for a missing file, one that the engine cannot read or takes nothing from, and keys that stand twice
 */
export function stackFileInput(dir: string, stack: string, file?: string, isNew = false): Tree {
  const { input, problems, doubts } = readStackFile(dir, stack, file);
  const refused = isNew ? [...problems, ...doubts] : problems;
  if (refused.length > 0) throw new SettingsError(refused);
  return input;
}

/**
 * @param orNone whether a missing file is one without settings, as to the engine
 * @throws SettingsError for a missing file, and one that is no YAML
 */
export function readStackFile(dir: string, stack: string, file = `Pulumi.${stack}.yaml`, orNone = false): StackFile {
  const project = mapping(readYamlFile(dir, "Pulumi.yaml").content);
  const name = String(project["name"]);
  const declared = mapping(project["config"]);
  const asRead = (key: string, value: unknown) => {
    const { type } = mapping(declared[key]);
    // The engine refuses them: it reads no mapping out of text.
    if ((type === "object" || type === "array") && (value === null || typeof value === "string")) return value;
    return engineValue(key, typeof value === "string" ? value : value === null ? "" : JSON.stringify(value));
  };
  const defaults = Object.entries(declared).map(([key, entry]) => {
    const value = isTree(entry) ? entry["default"] : entry;
    return [key, value === undefined ? undefined : asRead(key, value)] as const;
  });

  const stated = readYamlFile(dir, file, orNone);
  const written = new Map<string, string[]>();
  const own = Object.entries(mapping(mapping(stated.content)["config"])).flatMap(([key, value]) => {
    const setting = settingOf(key, name);
    if (setting === undefined) return [];
    written.set(setting, [...(written.get(setting) ?? []), key]);
    return [[setting, hasSecret(value) ? "[secret]" : asRead(setting, value)] as const];
  });
  const doubled = [...written].filter(([, keys]) => keys.length > 1);
  const twice = doubled.map(([setting, keys]): Problem => {
    const found = `${keys.join(" and ")}, which are one key`;
    const remedy = `take one of the two out of ${file}`;
    return { rule: "duplicate-key", severity: "error", path: setting, found, expected: "each key once", remedy };
  });
  const { problems, doubts } = ignoredKeys(stated, name, file);
  const empty = own.filter(([key, value]) => value === "" && (key === "preset" || key === "environment"));
  return {
    // A stack's value replaces the project's default as a whole, as in the engine.
    input: Object.fromEntries([...defaults, ...own]),
    problems: [...problems, ...twice],
    doubts: [...doubts, ...empty.map(([key]) => leftEmpty(key))],
    doubled: doubled.map(([setting]) => setting),
  };
}

/** As by a template whose variable has no value. */
const leftEmpty = (path: string): Problem => {
  const remedy = `write its name, or leave ${path} out for the default`;
  return { rule: "invalid-value", severity: "error", path, found: "no text", expected: "a name", remedy };
};

/** The engine takes a key without namespace for the project's, and knows an older form of those with one. */
function settingOf(key: string, project: string): string | undefined {
  if (!key.includes(":")) return key;
  return key.startsWith(`${project}:`) ? key.slice(project.length + 1).replace(/^config:/, "") : undefined;
}

/** An encrypted value says nothing here, and the settings have no room for secrets: one makes a secret of the whole key. */
function hasSecret(value: unknown): boolean {
  if (Array.isArray(value)) return value.some(hasSecret);
  if (!isTree(value)) return false;
  const values = Object.values(value);
  return (values.length === 1 && typeof value["secure"] === "string") || values.some(hasSecret);
}

const mapping = (value: unknown): Tree => (isTree(value) ? value : {});
