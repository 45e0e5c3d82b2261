/** Replays the sequences with which generated trials have found faults without containers. */
import { describeStoredCases } from "../support/trials/suites.ts";

describeStoredCases("the stored sequences without containers", "api");
