/** Series as promtool reads them, minute by minute. */

/** Series without their label `namespace` → values in promtool's notation; null where there is no such series. */
export type PromtoolSeries = Readonly<Record<string, string | null>>;

/** Minute in which it is asked which alerts fire. */
export const EVALUATION_MINUTE = 100;
export const constantSeries = (value: number): string => `${value}x${EVALUATION_MINUTE + 20}`;
export const growingSeries = (byMinute: number): string => `0+${byMinute}x${EVALUATION_MINUTE + 20}`;

export const SECONDS_PER_DAY = 86_400;
