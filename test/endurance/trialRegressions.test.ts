/** Replays the sequences with which generated trials have found faults on pods. */
import { describeStoredCases } from "../support/trials/suites.ts";

describeStoredCases("the stored sequences on pods", "pods");
