/**
 * The library's public `up`. An unattended deployment asks for no confirmation, so its log must show what it deletes.
 */
import { formatRemovalWarnings, toRemovalLines } from "../../stacks/plan/text.ts";
import type { PlatformPlan } from "../../stacks/plan/types.ts";
import * as operations from "../engine/operations.ts";
import type { UpResult } from "../engine/results.ts";
import type { RunOptions } from "../engine/runOperation.ts";

/**
 * Deploys the stack. Before anything changes, it prints any lost data, revoked access and disabled safeguards to
 * standard error.
 */
export function up(stack: string, options: operations.UpOptions = {}): Promise<UpResult> {
  const onPlan = (plan: PlatformPlan): void => {
    for (const text of formatRemovalWarnings(toRemovalLines(plan))) process.stderr.write(`Stack "${stack}": ${text}\n`);
  };
  const printing: operations.UpOptions & Pick<RunOptions, "onPlan"> = { ...options, onPlan };
  return operations.up(stack, printing);
}

/** @deprecated Use {@link up} with `dataLoss: "allow"`, which this function calls. */
export const deployPreparedStack = (
  stack: string,
  options: operations.DeployOptions,
  _prepared: object,
): Promise<UpResult> => up(stack, { ...options, dataLoss: "allow" });
