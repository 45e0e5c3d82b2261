/** The configuration that an external client needs in addition to its credentials. */
import type { KafkaProperty } from "../../kafka/properties.ts";
import { type BrokerIdsOrCount, externalBrokerAddresses, externalBrokerPort } from "./listener.ts";
import type { ExternalAccessConfig } from "./objects.ts";

export interface ExternalClientConfig {
  /** The comma-separated `host:port` bootstrap addresses. */
  readonly bootstrap: string;
  /** The client properties, named as in the Java client. */
  readonly properties: readonly KafkaProperty[];
  /** False if the listener has a dedicated certificate, which clients verify against their system's root CAs. */
  readonly trustsClusterCa: boolean;
}

/**
 * Makes the client close idle connections first, because load balancers drop them silently. By default, those of Azure do
 * so after 240 seconds, and the Network Load Balancers of AWS after 350 seconds.
 */
const IDLE_TIMEOUT: KafkaProperty = ["connections.max.idle.ms", "180000"];

/**
 * Speeds up failover. By default, a client waits five minutes before it resolves the bootstrap host again, but records
 * expire after two minutes.
 */
const FAILOVER_PROPERTIES: readonly KafkaProperty[] = [
  ["metadata.recovery.strategy", "rebootstrap"],
  ["metadata.recovery.rebootstrap.trigger.ms", "15000"],
  ["socket.connection.setup.timeout.ms", "3000"],
  ["socket.connection.setup.timeout.max.ms", "5000"],
  ["request.timeout.ms", "10000"],
  // Producers wait until the DNS record has moved.
  ["delivery.timeout.ms", "600000"],
  ["max.block.ms", "600000"],
];

/** Returns the configuration for external clients, or undefined if external access is disabled. */
export function externalClientConfig(
  access: ExternalAccessConfig,
  brokers: BrokerIdsOrCount,
): ExternalClientConfig | undefined {
  if (!access.enabled) return undefined;
  const { sharedHost = null, certificate = null } = access;
  const host = sharedHost ?? access.bootstrapHost;
  // The port is null if Kubernetes chooses it.
  const port = access.type === "nodePort" ? access.nodePorts.bootstrap : externalBrokerPort(access, 0);
  return {
    bootstrap: host === null || port === null ? externalBrokerAddresses(access, brokers) : `${host}:${port}`,
    properties: [IDLE_TIMEOUT, ...(sharedHost === null ? [] : FAILOVER_PROPERTIES)],
    trustsClusterCa: certificate === null,
  };
}
