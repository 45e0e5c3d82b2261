/**
 * Opens the disk guard's Kafka connections, which must cope with a broker that accepts connections but never answers.
 */
import {
  createKafkaClusterClient,
  type KafkaClusterClient,
  type KafkaClusterClientOptions,
} from "../../../../kafka/client/connection.ts";

const REQUEST_TIMEOUT_MS = 5_000;

/** Connects to the cluster with the current credentials, and disconnects when `body` has finished. */
export type ClusterClientRunner = (body: (cluster: KafkaClusterClient) => Promise<void>) => Promise<void>;

/**
 * Gives requests a short timeout, after which the client tries the next broker. Each new client starts at a different
 * broker, because an authentication timeout closes the client.
 * @param connected supplies the addresses and the current credentials
 */
export function withShortRequestTimeout(
  connected: (
    body: (cluster: KafkaClusterClient, options: KafkaClusterClientOptions) => Promise<void>,
  ) => Promise<void>,
  requestTimeout = REQUEST_TIMEOUT_MS,
): ClusterClientRunner {
  let opened = 0;
  return (body) =>
    connected(async (_, options) => {
      const first = opened % options.brokers.length;
      opened += 1;
      const brokers = [...options.brokers.slice(first), ...options.brokers.slice(0, first)];
      const cluster = createKafkaClusterClient({ ...options, brokers, requestTimeout });
      await body(cluster).finally(() => cluster.close());
    });
}
