/**
 * Sets the producer rate that the free disk space requires, and times each change so that no producer has to wait long.
 */

import {
  type ClientQuotaEntry,
  currentDiskGuardProducerRate,
  diskGuardMarkerQuotaChanges,
  hasMarkerQuotas,
  listExemptProducers,
  producerQuotaKeys,
} from "../../../../kafka/admin/guardQuotas.ts";
import { alterProducerQuotas, readClientQuotas, setGuardProducerRate } from "../../../../kafka/admin/quotaRequests.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { isNearThreshold, nextProducerRate, type VolumeUsage } from "./decision.ts";
import { minProducerRate, type ThrottlePacing } from "./pacing.ts";

export interface ProducerThrottleResult {
  /** The rates before and after the check, in bytes per second. A rate is undefined if producers are not throttled. */
  readonly before: number | undefined;
  readonly rate: number | undefined;
  /** The producers that the guard cannot throttle. */
  readonly exempt: readonly string[];
  /** How long the guard would need to prepare for throttling, in milliseconds. It is 0 while the markers exist. */
  readonly leadMs: number;
}

/**
 * The markers stay for this long after they were last needed. That spans two of Kafka's retention checks, between which
 * the free space rises and falls, and gives a new guard time to hear from a broker that is restarting.
 */
export const MARKER_LINGER_MS = 600_000;

export class ProducerThrottle {
  readonly #percent: number | null;
  readonly #pacing: ThrottlePacing;
  /** Until this time, the meters on which the guard's quotas would land may hold unthrottled writes. */
  #metersEmptyAt = Number.NEGATIVE_INFINITY;
  /** The time of the last check that needed the markers, or of this process's first check. */
  #markersNeededAt: number | undefined;
  #otherQuotas = new Set<string>();
  /** The rate at the last check, and the time at which this process first saw that rate. */
  #lastRate: { readonly rate: number | undefined; readonly since: number } | undefined;

  /** @param percent the value of `diskGuard.free`, or null to remove the guard's quotas and markers */
  constructor(percent: number | null, pacing: ThrottlePacing) {
    this.#percent = percent;
    this.#pacing = pacing;
  }

  async update(
    cluster: KafkaClusterClient,
    volumes: readonly VolumeUsage[],
    now: number,
  ): Promise<ProducerThrottleResult> {
    const quotas = await readClientQuotas(cluster);
    const before = currentDiskGuardProducerRate(quotas);
    const wantsMarkers = this.#wantsMarkers(quotas, volumes, before !== undefined, now);
    const markers = diskGuardMarkerQuotaChanges(quotas, wantsMarkers);
    const hasLostQuota = this.#hasLostQuota(quotas);
    if (markers.length > 0 || hasLostQuota) this.#metersEmptyAt = now + this.#pacing.meterMs;
    const rate = this.#nextRate(volumes, before, now);
    await setGuardProducerRate(cluster, quotas, rate);
    this.#rateInEffectSince(rate, now);
    await alterProducerQuotas(cluster, markers);
    const leadMs = wantsMarkers || this.#percent === null ? 0 : this.#pacing.meterMs;
    return { before, rate, exempt: listExemptProducers(quotas), leadMs };
  }

  /** The markers make every broker keep a meter for each client id, so they exist only while throttling may be due. */
  #wantsMarkers(
    quotas: readonly ClientQuotaEntry[],
    volumes: readonly VolumeUsage[],
    isThrottled: boolean,
    now: number,
  ): boolean {
    if (this.#percent === null) return false;
    const isNeeded = isThrottled || isNearThreshold(volumes, this.#percent, this.#pacing.meterMs);
    if (isNeeded || this.#markersNeededAt === undefined) this.#markersNeededAt = now;
    return isNeeded || (hasMarkerQuotas(quotas) && now - this.#markersNeededAt < MARKER_LINGER_MS);
  }

  #nextRate(volumes: readonly VolumeUsage[], before: number | undefined, now: number): number | undefined {
    if (this.#percent === null) return undefined;
    const rate = nextProducerRate(volumes, this.#percent, before, minProducerRate(this.#pacing));
    const since = this.#rateInEffectSince(before, now);
    if (before === undefined) return now < this.#metersEmptyAt ? undefined : rate;
    // The meters must forget the writes at the previous rate before the rate goes down again.
    return rate !== undefined && rate < before && now - since < this.#pacing.meterMs ? before : rate;
  }

  #rateInEffectSince(rate: number | undefined, now: number): number {
    if (this.#lastRate === undefined || this.#lastRate.rate !== rate) this.#lastRate = { rate, since: now };
    return this.#lastRate.since;
  }

  /** A producer whose own quota was just removed has written to the meter that the guard's quota would use. */
  #hasLostQuota(quotas: readonly ClientQuotaEntry[]): boolean {
    const [previous, current] = [this.#otherQuotas, producerQuotaKeys(quotas)];
    this.#otherQuotas = current;
    return [...previous].some((key) => !current.has(key));
  }
}
