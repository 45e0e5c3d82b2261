/**
 * Maps keys from Strimzi resources, Helm charts and Compose files to their equivalents here. Without such a hint a user
 * might just delete the key, and get the default number of brokers or the default disk size.
 */

import { reservedWorkerKeyReason } from "../../../components/connect/config/workerSettings.ts";
import { formatSettingPath, getAtPath, type SettingPathSegment } from "../../../components/shared/settings/path.ts";
import { formatSetAdvice, remedyForBrokerProperty } from "./brokerProperty.ts";
import { CHART_HINTS } from "./chartKeys.ts";
import { CLIENT_CERTIFICATE_HINTS } from "./clientCertificateKeys.ts";
import {
  APP_BY_SECTION,
  type ForeignKey,
  type ForeignKeyHint,
  noSettingFor,
  POD_SECTIONS,
  PROPERTY_MAP_KEY,
  setInstead,
  TOP_OR_KAFKA,
  useOwn,
  WORKER_CONNECTION_REMEDY,
} from "./foreignKeyHint.ts";
import { LISTENER_HINTS } from "./listenerKeys.ts";
import { LOGIN_HINTS } from "./loginKeys.ts";
import { PLACEMENT_HINTS } from "./placementKeys.ts";
import { POD_HINTS } from "./podKeys.ts";
import { POOL_HINTS } from "./poolKeys.ts";
import { WINDOW_HINTS } from "./windowKeys.ts";

function remedyForRetention({ key, value }: ForeignKey): string {
  if (key.endsWith("Days")) return remedyForBrokerProperty("log.retention.hours", Number(value) * 24);
  return remedyForBrokerProperty(`log.retention.${key.endsWith("Hours") ? "hours" : "minutes"}`, value);
}

/** Names that people guess. A similar spelling would mislead, as it would from retentionHours to retentionBytes. */
const GUESSED_NAME_HINTS: readonly ForeignKeyHint[] = [
  { at: TOP_OR_KAFKA, key: /^(?:logR|r)etention(?:Minutes|Hours|Days)$/, remedy: remedyForRetention },
  { at: TOP_OR_KAFKA, key: /^(?:logRetention|retentionTime|retentionPeriod)$/, remedy: setInstead("kafka.retention") },
  {
    at: TOP_OR_KAFKA,
    key: /^(?:minIsr|minInsyncReplicas)$/i,
    remedy: ({ key, value }) =>
      key === "minInSyncReplicas" ? undefined : `remove it, and ${formatSetAdvice("kafka.minInSyncReplicas", value)}`,
  },
  { at: TOP_OR_KAFKA, key: /^partitions$/, remedy: setInstead("kafka.defaultPartitions") },
  { at: TOP_OR_KAFKA, key: /^replication$/, remedy: setInstead("kafka.replicationFactor") },
  {
    at: TOP_OR_KAFKA,
    key: /^quotas?$/,
    remedy: "use the quotas of users.items for clients, and kafka.diskGuard for disks",
  },
  { at: /^kafka$/, key: /^namespace$/, remedy: setInstead("namespace.name") },
  { at: POD_SECTIONS, key: /^(?:cpu|memory)$/, remedy: (key) => useOwn(`resources.requests.${key.key}`)(key) },
  { at: /\.storage$/, key: /^type$/, remedy: "remove it, because the data is always on persistent volumes" },
  {
    at: /^topics\.items/,
    key: /^(?:replication|rf|(?:num[-_]?)?replica(?:s_?count|tion_?count|_?count)|num_?replicas)$/i,
    remedy: "use replicationFactor instead",
  },
  {
    at: /^topics\.items/,
    key: /^(?:configuration|(?:topic_?)?config(?:s|_?entries)|configMapRefs|properties|settings)$/i,
    remedy: "use config instead",
  },
  { at: /^topics\.items/, key: /^ttl$/, remedy: "use retention instead, with its unit" },
  { at: /^topics\.items/, key: /^retention[._]?ms$/i, remedy: "use retention instead, with its unit" },
  {
    at: /^users\.items/,
    key: /^(?:topics|groups|permissions|access)$/,
    remedy: "use roles instead, as in roles: [{ role: consumer, topics: [orders] }]",
  },
  { at: /^backup$/, key: /^(?:retention|ttl|expire)/, remedy: "use backup.keep instead" },
  { at: /^backup$/, key: /^(?:cron|interval)$/, remedy: "use backup.schedule instead" },
  { at: /^backup$/, key: /^(?:encrypt|encryption|kms|sse)$/, remedy: "use backup.kmsKey instead" },
  {
    at: /^(?:backup|tieredStorage)$/,
    key: /^(?:s3|aws|storage)$/,
    remedy: "use {at}.bucket, {at}.region, {at}.endpoint and {at}.secret instead",
  },
  {
    at: /^ui$/,
    key: /^(?:auth|authentication|username|password|users|oauth2?|sso)$/,
    remedy: "use ui.login or ui.oidc instead",
  },
  { at: /^zookeeper$/, key: /^(?:auth|tls)$/, remedy: "use security.mode instead" },
  {
    at: /^connect\.connectors\.[^.]+$/,
    key: /^(?:tasks|tasks_?max|max_?tasks)$/i,
    remedy: "write it as tasks.max under {at}.config",
  },
  {
    at: /^mirrorMaker\.clusters/,
    key: /^(?:tls|ssl|sasl|authentication)$/,
    remedy: "use protocol, mechanism and secret instead",
  },
  {
    at: /^schemaRegistry$/,
    key: PROPERTY_MAP_KEY,
    remedy: "write each property as a variable of the registry's image in additions.{app}.env",
  },
];

