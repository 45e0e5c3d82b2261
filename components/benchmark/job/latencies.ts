/** A latency histogram with buckets of 0.1 ms, so that its size does not depend on the number of records. */

const STEPS_PER_MS = 10;
/** Longer latencies are counted as this value. */
const MAX_LATENCY_MS = 120_000;

export interface LatencySummary {
  readonly records: number;
  readonly p50: number;
  readonly p99: number;
  readonly p999: number;
  readonly max: number;
  /** The number of records that took longer than the limit. */
  readonly late: number;
}

export class LatencyHistogram {
  readonly #counts: Uint32Array;
  #max: number;

  /** @param counts existing bucket counts to continue from, for example those of another thread */
  constructor(counts = new Uint32Array(MAX_LATENCY_MS * STEPS_PER_MS + 1), max = 0) {
    this.#counts = counts;
    this.#max = max;
  }

  add(ms: number): void {
    const step = Math.min(Math.max(0, Math.ceil(ms * STEPS_PER_MS)), this.#counts.length - 1);
    this.#counts[step] = (this.#counts[step] ?? 0) + 1;
    if (ms > this.#max) this.#max = ms;
  }

  merge(other: { readonly counts: Uint32Array; readonly max: number }): void {
    for (const [step, count] of other.counts.entries()) {
      if (count > 0) this.#counts[step] = (this.#counts[step] ?? 0) + count;
    }
    this.#max = Math.max(this.#max, other.max);
  }

  /** The raw data, in a form that can be sent to another thread. */
  get raw(): { readonly counts: Uint32Array; readonly max: number } {
    return { counts: this.#counts, max: this.#max };
  }

  /** @param limit the latency in milliseconds above which a record counts as late */
  summary(limit: number): LatencySummary {
    const records = this.#counts.reduce((sum, count) => sum + count, 0);
    const late = this.#counts.subarray(Math.floor(limit * STEPS_PER_MS) + 1).reduce((sum, count) => sum + count, 0);
    const percentile = (fraction: number) => this.#latencyAtRank(fraction * records);
    return {
      records,
      p50: percentile(0.5),
      p99: percentile(0.99),
      p999: percentile(0.999),
      max: Math.round(this.#max * 10) / 10,
      late,
    };
  }

  #latencyAtRank(rank: number): number {
    let cumulative = 0;
    for (const [step, count] of this.#counts.entries()) {
      cumulative += count;
      if (count > 0 && cumulative >= rank) return step / STEPS_PER_MS;
    }
    return 0;
  }
}
