/** One thread of a benchmark: it writes records when they are due, or reads them back. */

import { once } from "node:events";
import { performance } from "node:perf_hooks";
import { setImmediate as immediate, setTimeout as sleep } from "node:timers/promises";
import { type MessagePort, parentPort, workerData } from "node:worker_threads";
import { Consumer, FetchIsolationLevels, Producer } from "@platformatic/kafka";
import { type ClusterOptions, clientOptions, openCluster, outliveLogins } from "../../../kafka/client/connection.ts";
import type { Compression } from "../../../kafka/compressions.ts";
import { messageOf } from "../../../kafka/values/words.ts";
import { LatencyCount } from "./latencies.ts";
import { type Leaders, leadersOf } from "./leaders.ts";
import { READY } from "./names.ts";
import { values } from "./payload.ts";
import { Lane, shares } from "./schedule.ts";

/** What a thread is to do, once it is told when to begin: in nanoseconds of the machine's own clock, which all threads share. */
export interface Task {
  readonly does: "write" | "read";
  readonly options: ClusterOptions;
  readonly topic: string;
  /** Partitions of this thread, with their leaders. */
  readonly partitions: Leaders;
  /** Records a second, and how many, of this thread. */
  readonly rate: number;
  readonly records: number;
  /** How long after its last record is due the thread gives up, in milliseconds. */
  readonly timeout: number;
  /** Records that are due before do not count: connections open, and code is compiled. Milliseconds since the begin. */
  readonly warmUp: number;
  readonly size: number;
  readonly acks: -1 | 0 | 1;
  readonly compression: Compression;
}

type Counted = LatencyCount["raw"];
export interface Done {
  readonly latencies: Counted;
  /** How long records waited for the client alone, while the broker had taken what came before. */
  readonly own: Counted;
  /** Records that were written, or read back, warm-up included. */
  readonly records: number;
  readonly failed: number;
  readonly problem?: string | undefined;
  /** Share of its time that the thread was busy. */
  readonly busy: number;
  /** Nanoseconds after the begin at which its last record was there. */
  readonly end: number;
}

/** What Kafka's own producer sends to a broker before it waits for an answer. */
const REQUESTS_IN_FLIGHT = 5;
/** Below the largest request that topics take by default, with room for what each record adds. */
const BATCH_BYTES = 900_000;
const RECORD_OVERHEAD = 24;
const NS_PER_MS = 1e6;
/** Timers are a millisecond late or more; below so many records a second there is time to wait for the very moment. */
const PRECISE_BELOW = 200;

const since = (begin: bigint): number => Number(process.hrtime.bigint() - begin);

/** Says that this thread is ready, and waits for the others. */
async function ready(): Promise<bigint> {
  const told = once(parentPort as MessagePort, "message");
  parentPort?.postMessage(READY);
  const [begin] = (await told) as [bigint];
  return begin;
}

async function write(task: Task): Promise<Omit<Done, "busy">> {
  const { options, topic, rate, records, size, acks, compression } = task;
  const producer = new Producer({
    ...clientOptions(options),
    acks,
    compression,
    idempotent: false,
    autocreateTopics: false,
    retries: 10,
    retryDelay: 250,
  });
  outliveLogins(producer);
  const pool = values(size);
  const [latencies, own] = [new LatencyCount(), new LatencyCount()];
  const leaders = [...new Set(task.partitions.map(({ leader }) => leader))];
  const partitionsOf = leaders.map((id) => task.partitions.filter(({ leader }) => leader === id));
  const weights = partitionsOf.map(({ length }) => length);
  const rateOf = (index: number) => (rate * (weights[index] ?? 0)) / task.partitions.length;
  const lanes = shares(records, weights).map((count, index) => ({
    lane: new Lane(rateOf(index), count),
    partitions: partitionsOf[index] ?? [],
    inFlight: 0,
    /** When it last had to wait no more for its broker. */
    free: 0,
    requests: 0,
  }));
  const most = Math.max(1, Math.floor(BATCH_BYTES / (size + RECORD_OVERHEAD)));
  let [written, failed, end] = [0, 0, 0];
  let problem: string | undefined;
  await producer.metadata({ topics: [topic] });
  const begin = await ready();

  const send = async (to: (typeof lanes)[number], count: number, now: number): Promise<void> => {
    const { lane, partitions } = to;
    const first = lane.sent;
    lane.sent += count;
    to.inFlight += 1;
    to.requests += 1;
    if (lane.dueAt(first) >= task.warmUp * NS_PER_MS) own.add((now - Math.max(lane.dueAt(first), to.free)) / NS_PER_MS);
    // One partition a request, in turn, as Kafka's own producer does.
    const partition = partitions[to.requests % partitions.length]?.partition ?? 0;
    const messages = Array.from({ length: count }, (_, index) => {
      const key = Buffer.allocUnsafe(8);
      key.writeDoubleLE(lane.dueAt(first + index));
      return { topic, partition, key, value: pool[(first + index) % pool.length] as Buffer };
    });
    try {
      await producer.send({ messages });
      written += count;
    } catch (error) {
      failed += count;
      problem ??= messageOf(error);
    }
    end = since(begin);
    for (let index = first; index < first + count; index += 1) {
      const due = lane.dueAt(index);
      if (due >= task.warmUp * NS_PER_MS) latencies.add((end - due) / NS_PER_MS);
    }
    if (to.inFlight === REQUESTS_IN_FLIGHT) to.free = end;
    to.inFlight -= 1;
  };

  const last = (records / rate) * 1e9 + task.timeout * NS_PER_MS;
  while (lanes.some(({ lane, inFlight }) => lane.sent < lane.records || inFlight > 0)) {
    const now = since(begin);
    if (now > last) break;
    for (const one of lanes) {
      const due = Math.min(one.lane.due(now), most);
      if (due > 0 && one.inFlight < REQUESTS_IN_FLIGHT) void send(one, due, now);
    }
    await untilDue(lanes, begin, rate);
  }
  // Whoever waits for a broker that does not come back would wait for good.
  await producer.close(true);
  // What was due and never sent is late as well.
  const over = since(begin);
  for (const { lane } of lanes) {
    for (let index = lane.sent; index < lane.records; index += 1) latencies.add((over - lane.dueAt(index)) / NS_PER_MS);
  }
  return { latencies: latencies.raw, own: own.raw, records: written, failed, problem, end };
}

