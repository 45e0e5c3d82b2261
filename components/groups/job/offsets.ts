/** Offsets of partitions by time, from their leaders. */
import type { Answer, Cluster } from "../../../kafka/client/connection.ts";
import { TransientError } from "../../../kafka/client/retry.ts";
import { check } from "../../backup/metadata/groups.ts";
import { groupBy } from "../../balance/groupBy.ts";
import { partitionName } from "../../rollout/reassign/state.ts";

export const [LATEST, EARLIEST] = [-1, -2];
const [ANY_REPLICA, UNCOMMITTED, ANY_EPOCH] = [-1, 0, -1];

export interface LedPartition {
  readonly topic: string;
  readonly partition: number;
  readonly leader: number;
}

/**
 * @param time milliseconds since the epoch, {@link LATEST} or {@link EARLIEST}
 * @returns the first offset at or after it, by {@link partitionName}; -1 where no record is that new
 * @throws TransientError where a partition has no leader
 */
export async function offsetsAt(
  cluster: Cluster,
  brokers: Answer<"Metadata">["brokers"],
  partitions: readonly LedPartition[],
  time: number,
): Promise<Map<string, number>> {
  const offsets = new Map<string, number>();
  for (const [leader, led] of groupBy(partitions, (one) => String(one.leader))) {
    const broker = brokers.find(({ nodeId }) => String(nodeId) === leader);
    if (!broker) throw new TransientError(`a partition of ${led[0]?.topic ?? ""} has no leader`);
    const asked = [...groupBy(led, ({ topic }) => topic)].map(([name, own]) => ({
      name,
      partitions: own.map((one) => ({
        partitionIndex: one.partition,
        currentLeaderEpoch: ANY_EPOCH,
        timestamp: BigInt(time),
      })),
    }));
    const { topics } = await cluster.call(broker, "ListOffsets", ANY_REPLICA, UNCOMMITTED, asked);
    for (const { name, partitions: answered } of topics)
      for (const { partitionIndex, errorCode, offset } of answered) {
        check(errorCode, `offsets of ${partitionName(name, partitionIndex)}`);
        offsets.set(partitionName(name, partitionIndex), Number(offset));
      }
  }
  return offsets;
}
