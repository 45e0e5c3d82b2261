/**
 * Shared types and helpers for the benchmarks. A measurement is compared with a baseline from the same run, unless
 * `how` says otherwise.
 */

export interface BenchMeasurement {
  /** The description of what was measured, as it appears in the table. */
  readonly what: string;
  /** The result and the values it is derived from, such as `1.32× (1.82 s against 1.38 s)`. */
  readonly figure: string;
  /** The target, or undefined if the row only reports a cost. */
  readonly goal?: string;
  readonly met?: boolean;
  /** The method, which is printed below the table. If several rows have the same text, it is printed once. */
  readonly how: string;
  /** The marked section of bench/results.md for this row, if it is not the section with the benchmark's name. */
  readonly section?: string;
}

export interface BenchScenario {
  /** The name that selects this benchmark on the command line. */
  readonly name: string;
  run(say: (line: string) => void): Promise<BenchMeasurement[]>;
}

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted.length >> 1;
  const [low = 0, high = 0] = [sorted[sorted.length % 2 === 0 ? middle - 1 : middle], sorted[middle]];
  return (low + high) / 2;
}

/**
 * Runs the functions in turn and returns the results of each. The order is reversed in every other round, so that noise
 * affects all of them equally.
 */
export async function runContendersInTurns<Sides extends readonly ((round: number) => Promise<unknown>)[]>(
  rounds: number,
  ...sides: Sides
): Promise<{ [Index in keyof Sides]: Awaited<ReturnType<Sides[Index]>>[] }> {
  const all = sides.map((run) => ({ run, figures: [] as unknown[] }));
  for (let round = 0; round < rounds; round += 1)
    for (const { run, figures } of round % 2 === 0 ? all : all.toReversed()) figures.push(await run(round));
  return all.map(({ figures }) => figures) as never;
}

export const formatMsAsSeconds = (milliseconds: number): string => `${(milliseconds / 1000).toFixed(2)} s`;

/** Formats two durations in milliseconds as, for example, `1.32× (1.82 s against 1.38 s)`. */
export const formatTimeRatio = (ours: number, theirs: number): string =>
  `${(ours / theirs).toFixed(2)}× (${formatMsAsSeconds(ours)} against ${formatMsAsSeconds(theirs)})`;
