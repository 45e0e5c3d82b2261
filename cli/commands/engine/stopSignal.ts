/** Lets Ctrl-C and SIGTERM stop the engine after its running steps, so that the stack is not left locked. */

import { CancelledError } from "../../../deploy/engine/errors.ts";
import { onParentProcessExit } from "../../../deploy/engine/orphaned.ts";
import { EXIT_CODES } from "../../parser/exitCodes.ts";
import { printStderr } from "../output.ts";

/** A single Ctrl-C arrives twice, once from the terminal and once forwarded by npm. */
const DUPLICATE_SIGINT_MS = 1_000;
let interruptedAt: number | undefined;

export const wasInterrupted = (): boolean => interruptedAt !== undefined;

/**
 * Call this between two runs of the engine. On a terminal, only a running engine receives Ctrl-C, so the next run would
 * start as if nothing had happened.
 */
export function assertNotStopped(stack: string, signal: AbortSignal | undefined): void {
  if (wasInterrupted() || signal?.aborted) throw new CancelledError(stack);
}

/**
 * On a terminal the engine receives Ctrl-C directly. Otherwise the returned signal forwards it. A second Ctrl-C exits
 * this process.
 */
export function createStopSignal(): AbortSignal {
  const controller = new AbortController();
  interruptedAt = undefined;
  process.on("SIGINT", () => {
    if (interruptedAt !== undefined && Date.now() - interruptedAt < DUPLICATE_SIGINT_MS) return;
    if (interruptedAt !== undefined) process.exit(EXIT_CODES.interrupted);
    interruptedAt = Date.now();
    printStderr("Stopping after the running steps have finished …");
    if (!process.stdin.isTTY) controller.abort("SIGINT");
  });
  process.on("SIGTERM", () => {
    controller.abort("SIGTERM");
  });
  onParentProcessExit(() => {
    controller.abort("SIGTERM");
  });
  return controller.signal;
}
