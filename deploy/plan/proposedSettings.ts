/**
 * A stack file that nobody has reviewed yet is previewed with somebody else's credentials. It can do more than describe a platform: a
 * kubeconfig in it runs commands, a provider's keys send credentials to any address, and a schema's path reads any file.
 */
import { basename } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { DEFAULTS } from "../../components/defaults.ts";
import { formatPath, isTree, type Tree, valueAt } from "../../components/shared/settings/path.ts";
import { SettingsError } from "../../components/shared/settings/problem.ts";
import { stackFileInput } from "../../stacks/settings/files/stackFile.ts";
import { readYamlFile } from "../../stacks/settings/files/yamlFile.ts";
import { RefusedByRuleError, type RefusedProblem } from "../engine/errors.ts";

/** What else the settings read, by paths from the folder of Pulumi.yaml. */
export interface ProposedFiles {
  readonly teamsFolder: string;
  readonly schemas: readonly string[];
}

/** Top-level keys that the engine reads, beside `config`. */
const ENGINE_KEYS = new Set(["environment", "encryptedkey", "encryptionsalt", "secretsprovider"]);
const SCHEMA_FILE = /^(?:\w[\w.-]*\/)*\w[\w.-]*\.avsc$/;

/**
 * Checks that `Pulumi.<stack>.yaml` in `workDir` reaches the same cluster, keys and folders as a reviewed stack file does.
 *
 * @param reviewed path of the reviewed stack file
 * @throws RefusedByRuleError
 */
export function checkProposed(stack: string, workDir: string, reviewed: string): ProposedFiles {
  const file = `Pulumi.${basename(stack)}.yaml`;
  try {
    const input = stackFileInput(workDir, basename(stack), file);
    const [before, after] = [accessOf(workDir, reviewed), accessOf(workDir, file)];
    const changed = Object.keys({ ...before, ...after }).filter((key) => !isDeepStrictEqual(before[key], after[key]));
    const declared = valueAt(input, ["schemaRegistry", "schemas"]);
    const files = Object.entries(isTree(declared) ? declared : {}).filter(
      (entry): entry is [string, string] => typeof entry[1] === "string" && !/^\s*[{["]/.test(entry[1]),
    );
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

/** All of a stack file that is more than a description of the platform, by key. */
function accessOf(dir: string, file: string): Tree {
  const project = String(valueAt(readYamlFile(dir, "Pulumi.yaml").content, ["name"]));
  const { content } = readYamlFile(dir, file);
  const top = isTree(content) ? content : {};
  const isSetting = (key: string) => !key.includes(":") || key.startsWith(`${project}:`);
  const config = Object.entries(isTree(top["config"]) ? top["config"] : {});
  const input = stackFileInput(dir, "", file);
  // Text or a secret in place of a mapping hides the paths in it.
  const opaque = [["teams"], ["schemaRegistry"], ["schemaRegistry", "schemas"]]
    .map((path) => [formatPath(path), valueAt(input, path)] as const)
    .filter(([, value]) => typeof value === "string");
  return Object.fromEntries<unknown>([
    ...Object.entries(top).filter(([key]) => ENGINE_KEYS.has(key.toLowerCase())),
    ...config.filter(([key]) => !isSetting(key) || /(?:^|:)kubernetes$/.test(key)),
    ["teams.folder", valueAt(input, ["teams", "folder"]) ?? DEFAULTS.teams?.folder],
    ...opaque,
  ]);
}

/** Neither value is shown: one may be a kubeconfig. */
const accessProblem = (path: string): RefusedProblem => ({
  rule: "unreviewed-access",
  path,
  found: "another value than in the reviewed stack file",
  expected: "the same, as it decides what a preview reaches and runs",
  remedy: "have this key reviewed and merged first, then propose the rest",
});

const schemaProblem = ([subject, path]: readonly [string, string]): RefusedProblem => ({
  rule: "unreviewed-access",
  path: formatPath(["schemaRegistry", "schemas", subject]),
  found: JSON.stringify(path),
  expected: "a schema, or the path of an .avsc file below the folder of Pulumi.yaml",
  remedy: "name a file such as schemas/order.avsc",
});
