/** A benchmark: threads that write on a schedule and threads that read along, and what the figures say about the stack's target. */
import { EventEmitter, once } from "node:events";
import { Worker } from "node:worker_threads";
import type { Cluster, ClusterOptions } from "../../../kafka/client/connection.ts";
import type { Compression } from "../../../kafka/compressions.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { volumeSum } from "../volumeLoad.ts";
import { type Answer, type Figures, judge, type Target } from "./judge.ts";
import { LatencyCount } from "./latencies.ts";
import { READY, THREAD } from "./names.ts";
import { shares } from "./schedule.ts";
import { type BenchmarkTopic, prepare } from "./testTopic.ts";
import type { Done, Task } from "./thread.ts";

export interface Asked {
  /** Topic whose partitions, replicas and settings the benchmark's gets. */
  readonly like: string;
  /** Records a second. */
  readonly rate: number;
  readonly records: number;
  /** Bytes of each value. */
  readonly size: number;
  /** Threads that write; as many read. */
  readonly threads: number;
  readonly acks: Task["acks"];
  /** One run each. */
  readonly compression: readonly Compression[];
  readonly target: Target;
  /** Bytes a second that each broker's volume takes; default unknown. */
  readonly throughput?: number | undefined;
  /** When it no longer waits for brokers before a run, in milliseconds since the epoch. */
  readonly deadline: number;
}

/** Of the figures that people read. */
export interface Report extends Figures {
  readonly compression: Compression;
  readonly answer: Answer;
  readonly why: string;
  readonly reading: Figures["writing"];
}

export const EXITS: Readonly<Record<Answer, ExitCode>> = {
  met: EXIT.ok,
  missed: EXIT.drift,
  inconclusive: EXIT.refused,
};

/** Nanoseconds in which all threads hear when they begin. */
const HEAD_START = 200_000_000n;
const WARM_UP_MS = 5_000;
/** A warm-up is no longer than this share of the run. */
const WARM_UP_SHARE = 0.2;
const ACK_TIMEOUT_MS = 15_000;
/** Milliseconds that count as late where the stack has no target for them. */
const LATE_MS = 1_000;

export async function benchmark(
  cluster: Cluster,
  options: ClusterOptions,
  asked: Asked,
  stopped: AbortSignal,
  out: Output,
): Promise<ExitCode> {
  const reports: Report[] = [];
  const retry = { deadline: asked.deadline, say: out.progress };
  for (const compression of asked.compression) {
    const testTopic = await prepare(cluster, options, asked.like, retry);
    const { partitions, replicationFactor, brokers } = testTopic;
    out.progress(
      `${asked.records} records at ${asked.rate}/s, ${asked.size} B each, ${compression}, on ${partitions.length} partitions with replication factor ${replicationFactor}, as ${asked.like} has them`,
    );
    try {
      const figures = await measure(testTopic, asked, compression, stopped);
      const volumes = { brokers, replicationFactor, recordBytes: asked.size, throughput: asked.throughput };
      const verdict = judge(asked.target, figures, volumes);
      reports.push({ ...figures, ...verdict, compression });
      tell(reports.at(-1) as Report, out);
      out.line(`  ${volumeSum({ ...volumes, rate: asked.rate })}`);
    } finally {
      await testTopic.clear();
    }
  }
  out.document({ runs: reports });
  return worst(reports.map(({ answer }) => EXITS[answer]));
}

const worst = (codes: readonly ExitCode[]): ExitCode =>
  [EXITS.missed, EXITS["inconclusive"]].find((code) => codes.includes(code)) ?? EXIT.ok;

function tell({ compression, answer, why, writing, reading }: Report, out: Output): void {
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
  { rate, records, size, threads, acks, target }: Asked,
  compression: Compression,
  stopped: AbortSignal,
): Promise<Figures & { readonly reading: Figures["writing"] }> {
  const own = Array.from({ length: Math.min(threads, testTopic.partitions.length) }, (_, index) =>
    testTopic.partitions.filter(
      ({ partition }) => partition % Math.min(threads, testTopic.partitions.length) === index,
    ),
  );
  const weights = own.map(({ length }) => length);
  const span = (records / rate) * 1_000;
  const warmUp = Math.min(WARM_UP_MS, span * WARM_UP_SHARE);
  const counts = shares(records, weights);
  const tasks = own.flatMap((partitions, index) => {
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
  const at = process.hrtime.bigint() + HEAD_START;
  for (const { begin } of running) begin(at);
  const done = await Promise.all(running.map((thread) => thread.done));
  const of = (does: Task["does"]) => done.filter((_, index) => tasks[index]?.does === does);
  const [writers, readers] = [of("write"), of("read")];
  const sum = (all: readonly Done[], key: "records" | "failed") => all.reduce((total, one) => total + one[key], 0);
  const merged = (all: readonly Done[], key: "latencies" | "own") => {
    const count = new LatencyCount();
    for (const one of all) count.merge(one[key]);
    return count.summary(target.p99 ?? LATE_MS);
  };
  const written = sum(writers, "records");
  // The last records may take as long as all others; what comes later was more than the brokers, or this client, could do in time.
  const end = Math.max(...writers.map((one) => one.end / 1e6));
  const seconds = (end - span > (target.p99 ?? LATE_MS) ? end : span) / 1_000;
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
  /** Fulfilled when it only waits for the others. */
  readonly ready: Promise<void>;
  readonly begin: (at: bigint) => void;
  readonly done: Promise<Done>;
}

/** Runs this very program in another thread. */
function startThread(task: Task, stopped: AbortSignal): Thread {
  const worker = new Worker(process.argv[1] ?? "", {
    argv: [THREAD, "--brokers", task.options.brokers.join(",")],
    workerData: task,
  });
  const stop = () => void worker.terminate();
  stopped.addEventListener("abort", stop);
  const heard = new EventEmitter();
  worker.on("message", (said: typeof READY | Done) => heard.emit(said === READY ? READY : "done", said));
  worker.on("error", (error) => heard.emit("error", error));
  worker.on("exit", () => {
    stopped.removeEventListener("abort", stop);
    // What it has posted was heard before.
    heard.emit(
      "error",
      new Error(stopped.aborted ? "stopped before its end" : `a thread that ${task.does}s ended early`),
    );
  });
  const ready = once(heard, READY).then(() => undefined);
  const done = once(heard, "done").then(([found]) => found as Done);
  // Whoever waits for the one is told; the other would be an error that nobody hears.
  for (const one of [ready, done]) one.catch(() => undefined);
  heard.on("error", () => undefined);
  return {
    ready,
    done,
    begin: (at) => {
      worker.postMessage(at);
    },
  };
}
