/** A few minutes of generated trials for every CI run. The long runs with new seeds are in test/endurance/. */
import { describeTrials } from "../support/trials/suites.ts";

describeTrials("generated trials with fixed seeds", "api", [20, 21], 14);
