/** Tests how `preview --release` reads the single lines that earlier releases print for their problems. */
import assert from "node:assert/strict";
import { parseBlockingRuleViolations } from "../../../../cli/release/parseProblems.ts";

const REFUSAL = `2 problems in the settings
[quorum-odd] controllers.replicas: found 2, expected an odd number — set 3
  [heap-memory] kafka.heap: found 8g, expected less than 6Gi — lower kafka.heap or raise the limit
also worth a look
[disk-too-small] kafka.storage.data: found 10Gi, expected at least 12Gi — raise it`;

describe("the problems in the output of another release", () => {
  it("include every error, and no warning", () => {
    assert.deepEqual(parseBlockingRuleViolations(REFUSAL), [
      { rule: "quorum-odd", path: "controllers.replicas", found: "2", expected: "an odd number", remedy: "set 3" },
      {
        rule: "heap-memory",
        path: "kafka.heap",
        found: "8g",
        expected: "less than 6Gi",
        remedy: "lower kafka.heap or raise the limit",
      },
    ]);
  });

  it("do not include other text in brackets", () => {
    assert.deepEqual(
      parseBlockingRuleViolations("[error] kafka: found nothing to do\n[DEP0180] x: found 1, expected 2 — 3"),
      [],
    );
  });
});
