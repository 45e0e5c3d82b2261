/** Runs the engine tier with the oldest supported Pulumi CLI. */
import { MIN_PULUMI_VERSION } from "../../stacks/state/engineCalls.ts";
import { describeEngineTier } from "../support/engine/pulumiCli.ts";

await describeEngineTier("oldest-pulumi", MIN_PULUMI_VERSION);
