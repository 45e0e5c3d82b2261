/** Finds out which commit a test run proves something about. */
import { gitOutput } from "./git.ts";
import { PLAN_FILE } from "./plan.ts";

export const TRIAL_RESULTS_FILE = "test/trials.yaml";

export const EVENT_RESULTS_FILE = "test/reliability.md";

/** The files to which a run writes its own results. A change to them is not a change to the code under test. */
const RESULT_FILES = [PLAN_FILE, TRIAL_RESULTS_FILE, EVENT_RESULTS_FILE, "tools/docs/alertTimes.json"];

export interface CheckoutState {
  readonly commit: string;
  /** The uncommitted changes as `git status` lists them, or an empty string. */
  readonly changes: string;
}

export const readCheckoutState = (root: string): CheckoutState => ({
  commit: gitOutput(root, "rev-parse", "--short=8", "HEAD"),
  changes: gitOutput(root, "status", "--porcelain", "--", ".", ...RESULT_FILES.map((file) => `:!${file}`)),
});
