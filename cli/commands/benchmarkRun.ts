/** Plans and runs a benchmark, using the stack's settings and any flags that override them. */

import type { Settings } from "../../components/settings.ts";
import { containerResources } from "../../components/shared/pod.ts";
import { replaceAgentCommand } from "../../deploy/cluster/agentCommand.ts";
import { type PodRunResult, readJobPodSpec, runOneOffJob } from "../../deploy/cluster/cluster.ts";
import { listBrokers } from "../../kafka/brokers/brokers.ts";
import { formatBytes, parseQuantityBytes } from "../../kafka/values/units.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";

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

/** The share of each broker's volume that a benchmark may fill, so that it never fills a disk. */
const MAX_DISK_SHARE = 0.1;
/** The rate in records per second if the settings specify neither a target nor an expected load. */
const DEFAULT_RATE = 100;
/**
 * The time a run needs in addition to writing: starting the pod, creating its topic and user, warming up and awaiting
 * the last responses.
 */
const RUN_OVERHEAD_MS = 120_000;

export interface BenchmarkJobPlan {
  readonly args: readonly string[];
  /** The pod's deadline in seconds. */
  readonly seconds: number;
}

/**
 * Returns the benchmark's arguments and deadline.
 * @throws Error that specifies the invalid flag and a valid value
 */
export function planBenchmarkJob(settings: Settings, flags: BenchmarkFlags): BenchmarkJobPlan {
  const { benchmark, kafka, clients } = settings;
  const { target } = benchmark;
  const rate = flags.rate ?? target?.messagesPerSecond ?? kafka.load?.messagesPerSecond ?? DEFAULT_RATE;
  const size = flags.size ?? benchmark.recordBytes;
  const like = flags.like ?? busiestTopic(settings);
  if (like === undefined)
    throw new Error("The stack declares no topic to copy the settings from. Choose a topic with --like <topic>.");
  const codec: string | undefined = benchmark.compression ?? clients.producer["compression.type"];

  // Kafka spreads a new topic without regard to the size of volumes, so the smallest volume is the limit.
  const volumes = listBrokers(settings).map(({ pool }) => pool.storage.data);
  const [smallest = ""] = volumes.toSorted((a, b) => (parseQuantityBytes(a) ?? 0) - (parseQuantityBytes(b) ?? 0));
  const bytesPerBroker = (parseQuantityBytes(smallest) ?? 0) * MAX_DISK_SHARE;
  const usableBytes = bytesPerBroker * volumes.length;
  const maxRecords = Math.max(1, Math.floor(usableBytes / (size * kafka.replicationFactor)));
  const wanted = Math.max(1, Math.round((rate * (flags.duration ?? benchmark.duration)) / 1_000));
  if (flags.records !== undefined && flags.records > maxRecords) {
    const whose = new Set(volumes).size > 1 ? "the smallest broker's" : "each broker's";
    throw new Error(
      `--records ${flags.records}: expected at most ${maxRecords}, because that many records fill a tenth of ${whose} ${smallest} (${formatBytes(bytesPerBroker)}).`,
    );
  }
  const records = flags.records ?? Math.min(wanted, maxRecords);
  const compression = flags.compression ?? codec ?? "none";
  const runs = compression.split(",").length;
  const seconds = Math.ceil((runs * ((records / rate) * 1_000 + RUN_OVERHEAD_MS)) / 1_000);
  const options = {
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
  const args = Object.entries(options).flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}`, String(value)],
  );
  return { args, seconds };
}

/** Returns the declared topic with the most partitions. */
const busiestTopic = ({ topics }: Settings): string | undefined =>
  topics.items.filter(({ state }) => state === "present").toSorted((a, b) => b.partitions - a.partitions)[0]?.name;

/** The pod fields that the benchmark overrides. */
interface AgentPodSpec {
  containers: { command?: string[]; resources?: object }[];
}

/** Changes a pod spec from another agent Job so that it runs the benchmark. */
export function configureBenchmarkPod(pod: AgentPodSpec, { args }: BenchmarkJobPlan, settings: Settings): void {
  const [container] = pod.containers;
  if (!container) throw new Error("The agent's pod has no container.");
  container.command = replaceAgentCommand(container.command ?? [], "benchmark", args);
  container.resources = containerResources(settings.benchmark.resources, settings.namespace.limitRange?.max);
}

/** This is enough for a benchmark's whole log. */
const FULL_LOG_LINES = 10_000;

/** Runs a benchmark in the stack's cluster, and deletes the Job afterwards. */
export async function runBenchmarkJob(
  access: KubeconfigSource,
  settings: Settings,
  run: BenchmarkJobPlan,
  onLog?: (log: string) => void,
): Promise<PodRunResult> {
  const { namespace, names } = settings;
  const pod = await readJobPodSpec(access, namespace.name, names.topicsJob);
  configureBenchmarkPod(pod, run, settings);
  return runOneOffJob(access, {
    namespace: namespace.name,
    name: "kafka-benchmark",
    pod,
    seconds: run.seconds,
    tailLines: FULL_LOG_LINES,
    remove: true,
    onLog,
  });
}
