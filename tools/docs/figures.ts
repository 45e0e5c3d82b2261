/**
 * Fills in the figures of docs/performance.md and docs/reliability.md. They come from bench/results.md and
 * test/reliability.md, which `npm run bench` and `npm run reliability` write.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { EVENT_GROUPS, isKnownEvent, RECOVERY_EVENT } from "./reliabilityEvents.ts";
import { renderMarkdownTable } from "./table.ts";
import { wrapParagraphs } from "./wrap.ts";

const readPage = (path: string): string => readFileSync(join(import.meta.dirname, "..", "..", path), "utf8");

/** Returns the content of each marked section of a page, by the section's name. */
const markedSections = (page: string): Map<string, string> =>
  new Map(
    [...page.matchAll(/<!-- ([\w-]+) -->\n([\s\S]*?)\n<!-- \/\1 -->/g)].map(([, name = "", text = ""]) => [name, text]),
  );

function requireSection(page: string, name: string): string {
  const section = markedSections(page).get(name);
  if (section === undefined) throw new Error(`expected results between <!-- ${name} --> and <!-- /${name} -->`);
  return section;
}

/** Returns the cells of a section's table, without its head. */
const tableRows = (section: string): string[][] =>
  section
    .split("\n")
    .filter((line) => line.startsWith("|"))
    .slice(2)
    .map((line) => line.slice(2, -2).split(" | "));

/** The sections of bench/results.md that docs/performance.md includes. */
const PUBLISHED_BENCHMARKS = [
  "edit",
  "roll",
  "reassign",
  "security",
  "sidecar",
  "create-topics",
  "no-change",
  "preview",
  "commands",
  "start",
];

/** Lists every missed goal. The figure is given only if no other section of docs/performance.md has it. */
export function renderMissedGoals(results: string): string {
  const goals = [...markedSections(results)].flatMap(([name, section]) =>
    tableRows(section).flatMap(([what = "", figure = "", goal = "None", status]) =>
      goal === "None" ? [] : [{ name, what, figure, goal, isMet: status === "Met" }],
    ),
  );
  const missed = goals.filter(({ isMet }) => !isMet);
  if (missed.length === 0) return `The latest results meet all ${goals.length} goals.`;
  const items = missed.map(({ name, what, figure, goal }) =>
    PUBLISHED_BENCHMARKS.includes(name)
      ? `- ${what}`
      : `- ${what}: ${figure}, with a goal of ${goal} ([method](../bench/results.md))`,
  );
  return `The latest results meet ${goals.length - missed.length} of ${goals.length} goals. These measurements miss their goal:\n\n${items.join("\n")}`;
}

interface EventResult {
  readonly event: string;
  readonly acknowledged: number;
  /** The number of records that were lost, duplicated or out of order. */
  readonly damaged: number;
  readonly gapSeconds: number;
}

function parseEventResults(page: string): EventResult[] {
  return tableRows(requireSection(page, "events")).map(([event = "", ...cells]) => {
    if (!isKnownEvent(event)) throw new Error(`"${event}" is not listed in tools/docs/reliabilityEvents.ts`);
    const [acknowledged = 0, lost = 0, duplicated = 0, outOfOrder = 0, gapSeconds = 0] = cells.map((cell) =>
      Number.parseFloat(cell),
    );
    return { event, acknowledged, damaged: lost + duplicated + outOfOrder, gapSeconds };
  });
}

const formatSeconds = (seconds: number): string => `${seconds.toFixed(1)} s`;

const resultsOf = (page: string, events: readonly string[]): EventResult[] =>
  parseEventResults(page)
    .filter(({ event }) => events.includes(event))
    .toSorted((a, b) => events.indexOf(a.event) - events.indexOf(b.event));

export function renderReliabilityHeadline(page: string): string {
  const results = parseEventResults(page).filter(({ event }) => event !== RECOVERY_EVENT);
  const failures = results.filter(({ damaged }) => damaged > 0).length;
  return failures === 0
    ? `In ${results.length} events under load, no acknowledged record was lost, duplicated or reordered.`
    : `In ${failures} of ${results.length} events under load, acknowledged records were lost, duplicated or reordered.`;
}

export function renderEventGroupsTable(page: string): string {
  const rows = Object.values(EVENT_GROUPS).flatMap(({ title, events }) => {
    const gaps = resultsOf(page, events).map(({ gapSeconds }) => gapSeconds);
    return gaps.length === 0 ? [] : [[title, String(gaps.length), formatSeconds(Math.max(...gaps))]];
  });
  return renderMarkdownTable(["Kind of event", "Events", "Longest gap"], rows);
}

const renderEventsTable = (page: string, events: readonly string[]): string =>
  renderMarkdownTable(
    ["Event", "Longest gap"],
    resultsOf(page, events).map(({ event, gapSeconds }) => [event, formatSeconds(gapSeconds)]),
  );

export function renderRecoveryResult(page: string): string {
  const [result] = resultsOf(page, [RECOVERY_EVENT]);
  if (result === undefined) return "The recovery test has no recorded result.";
  const records = `${result.acknowledged.toLocaleString("en")} archived records`;
  const outcome =
    result.damaged === 0
      ? `All ${records} were restored, once each and in order.`
      : `It lost, duplicated or reordered ${result.damaged} of ${records}.`;
  return wrapParagraphs(`The recovery took ${formatSeconds(result.gapSeconds)}. ${outcome}`);
}

const benchResults = (): string => readPage("bench/results.md");
const eventResults = (): string => readPage("test/reliability.md");

/** The renderers of the generated sections, by page and marker name. */
export const FIGURE_SECTIONS: Readonly<Record<string, Readonly<Record<string, () => string>>>> = {
  "performance.md": {
    "missed-goals": () => renderMissedGoals(benchResults()),
    ...Object.fromEntries(PUBLISHED_BENCHMARKS.map((name) => [name, () => requireSection(benchResults(), name)])),
  },
  "reliability.md": {
    headline: () => renderReliabilityHeadline(eventResults()),
    "event-groups": () => renderEventGroupsTable(eventResults()),
    hosts: () => renderEventsTable(eventResults(), EVENT_GROUPS.hosts.events),
    recovery: () => renderRecoveryResult(eventResults()),
    "dns-caches": () => renderEventsTable(eventResults(), EVENT_GROUPS.dnsCaches.events),
  },
};
