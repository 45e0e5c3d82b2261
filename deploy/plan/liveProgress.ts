/**
 * Displays a running operation. A terminal gets a status line. Other streams get plain lines, with a periodic line
 * about slow steps. Both forms show how long the step took last time.
 */

import type { DeployEvent, Step } from "../engine/results.ts";
import type { StepDurationCache } from "../engine/stepTimes.ts";
import { formatDeployEvent, formatStepLabel, isComponentStep, STEP_VERBS } from "./progress.ts";

/** Displays events as they arrive. `stop` clears the status line. */
export interface ProgressDisplay {
  readonly onEvent: (event: DeployEvent) => void;
  readonly stop: () => void;
}

const CLEAR_LINE = "\r\u001b[K";
/** The interval between status updates for slow steps. */
const REFRESH_INTERVAL_MS = { terminal: 1_000, log: 30_000 };

export function startProgressDisplay(
  stream: Pick<NodeJS.WriteStream, "isTTY" | "columns" | "write">,
  times: StepDurationCache,
  period = stream.isTTY ? REFRESH_INTERVAL_MS.terminal : REFRESH_INTERVAL_MS.log,
): ProgressDisplay {
  const isTerminal = stream.isTTY;
  const runningSteps = new Map<string, { step: Step; since: number }>();
  let note: { readonly text: string; readonly urn: string | undefined } | undefined;
  const status = (): string | undefined => {
    const oldest = [...runningSteps.values()].at(0);
    if (!oldest) return undefined;
    const { step, since } = oldest;
    const more = runningSteps.size > 1 ? ` and ${runningSteps.size - 1} more` : "";
    const previousSeconds = times.lastSeconds(step);
    const previousText = previousSeconds === undefined ? "" : ` (${previousSeconds} s the last time)`;
    const seconds = Math.round((Date.now() - since) / 1000);
    return `${STEP_VERBS[step.op]?.[0] ?? step.op} ${formatStepLabel(step)}${more}, ${seconds} s${previousText} ${note?.text ?? ""}`.trimEnd();
  };
  const draw = (): void => {
    const text = status();
    if (text === undefined) return;
    stream.write(isTerminal ? CLEAR_LINE + text.slice(0, stream.columns - 1) : `… ${text}\n`);
  };
  const timer = setInterval(draw, period);
  return {
    onEvent: (event) => {
      if (event.kind === "started" && !isComponentStep(event.step))
        runningSteps.set(event.step.urn, { step: event.step, since: Date.now() });
      if (event.kind === "done" || event.kind === "failed") {
        runningSteps.delete(event.step.urn);
        if (note?.urn === event.step.urn) note = undefined;
      }
      if (event.kind === "done") times.record(event.step, event.seconds);
      if (event.kind === "message" && event.message.severity === "info")
        note = { text: event.message.text.split("\n")[0] ?? "", urn: event.message.urn };
      const text = formatDeployEvent(event);
      if (text !== undefined) stream.write(`${isTerminal ? CLEAR_LINE : ""}${text}\n`);
      if (isTerminal) draw();
    },
    stop: () => {
      clearInterval(timer);
      if (isTerminal) stream.write(CLEAR_LINE);
    },
  };
}
