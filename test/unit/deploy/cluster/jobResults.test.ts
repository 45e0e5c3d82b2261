/** The one document that `backup`, `dr` and `benchmark` print with `--json`. */
import assert from "node:assert/strict";
import { type JobResultShape, toJobResultDocument } from "../../../../deploy/cluster/jobResults/document.ts";
import {
  asPlan,
  combineBackupAndArchive,
  JOB_RESULT_SHAPES as SHAPES,
} from "../../../../deploy/cluster/jobResults/shapes.ts";

/** @param parts the lines and the reports of the Job's log */
function documentOf(shape: JobResultShape, exitCode: number | undefined, ...parts: readonly (string | object)[]) {
  const log = parts.map((part) => (typeof part === "string" ? part : JSON.stringify(part, null, 2))).join("\n");
  return toJobResultDocument({ succeeded: exitCode === 0, exitCode, log }, shape);
}

describe("the JSON result of a Job", () => {
  it("takes the outcome from the exit code if the report has none", () => {
    assert.deepEqual(documentOf(SHAPES.benchmark, 2, "missed  lz4", { runs: [1] }), {
      outcome: "missed",
      runs: [1],
      lines: ["missed  lz4"],
    });
  });

  it("joins the reports of several replication flows", () => {
    const { outcome, flows } = documentOf(SHAPES["dr-status"], 0, { from: "a" }, "from b to c:", { from: "b" });
    assert.deepEqual([outcome, flows], ["ready", [{ from: "a" }, { from: "b" }]]);
  });

  it("is a failure if the command fails after its report, or never starts", () => {
    const failed = documentOf(
      SHAPES.backup,
      1,
      { outcome: "written", pruned: [] },
      { outcome: "failed", message: "no schemas" },
    );
    assert.deepEqual(failed, { outcome: "failed", message: "no schemas", pruned: [], lines: [] });
    assert.equal(documentOf(SHAPES.drill, undefined, "ImagePullBackOff").message, "ImagePullBackOff");
  });

  it('has the outcome "refused" if a restore exits with 3, even if its report has "restored"', () => {
    assert.equal(documentOf(SHAPES.restore, 3, { outcome: "restored" }).outcome, "refused");
  });

  it("does not present a truncated log as an empty result", () => {
    assert.equal(documentOf(SHAPES["backup-show"], 0, '    "name": "orders"', "}").outcome, "failed");
  });

  it("accepts the output of an earlier release's agent", () => {
    assert.deepEqual(documentOf(SHAPES["backup-list"], 0, []), {
      outcome: "listed",
      backups: [],
      archives: null,
      lines: [],
    });
    assert.deepEqual(documentOf(asPlan(SHAPES["dr-switch"]), 0, "plan: …"), { outcome: "planned", lines: ["plan: …"] });
  });

  it("fails a backup whose archive has failed", () => {
    const backup = documentOf(SHAPES.backup, 0, "backup 1", { outcome: "written" });
    const archive = documentOf(SHAPES.archive, 1, "orders  gone", { topics: ["orders"] });
    assert.deepEqual(combineBackupAndArchive(backup, archive), {
      outcome: "failed",
      message: "orders  gone",
      archived: ["orders"],
      lines: ["backup 1", "orders  gone"],
    });
  });
});
