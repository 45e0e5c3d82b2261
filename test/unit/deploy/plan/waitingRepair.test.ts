import assert from "node:assert/strict";
import type { Step } from "../../../../deploy/engine/results.ts";
import { leavesRepairWaiting } from "../../../../deploy/plan/outcomes/waitingRepair.ts";

const step = (op: string, objectName: string) => ({ op, objectName }) as Step;
const MARKER = step("update", "kafka-deployment");
const LIST = step("create-replacement", "kafka-restore-objects-list-0");
const waits = (plannedSteps: Step[], finished: Step[]) => leavesRepairWaiting({ plannedSteps, started: [], finished });

describe("a failed deployment", () => {
  it("leaves the repair waiting between the marker and the list, also if an earlier attempt wrote the marker", () => {
    assert.deepEqual([waits([MARKER, LIST], [MARKER]), waits([LIST], [])], [true, true]);
  });

  it("does not affect the repair before the marker, after the list, or in a stack without the repair", () => {
    const results = [waits([MARKER, LIST], []), waits([MARKER, LIST], [MARKER, LIST]), waits([MARKER], [MARKER])];
    assert.deepEqual(results, [false, false, false]);
  });
});
