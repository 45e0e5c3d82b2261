/** Another number of copies of a topic: whether the brokers can hold them, and bringing them there. */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { TransientError } from "../../../kafka/client/retry.ts";
import { count } from "../../topics/job/format.ts";
import { type BoundedPlan, planReplicationFactors } from "./plan.ts";
import { executeMoves, type ReassignOptions } from "./reassign.ts";
import { withoutRoom } from "./room.ts";
import { type ClusterState, observeCluster, partitionName, some } from "./state.ts";

const MAKE_ROOM =
  "grow kafka.storage.data in an `up` before, or shorten retention; where that disk holds other things as well, allow the rule preflight";

/** How many copies topics are to have, by name. */
export type Copies = ReadonlyMap<string, number>;

const plan = ({ partitions, brokers }: ClusterState, copies: Copies): BoundedPlan =>
  planReplicationFactors(
    partitions.map(({ topic, partition, target, isr }) => ({ topic, partition, replicas: target, isr })),
    brokers,
    copies,
  );

const tooFew = ({ brokers }: ClusterState, { impossible }: BoundedPlan, copies: Copies): string | undefined => {
  const names = impossible.map(
    ({ topic, partition }) => `${partitionName(topic, partition)} × ${copies.get(topic) ?? 0}`,
  );
  return names.length === 0
    ? undefined
    : `${count(names.length, "partition")} with a higher replication factor than the ${count(brokers.length, "broker")} that are up: ${some(names)}`;
};

/**
 * What stands in the way of these copies, with the remedy; found before anything is changed.
 * @param room whether to ask brokers for it
 */
export async function obstacle(cluster: Cluster, copies: Copies, room: boolean): Promise<string | undefined> {
  if (copies.size === 0) return undefined;
  const state = await observeCluster(cluster);
  const planned = plan(state, copies);
  const few = tooFew(state, planned, copies);
  if (few !== undefined) return `${few}; bring more brokers up, or set a lower replicationFactor`;
  const full = room ? await withoutRoom(cluster, state.brokers, planned.moves) : [];
  if (full.length === 0) return undefined;
  return `too little disk space for more replicas: ${some(full)}; ${MAKE_ROOM}`;
}

/**
 * Brings topics to their copies, and waits until those are in sync and nothing moves any more. What an earlier run has begun goes on.
 * @returns partitions that were moved
 */
export function bring(cluster: Cluster, copies: Copies, options: ReassignOptions): Promise<number> {
  const moves = (state: ClusterState) => {
    const planned = plan(state, copies);
    const few = tooFew(state, planned, copies);
    // One was up a moment ago.
    if (few !== undefined) throw new TransientError(few);
    return planned.moves;
  };
  return executeMoves(cluster, moves, options);
}
