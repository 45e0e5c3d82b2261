/**
 * Lists the keys that the program sets itself. Overriding such a key in `kafka.config` would make the properties
 * disagree with the Services, volumes and rules that come from the same setting. A rule therefore refuses it and names
 * the setting to use instead.
 */

interface ManagedKey {
  readonly key: string | RegExp;
  /** The reason why the program manages the key. */
  readonly why: string;
  /** The setting to use instead. It is absent if the value is derived from other settings. */
  readonly setting?: string;
}

const IDENTITY_REASON = "each pod gets its own from its ordinal";
const LISTENERS_REASON = "listeners are made together with Services, ports and certificates";
const QUORUM_REASON = "the voters follow from the pods of the quorum";
const VOLUMES_REASON = "the paths are those of the mounted volumes";
const REPLICATION_REASON = "it is capped by the number of brokers and shared with topics and checks";

const MANAGED_BROKER_KEYS: readonly ManagedKey[] = [
  { key: /^(?:node|broker)\.id$/, why: IDENTITY_REASON },
  { key: /^(?:broker\.id\.generation\.enable|reserved\.broker\.max\.id)$/, why: IDENTITY_REASON },
  { key: "broker.rack", why: "it comes from the zone of the pod's node", setting: "rackAwareness.enabled" },
  { key: "replica.selector.class", why: "it belongs to the zones", setting: "rackAwareness.enabled" },
  { key: "process.roles", why: "roles follow from where the controllers run", setting: "controllers.mode" },
  { key: /^zookeeper\./, why: "the coordination service is wired by the program", setting: "coordination.mode" },
  { key: /^(?:advertised\.)?listeners$/, why: LISTENERS_REASON, setting: "security.mode" },
  { key: /^(?:advertised\.)?(?:host\.name|port)$/, why: LISTENERS_REASON, setting: "security.mode" },
  { key: /^(?:control\.plane|controller)\.listener\.name/, why: LISTENERS_REASON },
  { key: "early.start.listeners", why: LISTENERS_REASON },
  { key: "listener.security.protocol.map", why: LISTENERS_REASON, setting: "security.mode" },
  { key: /^(?:inter\.broker\.listener\.name|security\.inter\.broker\.protocol)$/, why: LISTENERS_REASON },
  { key: /^listener\.name\./, why: LISTENERS_REASON, setting: "security.mode" },
  { key: /^(?:ssl|sasl)\./, why: "keys and credentials come from Secrets", setting: "security.mode" },
  { key: /^config\.providers/, why: "by them nodes read passwords from mounted files" },
  { key: /^authorizer\./, why: "access rules belong to the security mode", setting: "security.mode" },
  { key: /^(?:super\.users|allow\.everyone\.if\.no\.acl\.found)$/, why: "access rules belong to the security mode" },
  {
    key: /^controller\.quorum\.(?:voters|bootstrap\.servers|auto\.join)/,
    why: QUORUM_REASON,
    setting: "controllers.replicas",
  },
  { key: /^(?:log\.dirs?|metadata\.log\.dir)$/, why: VOLUMES_REASON, setting: "kafka.storage" },
  { key: "default.replication.factor", why: REPLICATION_REASON, setting: "kafka.replicationFactor" },
  { key: "min.insync.replicas", why: REPLICATION_REASON, setting: "kafka.minInSyncReplicas" },
  {
    key: /^(?:offsets\.topic|transaction\.state\.log|share\.coordinator\.state\.topic)\.replication\.factor$/,
    why: REPLICATION_REASON,
    setting: "kafka.replicationFactor",
  },
  {
    key: /^(?:transaction\.state\.log|share\.coordinator\.state\.topic)\.min\.isr$/,
    why: REPLICATION_REASON,
    setting: "kafka.minInSyncReplicas",
  },
  { key: "num.network.threads", why: "it is a setting", setting: "kafka.networkThreads" },
  { key: "num.io.threads", why: "it is a setting", setting: "kafka.ioThreads" },
  { key: "num.partitions", why: "it is a setting", setting: "kafka.defaultPartitions" },
  { key: "compression.type", why: "it is a setting", setting: "kafka.compression" },
  { key: "auto.create.topics.enable", why: "it is a setting", setting: "kafka.autoCreateTopics" },
  { key: /^log\.retention\.(?:ms|minutes|hours)$/, why: "it is a setting", setting: "kafka.retention" },
  { key: "log.retention.bytes", why: "it is a setting", setting: "kafka.retentionBytes" },
  {
    key: /^(?:unclean\.leader\.election\.enable|controlled\.shutdown\.enable)$/,
    why: "acknowledged records would be lost when a broker fails or rolls",
    setting: "a topic's config for single topics",
  },
];

const MANAGED_TOPIC_KEYS: readonly ManagedKey[] = [
  { key: "min.insync.replicas", why: "it is a setting of the topic", setting: "minInSyncReplicas" },
  { key: "retention.ms", why: "it is a setting of the topic", setting: "retention" },
  { key: "retention.bytes", why: "it is a setting of the topic", setting: "retentionBytes" },
  { key: "cleanup.policy", why: "it is a setting of the topic", setting: "cleanupPolicy" },
  { key: "compression.type", why: "it is a setting of the topic", setting: "compression" },
  {
    key: /^(?:leader|follower)\.replication\.throttled\.replicas$/,
    why: "it is set and cleared while replicas move",
  },
];

function findReason(managedKeys: readonly ManagedKey[], key: string): string | undefined {
  const entry = managedKeys.find((row) => (typeof row.key === "string" ? row.key === key : row.key.test(key)));
  if (!entry) return undefined;
  return entry.setting === undefined ? entry.why : `${entry.why}; use ${entry.setting} instead`;
}

/**
 * Explains why a broker key cannot be set in `kafka.config` and what to use instead. Returns `undefined` if the key is
 * allowed.
 */
export function managedBrokerKeyReason(key: string): string | undefined {
  return findReason(MANAGED_BROKER_KEYS, key);
}

/**
 * Explains why a key cannot be set in a topic's `config` and what to use instead. Returns `undefined` if the key is
 * allowed.
 */
export function managedTopicKeyReason(key: string): string | undefined {
  return findReason(MANAGED_TOPIC_KEYS, key);
}
