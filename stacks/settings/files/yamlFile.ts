/** Reads a YAML file of the project. If the file is invalid, it reports the faulty lines and how to fix them. */

import { existsSync } from "node:fs";
import { basename, resolve } from "node:path";
import { type Document, isMap, isNode, isScalar, isSeq, type YAMLError } from "yaml";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import { SettingsError, type SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import { findNonStringKeys, PULUMI_YAML_OPTIONS } from "./engineYaml.ts";
import type { TextProblem } from "./limits.ts";
import { listStackFileNames, stackNameOfFile, suggestStackName } from "./stackNames.ts";
import { findFileProblem, readTextFile, type TextFile } from "./textFile.ts";
import { forEachYamlNode, parseYamlText } from "./yamlText.ts";

export interface ParsedYamlFile {
  /** The top-level keys whose values contain an anchor. */
  readonly keysWithAnchors: ReadonlySet<string>;
  /** The contents as plain data. All readers of the same text share it, so it must not be modified. */
  readonly content: unknown;
}

/**
 * Reads and parses a YAML file.
 * @param dir the folder of Pulumi.yaml
 * @param allowMissing whether a missing file counts as empty
 * @throws SettingsError if the file is missing, or with a problem for each line that the engine cannot read
 */
export function readYamlFile(dir: string, file: string, allowMissing = false): ParsedYamlFile {
  if (allowMissing && !existsSync(resolve(dir, file))) return { keysWithAnchors: new Set(), content: null };
  const { text, unreadable } = readProjectFile(dir, file);
  if (unreadable) throw new SettingsError([textProblem(file, unreadable)]);
  const parsed = recentTexts.get(text) ?? parseFileText(text);
  recentTexts.delete(text);
  recentTexts.set(text, parsed);
  for (const old of [...recentTexts.keys()].slice(0, -MAX_RECENT_TEXTS)) recentTexts.delete(old);
  if (typeof parsed === "function") throw new SettingsError(parsed(file));
  return parsed;
}

/** The contents of a text, or a function that returns its problems for a file name. */
type ParseResult = ParsedYamlFile | ((file: string) => SettingsProblem[]);

/** A command reads Pulumi.yaml and the stack file many times. The text is the key, so an edit is always noticed. */
const recentTexts = new Map<string, ParseResult>();
const MAX_RECENT_TEXTS = 6;

const textProblem = (file: string, { line, found, expected, remedy }: TextProblem): SettingsProblem =>
  unreadableProblem(`${file}:${line}`, found, expected, remedy);

function parseFileText(text: string): ParseResult {
  const { documents, values, problems, lineAt } = parseYamlText(text, {
    ...PULUMI_YAML_OPTIONS,
    isSingleDocument: true,
  });
  const [document] = documents;
  const limitProblems = (file: string) => problems.map((problem) => textProblem(file, problem));
  if (document === undefined) return limitProblems;
  const keys = findNonStringKeys(document).map(({ text: key, offset }): TextProblem => {
    const remedy = key.startsWith("{")
      ? "quote text that contains braces; if this is a template, render it first"
      : `write "${key}": in quotes`;
    return { line: lineAt(offset), found: `the key ${key}`, expected: "text as a key", remedy };
  });
  const listProblems = (file: string) =>
    [
      ...syntaxProblems(document, text, file, lineAt),
      ...keys.map((key) => textProblem(file, key)),
      ...limitProblems(file),
    ].slice(0, MAX_REPORTED_LINES);
  // The syntax tree of a valid file is not kept, because it is many times larger than the plain data.
  return listProblems("").length > 0
    ? listProblems
    : { keysWithAnchors: text.includes("&") ? findKeysWithAnchors(document) : new Set(), content: values[0] };
}

function findKeysWithAnchors({ contents }: Document): Set<string> {
  const keys = new Set<string>();
  for (const { key, value } of isMap(contents) ? contents.items : [])
    forEachYamlNode(value, (node) => {
      if (isNode(node) && node.anchor !== undefined) keys.add(String(key));
    });
  return keys;
}

/** A file that is not YAML at all has a mistake on every line. */
const MAX_REPORTED_LINES = 50;

function readProjectFile(dir: string, file: string): TextFile {
  try {
    const path = resolve(dir, file);
    const unreadable = findFileProblem(path);
    return unreadable ? { text: "", unreadable } : readTextFile(path);
  } catch (error) {
    const reason = error instanceof Error && "code" in error ? String(error.code) : String(error);
    if (reason === "ENOENT") throw new SettingsError([missingFileProblem(dir, file)]);
    const remedy = "check that it is a file, and that you may read it";
    throw new SettingsError([unreadableProblem(file, reason, "a readable file", remedy)]);
  }
}

const NO_SUCH_FILE = "no such file";

export const isMissingFileProblem = ({ rule, found }: SettingsProblem): boolean =>
  rule === "stack-file-unreadable" && found === NO_SUCH_FILE;

function missingFileProblem(dir: string, file: string): SettingsProblem {
  const problem = (message: string, remedy: string): SettingsProblem => ({
    ...unreadableProblem(file, NO_SUCH_FILE, file === "Pulumi.yaml" ? "a project file" : "a stack file", remedy),
    message,
  });
  if (file === "Pulumi.yaml")
    return problem(
      `${resolve(dir)} is not a Pulumi project.`,
      "run the command in the folder that contains Pulumi.yaml",
    );
  const stacks = listStackFileNames(dir);
  const choose = stacks.length === 0 ? "" : `use one of the stacks ${summarizeList(stacks, 5)}, or `;
  const stack = basename(file) === file ? stackNameOfFile(file) : undefined;
  if (stack === undefined) return problem(`The stack file ${file} does not exist.`, `${choose}correct the path`);
  const closest = suggestStackName(stack, stacks);
  return problem(
    `Stack "${stack}" not found.${closest === undefined ? "" : ` Did you mean "${closest}"?`}`,
    `${closest === undefined ? choose : `use ${closest}, or `}create the stack with \`${commandLine(`init ${stack}`)}\``,
  );
}

/** Reports only the first error on each line, because the others follow from it. */
function syntaxProblems(
  document: Document,
  text: string,
  file: string,
  lineAt: (offset: number) => number,
): SettingsProblem[] {
  // A tab also causes errors on the following lines, so report only the tabs.
  const tabs = document.errors.filter(({ code }) => code === "TAB_AS_INDENT");
  const errors = tabs.length > 0 ? tabs : document.errors;
  // Treat the parser's warning about an unknown tag as an error, because the engine would ignore the tag and use the
  // text after it as the value.
  const tags = document.warnings.filter(({ code }) => code === "TAG_RESOLVE_FAILED");
  const byLine = new Map<number, SettingsProblem>();
  for (const error of [...errors, ...tags]) {
    if (byLine.size === MAX_REPORTED_LINES) break;
    const line = lineAt(error.pos[0]);
    if (byLine.has(line)) continue;
    const problem =
      error.code === "DUPLICATE_KEY"
        ? duplicateKeyProblem(document, error.pos[0], file, line)
        : unreadableProblem(`${file}:${line}`, ...explainSyntaxError(error, text.split("\n", line)[line - 1] ?? ""));
    byLine.set(line, problem);
  }
  return [...byLine.values()];
}

/** Returns what the parser found, what was expected, and the remedy. */
function explainSyntaxError(
  { code, message: found }: Pick<YAMLError, "code" | "message">,
  line: string,
): [found: string, expected: string, remedy: string] {
  if (code === "TAB_AS_INDENT") return [found, "YAML", "indent the line with spaces"];
  if (code === "MULTIPLE_DOCS")
    return ["a second document after ---", "one document, because Pulumi reads only the first", "remove the line ---"];
  if (code === "TAG_RESOLVE_FAILED")
    return [found, "a plain value, because Pulumi does not evaluate tags", "write the value itself"];
  if (line.includes("{{")) return [`${found}, in a line with {{`, "YAML", "render the template first"];
  // `pulumi stack init` appends such a line, so a setting that is appended afterwards becomes part of its value.
  const [engineKey] = /^(?:encryptionsalt|encryptedkey|secretsprovider):/.exec(line) ?? [];
  if (engineKey !== undefined && code === "BLOCK_AS_IMPLICIT_KEY")
    return [
      `indented lines after ${engineKey}`,
      "all settings under config:",
      `move the settings above the line ${engineKey}, so that they are under config:`,
    ];
  if (code === "MULTILINE_IMPLICIT_KEY" || code === "BLOCK_AS_IMPLICIT_KEY")
    return [
      found,
      "a key, a colon, a space and a value",
      "put a space after the colon, and give all keys of a mapping the same indentation",
    ];
  return [found, "YAML", "correct the line"];
}

function unreadableProblem(path: string, found: string, expected: string, remedy: string): SettingsProblem {
  return {
    rule: "stack-file-unreadable",
    severity: "error",
    message: `${path.replace(/:\d+$/, "")} cannot be read as a stack file.`,
    path,
    found,
    expected,
    remedy,
  };
}

/** Returns the keys that lead to the key at an offset. It descends only into the nodes that contain the offset. */
function findKeyPath(node: unknown, offset: number): string[] {
  const contains = (child: unknown): boolean =>
    isNode(child) && (child.range?.[0] ?? Infinity) <= offset && offset < (child.range?.[2] ?? 0);
  if (isSeq(node)) return findKeyPath(node.items.find(contains), offset);
  const pairs = isMap(node) ? node.items : [];
  const pair = pairs.find(({ key, value }) => (isScalar(key) && key.range?.[0] === offset) || contains(value));
  if (pair === undefined) return [];
  return [...(isScalar(pair.key) ? [String(pair.key.value)] : []), ...findKeyPath(pair.value, offset)];
}

/** Reports a duplicate key with its path, which the parser's error does not include. */
function duplicateKeyProblem(document: Document, offset: number, file: string, line: number): SettingsProblem {
  const path = findKeyPath(document.contents, offset);
  const [top, key, ...rest] = path;
  const names = top === "config" && key !== undefined ? [key.replace(/^[^:]+:/, ""), ...rest] : path;
  const isTopic = names.length === 3 && names[0] === "topics" && names[1] === "items";
  return {
    rule: isTopic ? "topic-duplicate" : "duplicate-key",
    severity: "error",
    message: isTopic ? `Topic ${names[2] ?? ""} is declared twice.` : `${formatSettingPath(names)} is set twice.`,
    path: formatSettingPath(names),
    found: `the key a second time, in ${file} line ${line}`,
    expected: "each key once",
    remedy: isTopic ? "merge the two topics into one, or rename one" : duplicateKeyRemedy(path),
  };
}

const duplicateKeyRemedy = (path: readonly string[]): string =>
  path.join() === "config"
    ? "move all settings below the first config:, and remove the second"
    : "remove one of the two";
