/** Tests how a deployment continues from the state that the previous deployment left. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import type { StateResources } from "../../../stacks/state/engineCalls.ts";
import type { FinishedUpdateRecord, RolloutRecord } from "../../../stacks/state/read.ts";
import { type MockedRun, runWithMocks } from "../../support/mocks/world.ts";

async function run(
  stack: SettingsInput,
  lastOutputs: Readonly<Record<string, unknown>> = {},
  state = {},
  preview = false,
) {
  const { kafkaPlatform } = await import("../../../index.ts");
  const options = { stack: "dev", lastOutputs, state, preview };
  return runWithMocks(() => kafkaPlatform(stack, () => Promise.resolve({ claims: [] })), options);
}

const stashOf = (found: MockedRun<unknown>, name: string): unknown => found.one("Stash", name).inputs["input"];
const stateOf = (stashes: Readonly<Record<string, unknown>>): StateResources =>
  Object.fromEntries(
    Object.entries(stashes).map(([name, input]) => [
      `urn:pulumi:dev::kafka-platform::pulumi:index:Stash::${name}`,
      { outputs: { input } },
    ]),
  );

describe("the state of an earlier release", function () {
  // The first run bundles the agent.
  this.timeout(240_000);
  const stack = (port?: number, data = "20Gi"): SettingsInput => ({
    preset: "none",
    kafka: { storage: { data } },
    security: port
      ? {
          alongside: {
            mode: "scram",
            listeners: { client: { port }, replication: { port: port - 1 }, controller: { port: port + 1 } },
          },
        }
      : {},
  });
  const lines = (values: Readonly<Record<string, string>>) =>
    Object.entries(values).map(([path, value]) => `${path} = ${value}`);

  it("is read in each released format, including the record of an interrupted deployment", async () => {
    const whole = await run(stack());
    const finished = stashOf(whole, "applied") as FinishedUpdateRecord;
    const cutShort = await run(stack(9192), whole.outputs, stateOf({ steps: stashOf(whole, "steps") }));
    const steps = stashOf(cutShort, "steps") as RolloutRecord;
    const { format, ...former } = { ...steps, begun: steps.begun.map(lines) };
    assert.equal(format, 2);
    for (const [release, state] of [
      ["0.1.0", stateOf({ steps: former, applied: "1a2b3c4d" })],
      ["12e4443", stateOf({ steps, applied: finished })],
    ] as const) {
      const next = (change: SettingsInput) => run(change, whole.outputs, state);
      await assert.rejects(
        next(stack(9292)),
        /\[security-in-one-step\] .*\n +Found: .* compared with an interrupted deployment/,
        release,
      );
      await assert.rejects(
        next(stack(9192, "10Gi")),
        /\[volume-shrunk\] kafka\.storage\.data.*\n +Found: +10Gi/,
        release,
      );
      const again = stashOf(await next(stack(9192)), "steps") as RolloutRecord;
      assert.deepEqual([again.number, again.resumed, again.begun], [steps.number + 1, 1, steps.begun], release);
    }
  });

  it("is refused if another program wrote it, unless allowUnsafe lists that rule", async () => {
    const last = { appliedShape: "kafka: 3\n", clusterId: "q-EqHVvndwpJODR2YTw5rQ" };
    await assert.rejects(run(stack(), last), /\[applied-shape-unreadable\]/);
    const allowUnsafe = [{ rule: "applied-shape-unreadable", reason: "compared by hand", until: "2099-01-01" }];
    const { outputs } = await run({ ...stack(), allowUnsafe }, last);
    assert.match(String(outputs["appliedShape"]), /^kafka\.replicas = 3$/m);
    assert.equal(outputs["restartPlan"], undefined);
  });
});

describe("a plan with the same lines as the previous plan", function () {
  this.timeout(240_000);

  it("gets an extra line, because a preview only shows outputs that change", async () => {
    const absent: SettingsInput = { preset: "none", topics: { items: { orders: { state: "absent" } } } };
    const line = "orders: deleted if it exists, with all its records";
    const { outputs } = await run({ preset: "none" });
    const again = await run(absent, { ...outputs, topicPlan: [line] }, {}, true);
    assert.deepEqual(again.outputs["topicPlan"], [line, "(an earlier deployment had the same plan)"]);
  });
});
