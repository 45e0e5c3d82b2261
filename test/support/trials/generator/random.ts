/** Draws values from fast-check one at a time, because the next step of a trial depends on what has happened so far. */
import * as fc from "fast-check";

export class Random {
  readonly #generate: fc.GeneratorValue;

  private constructor(generate: fc.GeneratorValue) {
    this.#generate = generate;
  }

  static async fromSeed(seed: number): Promise<Random> {
    const [generate] = await fc.sample(fc.noBias(fc.gen()), { seed, numRuns: 1 });
    if (generate === undefined) throw new Error("fast-check returned no generator.");
    return new Random(generate);
  }

  integer(min: number, max: number): number {
    return this.#generate(fc.integer, { min, max });
  }

  chance(probability: number): boolean {
    return this.integer(0, 999) < probability * 1000;
  }

  pick<const T>(items: readonly T[]): T {
    const item = items[this.integer(0, Math.max(0, items.length - 1))];
    if (item === undefined) throw new Error("There is nothing to choose from.");
    return item;
  }

  /** Chooses a key in proportion to its weight, which must be a whole number. */
  weighted<Key extends string>(weights: Readonly<Record<Key, number>>): Key {
    return this.pick(Object.entries<number>(weights).flatMap(([key, weight]) => Array<Key>(weight).fill(key as Key)));
  }

  shuffle<T>(items: readonly T[]): T[] {
    return this.#generate(fc.shuffledSubarray<T>, [...items], { minLength: items.length });
  }
}
