/** What a benchmark of a stack runs: its settings, and the flags that say otherwise. */

import type { Settings } from "../../components/settings.ts";
import { containerResources } from "../../components/shared/pod.ts";
import { humanBytes, quantityBytes } from "../../kafka/values/units.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { agentPodOf, type PodRun, runOnce } from "../cluster/cluster.ts";
import { commandOf } from "../cluster/roleCommand.ts";

export interface BenchmarkFlags {
  readonly rate?: number;
  readonly records?: number;
  readonly duration?: number;
  readonly size?: number;
  readonly threads?: number;
  readonly acks?: string;
  readonly compression?: string;
  readonly like?: string;
}

/** Of each broker's volume: a benchmark is no reason for a disk to run full. */
const SHARE_OF_DISK = 0.1;
/** Where neither a target nor an expected load is stated. */
const SOME_RATE = 100;
/** What a run takes beside its writing: its pod, its topic and user, a warm start and the last answers. */
const BESIDE_MS = 120_000;

export interface BenchmarkRun {
  readonly args: readonly string[];
  /** Longest time that its pod may take, in seconds. */
  readonly seconds: number;
}

/** @throws Error that names the flag, and what would do */
export function benchmarkRun(settings: Settings, flags: BenchmarkFlags): BenchmarkRun {
  const { benchmark, kafka, clients } = settings;
  const { target } = benchmark;
  const rate = flags.rate ?? target?.messagesPerSecond ?? kafka.load?.messagesPerSecond ?? SOME_RATE;
  const size = flags.size ?? benchmark.recordBytes;
  const like = flags.like ?? busiestTopic(settings);
  if (like === undefined)
    throw new Error("The stack declares no topic whose settings the benchmark could have: name one by --like <topic>.");
  const codec: string | undefined = benchmark.compression ?? clients.producer["compression.type"];

  const room = (quantityBytes(kafka.storage.data) ?? 0) * SHARE_OF_DISK * kafka.replicas;
  const most = Math.max(1, Math.floor(room / (size * kafka.replicationFactor)));
  const wanted = Math.max(1, Math.round((rate * (flags.duration ?? benchmark.duration)) / 1_000));
  if (flags.records !== undefined && flags.records > most) {
    throw new Error(
      `--records ${flags.records}: expected at most ${most}, which take a tenth of each broker's ${kafka.storage.data} (${humanBytes(room / kafka.replicas)}).`,
    );
  }
  const records = flags.records ?? Math.min(wanted, most);
  const compression = flags.compression ?? codec ?? "none";
  const runs = compression.split(",").length;
  const seconds = Math.ceil((runs * ((records / rate) * 1_000 + BESIDE_MS)) / 1_000);
  const said = {
    like,
    rate,
    records,
    size,
    threads: flags.threads ?? benchmark.threads,
    acks: flags.acks ?? benchmark.acks,
    compression,
    "target-rate": target?.messagesPerSecond,
    "target-p99": target?.p99 === undefined || target.p99 === null ? undefined : `${target.p99}ms`,
    "volume-throughput": benchmark.volumeThroughput ?? undefined,
    timeout: `${seconds}s`,
  };
  const args = Object.entries(said).flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}`, String(value)],
  );
  return { args, seconds };
}

/** The declared topic with the most partitions. */
const busiestTopic = ({ topics }: Settings): string | undefined =>
  topics.items.filter(({ state }) => state === "present").toSorted((a, b) => b.partitions - a.partitions)[0]?.name;

/** What the benchmark changes of a pod. */
interface PodOfAgent {
  containers: { command?: string[]; resources?: object }[];
}

/** Has the pod of another Job of the agent run the benchmark. */
export function toBenchmark(pod: PodOfAgent, { args }: BenchmarkRun, settings: Settings): void {
  const [container] = pod.containers;
  if (!container) throw new Error("The agent's pod has no container.");
  container.command = commandOf(container.command ?? [], "benchmark", args);
  container.resources = containerResources(settings.benchmark.resources, settings.namespace.limitRange?.max);
}

/** A whole log of it. */
const LINES = 10_000;

/** Runs the benchmark of a stack in its cluster, and takes the Job away again. */
export async function runBenchmark(access: ClusterAccess, settings: Settings, run: BenchmarkRun): Promise<PodRun> {
  const { namespace, names } = settings;
  const pod = await agentPodOf(access, namespace.name, names.topicsJob);
  toBenchmark(pod, run, settings);
  return runOnce(access, {
    namespace: namespace.name,
    name: "kafka-benchmark",
    pod,
    seconds: run.seconds,
    tailLines: LINES,
    remove: true,
  });
}
