/** Keeps a run from waiting for a broker that has gone down since the run listed the brokers. */
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { isTransientError } from "../../../kafka/client/retry.ts";

/**
 * Sends a request to one broker. A broker that is down need not be waited for, because it reads all metadata before it
 * serves clients again.
 * @returns undefined if the broker does not answer and the cluster no longer lists it
 */
export async function unlessBrokerIsDown<T>(
  cluster: KafkaClusterClient,
  brokerId: number,
  request: () => Promise<T>,
): Promise<T | undefined> {
  try {
    return await request();
  } catch (error) {
    if (!isTransientError(error)) throw error;
    const { brokers } = await cluster.call("any", "Metadata", [], false, false);
    if (brokers.some(({ nodeId }) => nodeId === brokerId)) throw error;
    return undefined;
  }
}
