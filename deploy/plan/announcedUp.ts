/** The library's `up`. Nobody is asked in an unattended deployment, so its log must show what it deletes. */
import { isNotice } from "../../stacks/lastUp/noticeText.ts";
import * as operations from "../engine/operations.ts";
import type { DeployEvent, UpResult } from "../engine/results.ts";

/** Brings the stack to its settings. Before anything changes, it prints the data, access and safeguards that go to standard error. */
export function up(stack: string, options: operations.UpOptions = {}): Promise<UpResult> {
  const onEvent = (event: DeployEvent): void => {
    if (event.kind === "message" && isNotice(event.message.text))
      process.stderr.write(`Stack "${stack}": ${event.message.text}\n`);
    options.onEvent?.(event);
  };
  return operations.up(stack, { ...options, onEvent });
}
