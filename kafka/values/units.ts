/**
 * Parses and formats sizes and durations. Sizes stay as text in the settings, because Kubernetes and the JVM read them
 * as written. They are only converted to bytes when a rule or formula needs a number.
 */

import { parseQuantity } from "./quantity.ts";

export const MIB = 2 ** 20;
export const [SECOND_MS, MINUTE_MS, HOUR_MS, DAY_MS] = [1000, 60_000, 3_600_000, 86_400_000];
const DURATION_UNITS: Record<string, number> = {
  ms: 1,
  s: SECOND_MS,
  m: MINUTE_MS,
  h: HOUR_MS,
  d: DAY_MS,
  w: 7 * DAY_MS,
};

/**
 * Matches a Kubernetes memory or storage quantity, which is a number with an optional suffix (Ki, Mi, Gi, Ti, Pi, k, M,
 * G, T or P).
 */
export const QUANTITY_PATTERN = /^(\d+(?:\.\d+)?)(Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?$/;
/** Matches a Kubernetes CPU quantity in cores (`2`, `0.5`) or millicores (`500m`). */
export const CPU_QUANTITY_PATTERN = /^(\d+(?:\.\d+)?|\d+m)$/;
/** Matches a JVM heap size, which is an integer followed by k, m or g. */
export const HEAP_SIZE_PATTERN = /^(\d+)([kmgKMG])$/;
/** Matches a duration, which is an integer followed by ms, s, m, h, d or w. */
export const DURATION_PATTERN = /^(\d+)(ms|s|m|h|d|w)$/;

/** Converts a size in a stack file, such as `500Gi`, to bytes, rounding up. Returns `undefined` if the text is invalid. */
export function parseQuantityBytes(text: string): number | undefined {
  const bytes = QUANTITY_PATTERN.test(text) ? parseQuantity(text) : undefined;
  return bytes === undefined ? undefined : Math.ceil(bytes);
}

/**
 * Converts a JVM heap size such as `8g` to bytes, where k, m and g are powers of 1024. Returns `undefined` if the text
 * is invalid.
 */
export function parseHeapBytes(text: string): number | undefined {
  const match = HEAP_SIZE_PATTERN.exec(text);
  if (!match?.[1] || !match[2]) return undefined;
  return Number(match[1]) * { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 }[match[2].toLowerCase() as "k" | "m" | "g"];
}

/** Converts a CPU quantity in a stack file, such as `500m`, to cores. Returns `undefined` if the text is invalid. */
export function parseCpuCores(text: string): number | undefined {
  return CPU_QUANTITY_PATTERN.test(text) ? parseQuantity(text) : undefined;
}

/** Converts a duration such as `7d` to milliseconds. Returns `undefined` if the text is invalid. */
export function parseDurationMs(text: string): number | undefined {
  const match = DURATION_PATTERN.exec(text);
  if (!match?.[1] || !match[2]) return undefined;
  return Number(match[1]) * (DURATION_UNITS[match[2]] ?? Number.NaN);
}

/** Formats bytes for a message, such as `1.5 TiB` or `512 MiB`. */
export function formatBytes(bytes: number): string {
  const units = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"];
  const power = Math.min(Math.floor(Math.log2(Math.max(bytes, 1)) / 10), units.length - 1);
  const value = bytes / 2 ** (10 * power);
  return `${Number(value.toFixed(value < 10 ? 1 : 0))} ${units[power] ?? "B"}`;
}

/** Formats milliseconds as in a stack file, such as `7d`. A negative value becomes `unlimited`. */
export function formatDuration(ms: number): string {
  if (ms < 0) return "unlimited";
  const unit = (["d", "h", "m", "s"] as const).find((name) => ms > 0 && ms % (DURATION_UNITS[name] ?? 0) === 0) ?? "ms";
  return `${ms / (DURATION_UNITS[unit] ?? 1)}${unit}`;
}
