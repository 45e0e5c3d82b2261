/** Tests the preflight of a deployment whose restart Jobs check the cluster before each stop. */
import assert from "node:assert/strict";
import { TransientError } from "../../../../../kafka/client/retry.ts";
import { usePreflightRunner } from "../../../../support/agent/preflight.ts";
import { stopBroker } from "../../../../support/agent/replicaCommands.ts";
import { type FakeBrokers, fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";

function withFirstBrokerDown(brokers: number, replicas: number[]): FakeBrokers {
  const fake = fakeBrokers(brokers, { "a-0": replicas });
  stopBroker(fake, 0);
  return fake;
}

describe("the preflight before restart Jobs", () => {
  const flight = usePreflightRunner();
  const options = { hasRestartJobs: true, replicas: 3 };

  it("accepts a broker that is down, which it refuses before a rolling restart by Kubernetes", async () => {
    const fake = withFirstBrokerDown(3, [0, 1, 2]);
    assert.equal((await flight(fake, options)).report["outcome"], "ready");
    assert.equal((await flight(fake, { replicas: 3 })).report["outcome"], "refused");
  });

  it("accepts a cluster without a controller, unless a broker is being removed", async () => {
    const fake = fakeBrokers(3, { "a-0": [0, 1, 2] });
    fake.before = (call) => {
      if (call === "ListPartitionReassignments") throw new TransientError("this is not the controller");
    };
    assert.equal((await flight(fake, options)).code, 0);
    assert.equal((await flight(fake, { ...options, leaving: "localhost" })).code, 3);
  });

  it("accepts the removal of an empty broker while another broker is down", async () => {
    assert.equal((await flight(withFirstBrokerDown(4, [0, 1, 2]), options)).report["outcome"], "ready");
  });

  it("refuses to drain a broker while another broker is down, without waiting for a pod that is stuck", async () => {
    const fake = withFirstBrokerDown(4, [0, 1, 3]);
    const findStuckBrokers = () => Promise.resolve(["kafka-0 keeps crashing"]);
    const start = Date.now();
    const { code, lines } = await flight(fake, { ...options, wait: 300_000, findStuckBrokers });
    assert.equal(code, 3);
    assert.match(lines.join("\n"), /x kafka-0 keeps crashing\nrefused: removing brokers is not safe now/);
    assert.ok(Date.now() - start < 5_000);
    assert.ok(!fake.calls.includes("AlterPartitionReassignments"));
  });
});
