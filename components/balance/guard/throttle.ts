/** Sets the producer rate that the volumes call for, at the times at which that makes no producer wait for long. */
import type { Cluster } from "../../../kafka/client/connection.ts";
import { producerRate, type Usage } from "./decision.ts";
import { lowestRate, type Pacing } from "./pacing.ts";
import { alterQuotas, readQuotas, setRate } from "./quotaRequests.ts";
import { exempt, guardRate, markerChanges, producerQuotaKeys, type QuotaEntry } from "./quotas.ts";

export interface Throttling {
  /** Bytes per second before and after the check; undefined if nobody is throttled. */
  readonly before: number | undefined;
  readonly rate: number | undefined;
  /** The producers that the guard cannot throttle. */
  readonly exempt: readonly string[];
}

export class Throttle {
  readonly #percent: number | null;
  readonly #pacing: Pacing;
  /** Until this time, the meters on which the guard's quotas would land may hold unthrottled writes. */
  #metersEmptyAt = Number.NEGATIVE_INFINITY;
  #otherQuotas = new Set<string>();
  /** The rate at the last check, and since when this process has seen it. */
  #seen: { readonly rate: number | undefined; readonly since: number } | undefined;

  /** @param percent `diskGuard.free`; null removes the guard's quotas and markers */
  constructor(percent: number | null, pacing: Pacing) {
    this.#percent = percent;
    this.#pacing = pacing;
  }

  async update(cluster: Cluster, volumes: readonly Usage[], now: number): Promise<Throttling> {
    const quotas = await readQuotas(cluster);
    const before = guardRate(quotas);
    const markers = markerChanges(quotas, this.#percent !== null);
    const hasLostQuota = this.#hasLostQuota(quotas);
    if (markers.length > 0 || hasLostQuota) this.#metersEmptyAt = now + this.#pacing.meterMs;
    const rate = this.#nextRate(volumes, before, now);
    await setRate(cluster, quotas, rate);
    this.#since(rate, now);
    await alterQuotas(cluster, markers);
    return { before, rate, exempt: exempt(quotas) };
  }

  #nextRate(volumes: readonly Usage[], before: number | undefined, now: number): number | undefined {
    if (this.#percent === null) return undefined;
    const rate = producerRate(volumes, this.#percent, before, lowestRate(this.#pacing));
    const since = this.#since(before, now);
    if (before === undefined) return now < this.#metersEmptyAt ? undefined : rate;
    // The meters must forget the writes at the previous rate before the rate goes down again.
    return rate !== undefined && rate < before && now - since < this.#pacing.meterMs ? before : rate;
  }

  #since(rate: number | undefined, now: number): number {
    if (this.#seen === undefined || this.#seen.rate !== rate) this.#seen = { rate, since: now };
    return this.#seen.since;
  }

  /** A producer whose own quota was just removed has written to the meter that the guard's quota would use. */
  #hasLostQuota(quotas: readonly QuotaEntry[]): boolean {
    const [previous, current] = [this.#otherQuotas, producerQuotaKeys(quotas)];
    this.#otherQuotas = current;
    return [...previous].some((key) => !current.has(key));
  }
}
