/**
 * Reads Strimzi custom resources from files and folders. A file that is unreadable, incomplete or a template is an error
 * if it might contain such a resource.
 */
import { statSync } from "node:fs";
import { basename, relative } from "node:path";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import {
  createExpansionCheck,
  KUSTOMIZATION_FILES,
  listYamlFiles,
  readYamlDocuments,
  realPath,
  TEMPLATE_FILE,
  type YamlFile,
} from "../yamlFiles.ts";
import { EXPORT_COMMAND, isImportedKind, STRIMZI_API_GROUP } from "./kinds.ts";
import { checkKustomizations, checkNearbyOverlays } from "./kustomize.ts";

export interface StrimziResource {
  /** The source file, as shown in messages. */
  readonly file: string;
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
  readonly labels: Readonly<Record<string, unknown>>;
  readonly annotations: Readonly<Record<string, unknown>>;
  readonly spec: unknown;
  /** Whether the resource was exported from a Kubernetes cluster. */
  readonly isExport?: boolean;
  /** The bootstrap host of each listener in the status of a Kafka resource. */
  readonly bootstrapHosts?: ReadonlyMap<string, string>;
  /** The ids in the status of a KafkaNodePool. */
  readonly nodeIds?: readonly number[];
  /** The KafkaNodePools in the status of a Kafka resource. */
  readonly poolNames?: readonly string[];
}

/** The Secret with the certificate of a cluster's clients CA. Strimzi keeps the CA's key in another Secret. */
export interface ClientsCaSecret {
  readonly name: string;
  readonly namespace: string | undefined;
  readonly pem: string;
}

export interface ConfigMap {
  readonly name: unknown;
  readonly namespace: unknown;
  readonly data: Readonly<Record<string, unknown>>;
}

export const CLIENTS_CA_SECRET_SUFFIX = "-clients-ca-cert";

export interface StrimziResourceScan {
  readonly resources: readonly StrimziResource[];
  readonly clientsCaSecrets: readonly ClientsCaSecret[];
  readonly configMaps: readonly ConfigMap[];
  /** One line for each unreadable file, and a line that counts the resources that are not Strimzi's. */
  readonly notes: string[];
  /** A line about the overlays outside the input that change the resources, if there are any. */
  readonly problems: readonly string[];
}

interface InputFile {
  readonly path: string;
  /** The path as shown in messages. */
  readonly name: string;
  /** Whether the user named the file itself instead of its folder. */
  readonly isNamed: boolean;
}

const RENDER_HINT = 'Import the rendered output instead, for example from "helm template <chart>"';

/**
 * Returns the Strimzi resources at the paths.
 * @throws Error with the file and line if a file that may contain Strimzi resources cannot be read
 */
export function readStrimziResources(paths: readonly string[]): StrimziResourceScan {
  const assertSmallExpansion = createExpansionCheck();
  const files = listResourceFiles(paths).map((file) => {
    const parsed = readYamlDocuments(file.path);
    assertSmallExpansion(file.path, parsed);
    const objects = parsed.documents.flatMap(flattenLists);
    return { ...file, parsed, objects, hasStrimzi: objects.some(({ kind }) => isImportedKind(kind)) };
  });
  const hasKafka = files.some(({ objects }) =>
    objects.some((object) => isStrimzi(object) && object["kind"] === "Kafka"),
  );
  // This comes first, because a patch looks like an incomplete resource.
  const notes = checkKustomizations(files, hasKafka);
  const others = new Map<string, number>();
  const clientsCaSecrets: ClientsCaSecret[] = [];
  const resources = files.flatMap((file) => {
    const { path, name, parsed, objects } = file;
    // UTF-16 without a byte order mark has a zero byte after each letter.
    const mayHaveStrimzi = parsed.text?.replaceAll("\0", "").includes(STRIMZI_API_GROUP) ?? true;
    if (TEMPLATE_FILE.test(path) && !file.isNamed) {
      if (mayHaveStrimzi) throw new Error(`${path}: found a template, expected Strimzi's resources. ${RENDER_HINT}.`);
      return [];
    }
    const problem = findProblem(parsed, objects);
    if (problem !== undefined) {
      if (mayHaveStrimzi || file.isNamed || KUSTOMIZATION_FILES.includes(basename(path)))
        throw new Error(`${path}, ${problem}`);
      notes.push(`${name}, which cannot be read and contains no Strimzi resource: ${problem}`);
      return [];
    }
    const gap = describeGap(file, parsed.documents, objects);
    if (gap !== undefined)
      throw new Error(`${path}: found ${gap}. Complete the file, or import the output of "${EXPORT_COMMAND}".`);
    for (const other of objects.filter((object) => !isStrimzi(object))) {
      const [secret, { kind }] = [toClientsCaSecret(other), other];
      if (secret !== undefined) clientsCaSecrets.push(secret);
      else if (typeof kind === "string") others.set(kind, (others.get(kind) ?? 0) + 1);
    }
    return objects.filter(isStrimzi).map((object) => toResource(object, name));
  });
  if (others.size > 0)
    notes.push(
      `resources that are not Strimzi's: ${[...others].map(([kind, count]) => `${count} ${kind}`).join(", ")}`,
    );
  const configMaps = files
    .flatMap(({ objects }) => objects.filter(({ kind }) => kind === "ConfigMap"))
    .map(({ metadata, data }) => {
      const { name, namespace } = asMapping(metadata);
      return { name, namespace, data: asMapping(data) };
    });
  const nearby = checkNearbyOverlays(files);
  return { resources, clientsCaSecrets, configMaps, notes: [...notes, ...nearby.notes], problems: nearby.problems };
}

