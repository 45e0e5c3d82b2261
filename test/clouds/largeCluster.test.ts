/** Runs the commands against 100 brokers with 5,000 topics. `npm run bench -- size` compares their time and memory. */
import assert from "node:assert/strict";
import { sharedCloud } from "../support/clouds/imitatedCloud.ts";
import { runCommandsAtSize } from "../support/clouds/largeCluster.ts";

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
