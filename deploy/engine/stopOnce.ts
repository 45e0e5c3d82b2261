/**
 * Ensures that the engine receives only one stop request. A second request makes it abandon the running steps, which
 * leaves its state out of date. `timeout` and CI runners signal the whole process group, so the engine may be stopping
 * before the caller's signal aborts. If the abort reason is a signal name such as "SIGTERM", the request is therefore
 * forwarded only if the engine has not acknowledged a stop.
 */
import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";

/**
 * The engine prints this when it receives the first stop request. It hardly prints other messages of this kind, so in case
 * the wording changes, any message at the time of a signal counts as an acknowledgement too.
 */
const CANCELLING_MESSAGE = /received; cancelling/i;
/** How long to wait for the engine's acknowledgement. */
const ACKNOWLEDGE_WAIT_MS = 1_000;

export interface EngineStopForwarder {
  /** The signal to pass to the engine. It is absent if the caller has no signal. */
  readonly signal?: AbortSignal;
  /** Must be called with every engine event. */
  readonly onEvent: (event: EngineEvent) => void;
  /** Checks whether the engine has acknowledged a stop. On a terminal it receives Ctrl-C without the caller's signal. */
  readonly isEngineStopping: () => boolean;
}

export function forwardFirstAbortSignal(callerSignal: AbortSignal | undefined): EngineStopForwarder {
  const controller = new AbortController();
  let isEngineStopping = false;
  let lastMessageTime = Number.NEGATIVE_INFINITY;
  const forward = () => {
    if (!isEngineStopping) controller.abort();
  };
  const forwardUnlessAcknowledged = () => {
    const earliestAcknowledgement = performance.now() - ACKNOWLEDGE_WAIT_MS;
    setTimeout(() => {
      isEngineStopping ||= lastMessageTime >= earliestAcknowledgement;
      forward();
    }, ACKNOWLEDGE_WAIT_MS).unref();
  };
  const stop = () => {
    if (/^SIG[A-Z]+$/.test(String(callerSignal?.reason))) forwardUnlessAcknowledged();
    else forward();
  };
  callerSignal?.addEventListener("abort", stop, { once: true });
  return {
    ...(callerSignal ? { signal: controller.signal } : {}),
    isEngineStopping: () => isEngineStopping,
    onEvent: ({ stdoutEvent }) => {
      if (stdoutEvent === undefined) return;
      lastMessageTime = performance.now();
      isEngineStopping ||= CANCELLING_MESSAGE.test(stdoutEvent.message);
    },
  };
}
