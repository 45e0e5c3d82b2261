/**
 * Runs the engine under a signal that stops it after the steps under way. Whoever else listens to Ctrl-C would end this process at
 * once, and the engine with it: its lock would stay.
 */
import { whenOrphaned } from "../commands/orphaned.ts";

export async function uninterrupted<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const stop = (signal: NodeJS.Signals): void => {
    // On a terminal the engine hears of Ctrl-C by itself; a second one would cut the steps under way.
    if (signal !== "SIGINT" || !process.stdin.isTTY) controller.abort(signal);
  };
  const others = process.listeners("SIGINT");
  process.removeAllListeners("SIGINT").on("SIGINT", stop).on("SIGTERM", stop);
  const unwatch = whenOrphaned(() => {
    controller.abort("SIGTERM");
  });
  try {
    return await work(controller.signal);
  } finally {
    unwatch();
    process.off("SIGINT", stop).off("SIGTERM", stop);
    for (const listener of others) process.on("SIGINT", listener);
  }
}
