/**
 * What plans and forecasts are made from, asked of the brokers alone. Rates need neither Prometheus nor a second look: ListOffsets
 * tells where a partition ended an hour ago.
 */
import { chunks } from "../../kafka/client/chunks.ts";
import type { Cluster } from "../../kafka/client/connection.ts";
import { TransientError } from "../../kafka/client/retry.ts";
import { type ClusterState, partitionName } from "../rollout/reassign/state.ts";
import { groupBy } from "./groupBy.ts";
import type { Broker, Partition } from "./planner/model.ts";
import { readVolume, replicaBytes, type Volume } from "./volumes.ts";

const [LATEST, EARLIEST_LOCAL] = [-1n, -4n];
const [ANY_REPLICA, UNCOMMITTED, ANY_EPOCH] = [-1, 0, -1];
const PARTITIONS_PER_REQUEST = 2_000;
/** Writes are averaged over this time. */
const SPAN_MS = 3_600_000;

export interface Load {
  readonly brokers: readonly Broker[];
  readonly volumes: readonly Volume[];
  /** With their replicas as they will be once running reassignments are through. */
  readonly partitions: readonly Partition[];
}

/**
 * @param readers consumer groups by partition
 * @param declared bytes that the stack asks for on each data volume
 * @throws TransientError where a broker reports no volume
 */
export async function observeLoad(
  cluster: Cluster,
  state: ClusterState,
  readers: ReadonlyMap<string, number>,
  declared: number,
): Promise<Load> {
  const found = await Promise.all(
    state.brokers.map(async (broker) => {
      const volume = await readVolume(cluster, broker, true);
      if (!volume) throw new TransientError(`broker ${broker.id} reports no volume: its log directory may be offline`);
      return { volume, broker: { id: broker.id, rack: broker.rack, ...capacityOf(volume, declared) } };
    }),
  );
  const volumes = found.map(({ volume }) => volume);
  const starts = await offsetsAt(cluster, state, EARLIEST_LOCAL);
  const recent = await offsetsAt(cluster, state, BigInt(Date.now() - SPAN_MS));
  const ends = await offsetsAt(cluster, state, LATEST);
  const partitions = state.partitions.map(({ topic, partition, target }): Partition => {
    const name = partitionName(topic, partition);
    const size = Math.max(0, ...volumes.map(({ sizes }) => sizes.get(name) ?? 0));
    const [start = 0, end = 0] = [starts.get(name), ends.get(name)];
    // Compacted partitions have gaps between their offsets, so their rates come out too low.
    const write = end > start ? ((end - (recent.get(name) ?? end)) * size) / (end - start) / (SPAN_MS / 1000) : 0;
    return { topic, partition, replicas: target, size, write, read: write * (readers.get(name) ?? 0) };
  });
  return { brokers: found.map(({ broker }) => broker).sort((a, b) => a.id - b.id), volumes, partitions };
}

/** A folder on a larger disk that others use too, as with hostPath volumes, counts as a volume of the declared size. */
export function capacityOf(volume: Volume, declared: number): Pick<Broker, "capacity" | "other"> {
  const { total, free } = volume;
  const other = Math.max(0, total - free - replicaBytes(volume));
  // A volume of its own has a few percent of other things: ext4's reserved blocks, indexes, the reserve.
  const isShared = total > 1.25 * declared && other > 0.15 * total;
  return isShared ? { capacity: declared, other: 0 } : { capacity: total, other };
}

/** By partition; none for one without a leader, or without a record that is so young. */
async function offsetsAt(cluster: Cluster, state: ClusterState, timestamp: bigint): Promise<Map<string, number>> {
  const offsets = new Map<string, number>();
  const ask = async (broker: ClusterState["brokers"][number]) => {
    const led = state.partitions.filter(({ leader }) => leader === broker.id);
    for (const batch of chunks(led, PARTITIONS_PER_REQUEST)) {
      const request = [...groupBy(batch, ({ topic }) => topic)].map(([name, all]) => ({
        name,
        partitions: all.map(({ partition }) => ({
          partitionIndex: partition,
          currentLeaderEpoch: ANY_EPOCH,
          timestamp,
        })),
      }));
      const { topics } = await cluster.call(broker, "ListOffsets", ANY_REPLICA, UNCOMMITTED, request);
      for (const { name, partitions } of topics)
        for (const { partitionIndex, errorCode, offset } of partitions)
          if (errorCode === 0 && offset >= 0n) offsets.set(partitionName(name, partitionIndex), Number(offset));
    }
  };
  await Promise.all(state.brokers.map(ask));
  return offsets;
}
