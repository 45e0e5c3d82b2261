/** The brokers' data volumes as the brokers themselves report them (KIP-827). */
import type { Cluster } from "../../kafka/client/connection.ts";
import { type BrokerNode, partitionName } from "../rollout/reassign/state.ts";

export interface Volume {
  readonly id: number;
  /** Bytes of the file system, which may hold other things too. */
  readonly total: number;
  readonly free: number;
  /** Bytes of the broker's replicas by partition; empty where they were not asked for. */
  readonly sizes: ReadonlyMap<string, number>;
}

/**
 * @param withSizes false keeps the answer small, however many partitions there are
 * @returns undefined where the log directory is offline, or Kafka is older than 3.3
 */
export async function readVolume(
  cluster: Cluster,
  { id, host, port }: Omit<BrokerNode, "rack">,
  withSizes: boolean,
): Promise<Volume | undefined> {
  const { results } = await cluster.call({ host, port }, "DescribeLogDirs", withSizes ? null : []);
  // Brokers of this platform have one log directory.
  const directory = results.find(({ errorCode, totalBytes }) => errorCode === 0 && totalBytes > 0n);
  if (!directory) return undefined;
  const sizes = directory.topics.flatMap(({ name, partitions }) =>
    partitions.map((one) => [partitionName(name, one.partitionIndex), Number(one.partitionSize)] as const),
  );
  return { id, total: Number(directory.totalBytes), free: Number(directory.usableBytes), sizes: new Map(sizes) };
}

export const replicaBytes = ({ sizes }: Volume): number => [...sizes.values()].reduce((all, size) => all + size, 0);
