/**
 * Extends mocha's spec reporter with a machine-readable last line, `N passed, N failed`. With
 * `--reporter-option record` or `record=<folder>`, it also saves the results through results.ts.
 */
import { relative } from "node:path";
import Mocha from "mocha";
import { countTestResults, formatTestCounts, type StoredTestResult, saveTestResults } from "./results.ts";

const WHY_LINES = 12;

const { EVENT_TEST_PASS, EVENT_TEST_FAIL, EVENT_TEST_PENDING, EVENT_RUN_END } = Mocha.Runner.constants;

export default class Reporter extends Mocha.reporters.Spec {
  constructor(runner: Mocha.Runner, options: Mocha.MochaOptions) {
    super(runner, options);
    const results: StoredTestResult[] = [];
    const note =
      (state: StoredTestResult["state"]) =>
      (test: Mocha.Test, error?: Error & { readonly file?: string }): void => {
        results.push({
          title: test.fullTitle(),
          // If a file fails to load, there is no test that knows the file's name.
          file: relative(process.cwd(), test.file ?? error?.file ?? ""),
          state,
          ms: test.duration ?? 0,
          ...(error === undefined ? {} : { why: error.message.split("\n").slice(0, WHY_LINES).join("\n") }),
        });
      };
    runner.on(EVENT_TEST_PASS, note("passed"));
    runner.on(EVENT_TEST_FAIL, note("failed"));
    runner.on(EVENT_TEST_PENDING, note("skipped"));
    runner.once(EVENT_RUN_END, () => {
      const { record } = (options.reporterOptions ?? {}) as { readonly record?: true | string };
      if (record !== undefined) saveTestResults(results, record === true ? undefined : record);
      console.log(formatTestCounts(countTestResults(results)));
    });
  }
}
