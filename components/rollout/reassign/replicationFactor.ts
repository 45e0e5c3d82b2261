/** Changes the replication factor of topics, after checking that the brokers can hold the replicas. */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { TransientError } from "../../../kafka/client/retry.ts";
import { count, some } from "../../../kafka/values/words.ts";
import { type BoundedPlan, planReplicationFactors } from "./plan.ts";
import { executeMoves, type ReassignOptions } from "./reassign.ts";
import { withoutRoom } from "./room.ts";
import { type ClusterState, observeCluster, partitionName } from "./state.ts";

const MAKE_ROOM =
  "grow kafka.storage.data in an `up` before, or shorten retention; where that disk holds other things as well, allow the rule preflight";

/** By name of the topic. */
export type ReplicationFactors = ReadonlyMap<string, number>;

const plan = ({ partitions, brokers }: ClusterState, factors: ReplicationFactors): BoundedPlan =>
  planReplicationFactors(
    partitions.map(({ topic, partition, target, isr }) => ({ topic, partition, replicas: target, isr })),
    brokers,
    factors,
  );

const tooFew = (
  { brokers }: ClusterState,
  { impossible }: BoundedPlan,
  factors: ReplicationFactors,
): string | undefined => {
  const names = impossible.map(
    ({ topic, partition }) => `${partitionName(topic, partition)} × ${factors.get(topic) ?? 0}`,
  );
  return names.length === 0
    ? undefined
    : `${count(names.length, "partition")} with a higher replication factor than the ${count(brokers.length, "broker")} that are up: ${some(names)}`;
};

/**
 * What blocks these replication factors, with the remedy; found before anything is changed.
 * @param room whether to ask brokers for it
 */
export async function blocker(
  cluster: Cluster,
  factors: ReplicationFactors,
  room: boolean,
): Promise<string | undefined> {
  if (factors.size === 0) return undefined;
  const state = await observeCluster(cluster);
  const planned = plan(state, factors);
  const few = tooFew(state, planned, factors);
  if (few !== undefined) return `${few}; bring more brokers up, or set a lower replicationFactor`;
  const full = room ? await withoutRoom(cluster, state.brokers, planned.moves) : [];
  if (full.length === 0) return undefined;
  return `too little disk space for more replicas: ${some(full)}; ${MAKE_ROOM}`;
}

/**
 * Gives topics their replication factors, and waits until all replicas are in sync and nothing moves any more. What an earlier run has begun goes on.
 * @returns partitions that were moved
 */
export function applyReplicationFactors(
  cluster: Cluster,
  factors: ReplicationFactors,
  options: ReassignOptions,
): Promise<number> {
  const moves = (state: ClusterState) => {
    const planned = plan(state, factors);
    const few = tooFew(state, planned, factors);
    // One was up a moment ago.
    if (few !== undefined) throw new TransientError(few);
    return planned.moves;
  };
  return executeMoves(cluster, moves, options);
}
