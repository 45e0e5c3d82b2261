/** The preflight of a deployment that gives the id of a running broker to another pool. */
import assert from "node:assert/strict";
import { usePreflightRunner } from "../../../../support/agent/preflight.ts";
import { countReplicasOnBroker } from "../../../../support/agent/replicaCommands.ts";
import { type FakeBrokers, fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";

const hostOf = (pod: string): string => `${pod}.kafka-headless.kafka.svc.cluster.local`;

/** An interrupted scale-up has added broker 2 to the default pool, and has moved a replica to it. */
function scaledUp(): FakeBrokers {
  const fake = fakeBrokers([0, 1, 2], { "t-0": [0], "t-1": [2] });
  for (const id of fake.up) fake.hosts.set(id, hostOf(`kafka-${id}`));
  return fake;
}

/** @param pods the pod of each broker, by id */
const declare = (...pods: string[]) => ({
  replicas: pods.length,
  declaredBrokers: pods.map((pod, id) => ({
    id,
    address: `${hostOf(pod)}:9092`,
    poolPath: pod.startsWith("kafka-a-") ? "kafka.pools.a" : "kafka",
  })),
});

describe("the preflight of a pool that takes over broker ids", function () {
  this.timeout(30_000);
  const flight = usePreflightRunner();

  for (const checks of [true, false]) {
    it(`refuses the id of a running broker, ${checks ? "with" : "even without"} health checks`, async () => {
      const { lines } = await flight(scaledUp(), { ...declare("kafka-0", "kafka-1", "kafka-a-0"), checks });
      assert.match(
        lines.join("\n"),
        /refused: broker 2 runs in pod kafka-2, .* to kafka-a-0, .*; set kafka\.pools\.a\.replicas=0 and deploy/,
      );
    });
  }

  it("drains that broker once the pool is empty", async () => {
    const fake = scaledUp();
    const { report } = await flight(fake, declare("kafka-0", "kafka-1"));
    assert.deepEqual([report["outcome"], countReplicasOnBroker(fake, 2)], ["ready", 0]);
  });

  it("accepts an id that no running broker has", async () => {
    const { report } = await flight(scaledUp(), declare("kafka-0", "kafka-1", "kafka-2", "kafka-a-0"));
    assert.equal(report["outcome"], "ready");
  });
});
