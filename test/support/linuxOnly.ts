/**
 * Declares tests that need Linux, such as those that run a pod's script with the machine's own shell and tools. On other
 * systems they are reported as skipped. On Linux no test may be skipped: see `forbid-pending` in .mocharc.cjs.
 */

const IS_LINUX = process.platform === "linux";

/** Like `describe`. Outside Linux, neither the tests nor their hooks run. */
export function describeOnLinux(title: string, suite: (this: Mocha.Suite) => void): void {
  (IS_LINUX ? describe : describe.skip)(title, suite);
}

/** Like `it`. Outside Linux, the test does not run. */
export function itOnLinux(title: string, test: (this: Mocha.Context) => void | Promise<void>): void {
  (IS_LINUX ? it : it.skip)(title, test);
}
