/** Since 4.3.2, Kafka rejects every reassignment whose target includes a cordoned broker. */
import assert from "node:assert/strict";
import { planBalance, planScaleUp } from "../../../../../components/rollout/job/planner/plan.ts";
import { markCordonedBrokers } from "../../../../../components/rollout/job/reassign/cordon.ts";
import { drainBrokers, ImpossibleReassignmentError } from "../../../../../components/rollout/job/reassign/reassign.ts";
import type { KafkaClusterClient } from "../../../../../kafka/client/connection.ts";
import { GIB, testRetryOptions } from "../../../../support/agent/replicaCommands.ts";
import { fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";

const INVALID_REPLICA_ASSIGNMENT = 39;

/** Drains broker 3 of four brokers. The controller rejects the first request, because it considers broker 0 cordoned. */
function drain(isCordoned: boolean): Promise<number> {
  const fake = Object.assign(fakeBrokers(4, { "t-0": [3, 0] }), { volume: 100 * GIB, pace: 0 });
  if (isCordoned) fake.configs.set("broker:0", new Map([["cordoned.log.dirs", "*"]]));
  const errorMessage = "includes broker 0, but all its log directories are cordoned.";
  const rejections = [{ partitionIndex: 0, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage }];
  const call = (...[target, name, ...args]: [unknown, string, ...unknown[]]): Promise<unknown> =>
    name === "AlterPartitionReassignments" && rejections.length > 0
      ? Promise.resolve({ errorCode: 0, responses: [{ name: "t", partitions: rejections.splice(0) }] })
      : (fake.cluster.call as (...all: unknown[]) => Promise<unknown>)(target, name, ...args);
  const options = { retry: testRetryOptions(), throttle: null, lag: 0 };
  return drainBrokers({ call } as unknown as KafkaClusterClient, 3, options);
}

describe("a partition with a replica on a cordoned broker", () => {
  it("stops a drain at once, with the command that removes the cordon", async () => {
    await assert.rejects(drain(true), (error: unknown) => {
      assert.ok(error instanceof ImpossibleReassignmentError);
      assert.match(error.message, /on a cordoned broker: t-0; .*--entity-name 0 --delete-config/);
      return true;
    });
  });

  it("is drained if the controller has only been late to learn that the cordon is gone", async () => {
    assert.equal(await drain(false), 1);
  });

  it("is left alone by a rebalance and by a scale-up, which still move other partitions", () => {
    const brokers = markCordonedBrokers(
      [0, 1, 2, 3].map((id) => ({ id, rack: null, capacity: 100 * GIB, other: 0 })),
      [0],
    );
    const partitions = Array.from({ length: 24 }, (_, partition) => ({
      topic: "t",
      partition,
      replicas: partition < 18 ? [1, 2, 0] : [1, 2],
      size: GIB,
      write: 0,
      read: 0,
    }));
    const balance = planBalance(brokers, partitions, { within: 0.1, minDisk: 0, minRate: 0 });
    for (const moves of [balance.moves, planScaleUp(brokers, partitions, [3])]) {
      assert.ok(moves.length > 0);
      assert.ok(moves.every(({ replicas }) => !replicas.includes(0)));
    }
  });
});
