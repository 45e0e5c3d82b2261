/**
 * Reads Strimzi custom resources from a file or folder. An unreadable file is an error if it might contain such a
 * resource.
 */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, relative } from "node:path";
import { type Document, isCollection, LineCounter, parseAllDocuments, type ScalarTag, visit } from "yaml";
import { decodeYamlBytes } from "../../stacks/settings/files/engineYaml.ts";

export interface StrimziResource {
  /** The source file, as shown in messages. */
  readonly file: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
  readonly labels: Readonly<Record<string, unknown>>;
  readonly annotations: Readonly<Record<string, unknown>>;
  readonly spec: unknown;
}

export interface StrimziResourceScan {
  readonly resources: readonly StrimziResource[];
  /** One line for each unreadable file, and a line that counts the resources that are not Strimzi's. */
  readonly notes: readonly string[];
}

const STRIMZI_API_GROUP = "kafka.strimzi.io/";
const RESOURCE_FILE = /\.(?:ya?ml|json)$/i;
const IGNORED_FOLDER = /(?:^|[\\/])(?:node_modules|\.git)[\\/]/;

/**
 * Returns the Strimzi resources at a path.
 * @throws Error with the file and line if a file that may contain Strimzi resources cannot be read
 */
export function readStrimziResources(path: string): StrimziResourceScan {
  const files = listResourceFiles(path);
  const notes: string[] = [];
  const others = new Map<string, number>();
  const resources = files.flatMap((file) => {
    const { text, unreadable } = decodeYamlBytes(readFileSync(file));
    const name = file === path ? file : relative(path, file);
    const parsed = unreadable
      ? `line ${unreadable.line}: found ${unreadable.found}, expected ${unreadable.expected}; ${unreadable.remedy}`
      : parseDocuments(text);
    if (typeof parsed === "string") {
      // UTF-16 without a byte order mark has a zero byte after each letter.
      if (text.replaceAll("\0", "").includes(STRIMZI_API_GROUP)) throw new Error(`${file}, ${parsed}`);
      notes.push(`${name}, which cannot be read and contains no Strimzi resource: ${parsed}`);
      return [];
    }
    const found = parsed.flatMap(flattenLists);
    for (const { kind } of found.filter((object) => !isStrimzi(object)))
      if (typeof kind === "string") others.set(kind, (others.get(kind) ?? 0) + 1);
    return found.filter(isStrimzi).map((object) => toResource(object, name));
  });
  if (others.size > 0)
    notes.push(
      `resources that are not Strimzi's: ${[...others].map(([kind, count]) => `${count} ${kind}`).join(", ")}`,
    );
  return { resources, notes };
}

function listResourceFiles(path: string): string[] {
  const found = statSync(path, { throwIfNoEntry: false });
  if (!found)
    throw new Error(
      `${path}: found nothing there, expected a file or folder with Strimzi's resources. Check the path.`,
    );
  if (!found.isDirectory()) return [path];
  return readdirSync(path, { recursive: true, encoding: "utf8" })
    .filter((file) => RESOURCE_FILE.test(file) && !IGNORED_FOLDER.test(file))
    .sort()
    .map((file) => join(path, file))
    .filter((file) => statSync(file).isFile());
}

type YamlMapping = Readonly<Record<string, unknown>>;
const asMapping = (value: unknown): YamlMapping =>
  typeof value === "object" && value !== null && !Array.isArray(value) ? (value as YamlMapping) : {};

/** Flattens the lists that `kubectl get` prints, at any depth. */
function flattenLists(value: unknown): YamlMapping[] {
  const { items, ...object } = asMapping(value);
  return Array.isArray(items) ? items.flatMap(flattenLists) : [object];
}

const isStrimzi = ({ apiVersion }: YamlMapping): boolean =>
  typeof apiVersion === "string" && apiVersion.startsWith(STRIMZI_API_GROUP);

function toResource({ kind, metadata, spec }: YamlMapping, file: string): StrimziResource {
  const { name, namespace, labels, annotations } = asMapping(metadata);
  if (typeof kind !== "string" || (typeof name !== "string" && typeof name !== "bigint"))
    throw new Error(
      `${file}: found a Strimzi resource without kind or metadata.name, expected both. Add the missing field.`,
    );
  return {
    file,
    kind,
    name: String(name),
    labels: asMapping(labels),
    annotations: asMapping(annotations),
    spec,
    ...(typeof namespace === "string" ? { namespace } : {}),
  };
}

/** Returns the parsed YAML documents, or an error message as a string. */
function parseDocuments(text: string): unknown[] | string {
  const lines = new LineCounter();
  // Integers are parsed as BigInt, because Kafka's largest values do not fit in a JavaScript number.
  const parsed = parseAllDocuments(text, {
    lineCounter: lines,
    prettyErrors: false,
    intAsBigInt: true,
    merge: true,
    customTags: (tags) => [YAML_1_1_BOOLEAN, ...tags],
  });
  const documents = (Array.isArray(parsed) ? parsed : []) as Document.Parsed[];
  const template = findTemplateSyntax(text, documents);
  if (template !== undefined) return template;
  const [error] = documents.flatMap(({ errors }) => errors);
  if (error) {
    const { line } = lines.linePos(error.pos[0]);
    const tab = /^[ ]*\t/.test(text.split("\n")[line - 1] ?? "");
    const why = tab
      ? "a tab, expected spaces, because YAML allows no other indentation"
      : `invalid YAML: ${error.message}`;
    return `line ${line}: found ${why}`;
  }
  return documents.map((document) => document.toJS({ maxAliasCount: -1 }) as unknown);
}

/**
 * Detects unrendered template syntax. Quoted braces in other resources are allowed, because they may be Prometheus
 * templates.
 */
function findTemplateSyntax(text: string, documents: readonly Document.Parsed[]): string | undefined {
  const at = text.search(/\{\{.*\}\}|\{%.*%\}/);
  if (at === -1) return undefined;
  const isBroken = documents.some((document) => document.errors.length > 0 || hasMappingAsKey(document));
  const hasPlaceholder = (document: Document) => {
    const api: unknown = document.get("apiVersion");
    return String(api).startsWith(STRIMZI_API_GROUP) && /\{\{|\{%/.test(String(document));
  };
  if (!isBroken && !documents.some(hasPlaceholder)) return undefined;
  const line = text.slice(0, at).split("\n").length;
  const found = /(?:\{\{.*?\}\}|\{%.*?%\})/.exec(text.slice(at))?.[0] ?? "";
  return `line ${line}: found ${found}, which is a template. Import the rendered output instead, for example from "helm template <chart>"`;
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

/** Parses booleans as kubectl does, which follows YAML 1.1. */
const YAML_1_1_BOOLEAN: ScalarTag = {
  tag: "tag:yaml.org,2002:bool",
  default: true,
  test: /^(?:yes|Yes|YES|no|No|NO|on|On|ON|off|Off|OFF)$/,
  resolve: (text) => /^(?:yes|on)$/i.test(text),
};
