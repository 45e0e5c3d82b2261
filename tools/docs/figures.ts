/**
 * Fills in the figures of README.md, docs/performance.md and docs/reliability.md. They come from bench/results.md and
 * test/reliability.md, which `npm run bench` and `npm run reliability` write.
 */
import { readPage } from "./markdown.ts";
import { EVENT_GROUPS, isKnownEvent, RECOVERY_EVENT } from "./reliabilityEvents.ts";
import { renderMarkdownTable } from "./table.ts";
import { renderTrialProperties, renderTrialRuns } from "./trials.ts";
import { wrapParagraphs } from "./wrap.ts";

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

/** The sections of bench/results.md whose figures docs/performance.md shows. */
const PUBLISHED_BENCHMARKS = [
  "edit",
  "new-cluster",
  "team-request",
  "roll",
  "zones",
  "size",
  "reassign",
  "security",
  "sidecar",
  "create-topics",
  "no-change",
  "preview",
  "commands",
  "start",
];

/** A section of bench/results.md starts with these words from a change of its method until the next run. */
const NOT_MEASURED = "Not measured";

/** Summarises the goals of bench/results.md for the top of that page. */
export function renderMissedGoals(results: string): string {
  const sections = [...markedSections(results)];
  const rows = sections.flatMap(([, section]) => tableRows(section));
  const met = rows.filter((cells) => cells.at(-1) === "Met");
  const missed = rows.filter((cells) => cells.at(-1) === "**Missed**").map(([what = ""]) => `- ${what}`);
  const unmeasured = sections.filter(([, text]) => text.startsWith(NOT_MEASURED)).map(([name]) => `\`${name}\``);
  return [
    `The latest results meet ${met.length} of ${met.length + missed.length} measured goals.`,
    ...(missed.length === 0 ? [] : ["These measurements miss their goal:", missed.join("\n")]),
    ...(unmeasured.length === 0
      ? []
      : [wrapParagraphs(`These sections have no results yet: ${unmeasured.join(", ")}.`)]),
  ].join("\n\n");
}

/**
 * Returns a section of bench/results.md as users read it, with the times, the command and the hardware. It omits the
 * goals, the method and the comparisons with an earlier release.
 */
export function renderUserFigures(section: string): string {
  if (section.startsWith(NOT_MEASURED)) return section;
  const rows = tableRows(section).map(([title = "", figure = ""]) => {
    const [what = "", baseline] = title.split(", compared with ");
    const [, ours = figure, theirs] = /\((.+) against (.+)\)$/.exec(figure) ?? [];
    const isShown = theirs !== undefined && baseline !== undefined && !baseline.startsWith("release ");
    return [what, ours, isShown ? `${theirs} for ${baseline}` : "–"];
  });
  const columns = rows.every((cells) => cells.at(-1) === "–") ? 2 : 3;
  const table = renderMarkdownTable(
    ["Measurement", "Result", "For comparison"].slice(0, columns),
    rows.map((cells) => cells.slice(0, columns)),
  );
  return `${table}\n\n${section.split("\n\n").at(-1) ?? ""}`;
}

interface EventResult {
  readonly event: string;
  readonly acknowledged: number;
  /** The number of records that were lost, duplicated or out of order. */
  readonly damaged: number;
  readonly gapSeconds: number;
  /** The commit, in backticks. */
  readonly commit: string;
  readonly commitDate: string;
}

function parseEventResults(page: string): EventResult[] {
  return tableRows(requireSection(page, "events")).map(([event = "", ...cells]) => {
    if (!isKnownEvent(event)) throw new Error(`"${event}" is not listed in tools/docs/reliabilityEvents.ts`);
    const [acknowledged = 0, lost = 0, duplicated = 0, outOfOrder = 0, gapSeconds = 0] = cells.map((cell) =>
      Number.parseFloat(cell),
    );
    const [commit = "", commitDate = ""] = cells.slice(-2);
    return { event, acknowledged, damaged: lost + duplicated + outOfOrder, gapSeconds, commit, commitDate };
  });
}

const formatSeconds = (seconds: number): string => `${seconds.toFixed(1)} s`;

const oldestCommit = (results: readonly EventResult[]): string =>
  results.toSorted((a, b) => a.commitDate.localeCompare(b.commitDate))[0]?.commit ?? "";

const resultsOf = (page: string, events: readonly string[]): EventResult[] =>
  parseEventResults(page)
    .filter(({ event }) => events.includes(event))
    .toSorted((a, b) => events.indexOf(a.event) - events.indexOf(b.event));

