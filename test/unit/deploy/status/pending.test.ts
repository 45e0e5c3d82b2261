import assert from "node:assert/strict";
import { findDueDeployment, summarizePending } from "../../../../deploy/status/pending.ts";

const TUESDAYS = { timeZone: "Europe/Berlin", windows: [{ days: ["Tue"], from: "02:00", to: "04:00" }] } as const;
const HELD_ON_MONDAY = { lines: ["waiting for the window"], heldAt: "2027-01-04T12:00:00Z" };

function judge(checkedAt: string): unknown[] {
  const pending = summarizePending(HELD_ON_MONDAY, TUESDAYS, new Date(checkedAt));
  const command = (name: string, words = ""): string => `${name} ${words}`.trim();
  const [warning] = findDueDeployment({ pending, deployment: "finished", checkedAt }, { command });
  return [pending?.window, pending?.nextWindowAt, warning?.command];
}

describe("the changes that wait for a maintenance window", () => {
  it("cause no warning before the window", () => {
    assert.deepEqual(judge("2027-01-05T00:59:00Z"), ["ahead", "2027-01-05T01:00:00.000Z", undefined]);
  });

  it("are due while the window is open", () => {
    assert.deepEqual(judge("2027-01-05T01:00:00Z"), ["open", undefined, "up"]);
  });

  it("need the next window or --now once the window has passed", () => {
    assert.deepEqual(judge("2027-01-05T03:00:00Z"), ["missed", "2027-01-12T01:00:00.000Z", "up --now"]);
  });
});
