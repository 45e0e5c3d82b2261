/** Whether brokers have room for the replicas that a plan brings them; they tell how large their volumes are (KIP-827). */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import type { Move } from "./layout.ts";
import { type BrokerNode, partitionName } from "./state.ts";

/** A broker whose volume is full stops: some of it is left for what is written meanwhile. */
const FULLEST = 0.9;

/** @returns brokers that would have too little room, each with what it would hold; none where volumes tell nothing */
export async function withoutRoom(
  cluster: Cluster,
  brokers: readonly BrokerNode[],
  moves: readonly Move[],
): Promise<string[]> {
  const volumes = await Promise.all(
    brokers.map(async ({ id, host, port }) => {
      const { results } = await cluster.call({ host, port }, "DescribeLogDirs", null);
      return { id, directories: results.filter(({ errorCode }) => errorCode === 0) };
    }),
  );
  const sizes = new Map<string, number>();
  for (const { name, partitions } of volumes.flatMap(({ directories }) =>
    directories.flatMap(({ topics }) => topics),
  )) {
    for (const { partitionIndex, partitionSize } of partitions) {
      const partition = partitionName(name, partitionIndex);
      sizes.set(partition, Math.max(sizes.get(partition) ?? 0, Number(partitionSize)));
    }
  }
  return volumes.flatMap(({ id, directories }) => {
    const total = sum(directories.map(({ totalBytes }) => Number(totalBytes)));
    const used = total - sum(directories.map(({ usableBytes }) => Number(usableBytes)));
    const coming = moves.filter(({ replicas, from }) => replicas.includes(id) && !from.includes(id));
    const more = sum(coming.map(({ topic, partition }) => sizes.get(partitionName(topic, partition)) ?? 0));
    return total > 0 && more > 0 && used + more > FULLEST * total
      ? [`broker ${id} would hold ${humanBytes(used + more)} of ${humanBytes(total)}`]
      : [];
  });
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);
