/**
 * Recognizes managed Kafka services by their broker addresses and supplies the client settings that their documentation
 * requires.
 */
import type { ConnectSaslMechanism } from "../connect/config/workers.ts";

export interface ManagedKafkaService {
  readonly mechanism: ConnectSaslMechanism;
  /** The largest request that the service accepts. It is set only if that is below the default of Kafka's clients. */
  readonly requestBytes?: number;
}

const MANAGED_SERVICES: readonly (readonly [host: RegExp, service: ManagedKafkaService])[] = [
  // Amazon MSK
  [/\.kafka\.[a-z\d-]+\.amazonaws\.com(?:\.cn)?$/, { mechanism: "SCRAM-SHA-512" }],
  // Azure Event Hubs closes the connection if a request is larger.
  [/\.servicebus\.windows\.net$/, { mechanism: "PLAIN", requestBytes: 1_000_000 }],
  [/\.confluent\.cloud$/, { mechanism: "PLAIN" }],
];

/**
 * Returns the managed service that all the brokers belong to, if any. Each of these services uses certificates from a
 * public CA.
 * @param brokers `host:port` addresses, separated by commas
 */
export function detectManagedKafka(brokers: string): ManagedKafkaService | undefined {
  const hosts = brokers.split(",").map((broker) => broker.trim().replace(/:\d+$/, "").toLowerCase());
  return MANAGED_SERVICES.find(([host]) => hosts.every((brokerHost) => host.test(brokerHost)))?.[1];
}
