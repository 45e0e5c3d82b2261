/**
 * Carries moves out, for an `up` and for a balance: throttled, with progress, and with no state of its own. Kafka finishes what has
 * begun (KIP-455), and what is still to begin follows from where replicas are, so a run that is cut short is simply run again.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { chunks } from "../../../kafka/client/chunks.ts";
import { CHANGE_TIMEOUT, type Cluster } from "../../../kafka/client/connection.ts";
import {
  explainCode,
  isTransient,
  type RetryOptions,
  retryUntil,
  TransientError,
} from "../../../kafka/client/retry.ts";
import { groupBy } from "../../../kafka/values/lists.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { count, some } from "../../../kafka/values/words.ts";
import { added, type Move, type Placement } from "../planner/model.ts";
import { type ClusterState, observeCluster, partitionName } from "./state.ts";
import {
  describeRates,
  foreignRates,
  ratesOf,
  type ThrottleRun,
  throttle,
  throttleRunning,
  unthrottle,
} from "./throttle.ts";
import { ThrottledReplicas } from "./throttledReplicas.ts";

export interface MoveOptions {
  readonly retry: RetryOptions;
  /** Bytes a second and broker; null for no limit. Undefined leaves moves alone that run already. */
  readonly throttle: number | null | undefined;
  /** The share of each volume that a plan must leave free; default 0.1. */
  readonly keepFree?: number | undefined;
}

export interface WaitOptions extends Pick<MoveOptions, "retry" | "throttle"> {
  /** Leaves throttles alone as long as a broker has a rate other than `throttle`; default false, which replaces and removes them. */
  readonly keepsForeignRates?: boolean;
}

/** A KRaft controller takes 10,000 records a request; half of that leaves room for its own. */
const PARTITIONS_PER_REQUEST = 5_000;
/** NONE; UNKNOWN_TOPIC_OR_PARTITION and NO_REASSIGNMENT_IN_PROGRESS, for what was deleted or has finished meanwhile. */
const HARMLESS = [0, 3, 85];
const LOOK_MS = 1_000;
const SAY_MS = 10_000;

/** The deadline has come while partitions still move. */
export class UnfinishedError extends TransientError {}

/**
 * Repeats a step until it leaves no partition to wait for, and tells how far it is; then removes throttles.
 * @param step begins what it wants to, and returns the partitions that are not where it wants them yet
 */
export async function untilMoved(
  cluster: Cluster,
  { retry, throttle: limit, keepsForeignRates = false }: WaitOptions,
  step: (state: ClusterState, run: ThrottleRun) => Promise<readonly Placement[]>,
): Promise<void> {
  const start = Date.now();
  let [said, most, quiet] = [0, 0, 0];
  const rate = limit ?? null;
  const run = { say: retry.say, replicas: new ThrottledReplicas(retry.say) };
  const foreign = async ({ brokers }: ClusterState) =>
    keepsForeignRates ? foreignRates(await ratesOf(cluster, brokers), rate) : [];
  for (let isFirst = limit !== undefined && !keepsForeignRates; ; isFirst = false) {
    const open = await retryUntil("an answer about reassignments", retry, async () => {
      const seen = await observeCluster(cluster);
      if (isFirst) await throttleRunning(cluster, seen, rate, retry.say);
      // A step must run even while a broker does not answer, because it may have to cancel copies. The next look releases the rest.
      try {
        if (rate !== null && (await foreign(seen)).length === 0) await run.replicas.releaseFinished(cluster, seen);
      } catch (error) {
        if (!isTransient(error)) throw error;
      }
      return step(seen, run);
    });
    // Metadata of one broker may be a moment behind: only a second look in a row ends the wait.
    quiet = open.length === 0 ? quiet + 1 : 0;
    if (open.length === 0 && (quiet > 1 || most === 0)) {
      const kept = keepsForeignRates
        ? await retryUntil("an answer about throttles", retry, async () => foreign(await observeCluster(cluster)))
        : [];
      if (kept.length === 0) return removeThrottles(cluster, retry);
      retry.say(`throttles stay, because somebody else has set ${describeRates(kept)}`);
      return;
    }
    most = Math.max(most, open.length);
    const seconds = Math.round((Date.now() - start) / 1000);
    const names = some(open.map(({ topic, partition }) => partitionName(topic, partition)));
    if (Date.now() > retry.deadline) {
      const hint =
        rate === null
          ? ""
          : `. Where brokers take in more than the throttle of ${humanBytes(rate)}/s no replica gets there`;
      throw new UnfinishedError(
        `after ${seconds} s ${count(open.length, "partition")} still to move: ${names}; the next run goes on from here${hint}`,
      );
    }
    if (open.length > 0 && Date.now() - said > SAY_MS) {
      said = Date.now();
      retry.say(`moved ${most - open.length}/${count(most, "partition")} (${seconds} s), next ${names}`);
    }
    await sleep(Math.min(LOOK_MS, 100 + (Date.now() - start) / 10));
  }
}

/** Each attempt looks at the cluster again: a broker may have gone down, or somebody may have begun a reassignment. */
export async function removeThrottles(cluster: Cluster, retry: RetryOptions): Promise<void> {
  const attempt = async () => unthrottle(cluster, await observeCluster(cluster), retry.say);
  await retryUntil("removal of throttles", retry, attempt);
}

/** @param rate bytes a second and broker; null for no limit */
export async function beginMoves(
  cluster: Cluster,
  state: ClusterState,
  moves: readonly Move[],
  rate: number | null,
  run: ThrottleRun = {},
): Promise<void> {
  const copies = moves.filter((move) => added(move).length > 0);
  if (rate !== null && copies.length > 0) await throttle(cluster, state, copies, rate, run);
  await reassign(cluster, moves, ({ replicas }) => [...replicas]);
}

/** Kafka deletes what was copied. */
export const cancelMoves = (cluster: Cluster, moves: readonly Move[]): Promise<void> =>
  reassign(cluster, moves, () => null);

async function reassign(
  cluster: Cluster,
  moves: readonly Move[],
  target: (move: Move) => number[] | null,
): Promise<void> {
  for (const batch of chunks(moves, PARTITIONS_PER_REQUEST)) {
    const topics = [...groupBy(batch, ({ topic }) => topic)].map(([name, all]) => ({
      name,
      partitions: all.map((move) => ({ partitionIndex: move.partition, replicas: target(move) })),
    }));
    const answer = await cluster.call("controller", "AlterPartitionReassignments", CHANGE_TIMEOUT, true, topics);
    if (answer.errorCode !== 0) throw new TransientError(explainCode(answer.errorCode, answer.errorMessage));
    for (const { name, partitions } of answer.responses) {
      const refused = partitions.find(({ errorCode }) => !HARMLESS.includes(errorCode));
      if (!refused) continue;
      const why = explainCode(refused.errorCode, refused.errorMessage);
      throw new TransientError(`${partitionName(name, refused.partitionIndex)}: ${why}`);
    }
  }
}
