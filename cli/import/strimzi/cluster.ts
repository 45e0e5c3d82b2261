/** Selects the Strimzi cluster to import, and finds its resources by the label strimzi.io/cluster. */
import { isDeepStrictEqual } from "node:util";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import { describePlaceholder, findPlaceholder } from "../placeholders.ts";
import { createAutoRestartAdvice } from "./autoRestart.ts";
import { CLUSTER_LABEL, EXPORT_COMMAND, isImportedKind, type StrimziKind } from "./kinds.ts";
import type { StrimziResource } from "./resources.ts";

interface SelectedCluster {
  readonly cluster: StrimziResource;
  readonly resourcesOfKind: (kind: StrimziKind) => readonly StrimziResource[];
  /** Lines that describe the resources that are not imported. */
  readonly notes: readonly string[];
  readonly changes: readonly string[];
}

/** Strimzi generates resources of this kind itself. */
const GENERATED_KIND = "StrimziPodSet";
const BASIC_AUTH_EXTENSION = "BasicAuthSecurityRestExtension";
const SETTING_BY_KIND: Readonly<Record<string, string>> = {
  KafkaConnect: "connect",
  KafkaConnector: "connect.connectors",
  KafkaMirrorMaker: "mirrorMaker",
  KafkaMirrorMaker2: "mirrorMaker",
  KafkaRebalance: "kafka.rebalance",
};

/**
 * Selects a Kafka resource and the resources that belong to it.
 * @param clusterName the cluster's name, or `namespace/name`
 */
export function selectStrimziCluster(
  path: string,
  resources: readonly StrimziResource[],
  clusterName: string | undefined,
): SelectedCluster {
  for (const resource of resources) assertNoPlaceholderInName(resource);
  const unique = withoutCopies(resources);
  const clusters = unique.filter(({ kind }) => kind === "Kafka");
  const cluster = findKafkaResource(path, clusters, clusterName, resources);
  const hasNamesake = clusters.some((resource) => resource !== cluster && resource.name === cluster.name);
  const belongs = (resource: StrimziResource): boolean => {
    const label = resource.labels[CLUSTER_LABEL];
    if (label === undefined) return clusters.length === 1;
    // An operator may watch another namespace for topics and users, but not for node pools.
    const needsNamespace =
      hasNamesake || (resource.kind === "KafkaNodePool" && resource.namespace && cluster.namespace);
    return label === cluster.name && (!needsNamespace || resource.namespace === cluster.namespace);
  };
  const members = unique.filter(
    (resource) => isImportedKind(resource.kind) && resource.kind !== "Kafka" && belongs(resource),
  );
  const definitions = withOneDefinitionEach(members);
  const memberSet = new Set(members);
  const others = unique.filter(
    (resource) => resource !== cluster && !memberSet.has(resource) && resource.kind !== GENERATED_KIND,
  );
  const otherClusterResources = others.filter(({ kind }) => isImportedKind(kind));
  const unsupported = others.filter(({ kind }) => !isImportedKind(kind));
  const autoRestartAdvice = createAutoRestartAdvice(unsupported);
  const unlabelled = members.filter(({ labels }) => labels[CLUSTER_LABEL] === undefined);
  return {
    cluster,
    resourcesOfKind: (kind) => definitions.filter((resource) => resource.kind === kind),
    notes: [
      ...(otherClusterResources.length > 0
        ? [`resources of other clusters: ${otherClusterResources.map(describeResource).join(", ")}`]
        : []),
      ...unsupported.map((resource) => {
        const setting = SETTING_BY_KIND[resource.kind];
        const advice = setting === undefined ? "the stack has no equivalent" : `use ${setting} instead`;
        return `${describeResource(resource)}: ${[advice, ...loginAdvice(resource), ...autoRestartAdvice(resource)].join("; ")}`;
      }),
    ],
    changes:
      unlabelled.length > 0
        ? [
            `${unlabelled.map(describeResource).join(", ")}: imported, although Strimzi ignores resources without the label ${CLUSTER_LABEL}`,
          ]
        : [],
  };
}

