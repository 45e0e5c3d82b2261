/** Connections of the disk guard, which must get past a broker that accepts connections and never answers. */
import { type Cluster, type ClusterOptions, openCluster } from "../../../kafka/client/connection.ts";

const REQUEST_TIMEOUT_MS = 5_000;

/** Opens the cluster with the current login, and closes it when `body` has ended. */
export type Connected = (body: (cluster: Cluster) => Promise<void>) => Promise<void>;

/**
 * Gives requests a short timeout, after which the client turns to the next broker. Each new client starts at another broker, because a
 * login that times out ends the client.
 * @param connected supplies the addresses and the current login
 */
export function impatiently(
  connected: (body: (cluster: Cluster, options: ClusterOptions) => Promise<void>) => Promise<void>,
  requestTimeout = REQUEST_TIMEOUT_MS,
): Connected {
  let opened = 0;
  return (body) =>
    connected(async (_, options) => {
      const first = opened % options.brokers.length;
      opened += 1;
      const brokers = [...options.brokers.slice(first), ...options.brokers.slice(0, first)];
      const cluster = openCluster({ ...options, brokers, requestTimeout });
      await body(cluster).finally(() => cluster.close());
    });
}
