/**
 * Maps keys from Strimzi resources, Helm charts and Compose files to their equivalents here. Without such a hint a user
 * might just delete the key, and get the default number of brokers or the default disk size.
 */
import { formatSettingPath, type SettingPathSegment } from "../../../components/shared/settings/path.ts";

interface ForeignKeyHint {
  /** Matches the path of the mapping that contains the key. The top level of a stack file has an empty path. */
  readonly at: RegExp;
  readonly key: RegExp;
  /** The advice for the user, in which `{at}` stands for the mapping's path. */
  readonly remedy: string;
}

const NODE_SECTIONS = /^(?:|kafka|controllers|zookeeper)$/;

const FOREIGN_KEY_HINTS: readonly ForeignKeyHint[] = [
  { at: /^$/, key: /^(?:broker|brokers|cp-?kafka)$/i, remedy: "use kafka instead" },
  { at: /^$/, key: /^cp-?zookeeper$/i, remedy: "use zookeeper instead" },
  { at: /^$/, key: /^(?:cp-?)?kafka-?connect$/i, remedy: "use connect instead" },
  { at: /^$/, key: /^(?:cp-?)?ksql-?db-?(?:server)?$/i, remedy: "use ksqldb instead" },
  {
    at: /^$/,
    key: /^(?:entityOperator|topicOperator|userOperator)$/,
    remedy: "remove it, and declare topics in topics.items and users in users.items",
  },
  { at: /^$/, key: /^cruiseControl$/, remedy: "remove it, and use kafka.rebalance to control how replicas move" },
  {
    at: /^(?:|kafka)$/,
    key: /^(?:provisioning|createTopics|KAFKA_CREATE_TOPICS)$/,
    remedy: "declare the topics in topics.items",
  },
  {
    at: /^(?:|kafka)$/,
    key: /^(?:metrics|metricsConfig|kafkaExporter|jmx|serviceMonitor)$/,
    remedy: "use monitoring.enabled instead",
  },
  {
    at: /^(?:|kafka)$/,
    key: /^(?:sasl|tls|ssl|auth|authentication|authorization)$/,
    remedy: "use security.mode instead",
  },
  { at: /^(?:|kafka)$/, key: /^(?:rack|zones|brokerRackAssignment)$/, remedy: "use rackAwareness.enabled instead" },
  { at: /^(?:|kafka)$/, key: /^(?:service|ingress|nodeport|loadBalancer)$/i, remedy: "use externalAccess instead" },
  {
    at: /^(?:|kafka|controllers)$/,
    key: /^(?:tolerations|nodeSelector|priorityClassName|topologySpreadConstraints|affinity|podAntiAffinity)$/,
    remedy: "use scheduling instead",
  },
  {
    at: /^kafka$/,
    key: /^(?:env|extraEnv|extraEnvVars|environment)$/,
    remedy: "write Kafka's properties in kafka.config",
  },
  {
    at: /^kafka$/,
    key: /^(?:extraConfig|configuration|configurationOverrides|overrideConfiguration|properties|serverProperties)$/,
    remedy: "use kafka.config instead",
  },
  { at: /^$/, key: /^(?:replicaCount|brokerCount)$/, remedy: "use kafka.replicas instead" },
  { at: NODE_SECTIONS, key: /^(?:replicaCount|brokers|nodes)$/, remedy: "use {at}.replicas instead" },
  { at: /^$/, key: /^(?:heapOpts|heapOptions|heapSize|KAFKA_HEAP_OPTS)$/i, remedy: "use kafka.heap instead" },
  { at: NODE_SECTIONS, key: /^(?:heapOpts|heapOptions|heap-?size|KAFKA_HEAP_OPTS)$/i, remedy: "use {at}.heap instead" },
  { at: /^$/, key: /^(?:persistence|volumes|disk)$/, remedy: "use kafka.storage.data instead" },
  { at: NODE_SECTIONS, key: /^(?:persistence|volumes|disk|diskSize)$/, remedy: "use {at}.storage.data instead" },
  { at: NODE_SECTIONS, key: /^storageClass(?:Name)?$/, remedy: "use {at}.storage.class instead" },
  { at: /\.storage$/, key: /^(?:size|volumes)$/, remedy: "use {at}.data instead" },
  { at: /\.storage$/, key: /^storageClass(?:Name)?$/, remedy: "use {at}.class instead" },
  { at: /\.resources$/, key: /^(?:cpu|memory)$/, remedy: "move it under {at}.requests" },
  {
    at: /^topics$/,
    key: /^(?:partitions|defaultPartitions|numPartitions)$/,
    remedy: "use kafka.defaultPartitions for all topics instead, or partitions for a single topic",
  },
  {
    at: /^topics$/,
    key: /^(?:retention|retentionBytes|replicationFactor|minInSyncReplicas|compression)$/,
    remedy: "use kafka.{key} for all topics instead, or {key} for a single topic",
  },
  {
    at: /^topics$/,
    key: /^(?:defaults?|common)$/,
    remedy:
      "use kafka.defaultPartitions, kafka.retention and similar settings instead; put YAML anchors outside of config:",
  },
  {
    at: /^topics\.items/,
    key: /^retention(?:Time|Minutes|Hours|Days)$/i,
    remedy: "use retention instead, with its unit",
  },
  { at: /^topics\.items/, key: /^(?:compact|compacted)$/, remedy: "use cleanupPolicy: compact instead" },
  { at: /^externalAccess$/, key: /^service$/, remedy: "use externalAccess.type instead" },
  { at: /^topics\.items/, key: /^minIsr$/i, remedy: "use minInSyncReplicas instead" },
  { at: /^topics\.items/, key: /^(?:topicName|name)$/, remedy: "remove it, because the key above is the topic's name" },
  {
    at: /^topics\.items/,
    key: /^(?:readers|writers)$/,
    remedy: "remove it; only a team's topics have readers and writers (docs/teams.md)",
  },
  { at: /^topics\.items/, key: /^description$/, remedy: "use purpose instead" },
  { at: /^topics\.items/, key: /^(?:owner|team)$/, remedy: "use contact instead" },
  { at: /^connect\.connectors/, key: /^connector\.class$/, remedy: "use class instead" },
  { at: /^connect\.connectors\.[^.]+$/, key: /\./, remedy: "move it under {at}.config" },
  { at: /^connect$/, key: /^(?:image|build)$/, remedy: "list the plugins' images in connect.plugins" },
  { at: /^mirrorMaker\.clusters/, key: /^bootstrap\.?servers$/i, remedy: "use brokers instead" },
  {
    at: /^mirrorMaker$/,
    key: /^(?:source|target|sourceCluster|targetCluster|mirrors)$/,
    remedy: "add the other cluster to mirrorMaker.clusters, and set its direction",
  },
  { at: /^users\.items\..*quotas$/, key: /^controllerMutationRate$/, remedy: "did you mean mutationRate?" },
  {
    at: /^users\.items/,
    key: /^authentication$/,
    remedy: "remove it, because security.mode decides how all users log in",
  },
  { at: /^users\.items/, key: /^authorization$/, remedy: "use roles instead, or acls" },
];

/** Returns the advice for a key from another tool, or `undefined` for any other key. */
export function remedyForOtherToolsKey(path: readonly SettingPathSegment[]): string | undefined {
  const [parentPath, key] = [formatSettingPath(path.slice(0, -1)), String(path.at(-1))];
  const hint = FOREIGN_KEY_HINTS.find((candidate) => candidate.at.test(parentPath) && candidate.key.test(key));
  return hint?.remedy.replaceAll("{at}", parentPath).replaceAll("{key}", key);
}
