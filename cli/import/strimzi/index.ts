/** Reads a Strimzi cluster from its Kafka, KafkaNodePool, KafkaTopic and KafkaUser resources. */
import { MAX_BROKERS } from "../../../components/brokers/rules/sizeLimits.ts";
import { ZONE_LABEL } from "../../../components/shared/pod.ts";
import { defaultKafkaVersion } from "../../../kafka/versions.ts";
import { KAFKA_3_DEFAULT_PROPERTIES, KAFKA_DEFAULT_PROPERTIES, withoutPlaceholders } from "../brokerProperties.ts";
import { assertNoFieldProblems, type FieldProblems, FieldReader } from "../fields.ts";
import { describeSkippedInternalTopics, isSourceInternalTopic } from "../internalTopics.ts";
import type { SourceCluster, SourceTopic } from "../source.ts";
import { convertClientsCa, describeUnusedCaSecrets } from "./clientsCa.ts";
import { selectStrimziCluster } from "./cluster.ts";
import { assertPoolsArePresent, ignoresPools, NODE_POOLS_ANNOTATION, reportMissingFields } from "./completeness.ts";
import type { StrimziKind } from "./kinds.ts";
import { convertStrimziListeners } from "./listeners.ts";
import { convertStrimziLogging } from "./logging.ts";
import { convertStrimziWindows } from "./maintenance.ts";
import { convertStrimziNodes } from "./nodes.ts";
import { readStrimziResources, type StrimziResource } from "./resources.ts";
import { describeSkippedStrimziFields } from "./skipped.ts";
import { convertStrimziTemplates, findServiceTemplates } from "./templates.ts";
import { describeUserOperatorPreparation } from "./userOperator.ts";
import { convertStrimziUsers } from "./users.ts";

const VERSION = defaultKafkaVersion("kraft");
/** Every pool may inherit the cluster's template, and a stack has far fewer nodes than this. */
const MAX_NODE_POOLS = 200;

/**
 * Returns the cluster that the Strimzi resources describe.
 * @param paths files and folders
 * @param clusterName the name of the Kafka resource, if there are several
 * @throws Error unless exactly one Kafka resource matches, or if the resources are unreadable, incomplete or not rendered
 */
