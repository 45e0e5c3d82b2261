/**
 * Shows an operation while it runs: a status line on a terminal, else plain lines, and from time to time one of what takes long. Either
 * says how long that took the last time.
 */

import type { DeployEvent, Step } from "../engine/results.ts";
import type { StepTimes } from "../engine/stepTimes.ts";
import { DOING, isComponent, label, line } from "./progress.ts";

/** Shows events as they come; `stop` clears the status line. */
export interface LiveProgress {
  readonly onEvent: (event: DeployEvent) => void;
  readonly stop: () => void;
}

const CLEAR = "\r\u001b[K";
/** Milliseconds between two looks at what takes long. */
const PERIOD = { terminal: 1_000, log: 30_000 };

export function liveProgress(
  stream: Pick<NodeJS.WriteStream, "isTTY" | "columns" | "write">,
  times: StepTimes,
  period = stream.isTTY ? PERIOD.terminal : PERIOD.log,
): LiveProgress {
  const live = stream.isTTY;
  const under = new Map<string, { step: Step; since: number }>();
  let note: { readonly text: string; readonly urn: string | undefined } | undefined;
  const status = (): string | undefined => {
    const oldest = [...under.values()].at(0);
    if (!oldest) return undefined;
    const { step, since } = oldest;
    const more = under.size > 1 ? ` and ${under.size - 1} more` : "";
    const former = times.of(step);
    const last = former === undefined ? "" : ` (${former} s the last time)`;
    const seconds = Math.round((Date.now() - since) / 1000);
    return `${DOING[step.op]?.[0] ?? step.op} ${label(step)}${more}, ${seconds} s${last} ${note?.text ?? ""}`.trimEnd();
  };
  const draw = (): void => {
    const text = status();
    if (text === undefined) return;
    stream.write(live ? CLEAR + text.slice(0, stream.columns - 1) : `… ${text}\n`);
  };
  const timer = setInterval(draw, period);
  return {
    onEvent: (event) => {
      if (event.kind === "started" && !isComponent(event.step))
        under.set(event.step.urn, { step: event.step, since: Date.now() });
      if (event.kind === "done" || event.kind === "failed") {
        under.delete(event.step.urn);
        if (note?.urn === event.step.urn) note = undefined;
      }
      if (event.kind === "done") times.keep(event.step, event.seconds);
      if (event.kind === "message" && event.message.severity === "info")
        note = { text: event.message.text.split("\n")[0] ?? "", urn: event.message.urn };
      const text = line(event);
      if (text !== undefined) stream.write(`${live ? CLEAR : ""}${text}\n`);
      if (live) draw();
    },
    stop: () => {
      clearInterval(timer);
      if (live) stream.write(CLEAR);
    },
  };
}
