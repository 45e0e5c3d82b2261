import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { findChangesSincePreview } from "../../../../stacks/plan/confirmed.ts";
import type { PlatformPlan } from "../../../../stacks/plan/types.ts";
import type { ManualChange } from "../../../../stacks/state/manualEdits/types.ts";
import { planAfter, planOfChange } from "../../../support/plans.ts";
import { begun, deployed, settings } from "../../../support/settings/deployments.ts";

const orders = (retention: string): SettingsInput => ({ topics: { items: { orders: { retention } } } });
const changes = (confirmed: PlatformPlan | undefined, current: PlatformPlan): string[] =>
  findChangesSincePreview(confirmed, current).map(({ rule, path, found }) => `[${rule}] ${path}: ${found}`);

const SCALED: ManualChange = {
  kind: "Deployment",
  name: "ui",
  title: "Deployment ui",
  path: "spec.replicas",
  effect: "overwrites",
  description: "Somebody has scaled Deployment ui.",
  keepsPods: false,
};

describe("the changes since a preview", () => {
  const last = deployed(orders("7d"));
  const confirmed = planAfter(last, settings(orders("1d")));

  it("are none for the same plan, even if it went through JSON", () => {
    const stored = JSON.parse(JSON.stringify(confirmed)) as PlatformPlan;
    assert.deepEqual(changes(stored, planAfter(last, settings(orders("1d")))), []);
  });

  it("include other settings, and another cluster in the settings", () => {
    for (const next of [orders("2d"), { ...orders("1d"), kubernetes: { context: "other" } }])
      assert.deepEqual(changes(confirmed, planAfter(last, settings(next))), [
        "[changed-meanwhile] settings: other settings",
      ]);
  });

  it("include another deployment, even if it was interrupted or undone", () => {
    for (const state of [
      deployed(orders("7d"), orders("30d")),
      begun(last, orders("30d")),
      deployed(orders("7d"), orders("30d"), orders("7d")),
    ])
      assert.deepEqual(changes(confirmed, planAfter(state, settings(orders("1d")))), [
        "[changed-meanwhile] state: another deployment",
      ]);
  });

  it("include a platform that the plan lacks", () => {
    assert.match(changes(undefined, confirmed).join("\n"), /^\[changed-meanwhile\] cluster: a platform that [^\n]+$/);
  });

  /** Returns the restart of a deleted StatefulSet that has left these pods. */
  function restartOf(orphans: readonly number[]): PlatformPlan["restarts"] {
    const { restarts } = planOfChange({}, { kafka: { heap: "900m" } });
    return { ...restarts, nodeSets: restarts.nodeSets.map((set) => ({ ...set, orphans })) };
  }

  it("include the restart of a pod that was gone during the preview", () => {
    assert.deepEqual(
      changes({ ...confirmed, restarts: restartOf([0, 2]) }, { ...confirmed, restarts: restartOf([0, 1, 2]) }),
      ["[changed-meanwhile] cluster: a restart of pod kafka-1"],
    );
  });

  const billing = (state: "present" | "absent"): SettingsInput => ({
    security: { mode: "scram" },
    users: { items: { billing: { state } } },
  });
  const LIVE_EFFECTS: Readonly<Record<string, Partial<PlatformPlan>>> = {
    "a restart of pod kafka-1": { restarts: restartOf([1]) },
    "a manual scale-up of StatefulSet kafka to 4 pods": {
      restarts: {
        ...confirmed.restarts,
        nodeSets: confirmed.restarts.nodeSets.map((set) => (set.name === "kafka" ? { ...set, scaledUpTo: 4 } : set)),
      },
    },
    "a manual change to spec.replicas of Deployment ui": { manualChanges: [SCALED] },
    "billing: removed, with its password, ACLs and quotas": {
      revocations: planOfChange(billing("present"), billing("absent")).revocations,
    },
    "existing claims: data-kafka-0": { volumes: ["existing claims: data-kafka-0"] },
  };
  for (const [effect, parts] of Object.entries(LIVE_EFFECTS)) {
    it(`include "${effect}" only if the plan did not list it`, () => {
      const withEffect = { ...confirmed, ...parts };
      assert.deepEqual(changes(confirmed, withEffect), [`[changed-meanwhile] cluster: ${effect}`]);
      assert.deepEqual([changes(withEffect, withEffect), changes(withEffect, confirmed)], [[], []]);
    });
  }

  it("do not include a pod that has gone down", () => {
    assert.deepEqual(changes(confirmed, { ...confirmed, downPods: ["kafka-1 is down"] }), []);
  });
});
