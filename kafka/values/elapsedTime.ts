/** Formats measured and estimated times for people. `formatDuration` in units.ts formats the exact value of a setting. */
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from "./units.ts";

/** Formats how long something takes, as `37 s`, `2 min 5 s`, `12 min` or `1 h 5 min`. */
export function formatElapsed(seconds: number): string {
  const whole = Math.round(seconds);
  if (whole < 100) return `${whole} s`;
  if (whole < 300) return `${Math.floor(whole / 60)} min${whole % 60 === 0 ? "" : ` ${whole % 60} s`}`;
  const minutes = Math.round(whole / 60);
  return minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

const AGE_UNITS = [
  [DAY_MS, "d"],
  [HOUR_MS, "h"],
  [MINUTE_MS, "m"],
] as const;

/** Formats how far away a time is, in the largest unit that fits twice, as `90s`, `5m`, `36h` or `3d`. */
export function formatAge(ms: number): string {
  const [size, unit] = AGE_UNITS.find(([length]) => ms >= 2 * length) ?? [SECOND_MS, "s"];
  return `${Math.floor(Math.max(0, ms) / size)}${unit}`;
}