export function renderReliabilityHeadline(page: string): string {
  const results = parseEventResults(page).filter(({ event }) => event !== RECOVERY_EVENT);
  const failures = results.filter(({ damaged }) => damaged > 0).length;
  const outcome =
    failures === 0
      ? `In ${results.length} events under load, no acknowledged record was lost, duplicated or reordered.`
      : `In ${failures} of ${results.length} events under load, acknowledged records were lost, duplicated or reordered.`;
  return wrapParagraphs(`${outcome} The oldest of these results was measured at commit ${oldestCommit(results)}.`);
}

export function renderEventGroupsTable(page: string): string {
  const rows = Object.values(EVENT_GROUPS).flatMap(({ title, events }) => {
    const results = resultsOf(page, events);
    const gaps = results.map(({ gapSeconds }) => gapSeconds);
    return gaps.length === 0
      ? []
      : [[title, String(gaps.length), formatSeconds(Math.max(...gaps)), oldestCommit(results)]];
  });
  return renderMarkdownTable(["Kind of event", "Events", "Longest gap", "Oldest commit"], rows);
}

const renderEventsTable = (page: string, events: readonly string[]): string =>
  renderMarkdownTable(
    ["Event", "Longest gap", "Commit"],
    resultsOf(page, events).map(({ event, gapSeconds, commit }) => [event, formatSeconds(gapSeconds), commit]),
  );

export function renderRecoveryResult(page: string): string {
  const [result] = resultsOf(page, [RECOVERY_EVENT]);
  if (result === undefined) return "The recovery test has no recorded result.";
  const records = `${result.acknowledged.toLocaleString("en")} archived records`;
  const outcome =
    result.damaged === 0
      ? `All ${records} were restored, once each and in order.`
      : `It lost, duplicated or reordered ${result.damaged} of ${records}.`;
  return wrapParagraphs(`The recovery took ${formatSeconds(result.gapSeconds)} at commit ${result.commit}. ${outcome}`);
}

/** Returns the row of README's table for one measurement of bench/results.md. */
function renderHeadlineRow(results: string, title: string, name: string, measurement: string): string[] {
  const section = requireSection(results, name);
  if (section.startsWith(NOT_MEASURED)) return [title, NOT_MEASURED, "–"];
  const [, figure] = tableRows(renderUserFigures(section)).find(([what]) => what === measurement) ?? [];
  const [, commit, processor] = /at commit (`\w+`), on \d+ cores \((.+)\)/.exec(section.replaceAll("\n", " ")) ?? [];
  if (figure === undefined || commit === undefined)
    throw new Error(`expected "${measurement}" and a commit in the section ${name} of bench/results.md`);
  return [title, figure, `${commit}, ${processor?.replaceAll("(R)", "") ?? ""}`];
}

function renderReadmeFigures(): string {
  const row = (title: string, name: string, measurement: string): string[] =>
    renderHeadlineRow(benchResults(), title, name, measurement);
  const table = renderMarkdownTable(
    ["Task", "Time", "Commit and processor"],
    [
      row(
        "A team [requests a topic](docs/teams.md#requests-by-configmap), until the topic is usable",
        "team-request",
        "A topic that a team requests until it is usable",
      ),
      row("`up` creates a topic, until the topic is usable", "edit", "A new topic until it is usable"),
      row("`up` restarts three brokers, until the command exits", "roll", "The whole command"),
    ],
  );
  return `${renderReliabilityHeadline(eventResults())}\n\n${table}`;
}

const benchResults = (): string => readPage("bench/results.md");
const eventResults = (): string => readPage("test/reliability.md");

/** The renderers of the generated sections, by the page's path from docs/ and by marker name. */
export const FIGURE_SECTIONS: Readonly<Record<string, Readonly<Record<string, () => string>>>> = {
  "../README.md": { figures: renderReadmeFigures },
  "performance.md": Object.fromEntries(
    PUBLISHED_BENCHMARKS.map((name) => [name, () => renderUserFigures(requireSection(benchResults(), name))]),
  ),
  "reliability.md": {
    headline: () => renderReliabilityHeadline(eventResults()),
    "event-groups": () => renderEventGroupsTable(eventResults()),
    "trial-properties": renderTrialProperties,
    "trial-runs": renderTrialRuns,
    hosts: () => renderEventsTable(eventResults(), EVENT_GROUPS.hosts.events),
    recovery: () => renderRecoveryResult(eventResults()),
    "dns-caches": () => renderEventsTable(eventResults(), EVENT_GROUPS.dnsCaches.events),
  },
};
