import assert from "node:assert/strict";
import { runInNewContext } from "node:vm";
import { settingsProblems } from "../../../support/settings/load.ts";

/** Mocha's timeout cannot interrupt a synchronous loop, but that of a script can. */
const withTimeout = <T>(run: () => T): T => runInNewContext("run()", { run }, { timeout: 10_000 }) as T;

describe("a string for a setting that accepts only certain numbers", () => {
  for (const [podDefaults, remedy] of [
    ["2", "write 2 without quotes"],
    ["1g", "did you mean 1?"],
  ])
    it(`is reported once, with the number that "${podDefaults}" stands for`, () => {
      const problems = withTimeout(() => settingsProblems({ podDefaults })).filter(
        ({ path }) => path === "podDefaults",
      );
      assert.deepEqual(
        problems.map((problem) => problem.remedy),
        [remedy],
      );
    });
});
