import { parseQuantityBytes } from "../../../kafka/values/units.ts";

/**
 * The `kafka.rebalance` settings. They control how replicas move when brokers are added or removed, or when a
 * replication factor changes.
 */
export interface RebalanceSettings {
  /** The most data that each broker copies per second, such as `50Mi`, or `unlimited`. */
  readonly throttle: string;
  /** The longest time to wait for a reassignment, in milliseconds. */
  readonly timeout: number;
  /** Whether partitions are moved to new brokers. */
  readonly onScaleUp: "spread" | "leave";
  /** The fraction of each volume that reassignments must leave free, from 0 to 1. Defaults to 0.1. */
  readonly keepFree?: number | undefined;
}

/**
 * The time that a Job needs in addition to the reassignment itself, for starting, querying the cluster and finishing.
 */
export const JOB_OVERHEAD_MS = 600_000;

/** Returns the `--timeout` for an agent command that moves replicas. */
export const reassignmentTimeoutMs = ({ timeout }: RebalanceSettings): number => timeout + JOB_OVERHEAD_MS / 2;

/** Returns the replication throttle in bytes per second, or null if it is unlimited. */
export function throttleBytesPerSecond({ throttle }: RebalanceSettings): number | null {
  if (throttle === "unlimited") return null;
  const bytes = Math.floor(parseQuantityBytes(throttle) ?? 0);
  if (bytes < 1) throw new Error(`rebalance.throttle: found "${throttle}", expected a size such as 50Mi, or unlimited`);
  return bytes;
}
