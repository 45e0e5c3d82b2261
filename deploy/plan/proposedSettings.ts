/**
 * Guards the preview of an unreviewed stack file, which runs with someone else's credentials. A stack file can do more
 * than describe a platform: a kubeconfig can run commands, provider keys can send credentials to any address, and a
 * schema path can read any file.
 */
import { basename } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { DEFAULT_SETTINGS } from "../../components/defaults.ts";
import { isSchemaPath, parseSchemaMapping } from "../../components/schemaRegistry/schemas/declaration.ts";
import { formatSettingPath, getAtPath, isJsonObject, type JsonObject } from "../../components/shared/settings/path.ts";
import { SettingsError } from "../../components/shared/settings/problem.ts";
import { readStackFileSettings } from "../../stacks/settings/files/stackFile.ts";
import { readYamlFile } from "../../stacks/settings/files/yamlFile.ts";
import { RefusedByRuleError, type RefusedProblem } from "../engine/errors.ts";

/** The other files that the settings refer to, as paths relative to the folder of Pulumi.yaml. */
export interface ProposedFiles {
  readonly teamsFolder: string;
  readonly schemas: readonly string[];
}

/** The top-level keys that the engine reads, in addition to `config`. */
const ENGINE_KEYS = new Set(["environment", "encryptedkey", "encryptionsalt", "secretsprovider"]);
/** Other JSON files are not accepted, because a proposal could then replace package.json. */
const SCHEMA_FILE = /^(?:\w[\w.-]*\/)*\w[\w.-]*\.(?:avsc|proto|schema\.json)$/;

/**
 * Checks that `Pulumi.<stack>.yaml` in `workDir` uses the same cluster, keys and folders as a reviewed stack file.
 *
 * @param reviewed the path of the reviewed stack file
 * @throws RefusedByRuleError
 */
export function checkProposed(stack: string, workDir: string, reviewed: string): ProposedFiles {
  const file = `Pulumi.${basename(stack)}.yaml`;
  try {
    const input = readStackFileSettings(workDir, basename(stack), file);
    const [before, after] = [readAccessKeys(workDir, reviewed), readAccessKeys(workDir, file)];
    const changed = Object.keys({ ...before, ...after }).filter((key) => !isDeepStrictEqual(before[key], after[key]));
    const declared = getAtPath(input, ["schemaRegistry", "schemas"]);
    const files = Object.entries(isJsonObject(declared) ? declared : {}).flatMap(([subject, value]) => {
      const mapping = typeof value === "string" ? parseSchemaMapping(value) : value;
      const source = isJsonObject(mapping) ? mapping["schema"] : value;
      return typeof source === "string" && isSchemaPath(source) ? [[subject, source] as const] : [];
    });
    const problems = [
      ...changed.map(accessProblem),
      ...files.filter(([, path]) => !SCHEMA_FILE.test(path)).map(schemaProblem),
    ];
    if (problems.length > 0) throw new RefusedByRuleError(stack, problems);
    return { teamsFolder: String(after["teams.folder"]), schemas: files.map(([, path]) => path) };
  } catch (error) {
    throw error instanceof SettingsError ? new RefusedByRuleError(stack, error.problems) : error;
  }
}

/** Returns the entries of a stack file that control what a preview can access or run. */
function readAccessKeys(dir: string, file: string): JsonObject {
  const project = String(getAtPath(readYamlFile(dir, "Pulumi.yaml").content, ["name"]));
  const { content } = readYamlFile(dir, file);
  const top = isJsonObject(content) ? content : {};
  const isSetting = (key: string) => !key.includes(":") || key.startsWith(`${project}:`);
  const config = Object.entries(isJsonObject(top["config"]) ? top["config"] : {});
  const input = readStackFileSettings(dir, "", file);
  // A string or secret in place of a mapping would hide the paths inside it, so it is compared as a whole.
  const opaque = [["teams"], ["schemaRegistry"], ["schemaRegistry", "schemas"]]
    .map((path) => [formatSettingPath(path), getAtPath(input, path)] as const)
    .filter(([, value]) => typeof value === "string");
  return Object.fromEntries<unknown>([
    ...Object.entries(top).filter(([key]) => ENGINE_KEYS.has(key.toLowerCase())),
    ...config.filter(([key]) => !isSetting(key) || /(?:^|:)kubernetes$/.test(key)),
    ["teams.folder", getAtPath(input, ["teams", "folder"]) ?? DEFAULT_SETTINGS.teams?.folder],
    ...opaque,
  ]);
}

/** Neither value is shown, because either may be a kubeconfig. */
const accessProblem = (path: string): RefusedProblem => ({
  rule: "unreviewed-access",
  path,
  found: "a value that differs from the reviewed stack file",
  expected: "the reviewed value, because this key controls what a preview connects to and runs",
  remedy: "have this key reviewed and merged first, then propose the rest",
});

const schemaProblem = ([subject, path]: readonly [string, string]): RefusedProblem => ({
  rule: "unreviewed-access",
  path: formatSettingPath(["schemaRegistry", "schemas", subject]),
  found: JSON.stringify(path),
  expected: "a schema, or the path of an .avsc, .proto or .schema.json file below the folder of Pulumi.yaml",
  remedy: "use a path such as schemas/order.avsc",
});
