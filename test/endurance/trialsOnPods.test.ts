/** The long run on pods that a release requires. */
import { describeTrials, newSeeds } from "../support/trials/suites.ts";

describeTrials("generated trials on pods under load", "pods", newSeeds(150));