export function readClusterFromStrimzi(paths: string | readonly string[], clusterName?: string): SourceCluster {
  const path = [paths].flat().join(", ");
  const {
    resources,
    clientsCaSecrets,
    configMaps,
    notes: others,
    problems: overlays,
  } = readStrimziResources([paths].flat());
  const { cluster, resourcesOfKind: ofKind, notes, changes } = selectStrimziCluster(path, resources, clusterName);
  const problems: FieldProblems = new Set();
  const fields = (resource: StrimziResource) =>
    new FieldReader(
      resource.spec,
      `${resource.file}: ${resource.kind} ${resource.name}: spec.`,
      problems,
      resource.isExport,
    );
  const read = (kind: StrimziKind) => ofKind(kind).map((resource) => ({ ...resource, spec: fields(resource) }));
  const [clusterSpec, topics, users] = [fields(cluster), read("KafkaTopic"), read("KafkaUser")];
  const ignoredPools = ignoresPools(cluster, clusterSpec) ? ofKind("KafkaNodePool") : [];
  const pools = ignoredPools.length > 0 ? [] : read("KafkaNodePool");
  if (pools.length > MAX_NODE_POOLS)
    throw new Error(
      `${path}: found ${pools.length} KafkaNodePools, expected at most ${MAX_NODE_POOLS}. Check the files.`,
    );
  const kafka = clusterSpec.at("kafka");
  assertPoolsArePresent(cluster, clusterSpec, pools);
  reportMissingFields(clusterSpec, pools);
  const properties = kafka.rawProperties("config");
  const config = cluster.isExport
    ? properties
    : withoutPlaceholders(Object.entries(properties), kafka.field("config"), others);
  const { isSpread, changes: rackChanges } = readRack(kafka);
  const nodes = convertStrimziNodes(kafka, pools, isSpread);
  const loadBalancers = {
    // A rule reports a higher number, and each broker gets an entry before that.
    brokerIds: nodes.brokerIds ?? Array.from({ length: Math.min(nodes.brokers, MAX_BROKERS) }, (_, id) => id),
    sourceIds: nodes.sourceIds,
    bootstrapHosts: cluster.bootstrapHosts ?? new Map<string, string>(),
    ...findServiceTemplates(kafka, nodes.usedPools, nodes.sourcePools),
  };
  const listeners = convertStrimziListeners(kafka, users.length > 0, loadBalancers, () =>
    convertClientsCa(cluster, clusterSpec, users, clientsCaSecrets),
  );
  const userImport = convertStrimziUsers(kafka, listeners.mode, users);
  const all = topics.map(({ name, spec }) => toSourceTopic(name, spec, config));
  const firstIndexes = new Map(all.map(({ name }, index) => [name, index] as const).reverse());
  const importedTopics = all.filter(
    ({ name }, index) => !isSourceInternalTopic(name) && firstIndexes.get(name) === index,
  );
  const templates = convertStrimziTemplates(kafka, nodes.usedPools, nodes.poolNames);
  const logging = convertStrimziLogging(
    kafka,
    configMaps.filter(({ namespace }) => !namespace || !cluster.namespace || namespace === cluster.namespace),
  );
  const release = readKafkaVersion(kafka);
  const maintenance = convertStrimziWindows(clusterSpec);
  const unreadFields = [
    { kind: "Kafka" as const, name: cluster.name, paths: clusterSpec.unreadPaths() },
    ...collectUnreadFields(pools, topics, users),
  ];
  assertNoFieldProblems(problems);
  return {
    from: `the Strimzi resources in ${path}, cluster ${cluster.name}`,
    mode: listeners.mode,
    brokers: nodes.brokers,
    volumeBytes: nodes.volumeBytes,
    nodes: { ...nodes.settings, ...(isSpread ? { rackAwareness: { enabled: true } } : {}) },
    config: { ...KAFKA_DEFAULT_PROPERTIES, ...release.config, ...config, ...templates.config },
    tieredStorage: templates.tieredStorage,
    optionalSettings: [listeners, templates, logging, maintenance].flatMap(({ optionalSettings }) => optionalSettings),
    isExport: [cluster, ...pools].every(({ isExport }) => isExport),
    topics: importedTopics,
    users: userImport.users,
    notes: [
      ...ignoredPools.map(
        ({ name }) =>
          `KafkaNodePool ${name}: Strimzi ignores it, because the Kafka resource lacks the annotation ${NODE_POOLS_ANNOTATION}: enabled`,
      ),
      ...nodes.notes,
      ...userImport.notes,
      ...listeners.notes,
      ...templates.notes,
      ...logging.notes,
      ...maintenance.notes,
      ...describeSkippedInternalTopics(all.map(({ name }) => name)),
      ...describeDuplicateTopics(topics, all, firstIndexes),
      ...describeSkippedStrimziFields(unreadFields),
      ...notes,
      ...describeUnusedCaSecrets(clientsCaSecrets, listeners.optionalSettings),
      ...others,
    ],
    changes: [
      ...changes,
      ...release.changes,
      ...nodes.changes,
      ...rackChanges,
      ...templates.changes,
      ...listeners.changes,
      ...userImport.changes,
      ...logging.changes,
      ...describeUnmanagedTopics(topics),
    ],
    problems: [...overlays, ...nodes.problems],
    preparations: describeUserOperatorPreparation(clusterSpec, users.length > 0),
  };
}

const collectUnreadFields = (...kinds: readonly (readonly { kind: string; name: string; spec: FieldReader }[])[]) =>
  kinds.flat().map(({ kind, name, spec }) => ({ kind: kind as StrimziKind, name, paths: spec.unreadPaths() }));

