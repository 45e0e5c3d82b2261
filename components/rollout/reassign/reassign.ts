/**
 * The moves of an `up`: emptying brokers that go, and filling those that have joined. If the throttle allows it, a whole plan is
 * handed to Kafka at once, so that it is finished even if the Job is not.
 */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { sum } from "../../../kafka/values/lists.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { count, some } from "../../../kafka/values/words.ts";
import type { Broker, Move, Placement } from "../planner/model.ts";
import { planDrain, planSpread } from "../planner/plan.ts";
import { cordonedBrokers, cordonNote, withCordons } from "./cordon.ts";
import { observeForMoves, observeLoad } from "./load.ts";
import { beginMoves, type MoveOptions, untilMoved } from "./mover.ts";
import { type ClusterState, observeCluster, partitionName } from "./state.ts";
import type { ThrottleRun } from "./throttle.ts";
import { ThrottledWrites } from "./throttledWrites.ts";
import { type Volume, withoutRoom } from "./volumes.ts";

export interface DrainOptions extends MoveOptions {
  /** Take brokers as they are: do not check their room or the throttle, nor wait for those that are down; default false. */
  readonly asTheyAre?: boolean;
  /** How late a broker may hear what the controller has done, in ms; default 5 s. */
  readonly lag?: number | undefined;
}

const LAG_MS = 5_000;
/** The Job that grows volumes runs beside the one that spreads replicas. */
const GROWTH_MS = 300_000;
/** The disk guard expands the claim of a new broker to the size of the others, which can take a cloud provider many minutes. */
const EXPANSION_MS = 1_200_000;
/** Volumes of the same requested size can report slightly different sizes. */
const SAME_SIZE = 0.95;

/** Deleting a topic is no remedy, because the list may contain Kafka's own topics or those of a component. */
const FEWER_REPLICAS =
  "keep more brokers, or first lower the replication factor in a separate deployment that allows the rule replication-factor-changed: " +
  "Kafka's and the platform's own topics follow kafka.replicationFactor, and a topic that was created by hand must be declared in topics.items";

/** What a request of this kind ends with where it cannot be done at all. */
export class ImpossibleError extends Error {}

/**
 * Moves every replica away from brokers whose id is `replicas` or more, and waits until none is left there.
 * @returns partitions that were moved
 * @throws ImpossibleError where a partition has more replicas than brokers stay, or they have no room, or the throttle is too low; TransientError at the deadline
 */
export async function drain(cluster: Cluster, replicas: number, options: DrainOptions): Promise<number> {
  const { lag = LAG_MS } = options;
  const goes = (id: number) => id >= replicas;
  const begun = new Map<string, readonly number[]>();
  let still = new Map<string, number>();
  await untilMoved(cluster, options, async (state, run) => {
    const open = state.partitions.filter((one) => one.replicas.some(goes) || one.target.some(goes));
    still = stillSince(still, open);
    // The broker that was asked may still list old and new replicas of a move that the controller has finished. This run knows
    // its own moves; those of an earlier run can only be given time.
    const now = Date.now();
    const isKnown = ({ topic, partition, replicas: listed }: Placement) => {
      const name = partitionName(topic, partition);
      const isLate = listed.some(goes) && begun.get(name)?.every((id) => listed.includes(id));
      return !isLate && now - (still.get(name) ?? 0) >= lag;
    };
    if (!open.some((one) => one.target.some(goes) && isKnown(one))) return open;
    const { brokers, volumes, partitions } = await observeForMoves(cluster, state, options.throttle);
    const cordoned = await cordonedBrokers(
      cluster,
      state.brokers.filter(({ id }) => !goes(id)),
    );
    const stay = withCordons(brokers, cordoned).filter(({ id }) => !goes(id));
    const { moves, impossible } = planDrain(stay, partitions.filter(isKnown), goes);
    if (impossible.length > 0 && stay.length < replicas && !options.asTheyAre) {
      throw new TransientError(`${stay.length}/${replicas} brokers that stay are up, too few for what others hold`);
    }
    if (impossible.length > 0) {
      const names = impossible.map(
        ({ topic, partition, replicas: all }) => `${partitionName(topic, partition)} × ${all.length}`,
      );
      const usable = count(stay.length - cordoned.length, "remaining usable broker");
      const found = `${count(impossible.length, "partition")} with more replicas than the ${usable}: ${some(names)}`;
      throw new ImpossibleError([found, FEWER_REPLICAS, ...cordoned.map(cordonNote)].join("; "));
    }
    const full = options.asTheyAre ? [] : withoutRoom(volumes, moves, options.keepFree);
    if (full.length > 0) {
      const remedy =
        "grow kafka.storage.data in an `up` before, keep more brokers, or shorten retention; where that disk holds other things as well, allow the rule preflight";
      throw new ImpossibleError(`too little room on brokers that stay: ${some(full)}; ${remedy}`);
    }
    const tooSlow = options.asTheyAre ? undefined : new ThrottledWrites(partitions).problem(moves, options.throttle);
    if (tooSlow !== undefined) throw new ImpossibleError(tooSlow);
    await beginAll(cluster, state, moves, options, run);
    for (const { topic, partition, replicas: target } of moves) {
      begun.set(partitionName(topic, partition), target);
      still.delete(partitionName(topic, partition));
    }
    return open;
  });
  return begun.size;
}

