/**
 * Configures the metadata topic of tiered storage (KIP-405), in which brokers record where segments were copied.
 * Brokers access this topic as ordinary clients. A broker exits if it is not told how to reach the topic, or if the
 * topic's replication factor exceeds the number of brokers.
 */

import { formatJaasConfig } from "../../../kafka/access/jaas.ts";
import { activePlatformLogin } from "../../../kafka/access/platformLogins.ts";
import { type BrokerIdsView, countBrokers } from "../../../kafka/brokers/ids.ts";
import { type KafkaListener, type KafkaNodeRole, nodeListeners } from "../../../kafka/listeners.ts";
import { KAFKA_NODE_PATHS } from "../../../kafka/paths.ts";
import type { KafkaProperty, PropertyGroup } from "../../../kafka/properties.ts";
import {
  buildListenerSets,
  currentPasswordRotation,
  type SecuritySettingsView,
} from "../../../kafka/security/modes.ts";
import { secretFileReference } from "../../../kafka/security/secretFiles.ts";
import { tlsProperties } from "../../../kafka/security/tls.ts";
import { builtInMetadataManagerPrefix, TIERED_STORAGE_KEYS } from "../../../kafka/tieredStorage.ts";

type Config = Readonly<Record<string, string>>;

/** Kafka's default for the topic's replication factor. */
const REPLICATION_FACTOR = 3;

export interface RemoteLogMetadataKeys {
  /** The config key of the topic's replication factor. */
  readonly factor: string;
  /** The prefix of the config keys for the topic's clients. */
  readonly client: string;
}

/**
 * Returns the config keys of the metadata topic. Returns undefined if tiered storage is off, or if a plugin or another
 * cluster stores the metadata.
 */
export function remoteLogMetadataKeys(config: Config): RemoteLogMetadataKeys | undefined {
  const prefix = builtInMetadataManagerPrefix(config);
  if (prefix === undefined) return undefined;
  const client = `${prefix}remote.log.metadata.common.client.`;
  if (`${client}bootstrap.servers` in config) return undefined;
  return { factor: `${prefix}remote.log.metadata.topic.replication.factor`, client };
}

/** Returns the replication factor that `kafka.config` specifies for the metadata topic, if any. */
export function configuredMetadataTopicFactor(config: Config): number | undefined {
  const value = config[remoteLogMetadataKeys(config)?.factor ?? ""];
  return value === undefined ? undefined : Number(value);
}

interface Input extends SecuritySettingsView {
  readonly kafka: BrokerIdsView["kafka"] & { readonly config: Config };
}

/** Returns the listeners through which brokers can reach the metadata topic. */
export const remoteLogMetadataListeners = (input: SecuritySettingsView): KafkaListener[] =>
  nodeListeners("broker", buildListenerSets(input)).filter(({ purpose }) => purpose !== "ADDITIONAL");

/** Returns the properties for reaching the metadata topic that the stack file does not specify. */
export function remoteLogMetadataProperties(input: Input, role: KafkaNodeRole): PropertyGroup {
  const why = "Tiered storage: brokers note in a topic of their own what they have moved where.";
  const { config } = input.kafka;
  const brokers = countBrokers(input);
  const topic = role === "controller" ? undefined : remoteLogMetadataKeys(config);
  if (topic === undefined) return { why, entries: [] };
  const listeners = remoteLogMetadataListeners(input);
  const named = config[TIERED_STORAGE_KEYS.listener]?.toUpperCase();
  const used = listeners.find(({ purpose, name }) => (named === undefined ? purpose === "CLIENT" : name === named));
  return {
    why,
    entries: [
      ...(named === undefined && used ? [[TIERED_STORAGE_KEYS.listener, used.name] as const] : []),
      ...(brokers < REPLICATION_FACTOR ? [[topic.factor, String(brokers)] as const] : []),
      ...(used && !hasCustomSecurity(config, topic)
        ? clientSecurityProperties(input, used).map(([key, value]) => [topic.client + key, value] as const)
        : []),
    ],
  };
}

/** If the user sets any security key, we set none, because a mix of both configurations would not work. */
const hasCustomSecurity = (config: Config, { client }: RemoteLogMetadataKeys): boolean => {
  const prefix = client.slice(0, -"common.client.".length);
  return Object.keys(config).some((key) => key.startsWith(prefix) && /\.(?:sasl|security|ssl)\./.test(key));
};

/** Returns the credentials that brokers use as clients. The listener determines the protocol. */
function clientSecurityProperties(input: SecuritySettingsView, { protocol }: KafkaListener): KafkaProperty[] {
  const mechanism = "SCRAM-SHA-512";
  const { username, file } = activePlatformLogin("broker", currentPasswordRotation(input));
  return [
    ...(protocol.endsWith("SSL")
      ? tlsProperties(KAFKA_NODE_PATHS).filter(([key]) => /^ssl\.(?:key|trust)store/.test(key))
      : []),
    ...(protocol.startsWith("SASL")
      ? ([
          ["sasl.mechanism", mechanism],
          ["sasl.jaas.config", formatJaasConfig(mechanism, { username, password: secretFileReference(file) })],
        ] as const)
      : []),
  ];
}
