/** Prints the messages of an operation that has no progress display. */
import { colorsFor } from "../../../deploy/colors.ts";
import type { DeployEvent } from "../../../deploy/engine/results.ts";
import { printStderr } from "../output.ts";

export function printMessageEvent(event: DeployEvent): void {
  if (event.kind !== "message") return;
  const { severity, text } = event.message;
  printStderr(severity === "info" ? text : colorsFor(process.stderr).warning(`Warning: ${text}`));
}
