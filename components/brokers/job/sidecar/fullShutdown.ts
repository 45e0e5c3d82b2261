/**
 * Pure functions that detect whether the whole cluster is stopping. In that case no stop order preserves availability,
 * and waiting would only make every node time out. Silence does not count as stopping, because an unresponsive peer may
 * be unhealthy and hold the only copy of some data.
 */
import type { PeerStatesById } from "./rules.ts";

/** The nodes with which a stop must be coordinated. */
export interface ClusterMembers {
  /** The host of each node, by node id. */
  readonly hosts: ReadonlyMap<number, string>;
  /** The nodes that the cluster relies on, which are registered, unfenced brokers and caught-up voters. */
  readonly active: ReadonlySet<number>;
  /**
   * The nodes that are assumed to keep running unless known to be stopping. This includes brokers that share replicas
   * with this node and may be restarting.
   */
  readonly all: ReadonlySet<number>;
  /**
   * The nodes that take turns with this node, because they share a partition with it or both are voters. Defaults to
   * `all`.
   */
  readonly partners?: ReadonlySet<number>;
}

/** The state that a node remembers about a peer between checks. */
interface PeerRecord {
  /** The peer reported that it is stopping, and nothing has contradicted that since. */
  readonly stopping: boolean;
  /** The time since which the peer has neither responded nor been active in the cluster. */
  readonly goneSince: number | undefined;
  /**
   * The peer was gone and is active again, but does not respond. It has therefore restarted, and its state is unknown.
   */
  readonly back: boolean;
}
export type LastPeerStatesByNodeId = ReadonlyMap<number, PeerRecord>;

/** A peer that is gone for this long is no longer waited for, because a restart takes less time. */
const GONE_AFTER_MS = 60_000;

/** Returns the history after another check of the peers. */
export function updateLastPeerStates(
  before: LastPeerStatesByNodeId,
  { all, active }: ClusterMembers,
  peers: PeerStatesById,
  now: number,
): LastPeerStatesByNodeId {
  const nextRecord = (id: number): PeerRecord => {
    const [peer, old] = [peers.get(id), before.get(id)];
    if (peer) return { stopping: peer.stopping, goneSince: undefined, back: false };
    const back = old?.back === true || (old?.goneSince !== undefined && active.has(id));
    return {
      stopping: old?.stopping === true && !back,
      goneSince: active.has(id) ? undefined : (old?.goneSince ?? now),
      back,
    };
  };
  return new Map([...all].map((id) => [id, nextRecord(id)]));
}

/** Returns the peers that are known to be stopping, even if they no longer respond. */
export const stoppingPeerIds = (history: LastPeerStatesByNodeId): number[] =>
  [...history].filter(([, { stopping }]) => stopping).map(([id]) => id);

/**
 * Returns whether at least one peer is stopping and all other peers are stopping or gone. Reports from stopping peers
 * count too.
 */
export function isWholeClusterStopping(history: LastPeerStatesByNodeId, peers: PeerStatesById, now: number): boolean {
  // Second-hand reports are neither stored nor forwarded, because they could circulate after they stop being true.
  const reportedStopping = new Set([...peers.values()].flatMap(({ stopping, seen }) => (stopping ? seen : [])));
  const stops = ([id, { stopping, back }]: readonly [number, PeerRecord]) =>
    stopping || (reportedStopping.has(id) && !peers.has(id) && !back);
  const gone = ([, { goneSince }]: readonly [number, PeerRecord]) =>
    goneSince !== undefined && now - goneSince >= GONE_AFTER_MS;
  return [...history].some(stops) && [...history].every((entry) => stops(entry) || gone(entry));
}
