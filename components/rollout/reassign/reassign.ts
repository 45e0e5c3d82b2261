/**
 * Carries moves out: throttled, with progress, and so that a run which is cut short is taken up by the next one. Kafka
 * itself keeps what was begun (KIP-455); what is still to begin follows from where replicas are.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { weighed } from "../../../kafka/client/chunks.ts";
import { CHANGE_TIMEOUT, type Cluster } from "../../../kafka/client/connection.ts";
import { explainCode, type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { count, some } from "../../../kafka/values/words.ts";
import type { Move, Placement } from "./layout.ts";
import { planDrain, planSpread } from "./plan.ts";
import { withoutRoom } from "./room.ts";
import { type ClusterState, observeCluster, partitionName, targets } from "./state.ts";
import { throttle, throttleRunning, unthrottle } from "./throttle.ts";

export interface ReassignOptions {
  readonly retry: RetryOptions;
  /** Bytes a second and broker; null for no limit. Undefined leaves moves alone that run already. */
  readonly throttle: number | null | undefined;
  /** Take brokers as they are: do not ask whether they have room for what moves, nor wait for those that are down; default false. */
  readonly asTheyAre?: boolean;
  /** How late a broker may hear what the controller has done, in ms; default 5 s. */
  readonly lag?: number | undefined;
}

/** A KRaft controller takes 10,000 records a request; half of that leaves room for its own. */
const PARTITIONS_PER_REQUEST = 5_000;
const UNKNOWN_TOPIC = 3;
const LAG_MS = 5_000;
/** The Job that grows volumes runs beside the one that spreads replicas. */
const GROWTH_MS = 300_000;
const LOOK_MS = 1_000;
const SAY_MS = 10_000;

/** What a request of this kind ends with where it cannot be done at all. */
export class ImpossibleError extends Error {}

/**
 * Moves every replica away from brokers whose id is `replicas` or more, and waits until none is left there.
 * @returns partitions that were moved
 * @throws ImpossibleError where a partition has more replicas than brokers stay, or they have no room; TransientError at the deadline
 */
export async function drain(cluster: Cluster, replicas: number, options: ReassignOptions): Promise<number> {
  const { lag = LAG_MS } = options;
  const goes = (id: number) => id >= replicas;
  let moved = 0;
  let still = new Map<string, number>();
  await untilDone(cluster, options, async (state) => {
    const open = state.partitions.filter((one) => one.replicas.some(goes) || one.target.some(goes));
    still = stillSince(still, open);
    if (!open.some(({ target }) => target.some(goes))) return open;
    // The broker that was asked may not know yet what the controller has just finished, for this run or for one before it.
    const isKnown = (one: Placement) => Date.now() - (still.get(partitionName(one.topic, one.partition)) ?? 0) >= lag;
    const stay = state.brokers.filter(({ id }) => !goes(id));
    const { moves, impossible } = planDrain(targets(state).filter(isKnown), stay, goes);
    if (impossible.length > 0 && stay.length < replicas && !options.asTheyAre) {
      throw new TransientError(`${stay.length}/${replicas} brokers that stay are up, too few for what others hold`);
    }
    if (impossible.length > 0) {
      const names = impossible.map(
        ({ topic, partition, replicas: all }) => `${partitionName(topic, partition)} × ${all.length}`,
      );
      throw new ImpossibleError(
        `${count(impossible.length, "partition")} with more replicas than the ${count(stay.length, "broker")} that stay and are up: ${some(names)}; ` +
          "keep more brokers, or delete those topics, or give them fewer replicas",
      );
    }
    const full = options.asTheyAre ? [] : await withoutRoom(cluster, state.brokers, moves);
    if (full.length > 0) {
      const remedy =
        "grow kafka.storage.data in an `up` before, keep more brokers, or shorten retention; where that disk holds other things as well, allow the rule preflight";
      throw new ImpossibleError(`too little room on brokers that stay: ${some(full)}; ${remedy}`);
    }
    moved += moves.length;
    await beginMoves(cluster, state, moves, options);
    for (const { topic, partition } of moves) still.delete(partitionName(topic, partition));
    return open;
  });
  return moved;
}

/** Since when nothing is seen to move a partition, for those of the partitions that nothing moves. */
function stillSince(before: ReadonlyMap<string, number>, partitions: ClusterState["partitions"]): Map<string, number> {
  const names = partitions
    .filter(({ moving }) => !moving)
    .map(({ topic, partition }) => partitionName(topic, partition));
  return new Map(names.map((name) => [name, before.get(name) ?? Date.now()]));
}

/**
 * Evens out how many replicas the brokers with ids below `replicas` hold, once. Volumes that are about to grow get a while for it.
 * @returns partitions that were moved
 * @throws TransientError where brokers have no room for what would move, or at the deadline
 */
export async function spread(cluster: Cluster, replicas: number, options: ReassignOptions): Promise<number> {
  const { retry } = options;
  const plan = (state: ClusterState) =>
    planSpread(
      targets(state),
      state.brokers.filter(({ id }) => id < replicas),
    );
  const growth = { ...retry, deadline: Math.min(retry.deadline, Date.now() + GROWTH_MS) };
  await retryUntil("room on brokers that joined", growth, async () => {
    const state = await observeCluster(cluster);
    const full = await withoutRoom(cluster, state.brokers, plan(state));
    if (full.length === 0) return;
    const remedy = "grow kafka.storage.data, or leave replicas where they are by kafka.rebalance.onScaleUp";
    throw new TransientError(`too little room for an even share: ${some(full)}; ${remedy}`);
  });
  return executeMoves(cluster, plan, options);
}

