/** Runs the engine tier with the newest tested Pulumi CLI, whichever CLI this machine has. */
import { TESTED_PULUMI_VERSION } from "../../stacks/state/engineCalls.ts";
import { describeEngineTier } from "../support/engine/pulumiCli.ts";

await describeEngineTier("pulumi", TESTED_PULUMI_VERSION);
