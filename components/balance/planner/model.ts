/** What the planner is given, and what it answers. */
import type { BrokerPlace, Move, Placement } from "../../rollout/reassign/layout.ts";

export interface Broker extends BrokerPlace {
  /** Bytes of its volume. */
  readonly capacity: number;
  /** Bytes on it that belong to no replica. */
  readonly other: number;
}

export interface Partition extends Placement {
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
  /** Share of a volume under which its usage is no reason to move anything. */
  readonly minDisk: number;
  /** Bytes a second under which a broker's traffic is no reason to move anything. */
  readonly minRate: number;
}

export interface SizedMove extends Move {
  /** To copy; 0 where only the preferred leader changes. */
  readonly bytes: number;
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
  readonly moves: readonly SizedMove[];
  readonly bytes: number;
  /** No plan that brings all brokers within their limits copies less. */
  readonly leastBytes: number;
  readonly before: readonly BrokerLoad[];
  readonly after: readonly BrokerLoad[];
  /** Brokers that stay outside their limits: racks, the replication factor or large partitions leave no way. */
  readonly unbalanced: readonly number[];
}
