/** When the disk guard throttles producers, and when it expands a volume: pure. */

import { expandAtPercent, RELEASE_FACTOR } from "../../../kafka/diskHeadroom.ts";
import type { Volume } from "../../rollout/reassign/volumes.ts";
import type { Claim } from "../../rollout/volumes/claims.ts";
import { claimBytes } from "../../rollout/volumes/claims.ts";
import { DEFAULT_PACING, lowerRate, lowestRate } from "./pacing.ts";
import { recognisableRate } from "./quotas.ts";

/** What the guard keeps of a volume. The sizes of all replicas of a large cluster would not fit into its heap. */
export interface Usage extends Omit<Volume, "sizes"> {
  /** Bytes of all replicas; all that is used, where their sizes were not asked for. */
  readonly replicas: number;
}

const MIB = 2 ** 20;
/** At the first rate, one client id would need this many seconds to write as much as the threshold. */
const FIRST_RATE_SECONDS = 20_000;
/** The rate is halved this many times between the threshold and a full volume, unless it reaches the lowest rate before. */
const HALVINGS = 10;
/** Bytes a second that producers may fill a volume with, as far as the time between two looks goes. */
const FASTEST = 250 * MIB;

const leastThreshold = (total: number): number => Math.min(128 * MIB, total / 4);

/**
 * Bytes that have to stay free. The percentage is of what Kafka has or could have, so that a large disk which others have filled is no
 * reason to throttle. On a small volume that would be less than producers write between two looks.
 */
export const threshold = (volume: Usage, percent: number): number =>
  Math.max((percent / 100) * (volume.replicas + volume.free), leastThreshold(volume.total));

/** Whether a decision depends on the sizes of a volume's replicas, which take a large answer. */
export const needsSizes = ({ total, free }: Volume, percent: number): boolean =>
  free < (RELEASE_FACTOR * percent * total) / 100;

/**
 * The rate for each client id and broker. Followers fill too, so the fullest volume decides for all brokers.
 *
 * Throttling always starts at the first rate, however little is free. Meters may still hold the writes of a throttling that has just
 * ended, and those were made at no more than the first rate.
 * @param now the rate that is set; undefined, also as the result, if nobody is throttled
 * @param lowest the rate below which producers would wait for too long
 * @returns at most one step below `now`
 */
export function producerRate(
  volumes: readonly Usage[],
  percent: number,
  now: number | undefined,
  lowest = lowestRate(DEFAULT_PACING),
): number | undefined {
  if (volumes.length === 0) return now;
  const left = Math.min(...volumes.map((volume) => volume.free / threshold(volume, percent)));
  if (left >= (now === undefined ? 1 : RELEASE_FACTOR)) return undefined;
  const first = Math.min(...volumes.map((volume) => threshold(volume, percent))) / FIRST_RATE_SECONDS;
  const allowed = (rate: number): number => Math.max(lowest, recognisableRate(rate));
  if (now === undefined) return allowed(first);
  const target = allowed(first / 2 ** (HALVINGS * Math.max(0, 1 - left)));
  // Differences of less than a step are ignored, so that the quotas are not rewritten at every check.
  if (now < lowest || lowerRate(target) >= now) return target;
  const next = allowed(lowerRate(now));
  return target <= next ? next : now;
}

/** Milliseconds until the next look: too few for producers to use up what is free above the threshold. */
export function pause(volumes: readonly Usage[], percent: number, isThrottled: boolean): number {
  if (isThrottled || volumes.length === 0) return 5_000;
  const seconds = Math.min(...volumes.map((volume) => (volume.free - threshold(volume, percent)) / FASTEST));
  return 1000 * Math.min(10, Math.max(0.5, seconds));
}

/**
 * Whether a volume is due for expansion. That is always before producers are throttled, and by default before the first alert at 80 %.
 * @param percent `diskGuard.free`, or null if the guard throttles nobody
 */
export const isFilling = ({ total, free }: Usage, percent: number | null = null): boolean =>
  free < Math.max((expandAtPercent(percent) / 100) * total, RELEASE_FACTOR * leastThreshold(total));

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
