/** Reads the YAML files of another deployment as kubectl and Helm do, in bounded time and memory. */
import { readdirSync, realpathSync, type Stats, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { type Document, isCollection, type ScalarTag, visit } from "yaml";
import { REDACTED_PLACEHOLDER, redactSecretsInText } from "../../kafka/values/redaction.ts";
import {
  formatMebibytes,
  MAX_FILE_BYTES,
  MAX_YAML_VALUES,
  type TextProblem,
} from "../../stacks/settings/files/limits.ts";
import { toPlainValues } from "../../stacks/settings/files/plainValues.ts";
import { readTextFile } from "../../stacks/settings/files/textFile.ts";
import { parseYamlText } from "../../stacks/settings/files/yamlText.ts";
import { findPlaceholder } from "./placeholders.ts";

export interface YamlFile {
  /** Undefined if the file was not opened, so that nothing is known about its contents. */
  readonly text: string | undefined;
  readonly documents: readonly unknown[];
  /** Why the file cannot be read, starting with the line. */
  readonly problem?: string;
  /** The line and text of the first template expression, even if it is quoted and therefore valid YAML. */
  readonly template?: string | undefined;
}

export interface YamlFileOptions {
  /** Helm uses the last of two equal keys, whereas the API server rejects them. */
  readonly allowsDuplicateKeys?: boolean;
  /** Matches text that is not part of the YAML. */
  readonly ignored?: RegExp;
}

export const KUSTOMIZATION_FILES: readonly string[] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
/** Matches the files from which a tool generates manifests. */
export const TEMPLATE_FILE = /\.(?:j2|jinja2?|(?:go|tf)?tm?pl|template|erb|envsubst|(?:j|lib)sonnet|ya?ml\.in)$/i;
const YAML_FILE = /\.(?:ya?ml|json)$/i;
export const IGNORED_FOLDERS = ["node_modules", ".git"];
const MAX_FOLDER_ENTRIES = 100_000;
const SECRET_KEY_LINE = /(?:passwords?|secrets?|token)["']?:/i;
const TEMPLATE_EXPRESSION = /\{\{[^{\n]{0,200}?\}\}|\{%[^{\n]{0,200}?%\}/;
/** YAML would read the placeholders of Octopus, Azure Pipelines and ytt as a comment after an empty value. */
const PLACEHOLDER_AS_COMMENT = /(?<=[:-] )(?:#\{[^{}\n]{1,200}\}#?[^\s,}\]]{0,200}|#@ [^\r\n]{1,200})/g;
const NO_BREAK_SPACE = /[\u00a0\u2007\u202f]/;
/** Matches the places where YAML needs an ordinary space: in the indentation, after a dash and around a colon. */
const MISPLACED_NO_BREAK_SPACE = new RegExp(`(?:^-?|:)${NO_BREAK_SPACE.source}|${NO_BREAK_SPACE.source}$`);

/** Returns the path that identifies a file, whichever link leads to it. A pipe has no real path. */
export function realPath(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return resolve(path);
  }
}

/**
 * Lists the YAML and JSON files below a folder, and their templates. Links are followed, but each folder is visited only once.
 * @throws Error if the folder is too large
 */
export function listYamlFiles(root: string): string[] {
  const files: string[] = [];
  const folders = new Map([[realpathSync(root), root]]);
  let [entries, bytes] = [0, 0];
  const tooLarge = (limit: string): Error =>
    new Error(`${root}: found more than ${limit}, which is the limit. Choose the folder that contains the resources.`);
  for (const folder of folders.values())
    for (const name of readdirSync(folder).sort()) {
      if (++entries > MAX_FOLDER_ENTRIES) throw tooLarge(`${MAX_FOLDER_ENTRIES.toLocaleString("en-US")} files`);
      const path = join(folder, name);
      const stats = statUnlessBroken(path);
      if (stats?.isDirectory() && !IGNORED_FOLDERS.includes(name)) {
        const real = realpathSync(path);
        if (!folders.has(real)) folders.set(real, path);
      } else if (
        stats?.isFile() &&
        (YAML_FILE.test(name) || TEMPLATE_FILE.test(name) || KUSTOMIZATION_FILES.includes(name))
      ) {
        files.push(path);
        bytes += stats.size;
        if (bytes > MAX_FILE_BYTES) throw tooLarge(`${formatMebibytes(MAX_FILE_BYTES)} of YAML and JSON`);
      }
    }
  return files.sort();
}

/** Returns undefined for a link that leads nowhere or to itself. */
function statUnlessBroken(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch (error) {
    if (["ENOENT", "ELOOP"].includes((error as NodeJS.ErrnoException).code ?? "")) return undefined;
    throw error;
  }
}

export function readYamlDocuments(file: string, options: YamlFileOptions = {}): YamlFile {
  const { text, unreadable } = readTextFile(file);
  if (unreadable) return { text: text || undefined, documents: [], problem: formatTextProblem(unreadable) };
  return parseYamlDocuments(text, options);
}

/** Parses all documents of a text. Integers are BigInts, because Kafka's largest values do not fit in a number. */
export function parseYamlDocuments(wholeText: string, { allowsDuplicateKeys, ignored }: YamlFileOptions): YamlFile {
  const text = (ignored ? wholeText.replace(ignored, "") : wholeText).replaceAll(PLACEHOLDER_AS_COMMENT, (found) =>
    JSON.stringify(found),
  );
  const { documents, values, problems, lineAt } = parseYamlText(text, {
    intAsBigInt: true,
    customTags: (tags) => [YAML_1_1_BOOLEAN, YAML_1_1_OCTAL, YAML_1_1_GROUPED_DIGITS, ...tags],
  });
  const errors = documents.flatMap((document) => document.errors);
  const error = errors.find(({ code }) => !(allowsDuplicateKeys && code === "DUPLICATE_KEY"));
  const template = describeTemplate(text);
  const unreadableBecause = (problem: string): YamlFile => ({ text, documents: [], problem, template });
  if (template !== undefined && (error || documents.some(hasMappingAsKey))) return unreadableBecause(template);
  const space = NO_BREAK_SPACE.test(text) ? documents.map(findNoBreakSpace).find((at) => at !== undefined) : undefined;
  if (space !== undefined)
    return unreadableBecause(
      `line ${lineAt(space)}: found a no-break space, which web pages often contain, expected an ordinary space; replace it`,
    );
  const problemLine = error ? lineAt(error.pos[0]) : problems[0]?.line;
  if (problemLine !== undefined && isSecretLine(text, problemLine))
    return unreadableBecause(
      `line ${problemLine}: found invalid YAML at a secret ${REDACTED_PLACEHOLDER}, expected a plain value; put the value in single quotes, and check its key and indentation`,
    );
  if (error) {
    const line = lineAt(error.pos[0]);
    const lineText = text.split("\n", line)[line - 1] ?? "";
    const placeholder = findPlaceholder(lineText) ?? findPlaceholder(lineText.trim().split(" ").at(-1) ?? "");
    if (placeholder !== undefined) {
      const found = `line ${line}: found ${placeholder}, which is a template`;
      return { text, documents: [], problem: found, template: found };
    }
    const why = /^ *\t/.test(lineText)
      ? "a tab, expected spaces, because YAML allows no other indentation"
      : `invalid YAML: ${redactSecretsInText(error.message)}`;
    return unreadableBecause(`line ${line}: found ${why}`);
  }
  if (problems[0]) return unreadableBecause(formatTextProblem(problems[0]));
  return { text, documents: errors.length > 0 ? toPlainValues(documents).values : values, template };
}

/**
 * Returns a function that counts the values of each file. The limit on aliases then holds for all files together, so
 * that many small files cannot expand to more than one large file could.
 */
export function createExpansionCheck(): (name: string, file: YamlFile) => void {
  let remaining = MAX_YAML_VALUES;
  const fits = (value: unknown): boolean =>
    --remaining >= 0 && (typeof value !== "object" || value === null || Object.values(value).every(fits));
  return (name, { text = "", documents }) => {
    remaining += text.length;
    if (!documents.every(fits))
      throw new Error(
        `${name}: found aliases that add more than ${MAX_YAML_VALUES.toLocaleString("en-US")} values to the files so far, which is the limit. Nest fewer anchors.`,
      );
  };
}

const formatTextProblem = ({ line, found, expected, remedy }: TextProblem): string =>
  `line ${line}: found ${found}, expected ${expected}; ${remedy}`;

function describeTemplate(text: string): string | undefined {
  const match = TEMPLATE_EXPRESSION.exec(text);
  if (!match) return undefined;
  const line = text.slice(0, match.index).split("\n").length;
  return `line ${line}: found ${isSecretLine(text, line) ? "a value" : match[0]}, which is a template`;
}

/** A password that starts with `*` or `|` is YAML syntax, so the parser's message would contain it. */
function isSecretLine(text: string, line: number): boolean {
  // The items of a list have their key on an earlier line.
  const keyLine = text.split("\n", line).findLast((candidate) => !/^\s*(?:- [^:]*|#.*)?$/.test(candidate));
  return SECRET_KEY_LINE.test(keyLine ?? "");
}

/** Returns the offset of the first no-break space that changes the structure. Quoted text may contain any character. */
function findNoBreakSpace(document: Document): number | undefined {
  let offset: number | undefined;
  visit(document, {
    Scalar(_, { type, source = "", range }) {
      if (type === "PLAIN" && MISPLACED_NO_BREAK_SPACE.test(source)) offset ??= range?.[0];
    },
  });
  return offset;
}

function hasMappingAsKey(document: Document): boolean {
  let found = false;
  visit(document, {
    Pair(_, { key }) {
      found ||= isCollection(key);
    },
  });
  return found;
}

/** kubectl and Helm follow YAML 1.1, in which yes and no are booleans. */
const YAML_1_1_BOOLEAN: ScalarTag = {
  tag: "tag:yaml.org,2002:bool",
  default: true,
  test: /^(?:yes|Yes|YES|no|No|NO|on|On|ON|off|Off|OFF)$/,
  resolve: (text) => /^(?:yes|on)$/i.test(text),
};

/** In YAML 1.1 a file mode such as 0755 is octal. */
const YAML_1_1_OCTAL: ScalarTag = {
  tag: "tag:yaml.org,2002:int",
  default: true,
  test: /^0[0-7]+$/,
  resolve: (text) => BigInt(`0o${text}`),
};

/** YAML 1.1 allows underscores between digits, as in 604_800_000. */
const YAML_1_1_GROUPED_DIGITS: ScalarTag = {
  tag: "tag:yaml.org,2002:int",
  default: true,
  test: /^[1-9]\d*(?:_\d+)+$/,
  resolve: (text) => BigInt(text.replaceAll("_", "")),
};
