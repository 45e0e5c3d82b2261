/** A few minutes of generated trials for every CI run. The long run with new seeds is recorded in test/trials.yaml. */
import { describeTrials } from "../support/trials/suites.ts";

describeTrials("generated trials with fixed seeds", "api", [20, 21], 14);
