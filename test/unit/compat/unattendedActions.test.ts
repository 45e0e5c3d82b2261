import assert from "node:assert/strict";
import { splitUnattendedActions } from "../../../compat/adapters/unattendedActions.ts";
import type { ConfigChange } from "../../../components/topics/job/configChange.ts";
import type { ReconcileAction } from "../../../components/topics/job/plan.ts";

describe("an unattended reconcile run", () => {
  it("does not alter a topic that was created outside the stack if that would shorten its retention", () => {
    const [mark, less, more] = [
      { key: "min.insync.replicas", from: null, to: "2" },
      { key: "retention.ms", from: "-1", to: "1000" },
      { key: "retention.ms", from: "1000", to: "-1" },
    ];
    const alter = (...changes: ConfigChange[]): ReconcileAction => ({ kind: "alter", topic: "orders", changes });
    assert.deepEqual(splitUnattendedActions([alter(mark, less)]), { scheduled: [], left: [alter(mark, less)] });
    assert.deepEqual(splitUnattendedActions([alter(mark, more)]), { scheduled: [alter(mark, more)], left: [] });
  });

  it("skips config changes that could delete records, and applies the others", () => {
    const change = (key: string, from: string | null, to: string | null) => ({ key, from, to });
    const left = [
      change("retention.ms", "-1", "604800000"),
      change("log.retention.bytes", "10", "5"),
      change("retention.ms", null, "604800000"),
      change("cleanup.policy", "compact", "delete"),
      change("log.cleanup.policy", "compact", null),
      change("cleanup.policy", null, "compact,delete"),
      change("cleanup.policy", null, "delete"),
    ];
    const scheduled = [
      change("retention.ms", "604800000", "-1"),
      change("retention.bytes", "5", "10"),
      change("delete.retention.ms", "10", "5"),
      change("cleanup.policy", "compact,delete", "delete"),
      change("max.message.bytes", "10", null),
    ];
    // The stack's topics set these configs explicitly, so only broker configs can lack a previous value.
    const stated = left.filter(({ from }) => from !== null);
    for (const [action, kept] of [
      [{ kind: "alter", topic: "orders" }, stated],
      [{ kind: "configure" }, left],
    ] as const) {
      assert.deepEqual(splitUnattendedActions([{ ...action, changes: [...kept, ...scheduled] }]), {
        scheduled: [{ ...action, changes: scheduled }],
        left: [{ ...action, changes: kept }],
      });
    }
  });

  it("does not delete topics", () => {
    const gone: ReconcileAction = { kind: "delete", topic: "orders", partitions: 3 };
    const other: ReconcileAction = { kind: "grow", topic: "carts", from: 1, to: 2 };
    assert.deepEqual(splitUnattendedActions([gone, other]), { scheduled: [other], left: [gone] });
  });
});
