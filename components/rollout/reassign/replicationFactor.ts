/** Changes the replication factor of topics, after checking that the brokers can hold the replicas. */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { count, some } from "../../../kafka/values/words.ts";
import { planReplicationFactors } from "../planner/plan.ts";
import { observeSizes } from "./load.ts";
import type { MoveOptions } from "./mover.ts";
import { executeMoves } from "./reassign.ts";
import { observeCluster, partitionName } from "./state.ts";
import { withoutRoom } from "./volumes.ts";

const MAKE_ROOM =
  "grow kafka.storage.data in an `up` before, or shorten retention; where that disk holds other things as well, allow the rule preflight";

/** By name of the topic. */
export type ReplicationFactors = ReadonlyMap<string, number>;

async function plan(cluster: Cluster, factors: ReplicationFactors) {
  if (factors.size === 0) return { moves: [], full: [], tooFew: undefined };
  const { brokers, volumes, partitions } = await observeSizes(cluster, await observeCluster(cluster));
  const { moves, impossible } = planReplicationFactors(brokers, partitions, factors);
  const names = impossible.map(
    ({ topic, partition }) => `${partitionName(topic, partition)} × ${factors.get(topic) ?? 0}`,
  );
  const tooFew = `${count(names.length, "partition")} with a higher replication factor than the ${count(brokers.length, "broker")} that are up: ${some(names)}`;
  return { moves, full: withoutRoom(volumes, moves), tooFew: names.length > 0 ? tooFew : undefined };
}

/**
 * What blocks these replication factors, with the remedy; found before anything is changed.
 * @param room whether to ask brokers for it
 */
export async function blocker(
  cluster: Cluster,
  factors: ReplicationFactors,
  room: boolean,
): Promise<string | undefined> {
  const { full, tooFew } = await plan(cluster, factors);
  if (tooFew !== undefined) return `${tooFew}; bring more brokers up, or set a lower replicationFactor`;
  return room && full.length > 0 ? `too little disk space for more replicas: ${some(full)}; ${MAKE_ROOM}` : undefined;
}

/** Gives topics their replication factors, and waits until all replicas are in sync and nothing moves any more. What an earlier run has begun goes on. */
export async function applyReplicationFactors(
  cluster: Cluster,
  factors: ReplicationFactors,
  options: MoveOptions,
): Promise<void> {
  const planned = await retryUntil("an answer about replicas", options.retry, async () => {
    const { moves, tooFew } = await plan(cluster, factors);
    // One was up a moment ago.
    if (tooFew !== undefined) throw new TransientError(tooFew);
    return moves;
  });
  await executeMoves(cluster, planned, options);
}