/** Lists each file once, even if several paths lead to it. */
function listResourceFiles(paths: readonly string[]): InputFile[] {
  const files = paths.flatMap((root): InputFile[] => {
    const found = statSync(root, { throwIfNoEntry: false });
    if (!found)
      throw new Error(
        `${root}: found nothing there, expected a file or folder with Strimzi's resources. Check the path.`,
      );
    if (!found.isDirectory()) return [{ path: root, name: root, isNamed: true }];
    return listYamlFiles(root).map((path) => ({
      path,
      name: paths.length > 1 ? path : relative(root, path),
      isNamed: false,
    }));
  });
  return [...new Map(files.map((file) => [realPath(file.path), file])).values()];
}

/** Quoted braces are allowed in annotations and in other resources, because Prometheus, Vault and connectors use them. */
function findProblem({ problem, template }: YamlFile, objects: readonly YamlMapping[]): string | undefined {
  const hasBraces = (value: unknown): boolean =>
    typeof value === "object" && value !== null
      ? Object.entries(value).some((entry) => entry[0] !== "annotations" && entry.some(hasBraces))
      : typeof value === "string" && /\{\{|\{%/.test(value);
  const reason =
    problem ??
    (objects.some((object) => isImported(object) && !isExport(object) && hasBraces(object)) ? template : undefined);
  return reason !== undefined && reason === template ? `${reason}. ${RENDER_HINT}` : reason;
}

/** Describes a sign that the file holds less than the cluster has. */
function describeGap(
  { isNamed }: InputFile,
  documents: readonly unknown[],
  objects: readonly YamlMapping[],
): string | undefined {
  if (isNamed && objects.every((object) => Object.keys(object).length === 0) && !documents.some(isList))
    return "no resources, as after a failed export, expected at least one";
  // kubectl sorts the keys, so the kind of a list comes after its items.
  const isCutOff = (list: unknown): boolean =>
    isList(list) &&
    flattenLists(list).some(isStrimzi) &&
    (!/List$/.test(String(asMapping(list)["kind"])) || Boolean(getAtPath(list, ["metadata", "continue"])));
  if (documents.some(isCutOff)) return 'a list that was cut off, expected "kind: List" after its last item';
  for (const object of objects) {
    const { apiVersion, kind, metadata, spec } = object;
    const name = asMapping(metadata)["name"];
    const label = `${String(kind)}${typeof name === "string" ? ` ${name}` : ""}`;
    if (isImportedKind(kind) && apiVersion === undefined && metadata !== undefined)
      return `${label} without apiVersion, expected a whole resource`;
    // In v1beta2, a topic or user needs no spec. A status or a whole list shows that the spec was not cut off.
    const needsNoSpec =
      (kind === "KafkaTopic" || kind === "KafkaUser") &&
      isExport(object) &&
      (documents.some(isList) || "status" in object);
    if (isImported(object) && (spec === undefined || spec === null) && !needsNoSpec)
      return `${label} without spec, expected a whole resource, with "spec: {}" if it has only defaults`;
    if (typeof kind === "string" && !isStrimzi(object) && containsResource(object))
      return `Strimzi's resources inside ${label}, expected them at the top level, as they are applied`;
  }
  return undefined;
}

/** An OpenShift Template or a policy wraps the resources that it creates. A mere reference has no spec. */
const containsResource = (value: unknown): boolean =>
  typeof value === "object" &&
  value !== null &&
  ((isImported(asMapping(value)) && "spec" in value) || Object.values(value).some(containsResource));

type YamlMapping = Readonly<Record<string, unknown>>;
const asMapping = (value: unknown): YamlMapping =>
  typeof value === "object" && value !== null && !Array.isArray(value) ? (value as YamlMapping) : {};

const isList = (value: unknown): boolean => Array.isArray(asMapping(value)["items"]);

/** Flattens the lists that `kubectl get` and `jq` print, at any depth. */
function flattenLists(value: unknown): YamlMapping[] {
  const { items, ...object } = asMapping(value);
  const list = Array.isArray(value) ? value : items;
  return Array.isArray(list) ? list.flatMap(flattenLists) : [object];
}

const isStrimzi = ({ apiVersion }: YamlMapping): boolean =>
  typeof apiVersion === "string" && apiVersion.startsWith(STRIMZI_API_GROUP);

/** Only the API server gives a resource its uid. */
const isExport = ({ metadata }: YamlMapping): boolean => typeof asMapping(metadata)["uid"] === "string";

const isImported = (object: YamlMapping): boolean => isStrimzi(object) && isImportedKind(object["kind"]);

function toClientsCaSecret({ kind, metadata, data, stringData }: YamlMapping): ClientsCaSecret | undefined {
  const { name, namespace } = asMapping(metadata);
  if (kind !== "Secret" || typeof name !== "string" || !name.endsWith(CLIENTS_CA_SECRET_SUFFIX)) return undefined;
  const encoded = asMapping(data)["ca.crt"];
  const pem = typeof encoded === "string" ? Buffer.from(encoded, "base64").toString() : asMapping(stringData)["ca.crt"];
  if (typeof pem !== "string") return undefined;
  return { name, namespace: typeof namespace === "string" ? namespace : undefined, pem };
}

/** Older operators identify a listener by `type`, which then contains its name. */
function readBootstrapHosts(listeners: readonly unknown[]): Map<string, string> {
  return new Map(
    listeners.flatMap((listener): [string, string][] => {
      const { name, type } = asMapping(listener);
      const host = getAtPath(listener, ["addresses", 0, "host"]);
      return typeof host === "string" ? [[String(name ?? type), host]] : [];
    }),
  );
}

function toResource(object: YamlMapping, file: string): StrimziResource {
  const { apiVersion, kind, metadata, spec, status } = object;
  const { name, namespace, labels, annotations } = asMapping(metadata);
  if (typeof kind !== "string" || (typeof name !== "string" && typeof name !== "bigint"))
    throw new Error(
      `${file}: found a Strimzi resource without kind or metadata.name, expected both. Add the missing field.`,
    );
  const { nodeIds, kafkaNodePools, listeners } = asMapping(status);
  return {
    file,
    apiVersion: String(apiVersion),
    kind,
    name: String(name),
    labels: asMapping(labels),
    annotations: asMapping(annotations),
    spec,
    isExport: isExport(object),
    ...(Array.isArray(listeners) ? { bootstrapHosts: readBootstrapHosts(listeners) } : {}),
    ...(typeof namespace === "string" ? { namespace } : {}),
    ...(Array.isArray(nodeIds) && nodeIds.every((id) => typeof id === "bigint")
      ? { nodeIds: nodeIds.map(Number) }
      : {}),
    ...(Array.isArray(kafkaNodePools)
      ? { poolNames: kafkaNodePools.map((pool) => String(asMapping(pool)["name"])) }
      : {}),
  };
}
