/** Changes the replication factor of topics, after checking that the brokers can hold the replicas. */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { count, some } from "../../../kafka/values/words.ts";
import { added, type Move } from "../planner/model.ts";
import { planReplicationFactors } from "../planner/plan.ts";
import { cordonedBrokers, cordonNote, withCordons } from "./cordon.ts";
import { observeForMoves } from "./load.ts";
import type { MoveOptions } from "./mover.ts";
import { type DrainOptions, executeMoves } from "./reassign.ts";
import { brokersDown } from "./registered.ts";
import { type ClusterState, observeCluster, partitionName } from "./state.ts";
import { ThrottledWrites } from "./throttledWrites.ts";
import { withoutRoom } from "./volumes.ts";

const MAKE_ROOM =
  "grow kafka.storage.data in an `up` before, or shorten retention; where that disk holds other things as well, allow the rule preflight";

/** By name of the topic. */
export type ReplicationFactors = ReadonlyMap<string, number>;

type Limits = Partial<Pick<MoveOptions, "throttle" | "keepFree">>;

interface FactorPlan {
  readonly moves: readonly Move[];
  /** Why the brokers that are up cannot carry out the plan, with the remedy. */
  readonly unavailable?: string | undefined;
  /** Why the new replicas could end up in the wrong zones, with the remedy. */
  readonly misplaced?: string | undefined;
  /** Why the volumes or the throttle are too small for the plan, with the remedy. */
  readonly tooTight?: string | undefined;
}

async function plan(cluster: Cluster, factors: ReplicationFactors, limits: Limits): Promise<FactorPlan> {
  if (factors.size === 0) return { moves: [] };
  const state = await observeCluster(cluster);
  const { brokers, volumes, partitions } = await observeForMoves(cluster, state, limits.throttle);
  const cordoned = await cordonedBrokers(cluster, state.brokers);
  const { moves, impossible } = planReplicationFactors(withCordons(brokers, cordoned), partitions, factors);
  if (impossible.length > 0) {
    const names = impossible.map(
      ({ topic, partition }) => `${partitionName(topic, partition)} × ${factors.get(topic) ?? 0}`,
    );
    const usable = count(brokers.length - cordoned.length, "usable broker");
    const found = `${count(names.length, "partition")} with a higher replication factor than the ${usable}: ${some(names)}`;
    const remedy = "bring more brokers up, or set a lower replicationFactor";
    return { moves, unavailable: [found, remedy, ...cordoned.map(cordonNote)].join("; ") };
  }
  const down = moves.length > 0 ? await brokersDown(cluster, state) : [];
  const full = withoutRoom(volumes, moves, limits.keepFree);
  return {
    moves,
    unavailable: keptOnDownBrokers(moves, down) ?? withoutLeader(moves, state),
    misplaced: placedWithoutBrokers(moves, down),
    tooTight:
      full.length > 0
        ? `too little disk space for more replicas: ${some(full)}; ${MAKE_ROOM}`
        : new ThrottledWrites(partitions).problem(moves, limits.throttle),
  };
}

const areDown = (ids: readonly number[]): string =>
  ids.length === 1 ? `broker ${ids.join()} is down` : `brokers ${ids.join(", ")} are down`;

function placedWithoutBrokers(moves: readonly Move[], down: readonly number[]): string | undefined {
  if (down.length === 0 || !moves.some((move) => added(move).length > 0)) return undefined;
  return (
    `${areDown(down)}, so new replicas could permanently share a zone with others of their partition, or crowd the other brokers; ` +
    "bring all brokers up first, or allow the rule preflight to place the replicas on the brokers that are up"
  );
}

/** With eligible leader replicas (Kafka 4.1), an offline partition has an empty ISR, so the planner cannot tell which replica is complete. */
function withoutLeader(moves: readonly Move[], { partitions }: ClusterState): string | undefined {
  const offline = new Set(
    partitions.filter(({ leader }) => leader < 0).map((one) => partitionName(one.topic, one.partition)),
  );
  const names = moves
    .map(({ topic, partition }) => partitionName(topic, partition))
    .filter((name) => offline.has(name));
  if (names.length === 0) return undefined;
  return `Kafka cannot reassign ${count(names.length, "partition")} without a leader: ${some(names)}; bring their brokers up first`;
}

/** Kafka completes a reassignment to fewer replicas only when all remaining replicas are in sync. */
function keptOnDownBrokers(moves: readonly Move[], down: readonly number[]): string | undefined {
  const stuck = moves.filter(
    ({ from, replicas }) => replicas.length < from.length && replicas.some((id) => down.includes(id)),
  );
  if (stuck.length === 0) return undefined;
  const names = some(stuck.map(({ topic, partition }) => partitionName(topic, partition)));
  return (
    `${areDown(down)}, and ${count(stuck.length, "partition")} would keep a replica there, so Kafka could not complete the change: ` +
    `${names}; bring the brokers up first`
  );
}

/**
 * What blocks these replication factors, with the remedy; found before anything is changed.
 * @param room whether to check that all brokers are up for new replicas, and that the volumes and the throttle are large enough
 */
export async function blocker(
  cluster: Cluster,
  factors: ReplicationFactors,
  room: boolean,
  limits: Limits = {},
): Promise<string | undefined> {
  const { unavailable, misplaced, tooTight } = await plan(cluster, factors, limits);
  return unavailable ?? (room ? (misplaced ?? tooTight) : undefined);
}

/** Gives topics their replication factors, and waits until all replicas are in sync and nothing moves any more. What an earlier run has begun goes on. */
export async function applyReplicationFactors(
  cluster: Cluster,
  factors: ReplicationFactors,
  options: MoveOptions & Pick<DrainOptions, "asTheyAre">,
): Promise<void> {
  const planned = await retryUntil("an answer about replicas", options.retry, async () => {
    const { moves, unavailable, misplaced } = await plan(cluster, factors, {});
    const problem = unavailable ?? (options.asTheyAre ? undefined : misplaced);
    // The blocker found nothing a moment ago, so a broker has just gone down and may come back.
    if (problem !== undefined) throw new TransientError(problem);
    return moves;
  });
  await executeMoves(cluster, planned, options);
}
