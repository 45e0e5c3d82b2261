/** The brokers' data volumes as the brokers themselves report them (KIP-827). */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { reservedPercent } from "../../../kafka/diskHeadroom.ts";
import { sum } from "../../../kafka/values/lists.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { type Broker, type BrokerPlace, incoming, type Move } from "../planner/model.ts";
import { type BrokerNode, partitionName } from "./state.ts";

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

export const replicaBytes = ({ sizes }: Volume): number => sum([...sizes.values()]);

/**
 * A folder on a larger disk that others use too, as with hostPath volumes, counts as a volume of the declared size. Where that size is
 * unknown, or a broker reports no volume, all count as equal.
 */
export function capacitiesOf(brokers: readonly BrokerPlace[], volumes: readonly Volume[], declared?: number): Broker[] {
  const measured = new Map(
    volumes.map((volume) => {
      const other = Math.max(0, volume.total - volume.free - replicaBytes(volume));
      // A volume of its own has a few percent of other things: ext4's reserved blocks, indexes, the reserve.
      const isShared = volume.total > 1.25 * (declared ?? 0) && other > 0.15 * volume.total;
      return [volume.id, isShared ? undefined : { capacity: volume.total, other }];
    }),
  );
  const assumed = { capacity: declared ?? Math.max(1, ...volumes.map(({ total }) => total)), other: 0 };
  if (declared === undefined && brokers.some(({ id }) => !measured.get(id))) measured.clear();
  return brokers.map(({ id, rack }) => ({ id, rack, ...(measured.get(id) ?? assumed) })).sort((a, b) => a.id - b.id);
}

/**
 * @param keepFree the share of a volume that must stay free for new records, and to keep the disk guard from throttling producers
 * @returns brokers that would have too little room if all moves began at once, each with what it would hold
 */
export function withoutRoom(
  volumes: readonly Volume[],
  moves: readonly Move[],
  keepFree: number = reservedPercent(null) / 100,
): string[] {
  const coming = incoming(moves);
  const reason = keepFree > reservedPercent(null) / 100 ? " because of kafka.diskGuard.free" : "";
  const reserve = `${Number((100 * keepFree).toFixed(1))} % must stay free${reason}`;
  return volumes.flatMap(({ id, total, free }) => {
    const more = coming.get(id) ?? 0;
    const held = total - free + more;
    return more > 0 && held > (1 - keepFree) * total
      ? [`broker ${id} would hold ${humanBytes(held)} of ${humanBytes(total)} (${reserve})`]
      : [];
  });
}
