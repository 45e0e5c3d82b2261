/** Times one `up --yes` until its change has taken effect, and prints what happened in the meantime. */
import type { CommandSpan, TimelineEvent } from "../roll/round.ts";
import { formatTimeline } from "../roll/timeline.ts";
import { type Effect, waitForEffect } from "./effects.ts";

/** How long a change may take to appear after the command has succeeded. */
const GRACE_MS = 60_000;

/** Milliseconds since the start of the command. */
export interface UpTimes {
  readonly firstLine: number;
  /** Equals `exit` if there is no effect to wait for. */
  readonly effect: number;
  readonly exit: number;
}

export interface TimedUp {
  readonly run: (onOutput: (line: string) => void) => Promise<CommandSpan>;
  readonly effect?: Effect | undefined;
  /** The list to which the observers of the cluster add their events. */
  readonly events: TimelineEvent[];
}

/** The timeline is also printed if the command fails. */
export async function timeUp({ run, effect, events }: TimedUp, log: (line: string) => void): Promise<UpTimes> {
  const giveUp = new AbortController();
  const [known, called] = [events.length, Date.now()];
  const command = run((subject) => events.push({ at: Date.now(), kind: "output", subject }));
  const reached = effect && waitForEffect(effect, giveUp.signal);
  // The command's error comes first, because it explains why the effect is missing.
  reached?.catch(() => undefined);
  let span: CommandSpan | undefined;
  let timer: NodeJS.Timeout | undefined;
  try {
    span = await command;
    timer = setTimeout(() => {
      giveUp.abort();
    }, GRACE_MS);
    const at = (await reached) ?? span.end;
    if (effect) events.push({ at, kind: "effect", subject: effect.description });
    const firstLine = events.slice(known).find(({ kind }) => kind === "output")?.at ?? span.end;
    return { firstLine: firstLine - span.start, effect: at - span.start, exit: span.end - span.start };
  } finally {
    clearTimeout(timer);
    giveUp.abort();
    for (const line of formatTimeline(span ?? { start: called, end: Date.now() }, events.slice(known), [])) log(line);
  }
}
