/**
 * Records what clients saw during the events that the pod tests cause. Each event leaves one file in dist/reliability.
 * `npm run reliability` writes these files into test/reliability.md, and keeps the rows of the events that did not run.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type EventName, isKnownEvent } from "../../../tools/docs/reliabilityEvents.ts";
import { upsertMarkedTableRows } from "../../../tools/docs/table.ts";
import type { LoadReport } from "../clients/load.ts";
import { projectPath } from "../paths.ts";

const folder = projectPath("dist", "reliability");
const page = projectPath("test", "reliability.md");

/** A row of the page. */
export interface ReliabilityEvent {
  readonly event: string;
  readonly acknowledged: number;
  readonly lost: number;
  readonly duplicates: number;
  readonly outOfOrder: number;
  readonly longestGapMs: number;
}

/** Saves the result of an event for `npm run reliability`. */
export function recordEvent(
  event: EventName,
  report: Pick<LoadReport, "acknowledged" | "lost" | "duplicates" | "outOfOrder" | "longestGapMs">,
): void {
  const { acknowledged, lost, duplicates, outOfOrder, longestGapMs } = report;
  const row: ReliabilityEvent = {
    event,
    acknowledged,
    lost: lost.length,
    duplicates: duplicates.length,
    outOfOrder: outOfOrder.length,
    longestGapMs,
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
  const rows = events.map(({ event, acknowledged, lost, duplicates, outOfOrder, longestGapMs }) => [
    event,
    ...[acknowledged, lost, duplicates, outOfOrder].map(String),
    `${(longestGapMs / 1000).toFixed(1)} s`,
  ]);
  const head = [
    "| Event | Acknowledged | Lost | Duplicated | Out of order | Longest gap |",
    "|---|---|---|---|---|---|",
  ] as const;
  return upsertMarkedTableRows(text, "events", head, rows);
}

if (import.meta.main) {
  const files = existsSync(folder) ? readdirSync(folder) : [];
  const recorded = files.map((file) => JSON.parse(readFileSync(join(folder, file), "utf8")) as ReliabilityEvent);
  const events = recorded.filter(({ event }) => isKnownEvent(event));
  for (const { event } of recorded.filter((row) => !events.includes(row)))
    console.log(`Skipped "${event}", because no test records that event any more.`);
  writeFileSync(page, pageWithEvents(readFileSync(page, "utf8"), events));
  console.log(`test/reliability.md: ${events.length} events.`);
}
