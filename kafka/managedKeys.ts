/**
 * Lists the keys that the program sets itself. Overriding such a key in `kafka.config` would make the properties
 * disagree with the Services, volumes and rules that come from the same setting. A rule therefore refuses it and names
 * the setting to use instead.
 */
import { ADDITIONAL_LISTENER_NAME_PATTERN } from "./additionalListeners.ts";
import { CONNECTION_LIMIT_PROPERTY_KEYS, TLS_PROPERTY_KEYS } from "./security/listenerOptions.ts";

interface ManagedKey {
  readonly key: string | RegExp;
  /** The reason why the program manages the key. */
  readonly why: string;
  /** The setting to use instead. It is absent if the value is derived from other settings. */
  readonly setting?: string;
  /** What to do if no single setting replaces the key. It must not contain "; ", which separates it from the reason. */
  readonly advice?: string;
}

const IDENTITY_REASON = "each pod derives its id from its ordinal";
const LISTENERS_REASON = "listeners are configured together with their Services, ports and certificates";
const QUORUM_REASON = "the voters are derived from the controller pods";
const VOLUMES_REASON = "the paths must match the mounted volumes";
const REPLICATION_REASON = "it is limited by the number of brokers, and topics and checks use the same value";

const ZOOKEEPER_REASON = "the platform configures the connection to ZooKeeper";
const TLS_REASON = "the platform checks that brokers, controllers and its own clients can complete a handshake";
const CERTIFICATES_REASON = "keys and certificates come from Secrets";
const LOGINS_REASON = "the platform configures how clients and Kafka nodes log in";
const CLIENT_CA_KEY = /^ssl\.(?:client\.auth$|truststore\.)/;
const NO_SETTING = "remove it, because there is no setting for it";

/** The keys for TLS and SASL. A listener's prefix does not change what replaces them, unless it has such an option. */
const SECURITY_KEYS: readonly ManagedKey[] = [
  { key: /^ssl\.(?:enabled\.protocols|protocol)$/, why: TLS_REASON, setting: "security.tlsVersions" },
  { key: "ssl.cipher.suites", why: TLS_REASON, setting: "security.cipherSuites" },
  {
    key: CLIENT_CA_KEY,
    why: "client certificates need their own listener, which trusts one CA",
    advice:
      "remove it, and add a listener with clientCa, as in listeners.additional.certs: { type: internal, port: 9096, clientCa: platform }",
  },
  {
    key: "ssl.principal.mapping.rules",
    why: "a mapping could turn a certificate into the admin",
    advice: "remove it, and list the subjects of each user in users.items under certificateSubjects",
  },
  {
    key: /^ssl\.(?:keystore\.|key\.password$)/,
    why: CERTIFICATES_REASON,
    advice:
      "remove it, and set certificates.issuer for all listeners, or certificate in externalAccess or listeners.additional for one",
  },
  { key: /^ssl\./, why: "the platform configures TLS", advice: NO_SETTING },
  { key: /^sasl\.oauthbearer\./, why: LOGINS_REASON, setting: "security.tokens" },
  {
    key: /^sasl\.(?:enabled\.mechanisms$|kerberos\.|.*callback\.handler\.class$)/,
    why: LOGINS_REASON,
    advice:
      "remove it, because clients can log in only with SCRAM-SHA-512, tokens (security.tokens) or certificates (clientCa), and there is no setting for PLAIN or other mechanisms",
  },
  { key: "sasl.jaas.config", why: LOGINS_REASON, advice: "remove it, and declare the users in users.items" },
  { key: /^sasl\./, why: LOGINS_REASON, advice: NO_SETTING },
];

/** Matches `listener.name.<listener>.[<sasl mechanism>.]<key>`. */
const LISTENER_KEY = /^listener\.name\.([^.]*)\.?(?:[^.]+\.(?=sasl\.|connections\.))?(.*)$/is;

/** The setting of a listener that replaces each key. */
const LISTENER_OPTIONS: ReadonlyMap<string, string> = new Map([
  ...Object.entries({ ...TLS_PROPERTY_KEYS, ...CONNECTION_LIMIT_PROPERTY_KEYS }).map(
    ([setting, key]) => [key, setting] as const,
  ),
  ["ssl.protocol", "tlsVersions"],
]);

/** Returns the section of the stack file for a listener's name in Kafka, if that listener is for clients. */
function listenerSection(listener: string): string | undefined {
  if (/^client(?:_scram|_tls)?$/.test(listener)) return "listeners.client";
  if (listener === "external") return "externalAccess";
  const name = listener.replace(/^extra_/, "");
  return name !== listener && ADDITIONAL_LISTENER_NAME_PATTERN.test(name) ? `listeners.additional.${name}` : undefined;
}

function findListenerKey(listener: string, key: string): Omit<ManagedKey, "key"> {
  const [why, section, option] = [LISTENERS_REASON, listenerSection(listener), LISTENER_OPTIONS.get(key)];
  if (section?.startsWith("listeners.additional.") && CLIENT_CA_KEY.test(key))
    return { why, setting: `${section}.clientCa` };
  if (option === undefined) return findKey(SECURITY_KEYS, key) ?? { why, advice: `${NO_SETTING} on a single listener` };
  if (section !== undefined) return { why, setting: `${section}.${option}` };
  if (!/^(?:replication|controller|mirror)(?:_|$)/.test(listener))
    return { why, setting: `${option} in listeners.client, externalAccess or listeners.additional` };
  if (!key.startsWith("ssl.")) return { why, advice: `${NO_SETTING}, as a limit could block replication` };
  return { why, setting: `${listener === "mirror" ? "externalAccess" : "security"}.${option}` };
}

