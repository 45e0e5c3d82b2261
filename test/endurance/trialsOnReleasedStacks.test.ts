/** One half of the long run without containers that a release requires. */
import { describeTrials, newSeeds } from "../support/trials/suites.ts";

describeTrials(
  "generated trials on stacks of the previous release, without containers,",
  "api",
  newSeeds(500, "released"),
);
