import assert from "node:assert/strict";
import { describeUnconfirmedBalance, digestBalanceLayout } from "../../../../components/balance/job/confirmedPlan.ts";
import { GIB, MIB } from "../../../support/agent/replicaCommands.ts";

describe("a confirmed rebalance", () => {
  it("may copy a quarter or 100 MiB more than its plan showed, and no more", () => {
    const describeGrowth = (confirmed: number, bytes: number) =>
      describeUnconfirmedBalance({ layout: "same", bytes }, { layout: "same", bytes: confirmed });
    assert.deepEqual([describeGrowth(8 * GIB, 10 * GIB), describeGrowth(0, 100 * MIB)], [undefined, undefined]);
    assert.match(describeGrowth(8 * GIB, 11 * GIB) ?? "", /would now copy 11.* instead of 8/);
    assert.match(describeGrowth(0, 101 * MIB) ?? "", /would now copy 101/);
  });

  it("is bound to the cordons, the replicas and the throttle, but not to the load or the order of partitions", () => {
    const broker = { id: 0, rack: null, capacity: GIB, other: 0 };
    const [first, second] = [0, 1].map((partition) => ({ topic: "orders", partition, replicas: [0, 1] }));
    assert.ok(first && second);
    const input = { action: "plan", replicas: 1, volumeBytes: GIB, within: 10, throttle: MIB, keepFree: 0.1 } as const;
    const planned = digestBalanceLayout([broker], [first, second], input);
    assert.equal(
      digestBalanceLayout([{ ...broker, other: MIB }], [second, first], { ...input, action: "move" }),
      planned,
    );
    for (const digest of [
      digestBalanceLayout([{ ...broker, isCordoned: true }], [first, second], input),
      digestBalanceLayout([broker], [first, { ...second, replicas: [1, 0] }], input),
      digestBalanceLayout([broker], [first, second], { ...input, throttle: null }),
    ])
      assert.notEqual(digest, planned);
  });
});
