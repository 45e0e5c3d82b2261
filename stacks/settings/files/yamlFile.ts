/** One YAML file of a project, or on which of its lines it is none, and what to type there. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { type Document, isAlias, isMap, isScalar, isSeq, LineCounter, visit, type YAMLError, YAMLMap } from "yaml";
import { formatPath } from "../../../components/shared/settings/path.ts";
import { type Problem, SettingsError } from "../../../components/shared/settings/problem.ts";
import { nearest } from "../../../kafka/values/nearest.ts";
import { decodeYaml, keysOfNoText, parseYaml } from "./engineYaml.ts";

export interface YamlFile {
  readonly document: Document;
  /** What stands in it, as plain data. */
  readonly content: unknown;
}

/**
 * @param dir folder of Pulumi.yaml
 * @param orEmpty whether a missing file counts as an empty one
 * @throws SettingsError for a missing file, and for each line that the engine cannot read
 */
export function readYamlFile(dir: string, file: string, orEmpty = false): YamlFile {
  if (orEmpty && !existsSync(resolve(dir, file))) return { document: parseYaml(""), content: null };
  const { text, unreadable: why } = decodeYaml(bytes(dir, file));
  if (why) throw new SettingsError([unreadable(`${file}:${why.line}`, why.found, why.expected, why.remedy)]);
  const lines = new LineCounter();
  const document = parseYaml(text, { lineCounter: lines });
  const lineAt = (offset: number) => lines.linePos(offset).line;
  const keys = keysOfNoText(document).map(({ text: key, offset }) => {
    const remedy = key.startsWith("{")
      ? "put text with braces in quotes, and fill a template in first"
      : `write "${key}": in quotes`;
    return unreadable(`${file}:${lineAt(offset)}`, `the key ${key}`, "text as a key", remedy);
  });
  const aliases = wrongAliases(document).map(({ offset, found, remedy }) =>
    unreadable(`${file}:${lineAt(offset)}`, found, "an anchor that stands before it", remedy),
  );
  const problems = [...syntaxProblems(document, text, file, lineAt), ...keys, ...aliases];
  if (problems.length > 0) throw new SettingsError(problems);
  try {
    return { document, content: document.toJS() };
  } catch (error) {
    if (!(error instanceof ReferenceError)) throw error;
    const remedy = "write out what stands there, or take fewer anchors within others";
    throw new SettingsError([unreadable(file, "anchors that refer to each other a million times", "fewer", remedy)]);
  }
}

function bytes(dir: string, file: string): Uint8Array {
  try {
    return readFileSync(resolve(dir, file));
  } catch (error) {
    const why = error instanceof Error && "code" in error ? String(error.code) : String(error);
    const found = why === "ENOENT" ? "no such file" : why;
    throw new SettingsError([unreadable(file, found, "a stack file", otherStacks(dir, file))]);
  }
}

function otherStacks(dir: string, file: string): string {
  const stackIn = (name: string) => /^Pulumi\.(.+)\.yaml$/.exec(name)?.[1] ?? [];
  const stacks = existsSync(dir) ? readdirSync(dir).flatMap(stackIn) : [];
  const [meant] = nearest([stackIn(file)].flat().join(""), stacks);
  if (meant !== undefined) return `did you mean ${meant}?`;
  return `name a stack that has one${stacks.length === 0 ? "" : `: ${stacks.slice(0, 5).join(", ")}`}`;
}

/** One problem a line, as the others follow from the first. */
function syntaxProblems(document: Document, text: string, file: string, lineAt: (offset: number) => number): Problem[] {
  // A tab makes the lines after it wrong as well.
  const tabs = document.errors.filter(({ code }) => code === "TAB_AS_INDENT");
  const errors = tabs.length > 0 ? tabs : document.errors;
  // Only of a tag that nothing knows: the engine would take the text after it for the value.
  const tags = document.warnings.filter(({ code }) => code === "TAG_RESOLVE_FAILED");
  const byLine = new Map<number, Problem>();
  for (const error of [...errors, ...tags]) {
    const line = lineAt(error.pos[0]);
    if (byLine.has(line)) continue;
    const problem =
      error.code === "DUPLICATE_KEY"
        ? duplicate(document, error.pos[0], file, line)
        : unreadable(`${file}:${line}`, ...explained(error, text.split("\n")[line - 1] ?? ""));
    byLine.set(line, problem);
  }
  return [...byLine.values()];
}

/** What the parser found, what was expected, and the remedy. */
function explained(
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

/** Aliases of no anchor, and of one that they are a part of; what `<<` takes over, and is no mapping. */
function wrongAliases(document: Document): { offset: number; found: string; remedy: string }[] {
  const wrong: { offset: number; found: string; remedy: string }[] = [];
  visit(document, {
    Pair(_, { key, value }) {
      if (!isScalar(key) || typeof key.value !== "symbol") return;
      const sources: readonly unknown[] = isSeq(value) ? value.items : [value];
      const isWhole = sources.every((one) => isMap(isAlias(one) ? (one.resolve(document) ?? new YAMLMap()) : one));
      if (isWhole) return;
      const remedy = "write the name of a mapping's anchor behind <<, as in <<: *name";
      wrong.push({ offset: key.range?.[0] ?? 0, found: "<< without a mapping", remedy });
    },
    Alias(_, alias, ancestors) {
      const anchor = alias.resolve(document);
      const offset = alias.range?.[0] ?? 0;
      if (anchor === undefined) {
        const remedy = `write &${alias.source} before the value that is meant, or text with an asterisk in quotes`;
        wrong.push({ offset, found: `*${alias.source}, and no &${alias.source} above it`, remedy });
      } else if (ancestors.includes(anchor)) {
        wrong.push({ offset, found: `*${alias.source} within &${alias.source} itself`, remedy: "take it out" });
      }
    },
  });
  return wrong;
}

function unreadable(path: string, found: string, expected: string, remedy: string): Problem {
  return { rule: "stack-file-unreadable", severity: "error", path, found, expected, remedy };
}

/** Names the key that stands twice by its path, which the error of the parser does not. */
function duplicate(document: Document, offset: number, file: string, line: number): Problem {
  let path: string[] = [];
  visit(document, {
    Pair(_, pair, ancestors) {
      if (!isScalar(pair.key) || pair.key.range?.[0] !== offset) return undefined;
      const keys = ancestors.flatMap((node, i) => {
        const above = ancestors[i + 1] ?? pair;
        return isMap(node) && "key" in above && isScalar(above.key) ? [String(above.key.value)] : [];
      });
      path = keys;
      return visit.BREAK;
    },
  });
  const [top, key, ...below] = path;
  const names = top === "config" && key !== undefined ? [key.replace(/^[^:]+:/, ""), ...below] : path;
  const isTopic = names.length === 3 && names[0] === "topics" && names[1] === "items";
  return {
    rule: isTopic ? "topic-duplicate" : "duplicate-key",
    severity: "error",
    path: formatPath(names),
    found: `the key a second time, in ${file} line ${line}`,
    expected: "each key once",
    remedy: isTopic ? "merge the two topics into one, or rename one" : "take one of the two out",
  };
}
