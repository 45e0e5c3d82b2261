import assert from "node:assert/strict";
import { mock } from "node:test";
import { openPlanChannel } from "../../../../deploy/engine/planChannel.ts";
import { publishPlan } from "../../../../stacks/plan/create.ts";
import type { PlatformPlan } from "../../../../stacks/plan/types.ts";
import { planOfChange, planWith } from "../../../support/plans.ts";

/** Without an engine, the Pulumi SDK prints the program's messages to the console. */
async function readMessages(plan: PlatformPlan): Promise<string[]> {
  const log = mock.method(console, "log", () => undefined);
  try {
    await publishPlan(plan, {}, undefined);
    return log.mock.calls.map(({ arguments: [message] }) => String(message));
  } finally {
    log.mock.restore();
  }
}

describe("publishPlan", () => {
  const restarting = planOfChange({}, { kafka: { heap: "900m" } });
  const waiting = planWith({
    held: { lines: ["waiting for a window", "kafka.heap"], opensAt: "", nodeSets: [], losses: [], change: "heap" },
  });

  it("logs the restarts under plain pulumi", async () => {
    assert.match((await readMessages(restarting)).join(), /Pods:\n {2}.*kafka\.heap/s);
  });

  it("logs a change that waits under plain pulumi", async () => {
    assert.match((await readMessages(waiting)).join(), /Not deployed yet:\n {2}waiting for a window\n {2}kafka\.heap$/);
  });

  it("logs nothing if no pod restarts and no change waits", async () => {
    assert.deepEqual(await readMessages(planWith()), []);
  });

  it("leaves both to the deploy library if that runs the program", async () => {
    const channel = openPlanChannel({ request: {}, redact: String, completeCommands: String });
    Object.assign(process.env, channel.env);
    try {
      assert.deepEqual([await readMessages(restarting), await readMessages(waiting)], [[], []]);
    } finally {
      for (const name of Object.keys(channel.env)) Reflect.deleteProperty(process.env, name);
      channel.close();
    }
  });
});
