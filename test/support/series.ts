/** Series as promtool reads them, minute by minute. */

/** Series without their label `namespace` → values in promtool's notation; null where there is no such series. */
export type Series = Readonly<Record<string, string | null>>;

/** Minute in which it is asked which alerts fire. */
export const ASKED = 100;
export const at = (value: number): string => `${value}x${ASKED + 20}`;
export const growing = (byMinute: number): string => `0+${byMinute}x${ASKED + 20}`;

export const DAYS = 86_400;
