/** How a balance paces its moves: a few copies at a time, and none while the cluster is unhealthy or somebody else needs it. */
import type { Cluster } from "../../../kafka/client/connection.ts";
import { explain, isTransient, type RetryOptions } from "../../../kafka/client/retry.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { count, some } from "../../../kafka/values/words.ts";
import { added, type BrokerPlace, type Move } from "../../rollout/planner/model.ts";
import { beginMoves, cancelMoves, UnfinishedError, untilMoved } from "../../rollout/reassign/mover.ts";
import { type ClusterState, observeCluster, partitionName } from "../../rollout/reassign/state.ts";
import { ratesOf, type ThrottleRun } from "../../rollout/reassign/throttle.ts";
import { readVolume } from "../../rollout/reassign/volumes.ts";
import { electPreferred } from "../../rollout/settle/leaders.ts";
import { foreignThrottle } from "./otherThrottles.ts";
import { MoveQueue } from "./queue.ts";

export interface MoverOptions {
  readonly retry: RetryOptions;
  /** Those that the plan was made for. */
  readonly brokers: readonly BrokerPlace[];
  /** Bytes a second and broker; null for no limit. */
  readonly throttle: number | null;
  /** Bytes that no copy may take of a broker's free space. */
  readonly keepFree: (broker: number) => number;
  /** Whether these copies can catch up under the throttle if they run at the same time; default always. */
  readonly fitsThrottle?: (copies: readonly Move[]) => boolean;
  /** Why somebody else needs the cluster now, if so. */
  readonly giveWay: () => Promise<string | undefined>;
  /** How long the cluster may be unhealthy before running copies are cancelled, in milliseconds; default 30 s. */
  readonly tolerance?: number;
}

export interface Moved {
  readonly outcome: "done" | "paused" | "cancelled";
  readonly reason?: string;
  readonly partitions: number;
  readonly bytes: number;
}

const TOLERANCE_MS = 30_000;
/** A replica that has left frees its space a minute later (`file.delete.delay.ms`). */
const ROOM_MS = 120_000;

/** Ends a balance at once. Throttles stay for the copies that run; whoever comes next waits for those and removes them. */
class PausedError extends Error {}

/** Why no copy should run now: it would compete with replicas that have to catch up. */
export function unhealthy({ brokers, partitions }: ClusterState, replicas: number): string | undefined {
  if (brokers.length !== replicas) return `${count(brokers.length, "broker")} up, expected ${replicas}`;
  const behind = partitions
    .filter(({ moving, isr, target }) => !moving && isr.length < target.length)
    .map(({ topic, partition }) => partitionName(topic, partition));
  return behind.length > 0 ? `${count(behind.length, "partition")} under-replicated: ${some(behind)}` : undefined;
}

/** Without moves it waits for those that run, elects preferred leaders and removes throttles. */
export async function executePlan(cluster: Cluster, moves: readonly Move[], options: MoverOptions): Promise<Moved> {
  const { retry, tolerance = TOLERANCE_MS } = options;
  const queue = new MoveQueue(moves, options.brokers, Date.now());
  const end = (outcome: Moved["outcome"], reason?: string): Moved => {
    if (queue.skipped.length > 0) retry.say(`left alone, as others changed them meanwhile: ${some(queue.skipped)}`);
    return { outcome, ...(reason === undefined ? {} : { reason }), partitions: queue.moved, bytes: queue.copied };
  };
  let [healthyAt, busyAt] = [Date.now(), Date.now()];
  let said: string | undefined;
  let cancelled: string | undefined;
  const step = async (state: ClusterState, run: ThrottleRun) => {
    if (cancelled !== undefined) return [];
    const now = Date.now();
    queue.update(state, now);
    const other = await options.giveWay();
    if (other !== undefined) throw new PausedError(other);

    // Not retried on this state: a broker that has crashed is listed for some seconds more, and may never answer again.
    const problem =
      unhealthy(state, options.brokers.length) ?? (await failureOf(beginNext(cluster, state, queue, options, run)));
    if (problem !== undefined && problem !== said) retry.say(problem);
    said = problem;
    if (problem === undefined) healthyAt = now;
    else if (now - healthyAt > tolerance) {
      await cancelMoves(cluster, queue.cancellable(await observeCluster(cluster)));
      cancelled = problem;
    }
    const open = queue.open(state);
    if (problem !== undefined || queue.running.length > 0 || state.partitions.some(({ moving }) => moving))
      busyAt = now;
    else if (now - busyAt > ROOM_MS && open.length > 0)
      cancelled = `no room for ${count(open.length, "partition")} beside what is there; raise kafka.storage.data`;
    return open;
  };
  try {
    await untilMoved(cluster, { retry, throttle: options.throttle, keepsForeignRates: true }, step);
  } catch (error) {
    if (error instanceof PausedError) return end("paused", error.message);
    if (error instanceof UnfinishedError) return end("paused", "kafka.rebalance.timeout is over");
    throw error;
  }
  if (cancelled !== undefined) return end("cancelled", cancelled);
  await electPreferred(cluster, retry);
  return end("done");
}

/** Why an attempt has failed, where a later one may succeed. */
async function failureOf(attempt: Promise<void>): Promise<string | undefined> {
  try {
    await attempt;
    return undefined;
  } catch (error) {
    if (!isTransient(error)) throw error;
    return explain(error);
  }
}

async function beginNext(
  cluster: Cluster,
  state: ClusterState,
  queue: MoveQueue,
  options: MoverOptions,
  run: ThrottleRun,
): Promise<void> {
  const volumes = await Promise.all(state.brokers.map((broker) => readVolume(cluster, broker, false)));
  const room = volumes.flatMap((one) => (one ? [[one.id, one.free - options.keepFree(one.id)] as const] : []));
  const steps = queue.next(state, new Map(room), options.fitsThrottle);
  if (steps.some((step) => added(step).length > 0)) {
    // An administrator may have changed the rate since the balance began.
    const foreign = foreignThrottle(await ratesOf(cluster, state.brokers), options.throttle);
    if (foreign !== undefined) throw new PausedError(foreign);
  }
  await beginMoves(cluster, state, steps, options.throttle, run);
  queue.begun(steps, Date.now());
  for (const { topic, partition, from, replicas, bytes } of steps.filter((step) => added(step).length > 0))
    options.retry.say(
      `~ ${partitionName(topic, partition)}  [${from.join(", ")}] → [${replicas.join(", ")}]  ${humanBytes(bytes)}`,
    );
}
