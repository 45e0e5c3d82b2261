/**
 * Tiered storage (KIP-405). What was moved where stands in a topic of Kafka's own, which brokers write and read as clients of
 * theirs. One that is not told where to find it, or that is given a higher replication factor for it than there are brokers, exits.
 */
import { jaasLine } from "../../../kafka/access/jaas.ts";
import { loginInUse } from "../../../kafka/access/platformLogins.ts";
import { type Listener, type NodeRole, nodeListeners } from "../../../kafka/listeners.ts";
import { NODE_PATHS } from "../../../kafka/paths.ts";
import type { Property, PropertyGroup } from "../../../kafka/properties.ts";
import { listenerSets, passwordsOf, type SecurityInput } from "../../../kafka/security/modes.ts";
import { secretReference } from "../../../kafka/security/secretFiles.ts";
import { tlsProperties } from "../../../kafka/security/tls.ts";
import { isOn, TIERED } from "../../../kafka/tieredStorage.ts";

type Config = Readonly<Record<string, string>>;

const MANAGER = "remote.log.metadata.manager.class.name";
const OWN_MANAGER = "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager";
/** Kafka's default for the topic's replication factor. */
const REPLICATION_FACTOR = 3;

export interface MetadataTopic {
  /** Key of its replication factor. */
  readonly factor: string;
  /** What keys of the clients begin with. */
  readonly client: string;
}

/** Keys of the topic that this cluster keeps; undefined without tiers, or where a plugin or another cluster has what stands in it. */
export function metadataTopic(config: Config): MetadataTopic | undefined {
  const prefix = config["remote.log.metadata.manager.impl.prefix"] ?? "rlmm.config.";
  const client = `${prefix}remote.log.metadata.common.client.`;
  const elsewhere = (config[MANAGER] ?? OWN_MANAGER) !== OWN_MANAGER || `${client}bootstrap.servers` in config;
  if (!isOn(config[TIERED.system]) || elsewhere) return undefined;
  return { factor: `${prefix}remote.log.metadata.topic.replication.factor`, client };
}

/** The replication factor that `kafka.config` specifies for that topic, if any. */
export function statedMetadataFactor(config: Config): number | undefined {
  const stated = config[metadataTopic(config)?.factor ?? ""];
  return stated === undefined ? undefined : Number(stated);
}

interface Input extends SecurityInput {
  readonly kafka: { readonly replicas: number; readonly config: Config };
}

/** The listeners by which brokers can find the topic. */
export const metadataListeners = (input: SecurityInput): Listener[] => nodeListeners("broker", listenerSets(input));

/** What the stack file leaves out of the way to that topic. */
export function tieredStorage(input: Input, role: NodeRole): PropertyGroup {
  const why = "Tiered storage: brokers note in a topic of their own what they have moved where.";
  const { config, replicas } = input.kafka;
  const topic = role === "controller" ? undefined : metadataTopic(config);
  if (topic === undefined) return { why, entries: [] };
  const listeners = metadataListeners(input);
  const named = config[TIERED.listener]?.toUpperCase();
  const used = listeners.find(({ purpose, name }) => (named === undefined ? purpose === "CLIENT" : name === named));
  return {
    why,
    entries: [
      ...(named === undefined && used ? [[TIERED.listener, used.name] as const] : []),
      ...(replicas < REPLICATION_FACTOR ? [[topic.factor, String(replicas)] as const] : []),
      ...(used && !statesLogin(config, topic)
        ? login(input, used).map(([key, value]) => [topic.client + key, value] as const)
        : []),
    ],
  };
}

/** Half of ours beside half of somebody's own would be neither. */
const statesLogin = (config: Config, { client }: MetadataTopic): boolean => {
  const prefix = client.slice(0, -"common.client.".length);
  return Object.keys(config).some((key) => key.startsWith(prefix) && /\.(?:sasl|security|ssl)\./.test(key));
};

/** How brokers log in as clients; the protocol follows from the listener. */
function login(input: SecurityInput, { protocol }: Listener): Property[] {
  const mechanism = "SCRAM-SHA-512";
  const { username, file } = loginInUse("broker", passwordsOf(input));
  return [
    ...(protocol.endsWith("SSL")
      ? tlsProperties(NODE_PATHS).filter(([key]) => /^ssl\.(?:key|trust)store/.test(key))
      : []),
    ...(protocol.startsWith("SASL")
      ? ([
          ["sasl.mechanism", mechanism],
          ["sasl.jaas.config", jaasLine(mechanism, { username, password: secretReference(file) })],
        ] as const)
      : []),
  ];
}
