import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { SettingsInput } from "../../../../components/schema.ts";
import { loadRunningStackSettings } from "../../../../deploy/stackSettings.ts";
import { findDueDeployment, findHeldChanges, summarizePending } from "../../../../deploy/status/pending.ts";
import { after, CLOSED, held, merge, OPEN, running, TUESDAY_NIGHT } from "../../../support/maintenance/decisions.ts";
import { begun, settings } from "../../../support/settings/deployments.ts";

const TUESDAYS = { timeZone: "Europe/Berlin", windows: [{ days: ["Tue"], from: "02:00", to: "04:00" }] } as const;
const HELD_ON_MONDAY = { lines: ["waiting for the window"], nodeSets: ["kafka"], heldAt: "2027-01-04T12:00:00Z" };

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

describe("the pending lines", () => {
  const STACK = merge(TUESDAY_NIGHT, { preset: "none", kafka: { heap: "256m" } });
  const NEW_HEAP = merge(STACK, { kafka: { heap: "300m" } });
  const linesOf = (input: SettingsInput, now = CLOSED, previous = running(STACK)): readonly string[] | undefined =>
    findHeldChanges(previous, settings(input), undefined, now)?.lines;

  it("are those of the deployment while the stack file is unchanged", async () => {
    const decision = await held(running(STACK), NEW_HEAP);
    assert.deepEqual(linesOf(NEW_HEAP, CLOSED, after(running(STACK), decision)), decision.waiting.change.lines);
  });

  it("follow the stack file, and never name a window that has passed", () => {
    assert.match(linesOf(merge(STACK, { kafka: { heap: "320m" } }))?.join() ?? "", /"256m" → "320m"/);
    assert.equal(linesOf(NEW_HEAP, OPEN)?.[0], "waiting for the next deployment");
    assert.match(linesOf(NEW_HEAP, new Date("2026-11-25T12:00Z"))?.[0] ?? "", /Tue 2026-12-01 02:00/);
  });

  it("leave out an edit that the next deployment applies at once", () => {
    assert.deepEqual(linesOf(merge(NEW_HEAP, { kafka: { retention: "30d" } })), linesOf(NEW_HEAP));
  });

  it("are gone once the change is out of the stack file, even after failed deployments", () => {
    const withTopic = merge(STACK, { topics: { items: { refunds: {} } } });
    const failed = begun(begun(running(STACK), NEW_HEAP), withTopic);
    assert.deepEqual([linesOf(STACK), linesOf(withTopic, CLOSED, failed)], [undefined, undefined]);
  });

  it("do not mistake the defaults that the first deployment chose for a change", () => {
    const scheduling = { antiAffinity: "required" } as const;
    const previous = running({ preset: "none", scheduling, podDefaults: 2 });
    const folder = mkdtempSync(join(tmpdir(), "pending-"));
    try {
      const file = join(folder, "Pulumi.test.yaml");
      const config = { "kafka-platform:preset": "none", "kafka-platform:scheduling": scheduling };
      writeFileSync(file, JSON.stringify({ config }));
      const wanted = loadRunningStackSettings("test", previous.applied ?? {}, { file });
      assert.equal(findHeldChanges(previous, wanted, undefined, CLOSED), undefined);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
