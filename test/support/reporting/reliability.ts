/**
 * What clients saw of each event that the cluster tier puts a running platform through. Tests leave one file an event in
 * dist/reliability; `npm run reliability` writes them into test/reliability.md, where events that were not run keep theirs.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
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

/** Leaves what the load saw for the page. */
export function recordEvent(
  event: string,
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

/** The page with the rows of these events. */
export function pageWithEvents(text: string, events: readonly ReliabilityEvent[]): string {
  const rows = events.map(({ event, acknowledged, lost, duplicates, outOfOrder, longestGapMs }) => [
    event,
    ...[acknowledged, lost, duplicates, outOfOrder].map(String),
    `${(longestGapMs / 1000).toFixed(1)} s`,
  ]);
  const head = [
    "| event | acknowledged | lost | twice | out of order | longest gap |",
    "|---|---|---|---|---|---|",
  ] as const;
  return upsertMarkedTableRows(text, "events", head, rows);
}

if (import.meta.main) {
  const files = existsSync(folder) ? readdirSync(folder) : [];
  const events = files.map((file) => JSON.parse(readFileSync(join(folder, file), "utf8")) as ReliabilityEvent);
  writeFileSync(page, pageWithEvents(readFileSync(page, "utf8"), events));
  console.log(`test/reliability.md: ${events.length} events.`);
}
