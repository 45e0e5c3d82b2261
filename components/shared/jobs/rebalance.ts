import { quantityBytes } from "../../../kafka/values/units.ts";

/** How replicas may move when brokers join or go, or topics get another replication factor; {@link Settings}.kafka.rebalance fits. */
export interface Rebalance {
  /** Most that each broker copies a second, such as `50Mi`, or `unlimited`. */
  readonly throttle: string;
  /** Longest wait for a move, in milliseconds. */
  readonly timeout: number;
  /** Whether partitions move onto brokers that join. */
  readonly onScaleUp: "spread" | "leave";
  /** The share of each volume that moves must leave free, from 0 to 1; default 0.1. */
  readonly keepFree?: number | undefined;
}

/** Time for what surrounds a move: starting, asking, ending. Milliseconds. */
export const JOB_OVERHEAD_MS = 600_000;

/** `--timeout` of a role that moves replicas, in milliseconds. */
export const movingTimeout = ({ timeout }: Rebalance): number => timeout + JOB_OVERHEAD_MS / 2;

/** Bytes a second; null for no limit. */
export function throttleOf({ throttle }: Rebalance): number | null {
  if (throttle === "unlimited") return null;
  const bytes = Math.floor(quantityBytes(throttle) ?? 0);
  if (bytes < 1) throw new Error(`rebalance.throttle: found "${throttle}", expected a size such as 50Mi, or unlimited`);
  return bytes;
}
