/** Follows the runbook that gives a running broker more memory without a restart. */
import assert from "node:assert/strict";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { runRecipes } from "../support/pages/recipes.ts";

describe("the runbook for more memory in an emergency", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("resize", {});
    await platform.up();
  });
  after(() => platform.close());

  const readBroker = async () => {
    const { metadata, status } = await platform.pods.get("kafka-0");
    const { restartCount, resources } = status?.containerStatuses?.find(({ name }) => name === "kafka") ?? {};
    return { uid: metadata?.uid, restartCount, limit: resources?.limits?.["memory"] };
  };

  it("raises the limit of the running container, and leaves nothing for a deployment to undo", async () => {
    const before = await readBroker();
    const results = await runRecipes("scaling", "More memory in an emergency", platform.stack.namespace, {
      kinds: ["by-hand"],
    });
    assert.deepEqual(
      results.map(({ code }) => code),
      [0, 0],
      results.map(({ output }) => output).join("\n"),
    );
    await pollUntil("the kubelet reports the new limit", 60, async () => (await readBroker()).limit === "12Gi");
    assert.deepEqual(await readBroker(), { ...before, limit: "12Gi" });
    assert.equal((await platform.preview()).isUpToDate, true);
    assert.equal((await platform.stack.status()).health, "healthy");
  });
});
