/** One thread of a benchmark. It either writes records when they are due, or reads them back. */

import { once } from "node:events";
import { performance } from "node:perf_hooks";
import { setImmediate as immediate, setTimeout as sleep } from "node:timers/promises";
import { type MessagePort, parentPort, workerData } from "node:worker_threads";
import { Consumer, FetchIsolationLevels, Producer } from "@platformatic/kafka";
import {
  createKafkaClusterClient,
  ignoreRepeatedAuthErrors,
  type KafkaClusterClientOptions,
  kafkaClientOptions,
} from "../../../kafka/client/connection.ts";
import { updateLeaders } from "../../../kafka/client/consumerLeaders.ts";
import type { CompressionCodec } from "../../../kafka/compressions.ts";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import { LatencyHistogram } from "./latencies.ts";
import { type PartitionLeaders, readPartitionLeaders } from "./leaders.ts";
import { THREAD_READY_MESSAGE } from "./names.ts";
import { generateRecordValues } from "./payload.ts";
import { BenchmarkSendSchedule, splitByWeight } from "./schedule.ts";

/**
 * The work of one thread. The start time is sent separately, in nanoseconds on the monotonic clock that all threads
 * share.
 */
export interface BenchmarkThreadTask {
  readonly does: "write" | "read";
  readonly options: KafkaClusterClientOptions;
  readonly topic: string;
  /** This thread's partitions, with their leaders. */
  readonly partitions: PartitionLeaders;
  /** This thread's rate, in records per second. */
  readonly rate: number;
  readonly records: number;
  /** How long the thread keeps waiting after its last record is due, in milliseconds. */
  readonly timeout: number;
  /**
   * The warm-up time in milliseconds. Records that are due during it are not measured, because connections are still
   * opening and code is still being compiled.
   */
  readonly warmUp: number;
  readonly size: number;
  readonly acks: -1 | 0 | 1;
  readonly compression: CompressionCodec;
}

type RawHistogram = LatencyHistogram["raw"];
export interface BenchmarkThreadResult {
  readonly latencies: RawHistogram;
  /**
   * The delays that the client itself caused, not counting the time spent waiting for the broker to acknowledge earlier
   * requests.
   */
  readonly own: RawHistogram;
  /** The number of records that were written or read, including the warm-up. */
  readonly records: number;
  readonly failed: number;
  readonly problem?: string | undefined;
  /** The fraction of its time that the thread was busy. */
  readonly busy: number;
  /** The time at which the last record completed, in nanoseconds since the start. */
  readonly end: number;
}

/** Kafka's own producer also sends this many requests to a broker before it waits for a response. */
const REQUESTS_IN_FLIGHT = 5;
/** This is below the default maximum request size of a topic, and leaves room for the overhead of each record. */
const BATCH_BYTES = 900_000;
const RECORD_OVERHEAD = 24;
const NS_PER_MS = 1e6;
/**
 * Timers fire at least a millisecond late. Below this many records per second, the thread has time to poll for the
 * exact moment instead.
 */
const PRECISE_TIMING_MAX_RATE = 200;

const nanosSince = (begin: bigint): number => Number(process.hrtime.bigint() - begin);

/** Tells the main thread that this thread is ready, and waits for the start time. */
async function waitForStart(): Promise<bigint> {
  const startMessage = once(parentPort as MessagePort, "message");
  parentPort?.postMessage(THREAD_READY_MESSAGE);
  const [begin] = (await startMessage) as [bigint];
  return begin;
}

