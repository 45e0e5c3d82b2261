/**
 * Reads Strimzi custom resources from a file or folder. An unreadable file is an error if it might contain such a
 * resource.
 */
import { statSync } from "node:fs";
import { relative } from "node:path";
import { createExpansionCheck, listYamlFiles, readYamlDocuments, type YamlFile } from "../yamlFiles.ts";

export interface StrimziResource {
  /** The source file, as shown in messages. */
  readonly file: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
  readonly labels: Readonly<Record<string, unknown>>;
  readonly annotations: Readonly<Record<string, unknown>>;
  readonly spec: unknown;
  /** The ids in the status of a KafkaNodePool. */
  readonly nodeIds?: readonly number[];
}

/** The Secret with the certificate of a cluster's clients CA. Strimzi keeps the CA's key in another Secret. */
export interface ClientsCaSecret {
  readonly name: string;
  readonly namespace: string | undefined;
  readonly pem: string;
}

export const CLIENTS_CA_SECRET_SUFFIX = "-clients-ca-cert";

export interface StrimziResourceScan {
  readonly resources: readonly StrimziResource[];
  readonly clientsCaSecrets: readonly ClientsCaSecret[];
  /** One line for each unreadable file, and a line that counts the resources that are not Strimzi's. */
  readonly notes: readonly string[];
}

const STRIMZI_API_GROUP = "kafka.strimzi.io/";

/**
 * Returns the Strimzi resources at a path.
 * @throws Error with the file and line if a file that may contain Strimzi resources cannot be read
 */
export function readStrimziResources(path: string): StrimziResourceScan {
  const files = listResourceFiles(path);
  const notes: string[] = [];
  const assertSmallExpansion = createExpansionCheck();
  const others = new Map<string, number>();
  const clientsCaSecrets: ClientsCaSecret[] = [];
  const resources = files.flatMap((file) => {
    const parsed = readYamlDocuments(file);
    assertSmallExpansion(file, parsed);
    const name = file === path ? file : relative(path, file);
    const found = parsed.documents.flatMap(flattenLists);
    const problem = findProblem(parsed, found);
    if (problem !== undefined) {
      // UTF-16 without a byte order mark has a zero byte after each letter.
      if (parsed.text?.replaceAll("\0", "").includes(STRIMZI_API_GROUP) ?? true) throw new Error(`${file}, ${problem}`);
      notes.push(`${name}, which cannot be read and contains no Strimzi resource: ${problem}`);
      return [];
    }
    for (const other of found.filter((object) => !isStrimzi(object))) {
      const [secret, { kind }] = [toClientsCaSecret(other), other];
      if (secret !== undefined) clientsCaSecrets.push(secret);
      else if (typeof kind === "string") others.set(kind, (others.get(kind) ?? 0) + 1);
    }
    return found.filter(isStrimzi).map((object) => toResource(object, name));
  });
  if (others.size > 0)
    notes.push(
      `resources that are not Strimzi's: ${[...others].map(([kind, count]) => `${count} ${kind}`).join(", ")}`,
    );
  return { resources, clientsCaSecrets, notes };
}

function listResourceFiles(path: string): string[] {
  const found = statSync(path, { throwIfNoEntry: false });
  if (!found)
    throw new Error(
      `${path}: found nothing there, expected a file or folder with Strimzi's resources. Check the path.`,
    );
  return found.isDirectory() ? listYamlFiles(path) : [path];
}

/** Quoted braces are allowed in other resources, because they may be Prometheus templates. */
function findProblem({ problem, template }: YamlFile, objects: readonly YamlMapping[]): string | undefined {
  const hasPlaceholder = (value: unknown): boolean =>
    typeof value === "object" && value !== null
      ? Object.entries(value).flat().some(hasPlaceholder)
      : typeof value === "string" && /\{\{|\{%/.test(value);
  const reason = problem ?? (objects.filter(isStrimzi).some(hasPlaceholder) ? template : undefined);
  return reason !== undefined && reason === template
    ? `${reason}. Import the rendered output instead, for example from "helm template <chart>"`
    : reason;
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

function toClientsCaSecret({ kind, metadata, data, stringData }: YamlMapping): ClientsCaSecret | undefined {
  const { name, namespace } = asMapping(metadata);
  if (kind !== "Secret" || typeof name !== "string" || !name.endsWith(CLIENTS_CA_SECRET_SUFFIX)) return undefined;
  const encoded = asMapping(data)["ca.crt"];
  const pem = typeof encoded === "string" ? Buffer.from(encoded, "base64").toString() : asMapping(stringData)["ca.crt"];
  if (typeof pem !== "string") return undefined;
  return { name, namespace: typeof namespace === "string" ? namespace : undefined, pem };
}

function toResource({ kind, metadata, spec, status }: YamlMapping, file: string): StrimziResource {
  const { name, namespace, labels, annotations } = asMapping(metadata);
  if (typeof kind !== "string" || (typeof name !== "string" && typeof name !== "bigint"))
    throw new Error(
      `${file}: found a Strimzi resource without kind or metadata.name, expected both. Add the missing field.`,
    );
  const { nodeIds } = asMapping(status);
  return {
    file,
    kind,
    name: String(name),
    labels: asMapping(labels),
    annotations: asMapping(annotations),
    spec,
    ...(typeof namespace === "string" ? { namespace } : {}),
    ...(Array.isArray(nodeIds) && nodeIds.every((id) => typeof id === "bigint")
      ? { nodeIds: nodeIds.map(Number) }
      : {}),
  };
}
