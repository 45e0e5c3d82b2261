/** Tests how the commands report a change that waits for a maintenance window. */
import assert from "node:assert/strict";
import type { OperationResult } from "../../../../deploy/engine/results.ts";
import { engineEnvironment } from "../../../../deploy/engineEnvironment.ts";
import { reviewMarkdown } from "../../../../deploy/plan/markdown.ts";
import { planParts } from "../../../../deploy/plan/planParts.ts";
import { formatDeployPlan } from "../../../../deploy/plan/planText.ts";
import { formatDeployClosing } from "../../../../deploy/progress/closing.ts";

const UNTIL = "waiting for the maintenance window on Tue 2027-01-05 02:00 (UTC)";
const PLAN: OperationResult = {
  stack: "shop",
  operation: "preview",
  changes: {},
  steps: [],
  restartPlan: [],
  topicPlan: [],
  volumePlan: [],
  warnings: [],
  seconds: 1,
  isUpToDate: true,
  pending: [UNTIL, "brokers: kafka-0 to kafka-2 restart, one at a time, because of"],
};

describe("a change that waits for a maintenance window", () => {
  it("appears in every form of the plan, even if nothing changes now", () => {
    const texts = [
      formatDeployPlan(PLAN),
      formatDeployPlan({ ...PLAN, isUpToDate: false }),
      reviewMarkdown({ stack: "shop", outcome: "unchanged", parts: planParts(PLAN), losesData: false, steps: 0 }),
      formatDeployClosing({ ...PLAN, outputs: {} }),
    ];
    for (const text of texts) assert.ok(text.includes(UNTIL) && !text.includes("up to date"), text);
  });

  it("is deployed by the option now, which reaches the program like whilePaused", () => {
    const switches = (options: object) => Object.keys(engineEnvironment(options)).filter((key) => /^KAFKA/.test(key));
    assert.deepEqual(switches({}), []);
    assert.deepEqual(switches({ now: true, whilePaused: true }), ["KAFKA_PLATFORM_NOW", "KAFKA_PLATFORM_WHILE_PAUSED"]);
  });
});
