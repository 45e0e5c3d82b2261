/** What to write in place of a property's value that Kafka refuses: its numbers have no unit. */
import { scalarReadings } from "../values/scalarReadings.ts";
import { durationMs, quantityBytes } from "../values/units.ts";

/** Milliseconds of what such keys count. */
const TIMES: readonly (readonly [ending: RegExp, unit: number])[] = [
  [/[._]ms$/, 1],
  [/[._]seconds$/, 1000],
];
const BYTES = /[._](?:bytes|size|memory)$/;

/** Kafka counts most sizes in Java's int. */
const MOST_BYTES = 2 ** 31 - 1;

export function propertyRemedy(key: string, value: string): string {
  const meant = /^[+-]?\d+$/.test(value.trim()) ? undefined : meantNumber(key, value);
  return meant === undefined
    ? "write it as Kafka's documentation of the key has it; numbers have no unit"
    : `write ${meant}: numbers have no unit`;
}

function meantNumber(key: string, value: string): number | undefined {
  const readings = [value, ...scalarReadings(value)].filter((one) => typeof one === "string");
  const unit = TIMES.find(([ending]) => ending.test(key))?.[1];
  const numbers = readings.map((text) => {
    if (unit !== undefined) return (durationMs(text) ?? Number.NaN) / unit;
    const bytes = BYTES.test(key) ? quantityBytes(text) : undefined;
    return bytes !== undefined && bytes <= MOST_BYTES ? bytes : Number.NaN;
  });
  return numbers.find(Number.isSafeInteger);
}
