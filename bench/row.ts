/** Shared types and helpers for the benchmarks. A measurement is compared with a baseline from the same run. */

export interface BenchMeasurement {
  /** The description of what was measured, as it appears in the table. */
  readonly what: string;
  /** The result and the values it is derived from, such as `1.32× (1.82 s against 1.38 s)`. */
  readonly figure: string;
  /** The same figure for the baseline release, if the row compares with something else than that release. */
  readonly previous?: string;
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

/** Returns the number of rounds that `BENCH_ROUNDS` asks for, or else the benchmark's default. */
export function readRounds(byDefault: number, env: NodeJS.ProcessEnv = process.env): number {
  const text = env["BENCH_ROUNDS"] ?? String(byDefault);
  if (!/^[1-9]\d?$/.test(text)) throw new Error(`BENCH_ROUNDS: found "${text}", expected a number from 1 to 99`);
  return Number(text);
}

export const describeRounds = (rounds: number): string =>
  rounds === 1 ? "Each measurement ran once." : `Each result is the median of ${rounds} alternating runs.`;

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

export const formatMebibytes = (mebibytes: number): string => `${mebibytes.toFixed(0)} MiB`;

/** Formats two values as, for example, `1.32× (1.82 s against 1.38 s)`. By default they are milliseconds. */
export const formatRatio = (ours: number, theirs: number, format = formatMsAsSeconds): string =>
  `${(ours / theirs).toFixed(2)}× (${format(ours)} against ${format(theirs)})`;

interface Samples {
  readonly ours: readonly number[];
  readonly theirs: readonly number[];
}

export interface Comparison extends Samples, Pick<BenchMeasurement, "what" | "how" | "section"> {
  /** The name of the baseline, which follows "compared with". */
  readonly baseline: string;
  /** The same comparison for the baseline release. */
  readonly previous?: Samples;
  /** The highest ratio that meets the goal. */
  readonly goal?: number;
  readonly format?: (value: number) => string;
}

/** Returns the row that compares the medians of two series. */
export function compare({
  what,
  baseline,
  ours,
  theirs,
  previous,
  goal,
  format,
  ...rest
}: Comparison): BenchMeasurement {
  const figureOf = (samples: Samples): string => formatRatio(median(samples.ours), median(samples.theirs), format);
  return {
    what: `${what}, compared with ${baseline}`,
    figure: figureOf({ ours, theirs }),
    ...(previous && { previous: figureOf(previous) }),
    ...(goal !== undefined && { goal: `≤ ${goal}×`, met: median(ours) / median(theirs) <= goal }),
    ...rest,
  };
}
