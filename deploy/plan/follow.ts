/** What an operation is doing at this moment, as plain data: for whoever comes late, and for what is kept of it. */

import type { DeployEvent } from "../engine/results.ts";
import { isComponent, label, line } from "./progress.ts";

export interface Progress {
  /** Steps that came to their end. */
  readonly done: number;
  /** What is under way, the longest first, with what its provider said last. */
  readonly now: readonly { readonly what: string; readonly since: number; readonly says?: string }[];
  /** What has happened, a line each, in its order. */
  readonly log: readonly string[];
}
export const NOT_BEGUN: Progress = { done: 0, now: [], log: [] };

/** The next state after an event. */
export function follow(progress: Progress, event: DeployEvent): Progress {
  const { done, now } = progress;
  const said = line(event);
  const log = said === undefined ? progress.log : [...progress.log, said];
  if (event.kind === "summary") return progress;
  if (event.kind === "message") {
    const { urn, severity, text } = event.message;
    const what =
      urn && label({ type: urn.split("::").at(-2)?.split("$").at(-1) ?? "", name: urn.split("::").at(-1) ?? "" });
    const says = severity === "info" ? text.split("\n")[0] : undefined;
    return { done, log, now: now.map((one) => (one.what === what && says ? { ...one, says } : one)) };
  }
  if (isComponent(event.step)) return progress;
  const what = label(event.step);
  const others = now.filter((one) => one.what !== what);
  if (event.kind === "started") return { done, log, now: [...others, { what, since: Date.now() }] };
  return { done: done + 1, log, now: others };
}
