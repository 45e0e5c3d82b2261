/** Which brokers belong to the cluster, including those that are down. */
import { UnsupportedApiError } from "@platformatic/kafka";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { explainCode, TransientError } from "../../../kafka/client/retry.ts";
import type { ClusterState } from "./state.ts";

/** Every registered id, or undefined before Kafka 4.0, whose brokers cannot list them. */
export async function registeredBrokers(cluster: Cluster): Promise<number[] | undefined> {
  try {
    const { errorCode, errorMessage, brokers } = await cluster.call("any", "DescribeCluster");
    if (errorCode !== 0) throw new TransientError(explainCode(errorCode, errorMessage));
    return brokers.map(({ brokerId }) => brokerId).sort((a, b) => a - b);
  } catch (error) {
    if (error instanceof UnsupportedApiError) return undefined;
    throw error;
  }
}

/** The brokers that are registered or have replicas, and are not up. */
export async function brokersDown(cluster: Cluster, { brokers, partitions }: ClusterState): Promise<number[]> {
  const ids = new Set([...((await registeredBrokers(cluster)) ?? []), ...partitions.flatMap(({ target }) => target)]);
  for (const { id } of brokers) ids.delete(id);
  return [...ids].sort((a, b) => a - b);
}
