/** Tracks the end offsets of partitions over time, so that a lag in records can be converted to seconds. */

interface EndOffsetSample {
  /** The time of the sample, in milliseconds since the epoch. */
  at: number;
  readonly end: number;
}

/**
 * The number of samples per partition. With {@link dropLeastUsefulSample}, sixty samples cover weeks with an error of
 * about 20 %.
 */
const MAX_SAMPLES = 60;

export class EndOffsetHistory {
  readonly #partitions = new Map<string, EndOffsetSample[]>();

  /**
   * Records the end offsets of one poll. Missing partitions are kept, because a partition without a leader will come
   * back.
   */
  remember(at: number, ends: ReadonlyMap<string, number>): void {
    for (const [partition, end] of ends) {
      const samples = this.#partitions.get(partition) ?? [];
      const [before, last] = [samples.at(-2), samples.at(-1)];
      // The end offset went down, so the topic was recreated.
      if (last && end < last.end) samples.length = 0;
      // For a period without new records, only its first and last samples are needed.
      if (last && before && before.end === end && last.end === end) last.at = at;
      else samples.push({ at, end });
      if (samples.length > MAX_SAMPLES) dropLeastUsefulSample(samples, at);
      this.#partitions.set(partition, samples);
    }
  }

  /** Forgets all partitions except the given ones. */
  keep(partitions: ReadonlySet<string>): void {
    for (const partition of this.#partitions.keys()) {
      if (!partitions.has(partition)) this.#partitions.delete(partition);
    }
  }

  end(partition: string): number | undefined {
    return this.#partitions.get(partition)?.at(-1)?.end;
  }

  /**
   * Estimates the seconds since the record at `offset` was written. For a record that is older than the history, this
   * is a lower bound.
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

/** Removes the sample whose neighbours are closest together relative to its age. */
function dropLeastUsefulSample(samples: EndOffsetSample[], now: number): void {
  let [least, at] = [Number.POSITIVE_INFINITY, 1];
  for (let index = 1; index < samples.length - 1; index++) {
    const [before, sample, after] = [samples[index - 1], samples[index], samples[index + 1]];
    if (!before || !sample || !after) continue;
    const gap = (after.at - before.at) / (now - sample.at + 1);
    if (gap < least) [least, at] = [gap, index];
  }
  samples.splice(at, 1);
}
