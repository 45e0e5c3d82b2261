/** When each record is due: planned before the first is sent, so that a broker which stalls makes every record late that was due meanwhile. */

const NS_PER_SECOND = 1e9;

/** Records that go to one broker, evenly spread over time. Times are nanoseconds since the run began. */
export class Lane {
  /** Records of the lane. */
  readonly records: number;
  /** How many have been sent. */
  sent = 0;
  readonly #interval: number;

  /** @param rate records a second of the lane */
  constructor(rate: number, records: number) {
    this.records = records;
    this.#interval = NS_PER_SECOND / rate;
  }

  dueAt(record: number): number {
    return record * this.#interval;
  }

  /** How many are due and not sent yet. */
  due(now: number): number {
    return Math.min(this.records, Math.floor(now / this.#interval) + 1) - this.sent;
  }
}

/** Shares of a number that are as even as weights allow, and add up to it. */
export function shares(total: number, weights: readonly number[]): number[] {
  const all = weights.reduce((sum, weight) => sum + weight, 0);
  let before = 0;
  let given = 0;
  return weights.map((weight) => {
    before += weight;
    const share = Math.round((total * before) / all) - given;
    given += share;
    return share;
  });
}