async function produceRecords(task: BenchmarkThreadTask): Promise<Omit<BenchmarkThreadResult, "busy">> {
  const { options, topic, rate, records, size, acks, compression } = task;
  const producer = new Producer({
    ...kafkaClientOptions(options),
    compression,
    idempotent: false,
    autocreateTopics: false,
    retries: 10,
    retryDelay: 250,
  });
  ignoreRepeatedAuthErrors(producer);
  const pool = generateRecordValues(size);
  const [latencies, clientDelays] = [new LatencyHistogram(), new LatencyHistogram()];
  const leaders = [...new Set(task.partitions.map(({ leader }) => leader))];
  const partitionsByLeader = leaders.map((id) => task.partitions.filter(({ leader }) => leader === id));
  const weights = partitionsByLeader.map(({ length }) => length);
  const laneRate = (index: number) => (rate * (weights[index] ?? 0)) / task.partitions.length;
  const lanes = splitByWeight(records, weights).map((count, index) => ({
    lane: new BenchmarkSendSchedule(laneRate(index), count),
    partitions: partitionsByLeader[index] ?? [],
    inFlight: 0,
    /** The time at which this lane last stopped being blocked by its broker. */
    free: 0,
    requests: 0,
  }));
  const maxBatchRecords = Math.max(1, Math.floor(BATCH_BYTES / (size + RECORD_OVERHEAD)));
  let [written, failed, end] = [0, 0, 0];
  let problem: string | undefined;
  await producer.metadata({ topics: [topic] });
  const begin = await waitForStart();

  const send = async (target: (typeof lanes)[number], count: number, now: number): Promise<void> => {
    const { lane, partitions } = target;
    const first = lane.sent;
    lane.sent += count;
    target.inFlight += 1;
    target.requests += 1;
    if (lane.dueAt(first) >= task.warmUp * NS_PER_MS)
      clientDelays.add((now - Math.max(lane.dueAt(first), target.free)) / NS_PER_MS);
    // Each request goes to one partition, in rotation, as with Kafka's own producer.
    const partition = partitions[target.requests % partitions.length]?.partition ?? 0;
    const messages = Array.from({ length: count }, (_, index) => {
      const key = Buffer.allocUnsafe(8);
      key.writeDoubleLE(lane.dueAt(first + index));
      return { topic, partition, key, value: pool[(first + index) % pool.length] as Buffer };
    });
    try {
      // The client ignores `acks` among a producer's options unless the producer is idempotent.
      await producer.send({ messages, acks });
      written += count;
    } catch (error) {
      failed += count;
      problem ??= getErrorMessage(error);
    }
    end = nanosSince(begin);
    for (let index = first; index < first + count; index += 1) {
      const due = lane.dueAt(index);
      if (due >= task.warmUp * NS_PER_MS) latencies.add((end - due) / NS_PER_MS);
    }
    if (target.inFlight === REQUESTS_IN_FLIGHT) target.free = end;
    target.inFlight -= 1;
  };

  const deadline = (records / rate) * 1e9 + task.timeout * NS_PER_MS;
  while (lanes.some(({ lane, inFlight }) => lane.sent < lane.records || inFlight > 0)) {
    const now = nanosSince(begin);
    if (now > deadline) break;
    for (const target of lanes) {
      const due = Math.min(target.lane.due(now), maxBatchRecords);
      if (due > 0 && target.inFlight < REQUESTS_IN_FLIGHT) void send(target, due, now);
    }
    await sleepUntilDue(lanes, begin, rate);
  }
  // Force the close, because waiting for a broker that never comes back would hang forever.
  await producer.close(true);
  // Records that were due but never sent also count as late.
  const stoppedAt = nanosSince(begin);
  for (const { lane } of lanes) {
    for (let index = lane.sent; index < lane.records; index += 1)
      latencies.add((stoppedAt - lane.dueAt(index)) / NS_PER_MS);
  }
  return { latencies: latencies.raw, own: clientDelays.raw, records: written, failed, problem, end };
}

async function sleepUntilDue(
  lanes: readonly { readonly lane: BenchmarkSendSchedule; readonly inFlight: number }[],
  begin: bigint,
  rate: number,
): Promise<void> {
  const next = Math.min(
    ...lanes.map(({ lane, inFlight }) =>
      lane.sent < lane.records && inFlight < REQUESTS_IN_FLIGHT ? lane.dueAt(lane.sent) : Number.POSITIVE_INFINITY,
    ),
  );
  const wait = (next - nanosSince(begin)) / NS_PER_MS;
  if (wait <= 0) return immediate();
  if (rate >= PRECISE_TIMING_MAX_RATE || wait === Number.POSITIVE_INFINITY) return sleep(1);
  // Sleep in short steps, so that the thread notices soon when the last request completes.
  if (wait > 2) return sleep(Math.min(wait - 1.5, 100));
  return immediate();
}

