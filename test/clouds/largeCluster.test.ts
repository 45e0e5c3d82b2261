/** Runs the commands against 100 brokers with 5,000 topics. `npm run bench -- size` compares their time and memory. */
import assert from "node:assert/strict";
import { largeStackSettings } from "../../bench/large.ts";
import { CloudStack } from "../support/clouds/cloudStack.ts";
import { sharedCloud } from "../support/clouds/imitatedCloud.ts";
import { runCommandsAtSize } from "../support/clouds/largeCluster.ts";
import { checkOutRelease } from "../support/engine/released.ts";

const SCREEN = { lines: 60, columns: 200 };

describe("a cluster with 100 brokers and 5,000 topics", function () {
  this.timeout(1_200_000);

  it("is deployed, inspected and repaired, and the output of each command fits a screen", async () => {
    const runs = await runCommandsAtSize(await sharedCloud("plain"), 100);
    for (const { title, milliseconds, mebibytes } of runs) {
      console.log(`      ${title}: ${(milliseconds / 1000).toFixed(0)} s, ${mebibytes.toFixed(0)} MiB`);
    }
    for (const { title, output } of runs) {
      const rows = output
        .split("\n")
        .reduce((total, { length }) => total + Math.ceil((length || 1) / SCREEN.columns), 0);
      assert.ok(rows <= SCREEN.lines, `${title} needs ${rows} rows:\n${output}`);
    }
    assert.match(runs.find(({ title }) => title === "The repair")?.output ?? "", /^Checked \d+ objects/);
    assert.match(runs.at(-1)?.output ?? "", /kafka-0 to kafka-99 restart, one first and then up to 34 at a time/);
  });
});

describe("a stack of release 0.6.0 with 1,000 topics", function () {
  this.timeout(600_000);

  it("continues with grouped settings, and then has no changes", async () => {
    const cloud = await sharedCloud("plain");
    await cloud.imitate("plain", { "zone-a": 1, "zone-b": 1, "zone-c": 1 });
    const release = await checkOutRelease("b945fad7");
    const stack = await CloudStack.open(cloud, "many-topics", largeStackSettings(1_000, 2));
    try {
      await release.deploy.up(stack.name, { ...stack.options, dataLoss: "allow" });
      stack.configure({ topics: { items: { "area-1.events.1": { retention: "1h" } } } });
      const { topicPlan, restartPlan } = await stack.preview();
      assert.deepEqual(topicPlan, ["area-1.events.1: retention.ms 2d → 1h: older records are deleted"]);
      assert.doesNotMatch(restartPlan.join("\n"), /because of/);
      await stack.up();
      assert.deepEqual((await stack.preview({ expectNoChanges: true })).steps, []);
      stack.configure({ topics: { items: { "area-2.events.2": { retention: "1h" } } } });
      assert.deepEqual((await stack.preview()).topicPlan, [
        "area-2.events.2: retention.ms 3d → 1h: older records are deleted",
      ]);
    } finally {
      await cloud.deleteNamespace("apps");
      await stack.remove();
      release.remove();
    }
  });
});
