/** Reads a YAML file of the project. If the file is invalid, it reports the faulty lines and how to fix them. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { type Document, isAlias, isMap, isScalar, isSeq, LineCounter, visit, type YAMLError, YAMLMap } from "yaml";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import { SettingsError, type SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";
import { decodeYamlBytes, findNonStringKeys, parsePulumiYaml } from "./engineYaml.ts";

export interface ParsedYamlFile {
  readonly document: Document;
  /** The contents as plain data. */
  readonly content: unknown;
}

/**
 * Reads and parses a YAML file.
 * @param dir the folder of Pulumi.yaml
 * @param allowMissing whether a missing file counts as empty
 * @throws SettingsError if the file is missing, or with a problem for each line that the engine cannot read
 */
export function readYamlFile(dir: string, file: string, allowMissing = false): ParsedYamlFile {
  if (allowMissing && !existsSync(resolve(dir, file))) return { document: parsePulumiYaml(""), content: null };
  const { text, unreadable: encodingProblem } = decodeYamlBytes(readBytes(dir, file));
  if (encodingProblem)
    throw new SettingsError([
      unreadableProblem(
        `${file}:${encodingProblem.line}`,
        encodingProblem.found,
        encodingProblem.expected,
        encodingProblem.remedy,
      ),
    ]);
  const lines = new LineCounter();
  const document = parsePulumiYaml(text, { lineCounter: lines });
  const lineAt = (offset: number) => lines.linePos(offset).line;
  const keys = findNonStringKeys(document).map(({ text: key, offset }) => {
    const remedy = key.startsWith("{")
      ? "put text with braces in quotes, and fill a template in first"
      : `write "${key}": in quotes`;
    return unreadableProblem(`${file}:${lineAt(offset)}`, `the key ${key}`, "text as a key", remedy);
  });
  const aliases = findInvalidAliases(document).map(({ offset, found, remedy }) =>
    unreadableProblem(`${file}:${lineAt(offset)}`, found, "an anchor that stands before it", remedy),
  );
  const problems = [...syntaxProblems(document, text, file, lineAt), ...keys, ...aliases];
  if (problems.length > 0) throw new SettingsError(problems);
  try {
    return { document, content: document.toJS() };
  } catch (error) {
    if (!(error instanceof ReferenceError)) throw error;
    const remedy = "write out what stands there, or take fewer anchors within others";
    throw new SettingsError([
      unreadableProblem(file, "anchors that refer to each other a million times", "fewer", remedy),
    ]);
  }
}

function readBytes(dir: string, file: string): Uint8Array {
  try {
    return readFileSync(resolve(dir, file));
  } catch (error) {
    const reason = error instanceof Error && "code" in error ? String(error.code) : String(error);
    const found = reason === "ENOENT" ? "no such file" : reason;
    throw new SettingsError([unreadableProblem(file, found, "a stack file", suggestStack(dir, file))]);
  }
}

function suggestStack(dir: string, file: string): string {
  const stackIn = (name: string) => /^Pulumi\.(.+)\.yaml$/.exec(name)?.[1] ?? [];
  const stacks = existsSync(dir) ? readdirSync(dir).flatMap(stackIn) : [];
  const [closest] = suggestSimilarWords([stackIn(file)].flat().join(""), stacks);
  if (closest !== undefined) return `did you mean ${closest}?`;
  return `name a stack that has one${stacks.length === 0 ? "" : `: ${stacks.slice(0, 5).join(", ")}`}`;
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
    const line = lineAt(error.pos[0]);
    if (byLine.has(line)) continue;
    const problem =
      error.code === "DUPLICATE_KEY"
        ? duplicateKeyProblem(document, error.pos[0], file, line)
        : unreadableProblem(`${file}:${line}`, ...explainSyntaxError(error, text.split("\n")[line - 1] ?? ""));
    byLine.set(line, problem);
  }
  return [...byLine.values()];
}

