/** Managed Kafka services, known by the addresses of their brokers: what their documentation asks of clients. */
import type { SaslMechanism } from "../connect/config/workers.ts";

export interface ManagedKafka {
  readonly mechanism: SaslMechanism;
  /** Largest request that the service takes, where that is less than Kafka's own clients send. */
  readonly requestBytes?: number;
}

const SERVICES: readonly (readonly [host: RegExp, service: ManagedKafka])[] = [
  // Amazon MSK
  [/\.kafka\.[a-z\d-]+\.amazonaws\.com(?:\.cn)?$/, { mechanism: "SCRAM-SHA-512" }],
  // Azure Event Hubs closes the connection over a larger one.
  [/\.servicebus\.windows\.net$/, { mechanism: "PLAIN", requestBytes: 1_000_000 }],
  [/\.confluent\.cloud$/, { mechanism: "PLAIN" }],
];

/** The service that all these brokers belong to, `host:port` separated by commas. The certificates of each are of a public CA. */
export function managedKafka(brokers: string): ManagedKafka | undefined {
  const hosts = brokers.split(",").map((broker) => broker.trim().replace(/:\d+$/, "").toLowerCase());
  return SERVICES.find(([host]) => hosts.every((one) => host.test(one)))?.[1];
}
