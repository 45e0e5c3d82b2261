/**
 * Carries a plan out, a few throttled copies at a time. It keeps no state of its own: Kafka finishes what has begun, and a run that is
 * killed is simply run again, with a new plan for what is left.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { chunks } from "../../../kafka/client/chunks.ts";
import { CHANGE_TIMEOUT, type Cluster } from "../../../kafka/client/connection.ts";
import {
  explain,
  explainCode,
  isTransient,
  type RetryOptions,
  retryUntil,
  TransientError,
} from "../../../kafka/client/retry.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { count, some } from "../../../kafka/values/words.ts";
import type { BrokerPlace } from "../../rollout/reassign/layout.ts";
import { type ClusterState, observeCluster, partitionName } from "../../rollout/reassign/state.ts";
import { throttle, throttleRunning, unthrottle } from "../../rollout/reassign/throttle.ts";
import { electPreferred } from "../../rollout/settle/leaders.ts";
import { groupBy } from "../groupBy.ts";
import type { SizedMove } from "../planner/model.ts";
import { readVolume } from "../volumes.ts";
import { MoveQueue } from "./queue.ts";

export interface MoverOptions {
  readonly retry: RetryOptions;
  /** Those that the plan was made for. */
  readonly brokers: readonly BrokerPlace[];
  /** Bytes a second and broker; null for no limit. */
  readonly throttle: number | null;
  /** Bytes that no copy may take of a broker's free space. */
  readonly keepFree: (broker: number) => number;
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

const LOOK_MS = 1_000;
const SAY_MS = 10_000;
const TOLERANCE_MS = 30_000;
/** A replica that has left frees its space a minute later (`file.delete.delay.ms`). */
const ROOM_MS = 120_000;
const PARTITIONS_PER_REQUEST = 5_000;
/** UNKNOWN_TOPIC_OR_PARTITION, NO_REASSIGNMENT_IN_PROGRESS: deleted or finished meanwhile. */
const HARMLESS = [0, 3, 85];

/** Why no copy should run now: it would compete with replicas that have to catch up. */
export function unhealthy({ brokers, partitions }: ClusterState, replicas: number): string | undefined {
  if (brokers.length !== replicas) return `${count(brokers.length, "broker")} up, expected ${replicas}`;
  const behind = partitions
    .filter(({ moving, isr, target }) => !moving && isr.length < target.length)
    .map(({ topic, partition }) => partitionName(topic, partition));
  return behind.length > 0 ? `${count(behind.length, "partition")} under-replicated: ${some(behind)}` : undefined;
}

/** Without moves it waits for those that run, elects preferred leaders and removes throttles. */
export async function executePlan(
  cluster: Cluster,
  moves: readonly SizedMove[],
  options: MoverOptions,
): Promise<Moved> {
  const { retry, tolerance = TOLERANCE_MS } = options;
  const ask = <T>(attempt: () => Promise<T>) => retryUntil("an answer about reassignments", retry, attempt);
  const queue = new MoveQueue(moves, options.brokers, Date.now());
  const end = (outcome: Moved["outcome"], reason?: string): Moved => {
    if (queue.skipped.length > 0) retry.say(`left alone, as others changed them meanwhile: ${some(queue.skipped)}`);
    return { outcome, ...(reason === undefined ? {} : { reason }), partitions: queue.moved, bytes: queue.copied };
  };
  await ask(async () => throttleRunning(cluster, await observeCluster(cluster), options.throttle));
  let [healthyAt, busyAt, saidAt] = [Date.now(), Date.now(), Date.now()];
  for (let pause = 0; Date.now() < retry.deadline; pause = LOOK_MS) {
    await sleep(pause);
    const state = await ask(() => observeCluster(cluster));
    const now = Date.now();
    queue.update(state, now);
    const other = await ask(options.giveWay);
    // Throttles stay for the copies that run; whoever comes next waits for those and removes them.
    if (other !== undefined) return end("paused", other);

    // Not retried on this state: a broker that has crashed is listed for some seconds more, and may never answer again.
    const problem =
      unhealthy(state, options.brokers.length) ?? (await failureOf(beginNext(cluster, state, queue, options)));
    if (problem === undefined) healthyAt = now;
    else if (now - healthyAt > tolerance) {
      await ask(() => cancel(cluster, queue));
      await ask(() => removeThrottles(cluster));
      return end("cancelled", problem);
    }

    if (problem !== undefined || queue.running.length > 0 || state.partitions.some(({ moving }) => moving))
      busyAt = now;
    else if (queue.size === 0 || now - busyAt > ROOM_MS) {
      await ask(() => removeThrottles(cluster));
      await electPreferred(cluster, retry);
      const full = `no room for ${count(queue.size, "partition")} beside what is there; raise kafka.storage.data`;
      return queue.size === 0 ? end("done") : end("cancelled", full);
    }
    if (now - saidAt < SAY_MS) continue;
    saidAt = now;
    const progress = `moved ${queue.moved}/${count(moves.length, "partition")}, ${humanBytes(queue.copied)}`;
    retry.say(problem ?? (queue.size > 0 ? progress : "waiting for the reassignments that run"));
  }
  return end("paused", "kafka.rebalance.timeout is over");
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
): Promise<void> {
  const volumes = await Promise.all(state.brokers.map((broker) => readVolume(cluster, broker, false)));
  const room = volumes.flatMap((one) => (one ? [[one.id, one.free - options.keepFree(one.id)] as const] : []));
  const steps = queue.next(state, new Map(room));
  const copies = steps.filter(({ from, replicas }) => replicas.some((id) => !from.includes(id)));
  if (options.throttle !== null && copies.length > 0) await throttle(cluster, state, copies, options.throttle);
  await reassign(cluster, steps);
  queue.begun(steps, Date.now());
  for (const { topic, partition, from, replicas, bytes } of copies)
    options.retry.say(
      `~ ${partitionName(topic, partition)}  [${from.join(", ")}] → [${replicas.join(", ")}]  ${humanBytes(bytes)}`,
    );
}

async function cancel(cluster: Cluster, queue: MoveQueue): Promise<void> {
  const steps = queue.cancellable(await observeCluster(cluster)).map((step) => ({ ...step, replicas: null }));
  await reassign(cluster, steps);
}

async function removeThrottles(cluster: Cluster): Promise<void> {
  const state = await observeCluster(cluster);
  // Somebody else's reassignment may still need them.
  if (!state.partitions.some(({ moving }) => moving)) await unthrottle(cluster, state);
}

/** Replicas of null cancel a reassignment: Kafka deletes what was copied. */
async function reassign(
  cluster: Cluster,
  moves: readonly (Pick<SizedMove, "topic" | "partition"> & { readonly replicas: readonly number[] | null })[],
): Promise<void> {
  for (const batch of chunks(moves, PARTITIONS_PER_REQUEST)) {
    const topics = [...groupBy(batch, ({ topic }) => topic)].map(([name, all]) => ({
      name,
      partitions: all.map(({ partition, replicas }) => ({
        partitionIndex: partition,
        replicas: replicas && [...replicas],
      })),
    }));
    const answer = await cluster.call("controller", "AlterPartitionReassignments", CHANGE_TIMEOUT, true, topics);
    const results = [answer, ...answer.responses.flatMap(({ partitions }) => partitions)];
    const refused = results.find(({ errorCode }) => !HARMLESS.includes(errorCode));
    if (refused) throw new TransientError(`reassignment: ${explainCode(refused.errorCode, refused.errorMessage)}`);
  }
}