const MANAGED_BROKER_KEYS: readonly ManagedKey[] = [
  { key: /^(?:node|broker)\.id$/, why: IDENTITY_REASON },
  { key: /^(?:broker\.id\.generation\.enable|reserved\.broker\.max\.id)$/, why: IDENTITY_REASON },
  { key: "broker.rack", why: "it is set to the zone of the pod's Kubernetes node", setting: "rackAwareness.enabled" },
  { key: "replica.selector.class", why: "rack awareness sets it", setting: "rackAwareness.enabled" },
  { key: "process.roles", why: "the roles depend on where the controllers run", setting: "controllers.mode" },
  { key: "zookeeper.connect", why: ZOOKEEPER_REASON, setting: "coordination.mode" },
  { key: "zookeeper.metadata.migration.enable", why: ZOOKEEPER_REASON, setting: "coordination.phase" },
  { key: /^zookeeper\./, why: ZOOKEEPER_REASON, advice: NO_SETTING },
  { key: "listeners", why: LISTENERS_REASON, setting: "listeners.additional" },
  {
    key: /^(?:advertised\.(?:listeners|host\.name|port)|host\.name)$/,
    why: LISTENERS_REASON,
    setting: "externalAccess",
  },
  { key: "port", why: LISTENERS_REASON, setting: "listeners.client.port" },
  { key: /^(?:control\.plane|controller)\.listener\.name/, why: LISTENERS_REASON },
  { key: "early.start.listeners", why: LISTENERS_REASON },
  { key: "listener.security.protocol.map", why: LISTENERS_REASON, setting: "listeners.additional" },
  { key: /^(?:inter\.broker\.listener\.name|security\.inter\.broker\.protocol)$/, why: LISTENERS_REASON },
  ...SECURITY_KEYS,
  { key: /^config\.providers/, why: "nodes use the platform's config providers to read passwords from mounted files" },
  {
    key: /^authorizer\./,
    why: "the platform enables Kafka's own authorizer in the modes scram and scram-tls",
    advice: "remove it, because there is no setting for another authorizer",
  },
  {
    key: /^(?:super\.users|allow\.everyone\.if\.no\.acl\.found)$/,
    why: "clients may do only what their roles and ACLs allow",
    advice: "remove it, and give roles to the users in users.items, or to users.anonymous for clients without a login",
  },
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
  { key: "num.network.threads", why: "it has its own setting", setting: "kafka.networkThreads" },
  { key: "num.io.threads", why: "it has its own setting", setting: "kafka.ioThreads" },
  { key: "num.partitions", why: "it has its own setting", setting: "kafka.defaultPartitions" },
  { key: "compression.type", why: "it has its own setting", setting: "kafka.compression" },
  { key: "auto.create.topics.enable", why: "it has its own setting", setting: "kafka.autoCreateTopics" },
  { key: /^log\.retention\.(?:ms|minutes|hours)$/, why: "it has its own setting", setting: "kafka.retention" },
  { key: "log.retention.bytes", why: "it has its own setting", setting: "kafka.retentionBytes" },
  {
    key: "controlled.shutdown.enable",
    why: "a broker must hand over its partitions before it stops",
    advice: NO_SETTING,
  },
  {
    key: "unclean.leader.election.enable",
    why: "acknowledged records could be lost when a broker fails or restarts",
    setting: "the config of individual topics",
  },
];

const MANAGED_TOPIC_KEYS: readonly ManagedKey[] = [
  { key: "min.insync.replicas", why: "the topic has its own setting for it", setting: "minInSyncReplicas" },
  { key: "retention.ms", why: "the topic has its own setting for it", setting: "retention" },
  { key: "retention.bytes", why: "the topic has its own setting for it", setting: "retentionBytes" },
  { key: "cleanup.policy", why: "the topic has its own setting for it", setting: "cleanupPolicy" },
  { key: "compression.type", why: "the topic has its own setting for it", setting: "compression" },
  {
    key: /^(?:leader|follower)\.replication\.throttled\.replicas$/,
    why: "the platform sets and clears it during reassignments",
  },
];

function findKey(managedKeys: readonly ManagedKey[], key: string): ManagedKey | undefined {
  return managedKeys.find((row) => (typeof row.key === "string" ? row.key === key : row.key.test(key)));
}

function formatReason(entry: Omit<ManagedKey, "key"> | undefined): string | undefined {
  if (!entry) return undefined;
  const advice = entry.setting === undefined ? entry.advice : `use ${entry.setting} instead`;
  return advice === undefined ? entry.why : `${entry.why}; ${advice}`;
}

/**
 * Explains why a broker key cannot be set in `kafka.config` and what to use instead. Returns `undefined` if the key is
 * allowed.
 */
export function managedBrokerKeyReason(key: string): string | undefined {
  const [, listener, scopedKey = ""] = LISTENER_KEY.exec(key) ?? [];
  return formatReason(
    listener === undefined ? findKey(MANAGED_BROKER_KEYS, key) : findListenerKey(listener.toLowerCase(), scopedKey),
  );
}

/**
 * Explains why a key cannot be set in a topic's `config` and what to use instead. Returns `undefined` if the key is
 * allowed.
 */
export function managedTopicKeyReason(key: string): string | undefined {
  return formatReason(findKey(MANAGED_TOPIC_KEYS, key));
}
