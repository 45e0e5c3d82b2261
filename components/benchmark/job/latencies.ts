/** How long records took, counted in steps of a tenth of a millisecond, so that millions of them take no more room than one. */

const STEPS_PER_MS = 10;
/** What takes longer is counted as this. */
const LONGEST_MS = 120_000;

export interface Latencies {
  readonly records: number;
  readonly p50: number;
  readonly p99: number;
  readonly p999: number;
  readonly max: number;
  /** Records that took longer than the limit. */
  readonly late: number;
}

export class LatencyCount {
  readonly #counts: Uint32Array;
  #max: number;

  /** @param counts of another thread, to go on with */
  constructor(counts = new Uint32Array(LONGEST_MS * STEPS_PER_MS + 1), max = 0) {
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

  /** For another thread. */
  get raw(): { readonly counts: Uint32Array; readonly max: number } {
    return { counts: this.#counts, max: this.#max };
  }

  /** @param limit milliseconds; what takes longer is late */
  summary(limit: number): Latencies {
    const records = this.#counts.reduce((sum, count) => sum + count, 0);
    const late = this.#counts.subarray(Math.floor(limit * STEPS_PER_MS) + 1).reduce((sum, count) => sum + count, 0);
    const at = (share: number) => this.#at(share * records);
    return { records, p50: at(0.5), p99: at(0.99), p999: at(0.999), max: Math.round(this.#max * 10) / 10, late };
  }

  #at(rank: number): number {
    let seen = 0;
    for (const [step, count] of this.#counts.entries()) {
      seen += count;
      if (count > 0 && seen >= rank) return step / STEPS_PER_MS;
    }
    return 0;
  }
}