async function untilDue(
  lanes: readonly { readonly lane: Lane; readonly inFlight: number }[],
  begin: bigint,
  rate: number,
): Promise<void> {
  const next = Math.min(
    ...lanes.map(({ lane, inFlight }) =>
      lane.sent < lane.records && inFlight < REQUESTS_IN_FLIGHT ? lane.dueAt(lane.sent) : Number.POSITIVE_INFINITY,
    ),
  );
  const wait = (next - since(begin)) / NS_PER_MS;
  if (wait <= 0) return immediate();
  if (rate >= PRECISE_BELOW || wait === Number.POSITIVE_INFINITY) return sleep(1);
  // In short steps, so that the end of the last request is not slept over.
  if (wait > 2) return sleep(Math.min(wait - 1.5, 100));
  return immediate();
}

async function read(task: Task): Promise<Omit<Done, "busy">> {
  const { options, topic, records } = task;
  const cluster = openCluster(options);
  const consumer = new Consumer({ ...clientOptions(options), groupId: topic });
  outliveLogins(consumer);
  consumer.topics.trackAll(topic);
  const latencies = new LatencyCount();
  const positions = task.partitions.map((one) => ({ ...one, next: 0n }));
  let [seen, end] = [0, 0];
  let problem: string | undefined;
  const last = (records / task.rate) * 1e9 + task.timeout * NS_PER_MS;
  const { brokers } = await cluster.call("any", "Metadata", [topic], false, false);
  const begin = await ready();
  const goesOn = () => seen < records && since(begin) < last;

  const fetch = async (node: number): Promise<void> => {
    const own = positions.filter(({ leader }) => leader === node);
    const { responses } = await consumer.fetch({
      node,
      topics: [
        {
          topicId: own[0]?.topicId ?? "",
          partitions: own.map(({ partition, next }) => ({
            partition,
            fetchOffset: next,
            currentLeaderEpoch: -1,
            lastFetchedEpoch: -1,
            partitionMaxBytes: 4 * BATCH_BYTES,
          })),
        },
      ],
      isolationLevel: FetchIsolationLevels.READ_UNCOMMITTED,
      minBytes: 1,
      maxBytes: 64 * BATCH_BYTES,
      maxWaitTime: 200,
    });
    end = since(begin);
    for (const { partitionIndex, records: batches } of responses.flatMap((response) => response.partitions)) {
      const position = own.find(({ partition }) => partition === partitionIndex);
      for (const batch of position && batches ? batches : []) {
        if (!position || batch.firstOffset < position.next) continue;
        position.next = batch.firstOffset + BigInt(batch.lastOffsetDelta) + 1n;
        seen += batch.records.length;
        for (const { key } of batch.records) {
          const due = key?.readDoubleLE() ?? 0;
          if (due >= task.warmUp * NS_PER_MS) latencies.add((end - due) / NS_PER_MS);
        }
      }
    }
  };
  const follow = async (node: number): Promise<void> => {
    while (goesOn()) {
      if (!positions.some(({ leader }) => leader === node)) {
        await sleep(50);
        continue;
      }
      try {
        await fetch(node);
      } catch (error) {
        problem ??= messageOf(error);
        await sleep(200);
        // Somebody else may lead now.
        const now = await leadersOf(cluster, topic).catch(() => []);
        for (const position of positions) {
          position.leader = now.find(({ partition }) => partition === position.partition)?.leader ?? position.leader;
        }
      }
    }
  };
  await Promise.race([Promise.all(brokers.map(({ nodeId }) => follow(nodeId))), ended(goesOn)]);
  await Promise.all([consumer.close(true), cluster.close()]);
  const none = new LatencyCount(new Uint32Array(1));
  return { latencies: latencies.raw, own: none.raw, records: seen, failed: 0, problem, end };
}

/** A broker that is gone keeps its request for a minute: nobody waits for that. */
async function ended(goesOn: () => boolean): Promise<void> {
  while (goesOn()) await sleep(100);
}

/** What {@link workerData} says, with the outcome posted back. */
export async function runThread(): Promise<void> {
  const task = workerData as Task;
  const before = performance.eventLoopUtilization();
  const done = await (task.does === "write" ? write(task) : read(task));
  const { utilization } = performance.eventLoopUtilization(before);
  parentPort?.postMessage({ ...done, busy: utilization } satisfies Done);
}
