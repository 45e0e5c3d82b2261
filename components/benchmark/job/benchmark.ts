/**
 * Runs a benchmark. Producer threads write on a fixed schedule, consumer threads read the records back, and the results
 * are compared with the stack's target.
 */
import { EventEmitter, once } from "node:events";
import { Worker } from "node:worker_threads";
import type { KafkaClusterClient, KafkaClusterClientOptions } from "../../../kafka/client/connection.ts";
import type { CompressionCodec } from "../../../kafka/compressions.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import { describeVolumeLoad } from "../volumeLoad.ts";
import { type BenchmarkMeasurements, type BenchmarkOutcome, type BenchmarkTarget, evaluateBenchmark } from "./judge.ts";
import { LatencyHistogram } from "./latencies.ts";
import { BENCHMARK_THREAD_COMMAND, THREAD_READY_MESSAGE } from "./names.ts";
import { splitByWeight } from "./schedule.ts";
import { type BenchmarkTopic, createBenchmarkTopic } from "./testTopic.ts";
import type { BenchmarkThreadResult, BenchmarkThreadTask } from "./thread.ts";

export interface BenchmarkRequest {
  /** The topic whose partition count, replication factor and configs the benchmark topic copies. */
  readonly like: string;
  /** The records per second. */
  readonly rate: number;
  readonly records: number;
  /** The size of each record value, in bytes. */
  readonly size: number;
  /** The number of producer threads. There are as many consumer threads. */
  readonly threads: number;
  readonly acks: BenchmarkThreadTask["acks"];
  /** The codecs to test, with one run for each codec. */
  readonly compression: readonly CompressionCodec[];
  readonly target: BenchmarkTarget;
  /** The throughput of each broker's volume in bytes per second, if known. */
  readonly throughput?: number | undefined;
  /** The time until which a run waits for the brokers before it starts, in milliseconds since the epoch. */
  readonly deadline: number;
}

/** The result of one run, as it is reported to the user. */
export interface BenchmarkReport extends BenchmarkMeasurements {
  readonly compression: CompressionCodec;
  readonly answer: BenchmarkOutcome;
  readonly why: string;
  readonly reading: BenchmarkMeasurements["writing"];
}

export const EXIT_CODE_BY_OUTCOME: Readonly<Record<BenchmarkOutcome, AgentExitCode>> = {
  met: AGENT_EXIT_CODES.ok,
  missed: AGENT_EXIT_CODES.drift,
  inconclusive: AGENT_EXIT_CODES.refused,
};

/** This delay gives all threads time to receive the start time. */
const START_DELAY_NS = 200_000_000n;
const WARM_UP_MS = 5_000;
/** The warm-up takes at most this fraction of the run. */
const WARM_UP_SHARE = 0.2;
const ACK_TIMEOUT_MS = 15_000;
/** A record that takes longer than this counts as late, unless the stack has a latency target. */
const LATE_MS = 1_000;

export async function benchmarkCluster(
  cluster: KafkaClusterClient,
  options: KafkaClusterClientOptions,
  request: BenchmarkRequest,
  stopped: AbortSignal,
  out: Reporter,
): Promise<AgentExitCode> {
  const reports: BenchmarkReport[] = [];
  const retry = { deadline: request.deadline, say: out.progress };
  for (const compression of request.compression) {
    const testTopic = await createBenchmarkTopic(cluster, options, request.like, retry);
    const { partitions, replicationFactor, brokers } = testTopic;
    out.progress(
      `writing ${request.records} records at ${request.rate}/s, ${request.size} B each, ${compression}, on ${partitions.length} partitions with replication factor ${replicationFactor}, like the topic ${request.like}`,
    );
    try {
      const figures = await measure(testTopic, request, compression, stopped);
      const volumes = { brokers, replicationFactor, recordBytes: request.size, throughput: request.throughput };
      const verdict = evaluateBenchmark(request.target, figures, volumes);
      reports.push({ ...figures, ...verdict, compression });
      printReport(reports.at(-1) as BenchmarkReport, out);
      out.line(`  ${describeVolumeLoad({ ...volumes, rate: request.rate })}`);
    } finally {
      await testTopic.clear();
    }
  }
  out.document({ runs: reports });
  return worstExitCode(reports.map(({ answer }) => EXIT_CODE_BY_OUTCOME[answer]));
}

const worstExitCode = (codes: readonly AgentExitCode[]): AgentExitCode =>
  [EXIT_CODE_BY_OUTCOME.missed, EXIT_CODE_BY_OUTCOME["inconclusive"]].find((code) => codes.includes(code)) ??
  AGENT_EXIT_CODES.ok;

function printReport({ compression, answer, why, writing, reading }: BenchmarkReport, out: Reporter): void {
  (answer === "missed" ? out.error : out.line)(`${answer}  ${compression}: ${why}`);
  for (const [name, { p50, p99, p999, max, late }] of [
    ["written", writing] as const,
    ["read back", reading] as const,
  ]) {
    out.line(`  ${name} within ms  p50 ${p50}  p99 ${p99}  p99.9 ${p999}  max ${max}  late ${late}`);
  }
}