/** Returns what the parser found, what was expected, and the remedy. */
function explainSyntaxError(
  { code, message }: Pick<YAMLError, "code" | "message">,
  line: string,
): [found: string, expected: string, remedy: string] {
  const found = message.replace(/ at line \d+, column \d+:[^]*/, "");
  if (code === "TAB_AS_INDENT") return [found, "YAML", "indent the line by blanks, as those around it"];
  if (code === "MULTIPLE_DOCS")
    return ["a second document after ---", "one, as the engine reads no other", "take the line --- out"];
  if (code === "TAG_RESOLVE_FAILED")
    return [found, "a value: nothing replaces what stands behind a tag", "write the value itself"];
  if (line.includes("{{")) return [`${found}, in a line with {{`, "YAML", "fill the template in first"];
  if (code === "MULTILINE_IMPLICIT_KEY" || code === "BLOCK_AS_IMPLICIT_KEY")
    return [
      found,
      "a key, a colon, a blank and a value",
      "put a blank after the colon, and indent keys of one mapping alike",
    ];
  return [found, "YAML", "correct the line"];
}

/**
 * Finds aliases without an anchor, aliases inside their own anchor, and `<<` merges of something that is not a mapping.
 */
function findInvalidAliases(document: Document): { offset: number; found: string; remedy: string }[] {
  const invalid: { offset: number; found: string; remedy: string }[] = [];
  visit(document, {
    Pair(_, { key, value }) {
      if (!isScalar(key) || typeof key.value !== "symbol") return;
      const sources: readonly unknown[] = isSeq(value) ? value.items : [value];
      const areMappings = sources.every((source) =>
        isMap(isAlias(source) ? (source.resolve(document) ?? new YAMLMap()) : source),
      );
      if (areMappings) return;
      const remedy = "write the name of a mapping's anchor behind <<, as in <<: *name";
      invalid.push({ offset: key.range?.[0] ?? 0, found: "<< without a mapping", remedy });
    },
    Alias(_, alias, ancestors) {
      const anchor = alias.resolve(document);
      const offset = alias.range?.[0] ?? 0;
      if (anchor === undefined) {
        const remedy = `write &${alias.source} before the value that is meant, or text with an asterisk in quotes`;
        invalid.push({ offset, found: `*${alias.source}, and no &${alias.source} above it`, remedy });
      } else if (ancestors.includes(anchor)) {
        invalid.push({ offset, found: `*${alias.source} within &${alias.source} itself`, remedy: "take it out" });
      }
    },
  });
  return invalid;
}

function unreadableProblem(path: string, found: string, expected: string, remedy: string): SettingsProblem {
  return { rule: "stack-file-unreadable", severity: "error", path, found, expected, remedy };
}

/** Reports a duplicate key with its path, which the parser's error does not include. */
function duplicateKeyProblem(document: Document, offset: number, file: string, line: number): SettingsProblem {
  let path: string[] = [];
  visit(document, {
    Pair(_, pair, ancestors) {
      if (!isScalar(pair.key) || pair.key.range?.[0] !== offset) return undefined;
      const keys = ancestors.flatMap((node, i) => {
        const child = ancestors[i + 1] ?? pair;
        return isMap(node) && "key" in child && isScalar(child.key) ? [String(child.key.value)] : [];
      });
      path = keys;
      return visit.BREAK;
    },
  });
  const [top, key, ...rest] = path;
  const names = top === "config" && key !== undefined ? [key.replace(/^[^:]+:/, ""), ...rest] : path;
  const isTopic = names.length === 3 && names[0] === "topics" && names[1] === "items";
  return {
    rule: isTopic ? "topic-duplicate" : "duplicate-key",
    severity: "error",
    path: formatSettingPath(names),
    found: `the key a second time, in ${file} line ${line}`,
    expected: "each key once",
    remedy: isTopic ? "merge the two topics into one, or rename one" : "take one of the two out",
  };
}
