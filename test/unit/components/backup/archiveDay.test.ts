import assert from "node:assert/strict";
import { calendarDaySpan } from "../../../../components/backup/job/archive/day.ts";

const HOUR = 3_600_000;

describe("a calendar day in a time zone", () => {
  const hours = (date: string, zone: string) => {
    const { from, to } = calendarDaySpan(date, zone);
    return [new Date(from).toISOString(), (to - from) / HOUR];
  };
  it("starts at its first local millisecond, and is shorter or longer if the clocks change", () => {
    assert.deepEqual(hours("2024-01-01", "UTC"), ["2024-01-01T00:00:00.000Z", 24]);
    assert.deepEqual(hours("2024-03-31", "Europe/Berlin"), ["2024-03-30T23:00:00.000Z", 23]);
    assert.deepEqual(hours("2024-10-27", "Europe/Berlin"), ["2024-10-26T22:00:00.000Z", 25]);
    // On this day, the clocks in São Paulo jumped from midnight to 01:00.
    assert.deepEqual(hours("2018-11-04", "America/Sao_Paulo"), ["2018-11-04T03:00:00.000Z", 23]);
  });
  it("is rejected if the date or the time zone is invalid", () => {
    for (const date of ["2024-02-30", "2024-1-1", "today"])
      assert.throws(() => calendarDaySpan(date, "UTC"), /such as 2024-01-31/);
    assert.throws(() => calendarDaySpan("2024-01-01", "Berlin"), /such as UTC or Europe\/Berlin/);
  });
});
