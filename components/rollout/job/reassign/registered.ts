/** Lists the brokers that belong to the cluster, including brokers that are down. */
import { UnsupportedApiError } from "@platformatic/kafka";
import type { ClusterState } from "../../../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeErrorCode, TransientError } from "../../../../kafka/client/retry.ts";

/** Returns the ids of all registered brokers, or undefined before Kafka 4.0, which cannot list them. */
export async function listRegisteredBrokers(cluster: KafkaClusterClient): Promise<number[] | undefined> {
  try {
    const { errorCode, errorMessage, brokers } = await cluster.call("any", "DescribeCluster");
    if (errorCode !== 0) throw new TransientError(describeErrorCode(errorCode, errorMessage));
    return brokers.map(({ brokerId }) => brokerId).sort((a, b) => a - b);
  } catch (error) {
    if (error instanceof UnsupportedApiError) return undefined;
    throw error;
  }
}

/** Returns the ids of the brokers that are registered or hold replicas, but are not up. */
export async function findDownBrokers(
  cluster: KafkaClusterClient,
  { brokers, partitions }: ClusterState,
): Promise<number[]> {
  const ids = new Set([
    ...((await listRegisteredBrokers(cluster)) ?? []),
    ...partitions.flatMap(({ target }) => target),
  ]);
  for (const { id } of brokers) ids.delete(id);
  return [...ids].sort((a, b) => a - b);
}
