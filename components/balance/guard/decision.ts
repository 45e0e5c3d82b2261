/** When the disk guard throttles producers, and when it expands a volume: pure. */

import type { Volume } from "../../rollout/reassign/volumes.ts";
import type { Claim } from "../../rollout/volumes/claims.ts";
import { claimBytes } from "../../rollout/volumes/claims.ts";
import { GUARD_RATES } from "./quotas.ts";

/** What the guard keeps of a volume. The sizes of all replicas of a large cluster would not fit into its heap. */
export interface Usage extends Omit<Volume, "sizes"> {
  /** Bytes of all replicas; all that is used, where their sizes were not asked for. */
  readonly replicas: number;
}

const MIB = 2 ** 20;
/** So many times the threshold has to be free again before producers are let go. */
const RELEASE = 1.5;
/** Bytes a second that producers may fill a volume with, as far as the time between two looks goes. */
const FASTEST = 250 * MIB;

/**
 * Bytes that have to stay free. The percentage is of what Kafka has or could have, so that a large disk which others have filled is no
 * reason to throttle. On a small volume that would be less than producers write between two looks.
 */
export const threshold = (volume: Usage, percent: number): number =>
  Math.max((percent / 100) * (volume.replicas + volume.free), Math.min(128 * MIB, volume.total / 4));

/** Whether a decision depends on the sizes of a volume's replicas, which take a large answer. */
export const needsSizes = ({ total, free }: Volume, percent: number): boolean =>
  free < (RELEASE * percent * total) / 100;

/**
 * Followers fill too, so the fullest volume decides for all brokers.
 * @param now the rate that is set; undefined, also as the result, where nobody is throttled
 */
export function producerRate(volumes: readonly Usage[], percent: number, now: number | undefined): number | undefined {
  if (volumes.length === 0) return now;
  const left = Math.min(...volumes.map((volume) => volume.free / threshold(volume, percent)));
  if (left >= (now === undefined ? 1 : RELEASE)) return undefined;
  return GUARD_RATES[left < 0.25 ? 2 : left < 0.5 ? 1 : 0];
}

/** Milliseconds until the next look: too few for producers to use up what is free above the threshold. */
export function pause(volumes: readonly Usage[], percent: number, isThrottled: boolean): number {
  if (isThrottled || volumes.length === 0) return 5_000;
  const seconds = Math.min(...volumes.map((volume) => (volume.free - threshold(volume, percent)) / FASTEST));
  return 1000 * Math.min(10, Math.max(0.5, seconds));
}

/** Before the first alert, at 80 %. */
export const isFilling = ({ total, free }: Usage): boolean => free < total / 4;

/**
 * Bytes to request for a claim whose volume is filling: half as much again, as clouds change a volume only every few hours.
 * @returns undefined at the maximum, while an expansion is under way, and where the file system is not the claim's own
 */
export function expandedSize({ total }: Usage, claim: Claim, max: number): number | undefined {
  const requested = claimBytes(claim.spec?.resources?.requests?.storage ?? "0");
  const capacity = claimBytes(claim.status?.capacity?.storage ?? "0");
  // A file system takes up to a fifth of a small volume for itself.
  if (capacity < requested || total < 0.8 * capacity || total > 1.1 * capacity) return undefined;
  const size = Math.min(max, Math.ceil((1.5 * capacity) / MIB) * MIB);
  return size > capacity ? size : undefined;
}
