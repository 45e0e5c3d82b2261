/** Pure functions that decide when the disk guard throttles producers and when it expands a volume. */

import { roundToDiskGuardQuotaRate } from "../../../../kafka/admin/guardQuotas.ts";
import type { BrokerVolume } from "../../../../kafka/admin/logDirs.ts";
import {
  DISK_GUARD_RELEASE_FACTOR,
  expandBelowFreePercent,
  minDiskGuardThreshold,
} from "../../../../kafka/diskHeadroom.ts";
import type { VolumeClaim } from "../../../shared/runtime/claims.ts";
import { parseClaimBytes } from "../../../shared/runtime/claims.ts";
import { DEFAULT_THROTTLE_PACING, minProducerRate, nextLowerProducerRate } from "./pacing.ts";

/**
 * The figures that the guard keeps for a volume. The individual replica sizes of a large cluster would not fit into its
 * heap.
 */
export interface VolumeUsage extends Omit<BrokerVolume, "sizes"> {
  /** The total size of all replicas in bytes, or all used bytes if the replica sizes were not requested. */
  readonly replicas: number;
  /** How fast the free space has shrunk since the previous check, in bytes per second. */
  readonly fillRate?: number;
}

const MIB = 2 ** 20;
/** At the initial rate, one client id would need this many seconds to write as many bytes as the threshold. */
const FIRST_RATE_SECONDS = 20_000;
/** The rate is halved this many times between the threshold and a full volume, unless it reaches the lowest rate before. */
const HALVINGS = 10;
/** Producers can start at any moment, so the guard expects this rate even of a volume that fills more slowly now. */
const ASSUMED_FILL_BYTES_PER_SEC = 250 * MIB;
/** The markers always exist below this many times the threshold, so that a larger volume withstands a faster burst. */
const MARKER_FACTOR = 2;
const MIN_CHECK_DELAY_MS = 500;

/**
 * Returns the bytes that must stay free. The percentage applies to the space that Kafka uses or could use, so a large
 * disk that other data has filled does not cause throttling. There is a minimum, because on a small volume the
 * percentage would be less than producers write between two checks.
 */
export const freeSpaceThreshold = (volume: VolumeUsage, percent: number): number =>
  Math.max((percent / 100) * (volume.replicas + volume.free), minDiskGuardThreshold(volume.total));

/** Returns whether the decision depends on the replica sizes, which require a large response. */
export const needsReplicaSizes = ({ total, free }: BrokerVolume, percent: number): boolean =>
  free < (MARKER_FACTOR * percent * total) / 100;

/**
 * Returns the producer rate for each client id and broker. Followers fill up too, so the fullest volume decides for all
 * brokers.
 *
 * Throttling always starts at the initial rate, however little space is free. The quota meters may still hold writes
 * from a throttling period that has just ended, and those writes were made at no more than the initial rate.
 * @param current the rate that is set now, or undefined if producers are not throttled
 * @param lowest the rate below which producers would wait too long
 * @returns a rate that is at most one step below `current`, or undefined for no throttling
 */
export function nextProducerRate(
  volumes: readonly VolumeUsage[],
  percent: number,
  current: number | undefined,
  lowest = minProducerRate(DEFAULT_THROTTLE_PACING),
): number | undefined {
  if (volumes.length === 0) return current;
  const freeRatio = Math.min(...volumes.map((volume) => volume.free / freeSpaceThreshold(volume, percent)));
  if (freeRatio >= (current === undefined ? 1 : DISK_GUARD_RELEASE_FACTOR)) return undefined;
  const first = Math.min(...volumes.map((volume) => freeSpaceThreshold(volume, percent))) / FIRST_RATE_SECONDS;
  const allowed = (rate: number): number => Math.max(lowest, roundToDiskGuardQuotaRate(rate));
  if (current === undefined) return allowed(first);
  const target = allowed(first / 2 ** (HALVINGS * Math.max(0, 1 - freeRatio)));
  // Differences of less than a step are ignored, so that the quotas are not rewritten at every check.
  if (current < lowest || nextLowerProducerRate(target) >= current) return target;
  const next = allowed(nextLowerProducerRate(current));
  return target <= next ? next : current;
}

/** Returns the shortest time in which producers could fill any volume up to its threshold. */
const msUntilThreshold = (volumes: readonly VolumeUsage[], percent: number): number =>
  1000 *
  Math.min(
    ...volumes.map(
      (volume) =>
        (volume.free - freeSpaceThreshold(volume, percent)) /
        Math.max(ASSUMED_FILL_BYTES_PER_SEC, volume.fillRate ?? 0),
    ),
  );

/**
 * Returns whether a volume could reach its threshold before marker quotas that were created at the next check would let
 * the guard throttle.
 * @param meterMs how long the markers must exist before the guard can throttle
 */
export const isNearThreshold = (volumes: readonly VolumeUsage[], percent: number, meterMs: number): boolean =>
  volumes.some((volume) => volume.free < MARKER_FACTOR * freeSpaceThreshold(volume, percent)) ||
  msUntilThreshold(volumes, percent) < meterMs + MIN_CHECK_DELAY_MS;

/**
 * Returns the delay until the next check. It is too short for producers to use up the free space above the threshold.
 * @param leadMs how long before a volume reaches the threshold the guard must notice that
 */
export function nextDiskCheckDelayMs(
  volumes: readonly VolumeUsage[],
  percent: number,
  isThrottled: boolean,
  leadMs = 0,
): number {
  if (isThrottled || volumes.length === 0) return 5_000;
  return Math.min(10_000, Math.max(MIN_CHECK_DELAY_MS, msUntilThreshold(volumes, percent) - leadMs));
}

/**
 * Whether a volume is due for expansion. That is always before producers are throttled, and by default before the first alert at 80 %.
 * @param percent `diskGuard.free`, or null if the guard throttles nobody
 */
export const needsVolumeExpansion = ({ total, free }: VolumeUsage, percent: number | null = null): boolean =>
  free <
  Math.max((expandBelowFreePercent(percent) / 100) * total, DISK_GUARD_RELEASE_FACTOR * minDiskGuardThreshold(total));

/**
 * Returns the bytes to request for a claim whose volume is filling up. The claim grows by 50 %, because cloud providers
 * allow a volume to be resized only every few hours.
 * @returns undefined if the claim is at the maximum, is already being expanded, or shares its file system
 */
export function expandedClaimSize({ total }: VolumeUsage, claim: VolumeClaim, max: number): number | undefined {
  const requested = parseClaimBytes(claim.spec?.resources?.requests?.storage ?? "0");
  const capacity = parseClaimBytes(claim.status?.capacity?.storage ?? "0");
  // A file system takes up to a fifth of a small volume for itself.
  if (capacity < requested || total < 0.8 * capacity || total > 1.1 * capacity) return undefined;
  const size = Math.min(max, Math.ceil((1.5 * capacity) / MIB) * MIB);
  return size > capacity ? size : undefined;
}
