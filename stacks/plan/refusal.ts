/** Ends the program with the problems for which it refuses a platform. */
import * as pulumi from "@pulumi/pulumi";
import type { SettingsError } from "../../components/shared/settings/problem.ts";
import { locateManualPages } from "../../kafka/values/manualPaths.ts";
import { writePlanReport } from "./handover.ts";

/**
 * Hands the errors to the deploy library, and returns an error that Pulumi prints without a stack trace.
 * @param platform the platform's name, if it has one
 */
export function refusePlatform(error: SettingsError, platform?: string): pulumi.RunError {
  writePlanReport(platform, { refusals: error.problems.filter(({ severity }) => severity === "error") });
  const message = locateManualPages(error.message);
  return new pulumi.RunError(platform === undefined ? message : `Platform "${platform}" is refused:\n${message}`);
}
