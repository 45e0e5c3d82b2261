/**
 * Schedules when each record is due. The schedule is fixed in advance, so a broker that stalls makes every record late
 * that was due during the stall.
 */

const NS_PER_SECOND = 1e9;

/**
 * The schedule of the records that go to one broker, evenly spaced in time. Times are in nanoseconds since the start of
 * the run.
 */
export class BenchmarkSendSchedule {
  /** The total number of records in this schedule. */
  readonly records: number;
  /** The number of records that have been sent. */
  sent = 0;
  readonly #interval: number;

  /** @param rate the records per second for this broker */
  constructor(rate: number, records: number) {
    this.records = records;
    this.#interval = NS_PER_SECOND / rate;
  }

  dueAt(record: number): number {
    return record * this.#interval;
  }

  /** Returns the number of records that are due but have not been sent. */
  due(now: number): number {
    return Math.min(this.records, Math.floor(now / this.#interval) + 1) - this.sent;
  }
}

/** Splits a total into whole numbers that are proportional to the weights and add up to the total. */
export function splitByWeight(total: number, weights: readonly number[]): number[] {
  const totalWeight = weights.reduce((sum, weight) => sum + weight, 0);
  let cumulativeWeight = 0;
  let assigned = 0;
  return weights.map((weight) => {
    cumulativeWeight += weight;
    const share = Math.round((total * cumulativeWeight) / totalWeight) - assigned;
    assigned += share;
    return share;
  });
}
