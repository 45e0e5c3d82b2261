import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { toRemovalLines } from "../../../../../stacks/plan/text.ts";
import { flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import { createRolloutRecord } from "../../../../../stacks/state/interrupted.ts";
import { planPodChangesWithHistory } from "../../../../../stacks/state/interruptedPods.ts";
import { findRemovals } from "../../../../../stacks/state/removals.ts";
import { formatRestartPlan, planPodChanges } from "../../../../../stacks/state/restartPlan.ts";
import { uncheckedSettings } from "../../../../support/settings/changes.ts";
import { poolA, withPools } from "../../../../support/settings/poolChanges.ts";

const plan = (from: SettingsInput, to: SettingsInput): string[] =>
  formatRestartPlan(planPodChanges(flattenAppliedSettings(uncheckedSettings(from)), uncheckedSettings(to)));

const [a, b] = [
  { firstId: 10, replicas: 2 },
  { firstId: 30, replicas: 1 },
];

describe("the restart plan of a stack with pools", () => {
  it("shows that a new pool restarts no other pod", () => {
    assert.deepEqual(plan({}, poolA(2)), [
      "controllers: no restart",
      "brokers: no restart",
      "pool a: kafka-a-0 to kafka-a-1 are added",
    ]);
  });

  it("lists the reasons for each pool, and announces no downtime for a single-broker pool", () => {
    const changed = withPools({ a: { ...a, heap: "800m" }, b: { ...b, heap: "900m" } });
    assert.deepEqual(plan(withPools({ a, b }), changed), [
      "controllers: no restart",
      "brokers: no restart",
      "pool a: kafka-a-0 to kafka-a-1 restart, one at a time, because of",
      '  kafka.pools.a.heap: none → "800m"',
      "pool b: kafka-b-0 restarts, because of",
      '  kafka.pools.b.heap: none → "900m"',
    ]);
  });

  it("follows the order of restarts, and omits empty pools", () => {
    const lines = plan(
      withPools({ a, b }, { replicas: 0 }),
      withPools({ a, b }, { replicas: 0, heap: "900m", restartFirst: "b" }),
    );
    assert.deepEqual(lines.slice(1), [
      "pool b: kafka-b-0 restarts, because of",
      '  kafka.heap: "1g" → "900m"',
      "pool a: kafka-a-0 to kafka-a-1 restart, one at a time, because of",
      '  kafka.heap: "1g" → "900m"',
    ]);
  });

  it("lists the claims that stay, and restarts no pod of a pool that becomes empty", () => {
    const storage = { logs: "1Gi" };
    assert.deepEqual(plan(poolA(2, { storage }), poolA(0, { storage, heap: "900m" })).slice(2), [
      "pool a: kafka-a-0 to kafka-a-1 are removed, but their volumes stay",
      "  claims that stay: data-kafka-a-0, logs-kafka-a-0, data-kafka-a-1, logs-kafka-a-1",
    ]);
  });

  it("does not call kafka.restartTogether a lost safeguard, because the setting has no effect", () => {
    const applied = flattenAppliedSettings(uncheckedSettings(poolA(2)));
    const next = uncheckedSettings(poolA(2, {}, { restartTogether: true }));
    assert.deepEqual(toRemovalLines(findRemovals({ applied }, next)).disabledSafeguards, []);
  });

  it("is empty if an empty pool is removed", () => {
    assert.deepEqual(plan(poolA(0), {}), []);
  });

  it("undoes an interrupted restart only in the pool that it changed", () => {
    const settings = uncheckedSettings(withPools({ a, b }));
    const finished = {
      applied: flattenAppliedSettings(settings),
      record: createRolloutRecord(settings),
      stepsFinished: 1,
    };
    const record = createRolloutRecord(uncheckedSettings(withPools({ a, b: { ...b, heap: "900m" } })), finished);
    const changes = planPodChangesWithHistory({ ...finished, record }, finished.applied, settings);
    assert.deepEqual(formatRestartPlan(changes).slice(2), [
      "pool a: no restart",
      "pool b: kafka-b-0 restarts, if changed by the interrupted deployment, because of",
      '  kafka.pools.b.heap: "900m" → none',
    ]);
  });
});