async function measure(
  testTopic: BenchmarkTopic,
  { rate, records, size, threads, acks, target }: BenchmarkRequest,
  compression: CompressionCodec,
  stopped: AbortSignal,
): Promise<BenchmarkMeasurements & { readonly reading: BenchmarkMeasurements["writing"] }> {
  const partitionsByThread = Array.from({ length: Math.min(threads, testTopic.partitions.length) }, (_, index) =>
    testTopic.partitions.filter(
      ({ partition }) => partition % Math.min(threads, testTopic.partitions.length) === index,
    ),
  );
  const weights = partitionsByThread.map(({ length }) => length);
  const durationMs = (records / rate) * 1_000;
  const warmUp = Math.min(WARM_UP_MS, durationMs * WARM_UP_SHARE);
  const counts = splitByWeight(records, weights);
  const tasks = partitionsByThread.flatMap((partitions, index) => {
    const task = {
      options: testTopic.options,
      topic: testTopic.topic,
      partitions,
      warmUp,
      size,
      acks,
      compression,
      rate: (rate * partitions.length) / testTopic.partitions.length,
      records: counts[index] ?? 0,
      timeout: ACK_TIMEOUT_MS,
    };
    return [{ ...task, does: "write" } as const, { ...task, does: "read" } as const];
  });
  const running = tasks.map((task) => startThread(task, stopped));
  await Promise.all(running.map(({ ready }) => ready));
  const startTime = process.hrtime.bigint() + START_DELAY_NS;
  for (const { begin } of running) begin(startTime);
  const done = await Promise.all(running.map((thread) => thread.done));
  const resultsFor = (action: BenchmarkThreadTask["does"]) => done.filter((_, index) => tasks[index]?.does === action);
  const [writers, readers] = [resultsFor("write"), resultsFor("read")];
  const sum = (results: readonly BenchmarkThreadResult[], key: "records" | "failed") =>
    results.reduce((total, result) => total + result[key], 0);
  const merged = (results: readonly BenchmarkThreadResult[], key: "latencies" | "own") => {
    const count = new LatencyHistogram();
    for (const result of results) count.merge(result[key]);
    return count.summary(target.p99 ?? LATE_MS);
  };
  const written = sum(writers, "records");
  // The last records get the same latency allowance as all others. If they finish later than that, the brokers or this
  // client could not keep up, so the actual duration is used.
  const end = Math.max(...writers.map((result) => result.end / 1e6));
  const seconds = (end - durationMs > (target.p99 ?? LATE_MS) ? end : durationMs) / 1_000;
  return {
    asked: rate,
    rate: written / seconds,
    failed: records - written,
    problem: [...writers, ...readers].find(({ problem }) => problem !== undefined)?.problem,
    unread: Math.max(0, written - sum(readers, "records")),
    writing: merged(writers, "latencies"),
    reading: merged(readers, "latencies"),
    ownDelay: merged(writers, "own").p99,
    busy: Math.max(...done.map(({ busy }) => busy)),
  };
}

interface Thread {
  /** Resolves when the thread is ready and waits for the start time. */
  readonly ready: Promise<void>;
  readonly begin: (startTime: bigint) => void;
  readonly done: Promise<BenchmarkThreadResult>;
}

/** Runs this same program in a worker thread. */
function startThread(task: BenchmarkThreadTask, stopped: AbortSignal): Thread {
  const worker = new Worker(process.argv[1] ?? "", {
    argv: [BENCHMARK_THREAD_COMMAND, "--brokers", task.options.brokers.join(",")],
    workerData: task,
  });
  const stop = () => void worker.terminate();
  stopped.addEventListener("abort", stop);
  const events = new EventEmitter();
  worker.on("message", (message: typeof THREAD_READY_MESSAGE | BenchmarkThreadResult) =>
    events.emit(message === THREAD_READY_MESSAGE ? THREAD_READY_MESSAGE : "done", message),
  );
  worker.on("error", (error) => events.emit("error", error));
  worker.on("exit", () => {
    stopped.removeEventListener("abort", stop);
    // Any result that the thread posted has already been received, so this error only matters if there was none.
    events.emit(
      "error",
      new Error(
        stopped.aborted ? "the benchmark was stopped before it finished" : `a thread that ${task.does}s ended early`,
      ),
    );
  });
  const ready = once(events, THREAD_READY_MESSAGE).then(() => undefined);
  const done = once(events, "done").then(([result]) => result as BenchmarkThreadResult);
  // The caller awaits only one promise at a time, so the other promise would cause an unhandled rejection.
  for (const promise of [ready, done]) promise.catch(() => undefined);
  events.on("error", () => undefined);
  return {
    ready,
    done,
    begin: (startTime) => {
      worker.postMessage(startTime);
    },
  };
}
