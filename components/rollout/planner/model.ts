/** What the planner is given, and what it answers. */

export interface BrokerPlace {
  readonly id: number;
  /** `broker.rack`; null where brokers have none. */
  readonly rack: string | null;
}

export interface Placement {
  readonly topic: string;
  readonly partition: number;
  /** Broker ids; the first is the preferred leader. */
  readonly replicas: readonly number[];
}

export interface Broker extends BrokerPlace {
  /** Bytes of its volume. */
  readonly capacity: number;
  /** Bytes on it that belong to no replica. */
  readonly other: number;
  /** A cordoned broker gets no replicas and does not count for averages; default false. */
  readonly isCordoned?: boolean;
}

export interface Partition extends Placement {
  /** Replicas that have every acknowledged record; default all. */
  readonly isr?: readonly number[];
  /** Bytes of one replica. */
  readonly size: number;
  /** Bytes a second that producers write. */
  readonly write: number;
  /** Bytes a second that consumers read. */
  readonly read: number;
}

export interface Goals {
  /** How far over the average a broker may be: 0.1 for 10 %. */
  readonly within: number;
  /** Share of the average disk usage that a broker is filled to at least; default a half. */
  readonly fill?: number;
  /** Share of a volume under which its usage is no reason to move anything. */
  readonly minDisk: number;
  /** Bytes a second under which a broker's traffic is no reason to move anything. */
  readonly minRate: number;
}

/** A partition's new replicas. */
export interface Move extends Placement {
  readonly from: readonly number[];
  /** To copy; 0 where only the preferred leader changes. */
  readonly bytes: number;
}

/** Brokers that get a copy by a move. */
export const added = ({ replicas, from }: Move): number[] => replicas.filter((id) => !from.includes(id));

/** By broker, the bytes that moves copy to it. */
export function incoming(moves: readonly Move[]): Map<number, number> {
  const bytes = new Map<number, number>();
  for (const move of moves)
    for (const id of added(move)) bytes.set(id, (bytes.get(id) ?? 0) + move.bytes / added(move).length);
  return bytes;
}

export interface BrokerLoad {
  readonly id: number;
  /** Share of its volume that is used. */
  readonly disk: number;
  /** Bytes a second that it stores, as leader or follower. */
  readonly write: number;
  /** Bytes a second that it sends to consumers and followers. */
  readonly sent: number;
  readonly leaders: number;
  /** Disk usage or writes as a share of their limit, whichever is more: over 1 the broker has too much. */
  readonly ofLimit: number;
}

export interface Plan {
  /** In the order to begin them. */
  readonly moves: readonly Move[];
  readonly bytes: number;
  /** No plan that brings all brokers within their limits copies less. */
  readonly leastBytes: number;
  readonly before: readonly BrokerLoad[];
  readonly after: readonly BrokerLoad[];
  /** Brokers that stay outside their limits: racks, the replication factor or large partitions leave no way. */
  readonly unbalanced: readonly number[];
}

export interface BoundedPlan {
  readonly moves: readonly Move[];
  /** Partitions with more replicas than the brokers could hold. */
  readonly impossible: readonly Placement[];
}
