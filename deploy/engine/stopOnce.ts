/**
 * One request to stop. The engine takes a second one as the wish to drop what is under way, which leaves its state behind the cluster.
 * Whoever stops a whole group of processes, as `timeout` and CI runners do, has told it before the caller's own signal arrives: where the
 * reason of that is a signal of this process, such as "SIGTERM", the engine is asked only if it has not said so.
 */
import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";

/** What the engine says at the first one. */
const HEARD = /received; cancelling/i;
/** As long as its word may take to arrive. */
const WORD_MS = 1_000;

export interface StopOnce {
  /** For the engine; absent where the caller has none. */
  readonly signal?: AbortSignal;
  /** To be shown every event of the engine. */
  readonly heard: (event: EngineEvent) => void;
}

export function stopOnce(asked: AbortSignal | undefined): StopOnce {
  const controller = new AbortController();
  let isTold = false;
  const pass = () => {
    if (!isTold) controller.abort();
  };
  const stop = () => {
    if (/^SIG[A-Z]+$/.test(String(asked?.reason))) setTimeout(pass, WORD_MS).unref();
    else pass();
  };
  asked?.addEventListener("abort", stop, { once: true });
  return {
    ...(asked ? { signal: controller.signal } : {}),
    heard: ({ stdoutEvent }) => {
      isTold ||= HEARD.test(stdoutEvent?.message ?? "");
    },
  };
}
