import assert from "node:assert/strict";
import { isValidCronSchedule, longestScheduleGapMs } from "../../../../kafka/values/schedule.ts";

const [MINUTE, HOUR] = [1 / 60, 1];
const DAY = 24 * HOUR;

describe("the longest time between two runs of a schedule", () => {
  const CASES: Readonly<Record<string, number>> = {
    "17 2 * * *": DAY,
    "0 3 * * 0": 7 * DAY,
    "0 3 * * sun,wed": 4 * DAY,
    "0 3 * * 1-5": 3 * DAY,
    "*/5 * * * *": 5 * MINUTE,
    "7 */6 * * *": 6 * HOUR,
    "0 8,20 * * *": 12 * HOUR,
    "0 8-18/2 * * *": 14 * HOUR,
    "0 1 1 * *": 31 * DAY,
    // If both the day of the month and the day of the week are specified, either one is enough.
    "0 1 1 * mon": 7 * DAY,
    "0 1 */2 * mon": 2 * DAY,
    "0 0 29 2 *": 1461 * DAY,
    "@weekly": 7 * DAY,
    "@hourly": HOUR,
    "@every 1h30m": 1.5 * HOUR,
  };
  for (const [schedule, hours] of Object.entries(CASES)) {
    it(`is ${Number(hours.toFixed(2))} h for "${schedule}"`, () => {
      assert.ok(isValidCronSchedule(schedule));
      assert.equal(longestScheduleGapMs(schedule), Math.round(hours * 3_600_000));
    });
  }
});
