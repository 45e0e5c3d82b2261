/** What a deployment that changes the number of brokers passes to its preflight and settle Jobs. */
import assert from "node:assert/strict";
import { preflightRole, settleRole } from "../../components/rollout/job.ts";
import { platformObjects } from "../../stacks/contents.ts";
import { appliedValues } from "../../stacks/lastUp/appliedSettings.ts";
import { rolloutTo } from "../../stacks/lastUp/interrupted.ts";
import type { LastUp } from "../../stacks/lastUp/read.ts";
import { stackOf } from "../../stacks/stack.ts";
import { orderOf } from "../support/orders.ts";
import { load } from "../support/settings.ts";

const PROGRAMS = {
  agent: { code: "", digest: "0".repeat(64) },
  sidecar: { code: "" },
  fetcher: { code: "" },
  reporter: "",
};
const settingsWith = (replicas: number) =>
  load({ preset: "none", kafka: { replicas, diskGuard: { free: 20 } } }).settings;
const deployed = (replicas: number): LastUp => ({ applied: appliedValues(settingsWith(replicas)) });

function orders(last: LastUp, replicas: number) {
  const settings = settingsWith(replicas);
  const inputs = platformObjects(stackOf(settings, PROGRAMS, rolloutTo(settings, last)));
  return { preflight: orderOf(preflightRole, { inputs }), settle: orderOf(settleRole, { inputs }) };
}

describe("a deployment that changes the number of brokers", () => {
  it("tells the settle Job which brokers join, so that it removes cordons left from a scale-down", () => {
    const interrupted = { ...deployed(5), record: rolloutTo(settingsWith(4), deployed(5)) };
    assert.deepEqual(
      [deployed(3), interrupted, deployed(5), {}].map((last) => orders(last, 5).settle.joinedFrom),
      [3, 4, undefined, undefined],
    );
  });

  it("tells the preflight of a scale-down how much room the disk guard needs", () => {
    assert.equal(orders(deployed(5), 3).preflight.keepFree, 0.3);
  });
});
