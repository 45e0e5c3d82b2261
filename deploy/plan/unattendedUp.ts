/**
 * The library's public `up`. An unattended deployment asks for no confirmation, so its log must show what it deletes.
 */
import { isLossNotice } from "../../stacks/state/noticeText.ts";
import * as operations from "../engine/operations.ts";
import type { DeployEvent, UpResult } from "../engine/results.ts";

/**
 * Deploys the stack. Before anything changes, it prints any lost data, revoked access and disabled safeguards to
 * standard error.
 */
export function up(stack: string, options: operations.UpOptions = {}): Promise<UpResult> {
  const onEvent = (event: DeployEvent): void => {
    if (event.kind === "message" && isLossNotice(event.message.text))
      process.stderr.write(`Stack "${stack}": ${event.message.text}\n`);
    options.onEvent?.(event);
  };
  return operations.up(stack, { ...options, onEvent });
}
