/** Tests the messages about Kafka nodes that are waiting to start their server. */
import assert from "node:assert/strict";
import { describeWaitingKafkaNodes } from "../../../../deploy/cluster/diagnosis/waitingNodes.ts";
import { startFakeJobs } from "../../../support/fakes/fakeJobs.ts";

describe("deploy: Kafka and ZooKeeper nodes that wait to start", () => {
  it("are reported with the reason from the log of the container that is starting", async () => {
    const running = { running: {} };
    const pods: Readonly<Record<string, object>> = {
      "kafka-0": { containerStatuses: [{ name: "kafka", state: running, started: true }] },
      "kafka-1": {
        containerStatuses: [
          { name: "sidecar", state: running, started: true },
          { name: "kafka", state: running, started: false },
        ],
      },
      "kafka-2": { containerStatuses: [{ name: "kafka", state: { waiting: {} }, started: false }] },
      "zookeeper-1": { initContainerStatuses: [{ name: "prepare", state: running, started: false }] },
    };
    const api = await startFakeJobs();
    try {
      for (const name of Object.keys(pods)) api.jobs.push({ metadata: { name } } as never);
      api.pod = (name) => ({ phase: "Running", ...pods[name] });
      const asked: string[] = [];
      api.disturb = (call) => {
        if (call.endsWith("/log")) asked.push(call);
        return undefined;
      };
      api.log = "waits for room: /var/lib/kafka/data has 0 MiB free\n";
      const look = () => describeWaitingKafkaNodes({ kubeconfig: api.kubeconfig }, ["kafka"]);
      assert.deepEqual(await look(), [
        "Pod kafka/kafka-1 waits for room: /var/lib/kafka/data has 0 MiB free",
        "Pod kafka/zookeeper-1 waits for room: /var/lib/kafka/data has 0 MiB free",
      ]);
      assert.equal(asked.length, 2);
      api.log = "[2026-01-01] INFO Loading logs (kafka.log.LogManager)\n";
      assert.deepEqual(await look(), []);
    } finally {
      api.close();
    }
  });
});
