/** The input and output types of the reassignment planner. */

export interface BrokerLocation {
  readonly id: number;
  /** The value of `broker.rack`, or null if the brokers have no racks. */
  readonly rack: string | null;
}

export interface PartitionPlacement {
  readonly topic: string;
  readonly partition: number;
  /** The broker ids. The first replica is the preferred leader. */
  readonly replicas: readonly number[];
}

export interface BrokerCapacity extends BrokerLocation {
  /** The size of the broker's volume, in bytes. */
  readonly capacity: number;
  /** The bytes on the volume that do not belong to any replica. */
  readonly other: number;
  /** The declared size of the broker's volume as a multiple of the average, if pools differ in size. Defaults to 1. */
  readonly relativeSize?: number;
  /** A cordoned broker gets no new replicas and is excluded from averages. Defaults to false. */
  readonly isCordoned?: boolean;
}

export interface PartitionLoad extends PartitionPlacement {
  /** The in-sync replicas. Defaults to all replicas. */
  readonly isr?: readonly number[];
  /** The size of one replica, in bytes. */
  readonly size: number;
  /** The rate at which producers write, in bytes per second. */
  readonly write: number;
  /** The rate at which consumers read, in bytes per second. */
  readonly read: number;
}

export interface BalanceGoals {
  /** How far above the average a broker may be, as a fraction (0.1 means 10 %). */
  readonly within: number;
  /** The minimum fraction of the average disk usage that each broker should reach. Defaults to 0.5. */
  readonly fill?: number;
  /** Disk usage below this fraction of a volume never triggers a move. */
  readonly minDisk: number;
  /** Traffic below this rate, in bytes per second, never triggers a move. */
  readonly minRate: number;
  /** The fraction of each volume that a repair of the rack spread must leave free. Defaults to 0.1. */
  readonly keepFree?: number;
}

/** A change to a partition's replicas. `replicas` is the new list, and `from` is the current list. */
export interface PartitionMove extends PartitionPlacement {
  readonly from: readonly number[];
  /** The bytes to copy. It is 0 if only the preferred leader changes. */
  readonly bytes: number;
}

/** Returns the ids of the brokers that receive a new replica in this move. */
export const addedReplicaIds = ({ replicas, from }: PartitionMove): number[] =>
  replicas.filter((id) => !from.includes(id));

/** Returns how many bytes the moves copy to each broker. */
export function incomingBytesByBroker(moves: readonly PartitionMove[]): Map<number, number> {
  const bytes = new Map<number, number>();
  for (const move of moves)
    for (const id of addedReplicaIds(move))
      bytes.set(id, (bytes.get(id) ?? 0) + move.bytes / addedReplicaIds(move).length);
  return bytes;
}

export interface BrokerLoad {
  readonly id: number;
  /** The fraction of the broker's volume that is in use. */
  readonly disk: number;
  /** The bytes per second that the broker stores, as a leader or a follower. */
  readonly write: number;
  /** The bytes per second that the broker sends to consumers and followers. */
  readonly sent: number;
  readonly leaders: number;
  /**
   * The disk usage or the write rate as a fraction of its limit, whichever is higher. A value above 1 means that the
   * broker is overloaded.
   */
  readonly ofLimit: number;
}

export interface RackRepair {
  /** The number of partitions that the plan spreads more evenly over the racks. */
  readonly partitions: number;
  /** The bytes that the repair copies. They are included in the plan's bytes. */
  readonly bytes: number;
  /** The number of partitions that stay unevenly spread, because of full disks or cordoned brokers. */
  readonly blocked: number;
}

export interface BalancePlan {
  /** The moves, in the order in which they should start. */
  readonly moves: readonly PartitionMove[];
  readonly bytes: number;
  /** The minimum number of bytes that any plan must copy to repair the rack spread and bring all brokers within their limits. */
  readonly leastBytes: number;
  readonly before: readonly BrokerLoad[];
  readonly after: readonly BrokerLoad[];
  /** The brokers that stay outside their limits because of racks, the replication factor or large partitions. */
  readonly unbalanced: readonly number[];
  /** Absent if every partition is already spread as evenly as the racks allow. */
  readonly rackRepair?: RackRepair;
}

export interface PlacementPlan {
  readonly moves: readonly PartitionMove[];
  /** The partitions that need more replicas than the available brokers can hold. */
  readonly impossible: readonly PartitionPlacement[];
}
