/** Decides whether a benchmark run met the stack's target, missed it or was inconclusive, and gives the reason. */
import { formatBytes } from "../../../kafka/values/units.ts";
import { describeVolumeLoad, requiredVolumeThroughput, type VolumeWriteLoad } from "../volumeLoad.ts";
import type { LatencySummary } from "./latencies.ts";

export interface BenchmarkTarget {
  /** The target in records per second. Defaults to the rate of the run. */
  readonly rate?: number | undefined;
  /** The target for the 99th percentile of the write latency, in milliseconds. By default any latency is accepted. */
  readonly p99?: number | undefined;
}

export interface BenchmarkMeasurements {
  /** The requested rate, in records per second. */
  readonly asked: number;
  /** The achieved rate, in records per second. */
  readonly rate: number;
  readonly failed: number;
  /** The first error that occurred while writing or reading a record. */
  readonly problem?: string | undefined;
  /** The number of records that were not read back. */
  readonly unread: number;
  readonly writing: LatencySummary;
  /** The 99th percentile of the delay that the client itself caused, in milliseconds. */
  readonly ownDelay: number;
  /** The fraction of its time that the busiest thread was working. */
  readonly busy: number;
}

/** The load on the brokers' volumes, and their throughput. */
export interface BenchmarkVolumes extends Omit<VolumeWriteLoad, "rate"> {
  /** The throughput of each volume in bytes per second, if known. */
  readonly throughput?: number | undefined;
}

export type BenchmarkOutcome = "met" | "missed" | "inconclusive";
export interface BenchmarkVerdict {
  readonly answer: BenchmarkOutcome;
  readonly why: string;
}

/** Timers and garbage collection cost a little time, so this fraction of the requested rate counts as reaching it. */
const MIN_RATE_RATIO = 0.98;
const MAX_CLIENT_UTILIZATION = 0.9;

const formatNumber = (value: number): string => value.toLocaleString("en-US", { maximumFractionDigits: 1 });

export function evaluateBenchmark(
  target: BenchmarkTarget,
  measurements: BenchmarkMeasurements,
  volumes: BenchmarkVolumes,
): BenchmarkVerdict {
  const { asked, rate, failed, problem, unread, writing, ownDelay, busy } = measurements;
  const { rate: wanted = asked, p99 } = target;
  const isTooSlow = p99 !== undefined && writing.p99 > p99;
  const isBelowRate = rate < asked * MIN_RATE_RATIO;
  const summary = [
    `${formatNumber(rate)} records/s`,
    `p99 write latency ${formatNumber(writing.p99)} ms`,
    ...(failed > 0 ? [`${formatNumber(failed)} not written`] : []),
    ...(unread > 0 ? [`${formatNumber(unread)} not read back`] : []),
    ...((failed > 0 || unread > 0) && problem !== undefined ? [`first error: ${problem}`] : []),
  ].join(", ");
  const goal = [
    `${formatNumber(wanted)} records/s`,
    ...(p99 === undefined ? [] : [`with a p99 of ${formatNumber(p99)} ms`]),
  ].join(" ");
  if (!isTooSlow && !isBelowRate && failed === 0 && unread === 0) {
    if (asked >= wanted * MIN_RATE_RATIO) return { answer: "met", why: `${summary}; the target is ${goal}` };
    return { answer: "inconclusive", why: `${summary}, but the target is ${goal}. Run it with --rate ${wanted}` };
  }
  const load = { ...volumes, rate: asked };
  if (volumes.throughput !== undefined && requiredVolumeThroughput(load) > volumes.throughput) {
    const sum = `${describeVolumeLoad(load)}, but each provides ${formatBytes(volumes.throughput)}/s`;
    return { answer: "inconclusive", why: `${summary}; the volumes were the limit: ${sum}` };
  }
  if (busy > MAX_CLIENT_UTILIZATION || ownDelay > (p99 ?? 1_000) / 2) {
    const why = `its busiest thread was working for ${Math.round(busy * 100)} % of the time, and records waited up to ${formatNumber(ownDelay)} ms for it`;
    return {
      answer: "inconclusive",
      why: `${summary}; the client was the limit: ${why}. Raise --threads, or the CPU in benchmark.resources`,
    };
  }
  return { answer: "missed", why: `${summary}; the target is ${goal}` };
}