const FOREIGN_KEY_HINTS: readonly ForeignKeyHint[] = [
  { at: /^$/, key: /^(?:broker|brokers|cp-?kafka)$/i, remedy: "use kafka instead" },
  { at: TOP_OR_KAFKA, key: /^cp-?zookeeper$/i, remedy: "use zookeeper instead" },
  { at: /^$/, key: /^(?:cp-?)?kafka-?connect$/i, remedy: "use connect instead" },
  { at: /^$/, key: /^(?:cp-?)?ksql(?:-?db)?(?:-?server)?$/i, remedy: "use ksqldb instead" },
  {
    at: /^$/,
    key: /^(?:entityOperator|topicOperator|userOperator)$/,
    remedy: "remove it, and declare topics in topics.items and users in users.items",
  },
  { at: /^$/, key: /^clusterCa$/, remedy: "use certificates instead" },
  {
    at: /^(?:kafka|controllers)$/,
    key: /^roles$/,
    remedy: "use controllers.mode instead, and kafka.pools for more groups of brokers",
  },
  { at: /^$/, key: /^cruiseControl$/, remedy: "remove it, and use kafka.rebalance to control how replicas move" },
  {
    at: TOP_OR_KAFKA,
    key: /^(?:provisioning|createTopics|KAFKA_CREATE_TOPICS)$/,
    remedy: "declare the topics in topics.items",
  },
  ...PLACEMENT_HINTS,
  { at: TOP_OR_KAFKA, key: /^(?:rack|zones|brokerRackAssignment)$/, remedy: "use rackAwareness.enabled instead" },
  {
    at: TOP_OR_KAFKA,
    key: /^(?:service|ingress|nodeport|loadBalancer)$/i,
    remedy: "use externalAccess instead, and listeners.additional for more listeners",
  },
  ...POOL_HINTS,
  ...WINDOW_HINTS,
  ...CLIENT_CERTIFICATE_HINTS,
  ...LOGIN_HINTS,
  ...CHART_HINTS,
  ...LISTENER_HINTS,
  ...POD_HINTS,
  ...GUESSED_NAME_HINTS,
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
    key: /^(?:message_?)?retention_?(?:time|period)?_?(?:in_?)?(?:seconds|minutes|hours|days)?$/i,
    remedy: "use retention instead, with its unit",
  },
  { at: /^topics\.items/, key: /^(?:compact|compacted)$/, remedy: "use cleanupPolicy: compact instead" },
  { at: /^externalAccess\.gateway$/, key: /^sectionName$/, remedy: setInstead("externalAccess.gateway.listener") },
  { at: /^externalAccess\.gateway$/, key: /^port$/, remedy: setInstead("externalAccess.advertisedPort") },
  { at: /^externalAccess$/, key: /^(?:listeners|additional)$/, remedy: "use listeners.additional instead" },
  { at: /^externalAccess$/, key: /^service$/, remedy: "use externalAccess.type instead" },
  { at: /^topics\.items/, key: /^min_?isr$/i, remedy: "use minInSyncReplicas instead" },
  { at: /^topics\.items/, key: /^(?:topicName|name)$/, remedy: "remove it, because the key above is the topic's name" },
  {
    at: /^topics\.items/,
    key: /^(?:readers|writers)$/,
    remedy: "remove it; only a team's topics have readers and writers (docs/teams.md)",
  },
  { at: /^topics\.items/, key: /^(?:topic_?)?description$/i, remedy: "use purpose instead" },
  {
    at: /^topics\.items/,
    key: /^(?:termination|deletion)_?protection$/i,
    remedy: "remove it, because only state: absent deletes a topic, and its plan asks for confirmation",
  },
  { at: /^topics\.items/, key: /^(?:owner|team)$/, remedy: "use contact instead" },
  { at: /^connect\.connectors/, key: /^(?:connector\.class|class_?[nN]ame)$/, remedy: "use class instead" },
  {
    at: /^connect\.connectors/,
    key: /^(?:(?:connector)?configuration|config_(?:non)?sensitive|properties)$/i,
    remedy: "write its properties under {at}.config, with references to {at}.secrets for passwords",
  },
  {
    at: /^connect\.connectors/,
    key: /^(?:paused?|stop(?:ped)?)$/,
    remedy: "use state: paused or state: stopped instead",
  },
  {
    at: /^connect\.connectors/,
    key: /^(?:group_?id|consumer_?group|group)$/i,
    remedy: "write it as consumer.override.group.id under {at}.config",
  },
  {
    at: /^connect\.connectors/,
    key: /^(?:transforms|predicates|errors|dead_?letter|dlq|(?:key|value|header)_?converter)[^.]*$/i,
    remedy: "write it with Connect's property names under {at}.config",
  },
  {
    at: /^connect\.connectors/,
    key: /^topics?_?(?:regex|pattern)$/i,
    remedy: "write it as topics.regex under {at}.config, or use prefixes",
  },
  {
    at: /^connect\.connectors/,
    key: /^(?:(?:alter|list|reset)O|o)ffsets$/,
    remedy: "use the command connector instead (docs/connect.md#offsets-of-connectors)",
  },
  { at: /^connect\.connectors\.[^.]+$/, key: /\./, remedy: "move it under {at}.config" },
  { at: /^connect$/, key: /^(?:image|build)$/, remedy: "list the plugins' images in connect.plugins" },
  {
    at: /^(?:connect|mirrorMaker)$/,
    key: /^(?:version|image|imageTag)$/,
    remedy: "remove it, because the workers run the brokers' image, which follows kafka.version and kafka.image",
  },
  { at: /^connect$/, key: /^(?:bootstrapServers|kafka|tls|authentication)$/, remedy: WORKER_CONNECTION_REMEDY },
  {
    at: /^connect$/,
    key: /^(?:groupId|(?:config|offset|status)StorageTopic)$/,
    remedy: `remove it, because ${reservedWorkerKeyReason("group.id")}`,
  },
  {
    at: /^connect$/,
    key: /^(?:secrets|externalConfiguration)$/,
    remedy: "list the Secrets of each connector in connect.connectors.<name>.secrets",
  },
  { at: /^ksqldb$/, key: PROPERTY_MAP_KEY, remedy: noSettingFor("ksqlDB") },
  {
    at: /^mirrorMaker\.clusters/,
    key: /^autoRestart$/,
    remedy: "use mirrorMaker.autoRestart instead, which applies to all clusters",
  },
  { at: /^mirrorMaker\.clusters/, key: /^bootstrap\.?servers$/i, remedy: "use brokers instead" },
  {
    at: /^mirrorMaker$/,
    key: /^(?:source|target|sourceCluster|targetCluster|mirrors)$/,
    remedy: "add the other cluster to mirrorMaker.clusters, and set its direction",
  },
  { at: /^users\.items\..*quotas$/, key: /^controllerMutationRate$/, remedy: "did you mean mutationRate?" },
  { at: /^users\.items/, key: /^authorization$/, remedy: "use roles instead, or acls" },
];

/** Returns the advice for a key from another tool, or `undefined` for any other key. */
export function remedyForOtherToolsKey(path: readonly SettingPathSegment[], tree: unknown): string | undefined {
  const [parentPath, key] = [formatSettingPath(path.slice(0, -1)), String(path.at(-1))];
  const section = parentPath || "kafka";
  for (const hint of FOREIGN_KEY_HINTS) {
    if (!hint.at.test(parentPath) || !hint.key.test(key)) continue;
    const remedy =
      typeof hint.remedy === "string" ? hint.remedy : hint.remedy({ key, value: getAtPath(tree, path), section, tree });
    if (remedy === undefined) continue;
    return remedy.replaceAll("{at}", section).replaceAll("{app}", appOfSection(section, tree)).replaceAll("{key}", key);
  }
  return undefined;
}

/** Combined controllers run in the brokers' pods. */
const appOfSection = (section: string, tree: unknown): string =>
  section === "controllers" && getAtPath(tree, ["controllers", "mode"]) === "combined"
    ? "kafka"
    : (APP_BY_SECTION.get(section) ?? "");
