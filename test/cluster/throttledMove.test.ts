/** Moves busy, small partitions together with large ones, whose copies use up the throttle, on real brokers. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { Producer } from "@platformatic/kafka";
import { reassignAndWait } from "../../components/rollout/job/reassign/reassign.ts";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { MIB } from "../../kafka/values/units.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { startLoad } from "../support/clients/load.ts";
import { type AgentCluster, startAgentCluster } from "../support/processes/agentCluster.ts";

const PARTITIONS = Array.from({ length: 8 }, (_, partition) => partition);
const LARGE_PARTITION_BYTES = 3 * MIB;
const THROTTLE = MIB / 2;

describe("a throttled move under load", function () {
  this.timeout(240_000);
  let kafka: AgentCluster;

  before(async () => {
    kafka = await startAgentCluster(2);
    for (const topic of ["busy", "large"])
      await kafka.create(
        topic,
        PARTITIONS.map(() => [0]),
      );
    const producer = new Producer({ clientId: "fill", bootstrapBrokers: [...kafka.client.brokers] as string[] });
    const value = randomBytes(MIB / 8);
    for (let bytes = 0; bytes < LARGE_PARTITION_BYTES; bytes += value.length)
      await producer.send({ messages: PARTITIONS.map((partition) => ({ topic: "large", partition, value })) });
    await producer.close();
  });
  after(() => kafka.close());

  it("does not stall writes with acks=all, and still limits the large copies", async () => {
    const load = await startLoad({ ...kafka.client, topic: "busy", ratePerSecond: 400 });
    const cluster = createKafkaClusterClient({ ...kafka.client, security: { protocol: "PLAINTEXT" } });
    const moves = ["busy", "large"].flatMap((topic) =>
      PARTITIONS.map((partition) => ({ topic, partition, from: [0], replicas: [0, 1], bytes: 0 })),
    );
    await load.more(400);
    const start = Date.now();
    try {
      await reassignAndWait(cluster, moves, {
        throttle: THROTTLE,
        retry: { deadline: start + 180_000, say: () => undefined },
      });
    } finally {
      await cluster.close();
    }
    const seconds = (Date.now() - start) / 1000;
    const report = await load.stop();
    console.log(`      The move took ${seconds} s, and the longest wait for a write was ${report.longestGapMs} ms.`);
    assertIntactDelivery(report, 400);
    assert.ok(report.longestGapMs < 5_000);
    // Kafka enforces the rate only on average over 11 seconds, and the first fetch is free.
    assert.ok(seconds > 15);
  });
});