function loginAdvice({ kind, spec }: StrimziResource): string[] {
  const extensions = getAtPath(spec, ["config", "rest.extension.classes"]);
  return kind === "KafkaConnect" && typeof extensions === "string" && extensions.includes(BASIC_AUTH_EXTENSION)
    ? ["for the login to its REST API, set connect.authentication=true"]
    : [];
}

const describeResource = ({ kind, name }: StrimziResource): string => `${kind} ${name}`;

function findKafkaResource(
  path: string,
  clusters: readonly StrimziResource[],
  clusterName: string | undefined,
  resources: readonly StrimziResource[],
): StrimziResource {
  const full = ({ namespace, name }: StrimziResource) => `${namespace ?? ""}/${name}`;
  const matches = clusters.filter(
    (resource) => clusterName === undefined || [resource.name, full(resource)].includes(clusterName),
  );
  const [cluster, other] = matches;
  if (cluster && !other) return cluster;
  const choices = clusters
    .map((resource) => `${resource.namespace === undefined ? resource.name : full(resource)} (${resource.file})`)
    .join(", ");
  if (clusters.length === 0) {
    const foundKinds =
      resources.length > 0 ? `, only ${[...new Set(resources.map(({ kind }) => kind))].join(", ")}` : "";
    throw new Error(
      `${path}: found 0 resources of kind Kafka, expected one${foundKinds}. Add the output of "${EXPORT_COMMAND}".`,
    );
  }
  if (!cluster)
    throw new Error(
      `${path}: found no Kafka ${clusterName ?? ""}, expected one of ${choices}. Choose one with --cluster.`,
    );
  throw new Error(
    `${path}: found ${matches.length} resources of kind Kafka, expected one: ${choices}. Choose one with --cluster <name> or --cluster <namespace>/<name>, or import a file or folder that has only one. If one patches the other, import the output of "kubectl kustomize <overlay>".`,
  );
}

/** With a placeholder in its label, a resource would seem to belong to another cluster. */
function assertNoPlaceholderInName(resource: StrimziResource): void {
  if (!isImportedKind(resource.kind)) return;
  const fields = { name: resource.name, [`labels[${CLUSTER_LABEL}]`]: resource.labels[CLUSTER_LABEL] };
  for (const [key, value] of Object.entries(fields)) {
    const placeholder = typeof value === "string" ? findPlaceholder(value) : undefined;
    if (placeholder !== undefined)
      throw new Error(
        `${resource.file}: ${describeResource(resource)}: metadata.${key}: ${describePlaceholder(placeholder)}`,
      );
  }
}

/** Drops the resources that repeat the previous resource of the same kind, namespace and name. */
function withoutCopies(resources: readonly StrimziResource[]): StrimziResource[] {
  const previous = new Map<string, StrimziResource>();
  return resources.filter((resource) => {
    const key = [resource.kind, resource.namespace, resource.labels[CLUSTER_LABEL], resource.name].join("/");
    const known = previous.get(key);
    previous.set(key, resource);
    return !known || !isDeepStrictEqual(known.spec, resource.spec);
  });
}

/** @throws Error if a resource has two different definitions, because the files do not show which was applied last */
function withOneDefinitionEach(members: readonly StrimziResource[]): StrimziResource[] {
  const first = new Map<string, StrimziResource>();
  for (const resource of members) {
    const key = describeResource(resource);
    const known = first.get(key) ?? resource;
    first.set(key, known);
    if (!isDeepStrictEqual(known.spec, resource.spec))
      throw new Error(
        `${resource.file}: found a second, different definition of ${key}, expected only the one in ${known.file}. Import only the files that the cluster uses, or the output of "kubectl kustomize <overlay>" if one patches the other.`,
      );
  }
  return [...first.values()];
}
