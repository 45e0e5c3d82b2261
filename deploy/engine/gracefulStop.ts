/**
 * Runs the engine with a signal that stops it after the running steps. Other Ctrl-C listeners are suspended, because
 * they would exit this process and the engine immediately and leave the stack locked.
 */
import { onParentProcessExit } from "./orphaned.ts";

export async function withGracefulStop<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const stop = (signal: NodeJS.Signals): void => {
    // On a terminal the engine receives Ctrl-C directly, and a second signal would abort the running steps.
    if (signal !== "SIGINT" || !process.stdin.isTTY) controller.abort(signal);
  };
  const otherListeners = process.listeners("SIGINT");
  process.removeAllListeners("SIGINT").on("SIGINT", stop).on("SIGTERM", stop);
  const unwatch = onParentProcessExit(() => {
    controller.abort("SIGTERM");
  });
  try {
    return await work(controller.signal);
  } finally {
    unwatch();
    process.off("SIGINT", stop).off("SIGTERM", stop);
    for (const listener of otherListeners) process.on("SIGINT", listener);
  }
}
