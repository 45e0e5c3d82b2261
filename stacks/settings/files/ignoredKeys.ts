/**
 * Finds keys in a stack file that never reach a setting. The engine ignores them silently, so the deployed stack would
 * differ from the one that was written down, and might consist only of defaults.
 */
import { SettingsSchema } from "../../../components/schema.ts";
import { isJsonObject, type JsonObject } from "../../../components/shared/settings/path.ts";
import { formatRedacted, type SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { editDistance } from "../../../kafka/values/suggestions.ts";
import { remedyForBitnamiValues } from "../mistakes/chartKeys.ts";
import { settingKeysAt } from "../schemaKeys.ts";
import type { ParsedYamlFile } from "./yamlFile.ts";

/** The top-level keys that the engine itself defines. */
const ENGINE_KEYS = new Set(["config", "environment", "encryptedkey", "encryptionsalt", "secretsprovider"]);
/** The namespaces of the engine and of providers, whose settings appear next to a project's settings. */
const PROVIDER_NAMESPACES = new Set(["pulumi", "kubernetes", "random", "aws", "azure", "azure-native", "gcp"]);

export interface IgnoredKeyProblems {
  /** The keys that the engine would ignore, or for which it would pick one of two values. */
  readonly problems: readonly SettingsProblem[];
  /** Probable mistakes. They don't block a platform that is already deployed. */
  readonly doubts: readonly SettingsProblem[];
}

/**
 * Finds the keys of a stack file that the engine would ignore.
 * @param file the name of the file, for messages
 */
export function findIgnoredKeys(
  { keysWithAnchors, content }: ParsedYamlFile,
  project: string,
  file: string,
): IgnoredKeyProblems {
  const withoutDoubts = (...problems: SettingsProblem[]) => ({ problems, doubts: [] });
  const top = content ?? {};
  const fileProblem = (found: string, remedy: string): SettingsProblem => {
    const expected = `config: with settings such as ${project}:preset below it`;
    return {
      rule: "stack-file-unreadable",
      severity: "error",
      message: `Pulumi would not find the settings in ${file}.`,
      path: file,
      found,
      expected,
      remedy,
    };
  };
  if (!isJsonObject(top))
    return withoutDoubts(fileProblem(formatRedacted(top), "write a mapping that begins with config:"));
  const config = top["config"] ?? {};
  if (!isJsonObject(config)) {
    const remedy = `write each setting as ${project}:<key>: <value>, without a dash before it`;
    return withoutDoubts(fileProblem(`config: ${formatRedacted(config)}`, remedy));
  }

  const others = Object.keys(top).filter((key) => !ENGINE_KEYS.has(key));
  // Check this first, because the chart also has keys such as `listeners` that look like misplaced settings.
  const importAdvice = top["config"] === undefined ? remedyForBitnamiValues(others) : undefined;
  if (importAdvice !== undefined && top["environment"] === undefined)
    return withoutDoubts(fileProblem(`only ${formatKeyList(others)}`, importAdvice));
  const foreign = Object.keys(config).filter((key) => {
    const namespace = keyNamespace(key);
    return namespace !== undefined && namespace !== project && !PROVIDER_NAMESPACES.has(namespace);
  });
  const hasProjectSettings = Object.keys(config).some((key) => (keyNamespace(key) ?? project) === project);
  const outside = settingsOutsideConfig(keysWithAnchors, others, project);
  // `environment` is both a setting and a top-level key of the engine. The engine's key takes a list or a mapping, so a
  // string must be the misplaced setting.
  if (typeof top["environment"] === "string") outside.push("environment");
  const isMisspelt = (key: string) => isSimilar(keyNamespace(key) ?? "", project);
  const wrongNamespaceProblem = (key: string) => misspeltKeyProblem(key, key.replace(/^[^:]*/, project), config[key]);
  const problems = [
    ...others.filter((key) => isSimilar(key, "config")).map((key) => misspeltKeyProblem(key, "config", top[key])),
    ...foreign.filter(isMisspelt).map(wrongNamespaceProblem),
  ];
  const doubts = foreign
    .filter((key) => !isMisspelt(key) && hasProjectSettings && isMisplacedSetting(key, config, project))
    .map(wrongNamespaceProblem);
  // Detect settings that are nested under the project's name. Skip the check if the project is named after a setting,
  // such as `kafka`, because that key is then valid.
  const nested = Object.hasOwn(SettingsSchema.shape, project) ? undefined : config[project];
  if (isJsonObject(nested)) {
    const [key = "preset"] = Object.keys(nested);
    const remedy = `write each setting with both names in one key, as in ${project}:${key}: …`;
    problems.push(fileProblem(`${project}: ${formatRedacted(nested)}`, remedy));
  }
  if (outside.length > 0) {
    const place = Object.hasOwn(top, "config")
      ? "move them below the existing line config:"
      : "add the line config: above them";
    const remedy = `${place}, and indent them by two spaces`;
    problems.push(fileProblem(`${formatKeyList(outside)} outside of config:`, remedy));
  }
  // A file without settings is fine if it imports Pulumi environments, because the engine adds their settings.
  const usesSharedEnvironments = typeof top["environment"] === "object" && top["environment"] !== null;
  if (problems.length > 0 || hasProjectSettings || usesSharedEnvironments) return { problems, doubts };
  const rest = [...others, ...foreign];
  if (rest.length > 0) {
    const remedy = `write settings as ${project}:<key> below config:, and remove the other keys`;
    return withoutDoubts(fileProblem(`only ${formatKeyList(rest)}`, remedy));
  }
  const remedy = `add your settings, or ${project}:preset: none for a default platform without topics`;
  return { problems, doubts: [fileProblem("no settings", remedy)] };
}

/**
 * Whether a key such as `other:kafka` was probably meant for this project. That is the case if all keys below it are
 * valid for the setting, and the file does not also contain the setting under the project's name.
 */
function isMisplacedSetting(key: string, config: JsonObject, project: string): boolean {
  const setting = key.slice(key.indexOf(":") + 1);
  const [value, known] = [config[key], settingKeysAt([setting])];
  const isAlreadySet = Object.hasOwn(config, setting) || Object.hasOwn(config, `${project}:${setting}`);
  const valueKeys = isJsonObject(value) ? Object.keys(value) : [];
  return !isAlreadySet && valueKeys.length > 0 && valueKeys.every((childKey) => known.includes(childKey));
}

const keyNamespace = (key: string): string | undefined => (key.includes(":") ? key.replace(/:.*/s, "") : undefined);

/**
 * Returns the settings that are next to `config` instead of inside it. A key whose value contains a YAML anchor is
 * skipped, because it may be there only for aliases to refer to.
 */
function settingsOutsideConfig(
  keysWithAnchors: ReadonlySet<string>,
  keys: readonly string[],
  project: string,
): string[] {
  return keys.filter((key) => {
    const namespace = keyNamespace(key);
    const isSetting =
      namespace === undefined ? Object.hasOwn(SettingsSchema.shape, key) : isSimilar(namespace, project);
    return isSetting && !keysWithAnchors.has(key);
  });
}

const isSimilar = (word: string, correct: string): boolean =>
  editDistance(word.toLowerCase().replaceAll("_", "-"), correct.toLowerCase()) <= 2;

const formatKeyList = (keys: readonly string[]): string =>
  keys.length > 3 ? `${keys.slice(0, 3).join(", ")} and ${keys.length - 3} more` : keys.join(", ");

const misspeltKeyProblem = (path: string, correct: string, value: unknown): SettingsProblem => ({
  rule: "unknown-key",
  severity: "error",
  message: `Pulumi ignores the key ${path}.`,
  path,
  found: `${path}: ${formatRedacted(value)}`,
  expected: correct,
  remedy: `did you mean ${correct}?`,
});
