/**
 * Records what clients saw during the events that the pod tests cause. Each event leaves one file in dist/reliability.
 * A recorded run or `npm run reliability` then moves these files into test/reliability.md, whose other rows stay.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type EventName, isKnownEvent } from "../../../tools/docs/reliabilityEvents.ts";
import { upsertMarkedTableRows } from "../../../tools/docs/table.ts";
import { EVENT_RESULTS_FILE, readCheckoutState } from "../../../tools/testPlan/checkoutState.ts";
import { gitOutput } from "../../../tools/testPlan/git.ts";
import type { LoadReport } from "../clients/load.ts";
import { projectPath } from "../paths.ts";

const EVENTS_FOLDER = "dist/reliability";

/** A row of the page. */
export interface ReliabilityEvent {
  readonly event: string;
  readonly acknowledged: number;
  readonly lost: number;
  readonly duplicates: number;
  readonly outOfOrder: number;
  readonly longestGapMs: number;
  readonly commit: string;
  /** In UTC, such as `2027-01-09 20:15`. The pages use it to find the oldest commit without git. */
  readonly commitDate: string;
}

/** Saves the result of an event, unless the checkout has uncommitted changes, because it then describes no commit. */
export function recordEvent(
  event: EventName,
  report: Pick<LoadReport, "acknowledged" | "lost" | "duplicates" | "outOfOrder" | "longestGapMs">,
): void {
  const { commit, changes } = readCheckoutState(projectPath());
  if (changes !== "") return;
  const commitTime = new Date(gitOutput(projectPath(), "show", "--no-patch", "--format=%cI", commit));
  const folder = projectPath(EVENTS_FOLDER);
  const { acknowledged, lost, duplicates, outOfOrder, longestGapMs } = report;
  const row: ReliabilityEvent = {
    event,
    acknowledged,
    lost: lost.length,
    duplicates: duplicates.length,
    outOfOrder: outOfOrder.length,
    longestGapMs,
    commit,
    commitDate: commitTime.toISOString().slice(0, 16).replace("T", " "),
  };
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    join(
      folder,
      `${event
        .toLowerCase()
        .replaceAll(/[^a-z0-9]+/g, "-")
        .replace(/^-|-$/g, "")}.json`,
    ),
    JSON.stringify(row),
  );
}

/** Returns the page with the rows of these events added or updated. */
export function pageWithEvents(text: string, events: readonly ReliabilityEvent[]): string {
  const rows = events.map(({ event, acknowledged, lost, duplicates, outOfOrder, longestGapMs, commit, commitDate }) => [
    event,
    ...[acknowledged, lost, duplicates, outOfOrder].map(String),
    `${(longestGapMs / 1000).toFixed(1)} s`,
    `\`${commit}\``,
    commitDate,
  ]);
  const head = [
    "| Event | Acknowledged | Lost | Duplicated | Out of order | Longest gap | Commit | Commit date |",
    "|---|---|---|---|---|---|---|---|",
  ] as const;
  return upsertMarkedTableRows(text, "events", head, rows);
}

/** @returns the number of events that were written to the page */
export function publishEvents(root: string): number {
  const [folder, page] = [join(root, EVENTS_FOLDER), join(root, EVENT_RESULTS_FILE)];
  if (!existsSync(folder)) return 0;
  const events = readdirSync(folder)
    .map((file) => JSON.parse(readFileSync(join(folder, file), "utf8")) as ReliabilityEvent)
    .filter(({ event }) => isKnownEvent(event));
  writeFileSync(page, pageWithEvents(readFileSync(page, "utf8"), events));
  rmSync(folder, { recursive: true });
  return events.length;
}

if (import.meta.main) console.log(`${EVENT_RESULTS_FILE}: updated ${publishEvents(projectPath())} events.`);