async function consumeRecords(task: BenchmarkThreadTask): Promise<Omit<BenchmarkThreadResult, "busy">> {
  const { options, topic, records } = task;
  const cluster = createKafkaClusterClient(options);
  const consumer = new Consumer({ ...kafkaClientOptions(options), groupId: topic });
  ignoreRepeatedAuthErrors(consumer);
  consumer.topics.trackAll(topic);
  const latencies = new LatencyHistogram();
  const positions = task.partitions.map((partition) => ({ ...partition, next: 0n }));
  let [recordsRead, end] = [0, 0];
  let problem: string | undefined;
  const deadline = (records / task.rate) * 1e9 + task.timeout * NS_PER_MS;
  const { brokers } = await cluster.call("any", "Metadata", [topic], false, false);
  const begin = await waitForStart();
  const shouldContinue = () => recordsRead < records && nanosSince(begin) < deadline;

  const fetch = async (node: number): Promise<void> => {
    const ledPositions = positions.filter(({ leader }) => leader === node);
    const { responses } = await consumer.fetch({
      node,
      topics: [
        {
          topicId: ledPositions[0]?.topicId ?? "",
          partitions: ledPositions.map(({ partition, next }) => ({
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
    end = nanosSince(begin);
    if (responses.length === 0) await updateLeaders(consumer, topic, positions);
    for (const { partitionIndex, records: batches } of responses.flatMap((response) => response.partitions)) {
      const position = ledPositions.find(({ partition }) => partition === partitionIndex);
      for (const batch of position && batches ? batches : []) {
        if (!position || batch.firstOffset < position.next) continue;
        position.next = batch.firstOffset + BigInt(batch.lastOffsetDelta) + 1n;
        recordsRead += batch.records.length;
        for (const { key } of batch.records) {
          const due = key?.readDoubleLE() ?? 0;
          if (due >= task.warmUp * NS_PER_MS) latencies.add((end - due) / NS_PER_MS);
        }
      }
    }
  };
  const follow = async (node: number): Promise<void> => {
    while (shouldContinue()) {
      if (!positions.some(({ leader }) => leader === node)) {
        await sleep(50);
        continue;
      }
      try {
        await fetch(node);
      } catch (error) {
        problem ??= getErrorMessage(error);
        await sleep(200);
        // The leaders may have changed.
        const currentLeaders = await readPartitionLeaders(cluster, topic).catch(() => []);
        for (const position of positions) {
          position.leader =
            currentLeaders.find(({ partition }) => partition === position.partition)?.leader ?? position.leader;
        }
      }
    }
  };
  await Promise.race([Promise.all(brokers.map(({ nodeId }) => follow(nodeId))), waitUntilFinished(shouldContinue)]);
  await Promise.all([consumer.close(true), cluster.close()]);
  const emptyHistogram = new LatencyHistogram(new Uint32Array(1));
  return { latencies: latencies.raw, own: emptyHistogram.raw, records: recordsRead, failed: 0, problem, end };
}

/**
 * Resolves when the run is over, so that the thread does not wait a minute for a request to a dead broker to time out.
 */
async function waitUntilFinished(shouldContinue: () => boolean): Promise<void> {
  while (shouldContinue()) await sleep(100);
}

/** Runs the task in {@link workerData} and posts the result to the main thread. */
export async function runBenchmarkThread(): Promise<void> {
  const task = workerData as BenchmarkThreadTask;
  const before = performance.eventLoopUtilization();
  const done = await (task.does === "write" ? produceRecords(task) : consumeRecords(task));
  const { utilization } = performance.eventLoopUtilization(before);
  parentPort?.postMessage({ ...done, busy: utilization } satisfies BenchmarkThreadResult);
}
