/** Where partitions ended at earlier times: from this a lag in records is read as one in seconds. */

interface Sample {
  /** Milliseconds since the epoch. */
  at: number;
  readonly end: number;
}

/** Samples a partition. With {@link thin} sixty reach back for weeks, each time to within about a fifth. */
const MOST = 60;

export class EndHistory {
  readonly #partitions = new Map<string, Sample[]>();

  /** Takes in one look; partitions that it does not have are kept, as one without a leader comes back. */
  remember(at: number, ends: ReadonlyMap<string, number>): void {
    for (const [partition, end] of ends) {
      const samples = this.#partitions.get(partition) ?? [];
      const [before, last] = [samples.at(-2), samples.at(-1)];
      // A topic that was made anew.
      if (last && end < last.end) samples.length = 0;
      // Of a time without new records its begin and its end are enough.
      if (last && before && before.end === end && last.end === end) last.at = at;
      else samples.push({ at, end });
      if (samples.length > MOST) thin(samples, at);
      this.#partitions.set(partition, samples);
    }
  }

  /** Keeps only these partitions. */
  keep(partitions: ReadonlySet<string>): void {
    for (const partition of this.#partitions.keys()) {
      if (!partitions.has(partition)) this.#partitions.delete(partition);
    }
  }

  end(partition: string): number | undefined {
    return this.#partitions.get(partition)?.at(-1)?.end;
  }

  /**
   * Seconds since the record at `offset` was written. Of one that is older than the history: since that began, so at least.
   */
  secondsSince(partition: string, offset: number, now: number): number {
    const samples = this.#partitions.get(partition) ?? [];
    const later = samples.findIndex(({ end }) => end > offset);
    const [before, after] = [samples[later - 1], samples[later]];
    if (!after) return 0;
    if (!before) return (now - after.at) / 1000;
    const written = before.at + ((after.at - before.at) * (offset - before.end)) / (after.end - before.end);
    return (now - written) / 1000;
  }
}

/** Takes out the sample that is missed least: whose neighbours are the closest to each other for their age. */
function thin(samples: Sample[], now: number): void {
  let [least, at] = [Number.POSITIVE_INFINITY, 1];
  for (let index = 1; index < samples.length - 1; index++) {
    const [before, own, after] = [samples[index - 1], samples[index], samples[index + 1]];
    if (!before || !own || !after) continue;
    const gap = (after.at - before.at) / (now - own.at + 1);
    if (gap < least) [least, at] = [gap, index];
  }
  samples.splice(at, 1);
}
