/** Runs the program with the request that the deploy library writes, and reads the plan that the program hands over. */
import assert from "node:assert/strict";
import { mock } from "node:test";
import type { SettingsInput } from "../../../components/schema.ts";
import { openPlanChannel } from "../../../deploy/engine/planChannel.ts";
import type { PlanRequest } from "../../../stacks/plan/handover.ts";
import type { PlatformPlan } from "../../../stacks/plan/types.ts";
import type { RolloutRecord } from "../../../stacks/state/formats.ts";
import { runWithMocks } from "../../support/mocks/world.ts";

type Outputs = Readonly<Record<string, unknown>>;

async function run(stack: SettingsInput, lastOutputs: Outputs, request: PlanRequest = {}, preview = false) {
  const { kafkaPlatform } = await import("../../../index.ts");
  const channel = openPlanChannel({ request, redact: String, completeCommands: String });
  Object.assign(process.env, channel.env);
  // Without an engine, the Pulumi SDK prints the program's warnings to the console.
  const warn = mock.method(console, "warn", () => undefined);
  try {
    const program = () => kafkaPlatform(stack, () => Promise.resolve({ claims: [] }));
    const mocked = await runWithMocks(program, { stack: "dev", lastOutputs, preview }).catch((error: unknown) => {
      if (channel.refusals().length === 0) throw error;
    });
    return {
      mocked,
      plans: channel.plans(),
      refusals: channel.refusals().map(({ rule, path }) => `[${rule}] ${path}`),
    };
  } finally {
    for (const name of Object.keys(channel.env)) Reflect.deleteProperty(process.env, name);
    channel.close();
    warn.mock.restore();
  }
}

const outputsOf = async (...args: Parameters<typeof run>): Promise<Outputs> =>
  (await run(...args)).mocked?.outputs ?? assert.fail("The deployment was refused.");
const previewOf = async (stack: SettingsInput, last: Outputs, request: PlanRequest = {}): Promise<PlatformPlan> =>
  (await run(stack, last, request, true)).plans[0] ?? assert.fail("The program has handed over no plan.");

describe("a deployment with a confirmed plan", function () {
  // The first run bundles the agent.
  this.timeout(240_000);
  const stack = (heap: string, more: SettingsInput = {}): SettingsInput => ({
    preset: "none",
    kafka: { heap },
    topics: { items: { orders: { retention: "7d" }, old: {} } },
    ...more,
  });
  let last: Outputs;
  before(async () => {
    last = await outputsOf(stack("1g"), {});
  });

  afterEach(() => {
    mock.timers.reset();
  });

  it("is refused if the state or the settings have changed since its preview", async () => {
    const other = await outputsOf(stack("1100m"), {});
    const request = { confirmed: [await previewOf(stack("1200m"), last)] };
    const refused = (path: string) => ({ mocked: undefined, plans: [], refusals: [`[changed-meanwhile] ${path}`] });
    assert.deepEqual(await run(stack("1200m"), other, request), refused("state"));
    assert.deepEqual(await run(stack("1300m"), last, request), refused("settings"));
    assert.deepEqual(await run(stack("1200m"), last, { confirmed: [] }), refused("cluster"));
    assert.match(String((await outputsOf(stack("1200m"), last, request))["appliedShape"]), /^kafka\.heap = "1200m"$/m);
  });

  it("approves the confirmed losses with their topic ids, and does not compute them again", async () => {
    const next = stack("1g", { topics: { items: { orders: { retention: "1d" }, old: { state: "absent" } } } });
    const inKafka = "orders: retention.ms 30d → 1d: older records are deleted";
    const plan = await previewOf(next, last, { corrections: [inKafka] });
    const losses = plan.losses.map((loss) => (loss.line === inKafka ? loss : { ...loss, topicId: "id-of-old" }));
    const { mocked, plans } = await run(next, last, { confirmed: [{ ...plan, losses }] });
    const { approvals } = (mocked ?? assert.fail()).one("Stash", "steps").inputs["input"] as RolloutRecord;
    assert.deepEqual(approvals?.losses, [
      { loss: "old: deleted, with all its records", topicId: "id-of-old" },
      { loss: inKafka },
    ]);
    assert.deepEqual(plans[0]?.losses, losses);
  });

  it("still holds a restart if the maintenance window has opened since its preview", async () => {
    const next = stack("1200m", { maintenance: { windows: [{ days: ["Tue"], from: "02:00", to: "04:00" }] } });
    mock.timers.enable({ apis: ["Date"], now: new Date("2027-01-05T01:59Z") });
    const plan = await previewOf(next, last);
    mock.timers.setTime(Date.parse("2027-01-05T02:01Z"));
    assert.match(plan.held?.lines[0] ?? "", /^waiting for the maintenance window/);
    const repeated = await previewOf(next, last, { keepsWaiting: true });
    assert.deepEqual([repeated.change, repeated.held?.change], [plan.change, plan.held?.change]);
    const bound = await outputsOf(next, last, { confirmed: [plan] });
    assert.match(String(bound["appliedShape"]), /^kafka\.heap = "1g"$/m);
    assert.match(String((await outputsOf(next, last))["appliedShape"]), /^kafka\.heap = "1200m"$/m);
  });
});
