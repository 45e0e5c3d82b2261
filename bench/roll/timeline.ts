/** Prints the events of one command, together with the longest pauses of a producer if there is one. */
import { formatMsAsSeconds } from "../row.ts";
import { type CommandSpan, type Pause, pauseLength, type TimelineEvent } from "./round.ts";

const SHOWN_PAUSES = 8;
const CLIENT_LINES_PER_PAUSE = 5;
/** Partitions with the same leader pause within one round of the producer's records. */
const SAME_START_MS = 300;

const DESCRIBE: Readonly<Record<TimelineEvent["kind"], (subject: string) => string>> = {
  stop: (pod) => `${pod} is told to stop`,
  created: (pod) => `${pod} is created`,
  running: (pod) => `${pod} has started its containers`,
  ready: (pod) => `${pod} is Ready`,
  "job-start": (job) => `Job ${job} is created`,
  "job-end": (job) => `Job ${job} has finished`,
  secret: (name) => `Secret ${name} is written`,
  effect: (state) => `IN EFFECT: ${state}`,
  leaders: (moves) => `leaders change: ${moves}`,
  controller: (id) => `the active controller is ${id}`,
  output: (line) => `  up: ${line}`,
  client: (line) => `  producer: ${line}`,
};

interface PauseGroup {
  readonly longest: Pause;
  readonly partitions: number[];
}

/** Joins each pause to a longer one that began at the same time, unless it is less than half as long. */
function groupPauses(longestFirst: readonly Pause[]): PauseGroup[] {
  const groups: PauseGroup[] = [];
  for (const pause of longestFirst) {
    const group = groups.find(({ longest }) => Math.abs(longest.start - pause.start) <= SAME_START_MS);
    if (group === undefined && groups.length < SHOWN_PAUSES)
      groups.push({ longest: pause, partitions: [pause.partition] });
    else if (group && pauseLength(pause) >= pauseLength(group.longest) / 2) group.partitions.push(pause.partition);
  }
  return groups;
}

/** @param pauses sorted with the longest first */
export function formatTimeline(
  span: CommandSpan,
  events: readonly TimelineEvent[],
  pauses: readonly Pause[],
): string[] {
  const groups = groupPauses(pauses);
  const clientEvents = groups.flatMap(({ longest: { start, end } }) => {
    const during = events.filter(({ kind, at }) => kind === "client" && at >= start && at <= end);
    // The last lines show what ended the pause.
    return during.filter((_, index) => index === 0 || index > during.length - CLIENT_LINES_PER_PAUSE);
  });
  const shown = events.filter((event) => event.kind !== "client" || clientEvents.includes(event));
  const lines = [
    ...shown.map(({ at, kind, subject }) => ({ at, text: DESCRIBE[kind](subject) })),
    ...groups.flatMap(({ longest, partitions }, index) => {
      const list = [...new Set(partitions)].sort((a, b) => a - b).join(", ");
      return [
        {
          at: longest.start,
          text: `PAUSE ${index + 1}: ${formatMsAsSeconds(pauseLength(longest))}, partitions ${list}`,
        },
        { at: longest.end, text: `PAUSE ${index + 1} ends` },
      ];
    }),
    { at: span.end, text: "the command exits" },
  ];
  return lines
    .sort((a, b) => a.at - b.at)
    .map(({ at, text }) => `${formatMsAsSeconds(at - span.start).padStart(9)}  ${text}`);
}
