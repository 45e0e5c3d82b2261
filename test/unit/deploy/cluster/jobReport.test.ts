import assert from "node:assert/strict";
import { splitJobLog } from "../../../../deploy/cluster/jobReport.ts";

describe("the report in a Job's log", () => {
  const report = {
    outcome: "paused",
    plan: { ids: [0, -1.5, 1e21, null, true, "a"], none: [], before: [{ disk: 1 }, {}] },
  };
  const written = JSON.stringify(report, null, 2).split("\n");

  it("is parsed completely, wherever lines from standard error interrupt it", () => {
    for (let at = 0; at <= written.length; at += 1) {
      const log = ["first", ...written.toSpliced(at, 0, "paused: a deployment runs", "  0   12 %"), ""].join("\n");
      assert.deepEqual(splitJobLog(log), { report, lines: ["first", "paused: a deployment runs", "  0   12 %"] });
    }
  });

  it("is missing while it is incomplete, and is not shown as log lines", () => {
    assert.deepEqual(splitJobLog(["first", ...written.slice(0, -1)].join("\n")), {
      report: undefined,
      lines: ["first"],
    });
  });
});
