/** Series in promtool's notation, with one value per minute. */

/** Maps each series, without its label `namespace`, to its values. Null means that the series does not exist. */
export type PromtoolSeries = Readonly<Record<string, string | null>>;

/** The minute at which the tests check which alerts fire. */
export const EVALUATION_MINUTE = 100;
export const constantSeries = (value: number): string => `${value}x${EVALUATION_MINUTE + 20}`;
export const growingSeries = (byMinute: number): string => `0+${byMinute}x${EVALUATION_MINUTE + 20}`;

export const SECONDS_PER_DAY = 86_400;