/**
 * Makes one plan, begins its moves, and waits until nothing moves any more.
 * @returns partitions that were moved
 */
export async function executeMoves(
  cluster: Cluster,
  plan: (state: ClusterState) => readonly Move[],
  options: ReassignOptions,
): Promise<number> {
  let moves: readonly Move[] | undefined;
  await untilDone(cluster, options, async (state) => {
    if (moves === undefined) {
      const planned = plan(state);
      await beginMoves(cluster, state, planned, options);
      moves = planned;
      const begun = new Set(planned.map(({ topic, partition }) => partitionName(topic, partition)));
      return state.partitions.filter((one) => one.moving || begun.has(partitionName(one.topic, one.partition)));
    }
    return state.partitions.filter(({ moving }) => moving);
  });
  return moves?.length ?? 0;
}

/** Waits for reassignments that run already. */
export async function awaitRunning(cluster: Cluster, options: ReassignOptions): Promise<void> {
  await executeMoves(cluster, () => [], options);
}

/** Repeats a step until it leaves no partition to wait for, and tells how far it is; then takes throttles away. */
async function untilDone(
  cluster: Cluster,
  { retry, throttle: limit }: ReassignOptions,
  step: (state: ClusterState) => Promise<ClusterState["partitions"]>,
): Promise<void> {
  const start = Date.now();
  let [said, most] = [0, 0];
  let quiet = 0;
  const rate = limit ?? null;
  for (let isFirst = limit !== undefined; ; isFirst = false) {
    const { state, open } = await retryUntil("an answer about reassignments", retry, async () => {
      const seen = await observeCluster(cluster);
      if (isFirst) await throttleRunning(cluster, seen, rate);
      return { state: seen, open: await step(seen) };
    });
    // Metadata of one broker may be a moment behind: only a second look in a row ends the wait.
    quiet = open.length === 0 ? quiet + 1 : 0;
    if (open.length === 0 && (quiet > 1 || most === 0)) {
      await retryUntil("removal of throttles", retry, () => finish(cluster, state, retry));
      return;
    }
    most = Math.max(most, open.length);
    const seconds = Math.round((Date.now() - start) / 1000);
    const names = some(open.map(({ topic, partition }) => partitionName(topic, partition)));
    if (Date.now() > retry.deadline) {
      const limit =
        rate === null
          ? ""
          : `. Where brokers take in more than the throttle of ${humanBytes(rate)}/s no replica gets there`;
      throw new TransientError(
        `after ${seconds} s ${count(open.length, "partition")} still to move: ${names}; the next run goes on from here${limit}`,
      );
    }
    if (open.length > 0 && Date.now() - said > SAY_MS) {
      said = Date.now();
      retry.say(`moved ${most - open.length}/${count(most, "partition")} (${seconds} s), next ${names}`);
    }
    await sleep(Math.min(LOOK_MS, 100 + (Date.now() - start) / 10));
  }
}

async function finish(cluster: Cluster, state: ClusterState, retry: RetryOptions): Promise<void> {
  // Somebody else's reassignment may still need its throttle.
  if (state.partitions.some(({ moving }) => moving)) return;
  const lifted = await unthrottle(cluster, state);
  if (lifted > 0) retry.say(`throttles taken away from ${count(lifted, "topic or broker")}`);
}

export async function beginMoves(
  cluster: Cluster,
  state: ClusterState,
  moves: readonly Move[],
  options: ReassignOptions,
): Promise<void> {
  if (moves.length === 0) return;
  const rate = options.throttle ?? null;
  options.retry.say(
    `moving ${count(moves.length, "partition")}${rate === null ? "" : `, at most ${rate} bytes a second and broker`}`,
  );
  if (rate !== null) await throttle(cluster, state, moves, rate);
  for (const batch of weighed(moves, () => 1, PARTITIONS_PER_REQUEST)) {
    const topics = new Map<string, { partitionIndex: number; replicas: number[] }[]>();
    for (const { topic, partition, replicas } of batch) {
      topics.set(topic, [...(topics.get(topic) ?? []), { partitionIndex: partition, replicas: [...replicas] }]);
    }
    const answer = await cluster.call(
      "controller",
      "AlterPartitionReassignments",
      CHANGE_TIMEOUT,
      true,
      [...topics].map(([name, partitions]) => ({ name, partitions })),
    );
    const results = answer.responses.flatMap(({ name, partitions }) =>
      partitions.map((one) => ({ ...one, name: partitionName(name, one.partitionIndex) })),
    );
    // A topic that was deleted meanwhile needs no move.
    const refused = results.find(({ errorCode }) => errorCode !== 0 && errorCode !== UNKNOWN_TOPIC);
    if (answer.errorCode !== 0) throw new TransientError(explainCode(answer.errorCode, answer.errorMessage));
    if (refused) throw new TransientError(`${refused.name}: ${explainCode(refused.errorCode, refused.errorMessage)}`);
  }
}
