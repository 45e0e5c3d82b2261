/** Custom resources of Strimzi, from a file or a folder. Whatever might hold one and can't be read is refused. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, relative } from "node:path";
import { type Document, isCollection, LineCounter, parseAllDocuments, type ScalarTag, visit } from "yaml";
import { decodeYaml } from "../../stacks/settings/files/engineYaml.ts";

export interface Resource {
  /** The file that it is from, as messages name it. */
  readonly file: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
  readonly labels: Readonly<Record<string, unknown>>;
  readonly annotations: Readonly<Record<string, unknown>>;
  readonly spec: unknown;
}

export interface Found {
  readonly resources: readonly Resource[];
  /** What else there is, a line each. */
  readonly notes: readonly string[];
}

const GROUP = "kafka.strimzi.io/";
const OF_RESOURCES = /\.(?:ya?ml|json)$/i;
const FOREIGN = /(?:^|[\\/])(?:node_modules|\.git)[\\/]/;

/** @throws Error with file and line where one that may hold such resources can't be read */
export function readResources(path: string): Found {
  const files = filesOf(path);
  const notes: string[] = [];
  const others = new Map<string, number>();
  const resources = files.flatMap((file) => {
    const { text, unreadable } = decodeYaml(readFileSync(file));
    const name = file === path ? file : relative(path, file);
    const parsed = unreadable
      ? `line ${unreadable.line}: found ${unreadable.found}, expected ${unreadable.expected}; ${unreadable.remedy}`
      : parsedOf(text);
    if (typeof parsed === "string") {
      // UTF-16 that doesn't say so has a zero after each letter.
      if (text.replaceAll("\0", "").includes(GROUP)) throw new Error(`${file}, ${parsed}`);
      notes.push(`${name}, which can't be read and names no resource of Strimzi: ${parsed}`);
      return [];
    }
    const found = parsed.flatMap(unfolded);
    for (const { kind } of found.filter((one) => !isStrimzi(one)))
      if (typeof kind === "string") others.set(kind, (others.get(kind) ?? 0) + 1);
    return found.filter(isStrimzi).map((one) => resourceOf(one, name));
  });
  if (others.size > 0)
    notes.push(
      `resources that are not Strimzi's: ${[...others].map(([kind, count]) => `${count} ${kind}`).join(", ")}`,
    );
  return { resources, notes };
}

function filesOf(path: string): string[] {
  const found = statSync(path, { throwIfNoEntry: false });
  if (!found) throw new Error(`${path}: found nothing there, expected a file or folder with Strimzi's resources`);
  if (!found.isDirectory()) return [path];
  return readdirSync(path, { recursive: true, encoding: "utf8" })
    .filter((file) => OF_RESOURCES.test(file) && !FOREIGN.test(file))
    .sort()
    .map((file) => join(path, file))
    .filter((file) => statSync(file).isFile());
}

type Tree = Readonly<Record<string, unknown>>;
const mapping = (value: unknown): Tree =>
  typeof value === "object" && value !== null && !Array.isArray(value) ? (value as Tree) : {};

/** `kubectl get` gives a list, of any depth. */
function unfolded(value: unknown): Tree[] {
  const { items, ...one } = mapping(value);
  return Array.isArray(items) ? items.flatMap(unfolded) : [one];
}

const isStrimzi = ({ apiVersion }: Tree): boolean => typeof apiVersion === "string" && apiVersion.startsWith(GROUP);

function resourceOf({ kind, metadata, spec }: Tree, file: string): Resource {
  const { name, namespace, labels, annotations } = mapping(metadata);
  if (typeof kind !== "string" || (typeof name !== "string" && typeof name !== "bigint"))
    throw new Error(`${file}: found a resource of Strimzi without kind or metadata.name, expected both`);
  return {
    file,
    kind,
    name: String(name),
    labels: mapping(labels),
    annotations: mapping(annotations),
    spec,
    ...(typeof namespace === "string" ? { namespace } : {}),
  };
}

/** The documents of a text, or what is wrong with it. */
function parsedOf(text: string): unknown[] | string {
  const lines = new LineCounter();
  // Whole numbers as they stand: Kafka's largest is none that JavaScript has.
  const parsed = parseAllDocuments(text, {
    lineCounter: lines,
    prettyErrors: false,
    intAsBigInt: true,
    merge: true,
    customTags: (tags) => [SWITCH, ...tags],
  });
  const documents = (Array.isArray(parsed) ? parsed : []) as Document.Parsed[];
  const template = templateIn(text, documents);
  if (template !== undefined) return template;
  const [error] = documents.flatMap(({ errors }) => errors);
  if (error) {
    const { line } = lines.linePos(error.pos[0]);
    const tab = /^[ ]*\t/.test(text.split("\n")[line - 1] ?? "");
    const why = tab ? "a tab, expected blanks: YAML takes no other indentation" : `no YAML: ${error.message}`;
    return `line ${line}: found ${why}`;
  }
  return documents.map((document) => document.toJS({ maxAliasCount: -1 }) as unknown);
}

/** Text that a tool is meant to fill in. Quoted it may be one of Prometheus', which Strimzi's resources have no use for. */
function templateIn(text: string, documents: readonly Document.Parsed[]): string | undefined {
  const at = text.search(/\{\{.*\}\}|\{%.*%\}/);
  if (at === -1) return undefined;
  const isBroken = documents.some((document) => document.errors.length > 0 || hasMappingAsKey(document));
  const isToFillIn = (document: Document) => {
    const api: unknown = document.get("apiVersion");
    return String(api).startsWith(GROUP) && /\{\{|\{%/.test(String(document));
  };
  if (!isBroken && !documents.some(isToFillIn)) return undefined;
  const line = text.slice(0, at).split("\n").length;
  const found = /(?:\{\{.*?\}\}|\{%.*?%\})/.exec(text.slice(at))?.[0] ?? "";
  return `line ${line}: found ${found}, which is a template: import what its tool makes of it, for Helm "helm template <chart>"`;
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

/** Truth values as kubectl reads them, which takes YAML 1.1. */
const SWITCH: ScalarTag = {
  tag: "tag:yaml.org,2002:bool",
  default: true,
  test: /^(?:yes|Yes|YES|no|No|NO|on|On|ON|off|Off|OFF)$/,
  resolve: (text) => /^(?:yes|on)$/i.test(text),
};
