/** Tests how a deployment continues from the state that the previous deployment left. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import { ROOT_RESOURCE_SCOPE } from "../../../components/shared/scope.ts";
import { FIRST_ROLLOUT_RECORD } from "../../../stacks/contents.ts";
import { flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import type { StateResources } from "../../../stacks/state/engineCalls.ts";
import {
  type FinishedUpdateRecord,
  parseAppliedOutput,
  parseFinishedUpdateRecord,
  parseRolloutRecord,
  type RolloutRecord,
} from "../../../stacks/state/formats.ts";
import { writeRolloutRecord } from "../../../stacks/state/write.ts";
import { type MockedRun, runWithMocks } from "../../support/mocks/world.ts";
import { settings as resolveSettings } from "../../support/settings/deployments.ts";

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

describe("the state of a stack with more than 1,000 settings", function () {
  this.timeout(240_000);
  const stack = (topics: number): SettingsInput => ({
    preset: "none",
    topics: {
      items: Object.fromEntries(Array.from({ length: topics }, (_, index) => [`t${index}`, { partitions: 1 }])),
    },
  });
  const largestMap = (value: unknown): number =>
    typeof value === "object" && value !== null
      ? Math.max(Object.keys(value).length, ...Object.values(value).map(largestMap))
      : 0;
  const stashesOf = (found: MockedRun<unknown>) => ({
    steps: stashOf(found, "steps"),
    applied: stashOf(found, "applied"),
  });

  it("has no large map, and continues like the single map of release 0.6.0", async () => {
    const first = await run(stack(1_200));
    const grouped = stashesOf(first);
    const settings = parseAppliedOutput(first.outputs["appliedShape"]);
    assert.ok(largestMap(grouped) <= 256);
    assert.deepEqual(parseFinishedUpdateRecord(grouped.applied)?.settings, settings);
    const released = { ...grouped, applied: { ...(grouped.applied as object), format: 2, settings } };
    // Without `appliedShape`, the settings can only come from the Stash.
    const outputs = { clusterId: first.outputs["clusterId"] };
    const fromGrouped = await run(stack(1_201), outputs, stateOf(grouped));
    const fromReleased = await run(stack(1_201), outputs, stateOf(released));
    assert.deepEqual(stashesOf(fromReleased), stashesOf(fromGrouped));
    assert.deepEqual(Object.keys((stashOf(fromGrouped, "steps") as RolloutRecord).edits?.[0] ?? {}), [
      "topics.items.t1200",
    ]);
  });

  it("remembers thousands of edits and removed topics without a large map", async () => {
    const settings = resolveSettings(stack(1_200));
    const values = flattenAppliedSettings(settings);
    const record = { ...FIRST_ROLLOUT_RECORD, edits: [values], leftOut: values };
    const written = await runWithMocks(() => writeRolloutRecord(record, settings, ROOT_RESOURCE_SCOPE).urn, {
      stack: "dev",
    });
    const steps = stashOf(written, "steps") as RolloutRecord;
    assert.ok(largestMap(steps) <= 256);
    const { edits, leftOut } = parseRolloutRecord(steps) ?? {};
    assert.deepEqual([edits, leftOut], [[values], values]);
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
