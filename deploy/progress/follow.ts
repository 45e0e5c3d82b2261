/** Tracks an operation's progress as plain data, which can be stored or shown to a viewer who joins late. */

import type { DeployEvent } from "../engine/results.ts";
import { formatDeployEvent, formatStepLabel, isComponentStep } from "./eventText.ts";

export interface Progress {
  /** The number of finished steps. */
  readonly done: number;
  /** The running steps, oldest first, each with its provider's latest message. */
  readonly now: readonly { readonly what: string; readonly since: number; readonly says?: string }[];
  /** The log so far, one line per event, in order. */
  readonly log: readonly string[];
}
export const NOT_BEGUN: Progress = { done: 0, now: [], log: [] };

/** Returns the progress after applying an event. */
export function follow(progress: Progress, event: DeployEvent): Progress {
  const { done, now } = progress;
  const logLine = formatDeployEvent(event);
  const log = logLine === undefined ? progress.log : [...progress.log, logLine];
  if (event.kind === "summary") return progress;
  if (event.kind === "message") {
    const { urn, severity, text } = event.message;
    const what =
      urn &&
      formatStepLabel({ type: urn.split("::").at(-2)?.split("$").at(-1) ?? "", name: urn.split("::").at(-1) ?? "" });
    const says = severity === "info" ? text.split("\n")[0] : undefined;
    return { done, log, now: now.map((step) => (step.what === what && says ? { ...step, says } : step)) };
  }
  if (isComponentStep(event.step)) return progress;
  const what = formatStepLabel(event.step);
  const others = now.filter((step) => step.what !== what);
  if (event.kind === "started") return { done, log, now: [...others, { what, since: Date.now() }] };
  return { done: done + 1, log, now: others };
}