/** Since when nothing is seen to move a partition, for those of the partitions that nothing moves. */
function stillSince(before: ReadonlyMap<string, number>, partitions: ClusterState["partitions"]): Map<string, number> {
  const names = partitions
    .filter(({ moving }) => !moving)
    .map(({ topic, partition }) => partitionName(topic, partition));
  return new Map(names.map((name) => [name, before.get(name) ?? Date.now()]));
}

/**
 * Gives the brokers that have joined their share, once. Volumes that are about to grow get a while for it.
 * @returns partitions that were moved
 * @throws TransientError where brokers have no room for what would move, or at the deadline; ImpossibleError if the throttle is too low for a single partition
 */
export async function spread(
  cluster: Cluster,
  replicas: number,
  joined: readonly number[],
  options: MoveOptions,
): Promise<number> {
  const { retry } = options;
  const start = Date.now();
  const growth = { ...retry, deadline: Math.min(retry.deadline, start + GROWTH_MS) };
  const batches = await retryUntil("room on brokers that joined", growth, async () => {
    const state = await observeCluster(cluster);
    const { brokers, volumes, partitions } = await observeLoad(cluster, state);
    const stay = withCordons(brokers, await cordonedBrokers(cluster, state.brokers)).filter(({ id }) => id < replicas);
    if (stay.length < replicas) throw new TransientError(`${stay.length}/${replicas} brokers are up`);
    const planned = planSpread(expanded(stay, joined), partitions, joined);
    // The new brokers are running by now, so a refusal would leave the deployment half applied. Busy partitions move in turn instead.
    const writes = new ThrottledWrites(partitions);
    const inTurn = writes.batches(planned, options.throttle);
    const [tooSlow] = inTurn.flatMap((batch) => writes.problem(batch, options.throttle) ?? []);
    if (tooSlow !== undefined) throw new ImpossibleError(tooSlow);
    const full = withoutRoom(volumes, planned, options.keepFree);
    if (full.length === 0) return inTurn;
    const size = pendingSize(volumes, joined);
    if (size !== undefined) growth.deadline = Math.min(retry.deadline, start + EXPANSION_MS);
    const remedy =
      size === undefined
        ? "grow kafka.storage.data"
        : `the new volumes have not been expanded to the ${humanBytes(size)} of the others yet. If that does not happen, ` +
          "read the log of kafka-disk-guard and the events of the claims, raise kafka.storage.data to that size";
    throw new TransientError(
      `too little room for an even share: ${some(full)}; ${remedy}, or set kafka.rebalance.onScaleUp=leave`,
    );
  });
  for (const batch of batches) await executeMoves(cluster, batch, options);
  return sum(batches.map(({ length }) => length));
}

/** A new broker's volume starts with the size that the StatefulSet was created with, and may not have been expanded yet. */
function expanded(brokers: readonly Broker[], joined: readonly number[]): Broker[] {
  const least = Math.min(...brokers.filter(({ id }) => !joined.includes(id)).map(({ capacity }) => capacity));
  return brokers.map((broker) => ({ ...broker, capacity: Math.max(broker.capacity, least) }));
}

/** The size that the volumes of new brokers have yet to be expanded to; undefined if they are as large as the others. */
function pendingSize(volumes: readonly Volume[], joined: readonly number[]): number | undefined {
  const others = volumes.filter(({ id }) => !joined.includes(id));
  const least = Math.min(...others.map(({ total }) => total));
  const isPending = volumes.some(({ id, total }) => joined.includes(id) && total < SAME_SIZE * least);
  return others.length > 0 && isPending ? least : undefined;
}

/** Begins moves, and waits until nothing moves any more; that includes reassignments which ran already. */
export async function executeMoves(cluster: Cluster, moves: readonly Move[], options: MoveOptions): Promise<void> {
  let waiting = moves;
  await untilMoved(cluster, options, async (state, run) => {
    await beginAll(cluster, state, waiting, options, run);
    const open = [...waiting, ...state.partitions.filter(({ moving }) => moving)];
    waiting = [];
    return open;
  });
}

async function beginAll(
  cluster: Cluster,
  state: ClusterState,
  moves: readonly Move[],
  { retry, throttle = null }: MoveOptions,
  run: ThrottleRun,
): Promise<void> {
  if (moves.length === 0) return;
  const limit = throttle === null ? "" : `, at most ${humanBytes(throttle)}/s a broker`;
  retry.say(`moving ${count(moves.length, "partition")}, ${humanBytes(sum(moves.map(({ bytes }) => bytes)))}${limit}`);
  await beginMoves(cluster, state, moves, throttle, run);
}
