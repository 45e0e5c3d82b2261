/**
 * Stops three combined nodes permanently, as `destroy` does. The last node has no quorum for its controlled shutdown.
 */
import assert from "node:assert/strict";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";

const COMBINED = {
  preset: "none",
  deletionProtection: false,
  monitoring: { enabled: false },
  verify: { enabled: false },
  scheduling: { antiAffinity: "preferred" },
  controllers: { mode: "combined" },
  kafka: { replicas: 3, terminationGrace: "900s" },
} as const;

describe("three combined nodes that stop for good", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("full-shutdown", COMBINED);
    await platform.up();
    await platform.pods.untilReady("kafka", 3);
  });
  after(() => platform.close());

  const log = () =>
    platform.pods.core.readNamespacedPodLog({
      namespace: platform.stack.namespace,
      name: "kafka-0",
      container: "kafka",
    });
  const left = async () => (await platform.pods.list("kafka")).length;

  it("write a thread dump when process 1 receives SIGQUIT", async () => {
    await platform.pods.exec("kafka-0", ["sh", "-c", "kill -QUIT 1"]);
    await pollUntil("a thread dump", 60, async () => (await log()).includes("Full thread dump"));
  });

  it("R-BRK-28 are gone long before Kafka gives up its controlled shutdown, which takes five minutes", async () => {
    // Normally a race decides which node stops last. Suspending kafka-0 makes it handle its stop signal only after the
    // other nodes have exited.
    const first = await platform.pods.mainProcess("kafka-0");
    process.kill(first, "SIGSTOP");
    try {
      await platform.pods.scale("kafka", 0);
      await pollUntil("two pods have left", 200, async () => (await left()) === 1);
    } finally {
      process.kill(first, "SIGCONT");
    }
    const since = Date.now();
    await pollUntil("the last pod has left", 200, async () => (await left()) === 0);
    assert.ok(Date.now() - since >= 30_000, "it did not wait for the others to come back");
  });
});
