/**
 * What stands in a stack file and reaches no setting. The engine passes over it without a word, and what comes up is another
 * stack than the one that somebody wrote down, in the end that of defaults.
 */
import { type Document, isMap, isNode, type Node, visit } from "yaml";
import { SettingsSchema } from "../../../components/schema.ts";
import { isTree, type Tree } from "../../../components/shared/settings/path.ts";
import { type Problem, show } from "../../../components/shared/settings/problem.ts";
import { editDistance } from "../../../kafka/values/nearest.ts";
import { keysAt } from "../schemaKeys.ts";
import type { YamlFile } from "./yamlFile.ts";

/** Top-level keys of the engine's own. */
const ENGINE_KEYS = new Set(["config", "environment", "encryptedkey", "encryptionsalt", "secretsprovider"]);
/** Namespaces of the engine and of providers, whose settings lie beside those of a project. */
const PROVIDERS = new Set(["pulumi", "kubernetes", "random", "aws", "azure", "azure-native", "gcp"]);

export interface Ignored {
  /** What the engine would pass over, or take one of two for. */
  readonly problems: readonly Problem[];
  /** What is hardly meant; platforms run with it all the same, and go on. */
  readonly doubts: readonly Problem[];
}

/** @param file name of the file, for messages */
export function ignoredKeys({ document, content }: YamlFile, project: string, file: string): Ignored {
  const surely = (...problems: Problem[]) => ({ problems, doubts: [] });
  const top = content ?? {};
  const ofFile = (found: string, remedy: string): Problem => {
    const expected = `config: and below it settings such as ${project}:preset`;
    return { rule: "stack-file-unreadable", severity: "error", path: file, found, expected, remedy };
  };
  if (!isTree(top)) return surely(ofFile(show(top), "write a mapping that begins with config:"));
  const config = top["config"] ?? {};
  if (!isTree(config)) {
    const remedy = `write each setting as ${project}:<key>: <value>, without a dash before it`;
    return surely(ofFile(`config: ${show(config)}`, remedy));
  }

  const others = Object.keys(top).filter((key) => !ENGINE_KEYS.has(key));
  const foreign = Object.keys(config).filter((key) => {
    const namespace = namespaceOf(key);
    return namespace !== undefined && namespace !== project && !PROVIDERS.has(namespace);
  });
  const isTaken = Object.keys(config).some((key) => (namespaceOf(key) ?? project) === project);
  const outside = outsideOfConfig(document, others, project);
  // The engine has a key of that name too, for a list or a mapping.
  if (typeof top["environment"] === "string") outside.push("environment");
  const isMisspelt = (key: string) => isNear(namespaceOf(key) ?? "", project);
  const ofProject = (key: string) => misspelt(key, key.replace(/^[^:]*/, project), config[key]);
  const problems = [
    ...others.filter((key) => isNear(key, "config")).map((key) => misspelt(key, "config", top[key])),
    ...foreign.filter(isMisspelt).map(ofProject),
  ];
  const doubts = foreign.filter((key) => !isMisspelt(key) && isTaken && isLost(key, config, project)).map(ofProject);
  // A project may be called kafka, as one of its settings.
  const nested = Object.hasOwn(SettingsSchema.shape, project) ? undefined : config[project];
  if (isTree(nested)) {
    const [key = "preset"] = Object.keys(nested);
    const remedy = `write each setting with both names in one key, as in ${project}:${key}: …`;
    problems.push(ofFile(`${project}: ${show(nested)}`, remedy));
  }
  if (outside.length > 0) {
    const remedy = "put config: on a line above, and indent them by two blanks";
    problems.push(ofFile(`${listed(outside)} outside of config:`, remedy));
  }
  // The engine adds what a list of shared environments holds.
  const isShared = typeof top["environment"] === "object" && top["environment"] !== null;
  if (problems.length > 0 || isTaken || isShared) return { problems, doubts };
  const rest = [...others, ...foreign];
  if (rest.length > 0) {
    const remedy = `write settings as ${project}:<key> below config:, and take out what is none`;
    return surely(ofFile(`only ${listed(rest)}`, remedy));
  }
  const remedy = `write what is to run, or ${project}:preset: none for a platform of defaults, without topics`;
  return { problems, doubts: [ofFile("no settings", remedy)] };
}

/** Whether a key of another project holds what only this one has, and has not said by itself. */
function isLost(key: string, config: Tree, project: string): boolean {
  const setting = key.slice(key.indexOf(":") + 1);
  const [value, known] = [config[key], keysAt([setting])];
  const isSaid = Object.hasOwn(config, setting) || Object.hasOwn(config, `${project}:${setting}`);
  const own = isTree(value) ? Object.keys(value) : [];
  return !isSaid && own.length > 0 && own.every((below) => known.includes(below));
}

const namespaceOf = (key: string): string | undefined => (key.includes(":") ? key.replace(/:.*/s, "") : undefined);

/** Settings that begin where `config` does; not those that are only there for others to take over by an anchor. */
function outsideOfConfig({ contents }: Document, keys: readonly string[], project: string): string[] {
  const pairs = isMap(contents) ? contents.items : [];
  const isShared = (name: string) =>
    pairs.some(({ key, value }) => String(key) === name && isNode(value) && hasAnchor(value));
  return keys.filter((key) => {
    const namespace = namespaceOf(key);
    const isSetting = namespace === undefined ? Object.hasOwn(SettingsSchema.shape, key) : isNear(namespace, project);
    return isSetting && !isShared(key);
  });
}

function hasAnchor(node: Node): boolean {
  let found = false;
  visit(node, {
    Node(_, { anchor }: { anchor?: string }) {
      found ||= anchor !== undefined;
    },
  });
  return found;
}

const isNear = (word: string, right: string): boolean =>
  editDistance(word.toLowerCase().replaceAll("_", "-"), right.toLowerCase()) <= 2;

const listed = (keys: readonly string[]): string =>
  keys.length > 3 ? `${keys.slice(0, 3).join(", ")} and ${keys.length - 3} more` : keys.join(", ");

const misspelt = (path: string, right: string, value: unknown): Problem => ({
  rule: "unknown-key",
  severity: "error",
  path,
  found: `${path}: ${show(value)}`,
  expected: `${right}, as nothing reads ${path}`,
  remedy: `did you mean ${right}?`,
});
