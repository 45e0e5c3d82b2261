/** Tests the exporter's metric for unusable Secrets of listeners, with the sidecar's status server on loopback. */
import assert from "node:assert/strict";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createStatusServer, type SidecarState } from "../../../../components/brokers/job/sidecar/server.ts";
import type { ListenerSecretProblem } from "../../../../components/brokers/sidecarContract.ts";
import { ListenerSecretMetrics } from "../../../../components/monitoring/job/listenerSecrets.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";

const PROBLEM: ListenerSecretProblem = {
  listener: "EXTRA_OFFICE",
  secret: "corp-tls",
  reason: "it is damaged",
  serves: "previous",
};
const SAMPLE = [{ broker: "4", listener: "extra_office", secret: "corp-tls", serves: "previous" }, 1];

describe("the metric for unusable Secrets of listeners", () => {
  it("follows the sidecar's state, and keeps its value while the sidecar does not answer", async () => {
    const brokers = [{ nodeId: 4, host: "127.0.0.1" }];
    const cluster = { call: () => Promise.resolve({ brokers }) } as unknown as KafkaClusterClient;
    const sidecar = { gate: { state: () => ({}) }, serving: () => Promise.resolve(true), leaving: () => false };
    const server = createStatusServer(() => sidecar as unknown as SidecarState).listen(0, "127.0.0.1");
    await once(server, "listening");
    const lines: string[] = [];
    const metrics = new ListenerSecretMetrics((line) => lines.push(line), (server.address() as AddressInfo).port);
    const samplesWith = async (problems?: readonly ListenerSecretProblem[]) => {
      Object.assign(sidecar, { listenerProblems: problems && (() => Promise.resolve(problems)) });
      await metrics.look(cluster);
      return metrics.families()[0]?.samples;
    };
    try {
      assert.deepEqual(await samplesWith(), [], "a sidecar of an earlier release lacks the field");
      assert.deepEqual(await samplesWith([PROBLEM]), [SAMPLE]);
      assert.deepEqual(await samplesWith([]), []);
      await samplesWith([PROBLEM]);
    } finally {
      server.close();
    }
    assert.deepEqual([await samplesWith(), await samplesWith(), lines.length], [[SAMPLE], [SAMPLE], 1]);
  });
});
