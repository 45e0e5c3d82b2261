/** Derives the figures of one rolling restart from its events. All times are in milliseconds since the epoch. */

export interface TimelineEvent {
  readonly at: number;
  readonly kind:
    | "stop"
    | "created"
    | "running"
    | "ready"
    | "job-start"
    | "job-end"
    | "secret"
    | "effect"
    | "leaders"
    | "controller"
    | "output"
    | "client";
  /** The name of the pod, Job or Secret, or else the text of the event. */
  readonly subject: string;
}

export interface Acknowledgement {
  readonly partition: number;
  readonly sent: number;
  readonly at: number;
}

/** The times at which the command started and exited. */
export interface CommandSpan {
  readonly start: number;
  readonly end: number;
}

/** A period in which a partition acknowledged no record. */
export interface Pause {
  readonly partition: number;
  readonly start: number;
  readonly end: number;
}

export interface RoundFigures {
  readonly beforeFirstStop: number;
  readonly restart: number;
  readonly afterLastReady: number;
  readonly total: number;
  /** The time from the creation of each Job until it has finished, by its name without the digest. */
  readonly jobs: ReadonlyMap<string, number>;
  readonly longestPause: number;
  readonly p99: number;
}

export const pauseLength = ({ start, end }: Pause): number => end - start;

/** Returns the pauses that overlap the command, longest first. */
export function findPauses(acknowledgements: readonly Acknowledgement[], span: CommandSpan): Pause[] {
  const previous = new Map<number, number>();
  return acknowledgements
    .map(({ partition, at }) => {
      const start = previous.get(partition) ?? at;
      previous.set(partition, at);
      return { partition, start, end: at };
    })
    .filter(({ start, end }) => end > span.start && start < span.end)
    .sort((a, b) => pauseLength(b) - pauseLength(a));
}

/**
 * @param events the events since the command started
 * @throws Error unless each pod was stopped and became Ready once, because the figures would then mean something else
 */
export function summarizeRound(
  span: CommandSpan,
  events: readonly TimelineEvent[],
  acknowledgements: readonly Acknowledgement[],
  pods: number,
): RoundFigures {
  const ofKind = (kind: TimelineEvent["kind"]) => events.filter((event) => event.kind === kind);
  const [stops, returns] = [ofKind("stop").map(({ at }) => at), ofKind("ready").map(({ at }) => at)];
  if (stops.length !== pods || returns.length !== pods)
    throw new Error(`found ${stops.length} stopped and ${returns.length} new Ready pods, expected ${pods} of each`);
  const [firstStop, lastReady] = [Math.min(...stops), Math.max(...returns)];
  const jobs = ofKind("job-start").flatMap(({ subject, at }) => {
    const end = ofKind("job-end").find((event) => event.subject === subject);
    return end ? [[subject.replace(/-[^-]+$/, ""), end.at - at] as const] : [];
  });
  const latencies = acknowledgements
    .filter(({ sent }) => sent >= span.start && sent <= span.end)
    .map(({ sent, at }) => at - sent)
    .sort((a, b) => a - b);
  const p99 = latencies[Math.ceil(latencies.length * 0.99) - 1];
  const [longest] = findPauses(acknowledgements, span);
  if (p99 === undefined || longest === undefined) throw new Error("no record was acknowledged during the command");
  return {
    beforeFirstStop: firstStop - span.start,
    restart: lastReady - firstStop,
    afterLastReady: span.end - lastReady,
    total: span.end - span.start,
    jobs: new Map(jobs),
    longestPause: pauseLength(longest),
    p99,
  };
}