const toSourceTopic = (name: string, spec: FieldReader, brokers: Readonly<Record<string, string>>): SourceTopic => {
  // A value of -1 means the broker's default.
  const count = (key: string, brokerProperty: string) => {
    const value = spec.count(key) ?? -1;
    return value >= 0 ? value : Number(brokers[brokerProperty] ?? 1);
  };
  return {
    name: spec.text("topicName") ?? name,
    partitions: count("partitions", "num.partitions"),
    replicationFactor: count("replicas", "default.replication.factor"),
    config: spec.properties("config"),
  };
};

/**
 * Reports topics that two resources declare. Strimzi uses the older resource, but the files do not show which is older.
 */
const describeDuplicateTopics = (
  resources: readonly Pick<StrimziResource, "name" | "file">[],
  topics: readonly SourceTopic[],
  firstIndexes: ReadonlyMap<string, number>,
) =>
  topics.flatMap(({ name }, index) => {
    const first = firstIndexes.get(name) ?? index;
    const [taken, left] = [resources[first], resources[index]];
    return first === index || !taken || !left
      ? []
      : [
          `KafkaTopic ${left.name} of ${left.file}: KafkaTopic ${taken.name} also declares topic ${name}, and is imported instead`,
        ];
  });

function describeUnmanagedTopics(topics: readonly Pick<StrimziResource, "name" | "annotations">[]): string[] {
  const names = topics
    .filter(({ annotations }) => annotations["strimzi.io/managed"] === "false")
    .map(({ name }) => name);
  return names.length === 0
    ? []
    : [`topics ${names.join(", ")} follow their resources, which Strimzi does not apply (strimzi.io/managed)`];
}

/**
 * Compares the source's Kafka version with the stack's, and returns the properties that preserve an older version's
 * behaviour.
 */
function readKafkaVersion(kafka: FieldReader): {
  readonly config: Record<string, string>;
  readonly changes: string[];
} {
  const [version, metadata] = [kafka.text("version"), kafka.text("metadataVersion")];
  const differences = [
    ...(version === undefined || version === VERSION ? [] : [`Kafka ${VERSION} instead of ${version}`]),
    ...(metadata === undefined ? [] : [`the metadata.version of Kafka ${VERSION} instead of ${metadata}`]),
  ];
  const isOld = version !== undefined && /^[0-3]\./.test(version);
  return {
    config: isOld ? KAFKA_3_DEFAULT_PROPERTIES : {},
    changes: differences,
  };
}

/** The labels that divide Kubernetes nodes into zones, and whether their values are the zones' names. */
const ZONE_LABELS: ReadonlyMap<string, boolean> = new Map([
  [ZONE_LABEL, true],
  ["failure-domain.beta.kubernetes.io/zone", true],
  ["topology.ebs.csi.aws.com/zone", true],
  ["topology.gke.io/zone", true],
  ["topology.k8s.aws/zone-id", false],
]);

/** Checks whether the source's racks are zones, which are the only racks that a stack looks up. */
function readRack(kafka: FieldReader): { isSpread: boolean; changes: string[] } {
  const rack = kafka.at("rack");
  if (rack.isEmpty) return { isSpread: false, changes: [] };
  const label = (rack.peek("type") ?? "topology-label") === "topology-label" ? rack.peek("topologyKey") : undefined;
  const hasZoneNames = ZONE_LABELS.get(label ?? "");
  const source = label === undefined ? "the source's racks" : `the values of ${label}`;
  const remedy = `zone names instead of ${source}, so consumers that set client.rack must change it`;
  if (hasZoneNames === undefined)
    return { isSpread: false, changes: [`brokers have no rack; with rackAwareness.enabled, racks are ${remedy}`] };
  rack.markAsRead();
  return { isSpread: true, changes: hasZoneNames ? [] : [`racks are ${remedy}`] };
}
