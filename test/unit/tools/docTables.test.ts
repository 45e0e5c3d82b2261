import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { pageWithBenchResults } from "../../../bench/report.ts";
import {
  renderEventGroupsTable,
  renderMissedGoals,
  renderRecoveryResult,
  renderReliabilityHeadline,
  renderUserFigures,
} from "../../../tools/docs/figures.ts";
import { EVENT_GROUPS, RECOVERY_EVENT } from "../../../tools/docs/reliabilityEvents.ts";
import { upsertMarkedTableRows } from "../../../tools/docs/table.ts";
import { projectPath } from "../../support/paths.ts";
import { pageWithEvents, type ReliabilityEvent } from "../../support/reporting/reliability.ts";

const PAGE = `# Page

<!-- events -->
| old | head |
|---|---|
| a | 1 |
| b | 2 |
<!-- /events -->

After.
`;
const HEAD = ["| what | figure |", "|---|---|"] as const;
const event: ReliabilityEvent = {
  event: "b",
  acknowledged: 5,
  lost: 0,
  duplicates: 0,
  outOfOrder: 0,
  longestGapMs: 1234,
  commit: "aaaaaaaa",
  commitDate: "2027-01-02 10:00",
};

describe("tables that measurements write", () => {
  it("replace the measured rows, and keep the other rows and the surrounding text", () => {
    const text = upsertMarkedTableRows(PAGE, "events", HEAD, [
      ["b", "3"],
      ["c", "$&"],
    ]);
    assert.equal(
      text,
      PAGE.replace("| old | head |", "| what | figure |").replace("| b | 2 |", () => "| b | 3 |\n| c | $& |"),
    );
    assert.equal(upsertMarkedTableRows(text, "events", HEAD, []), text);
  });

  it("refuse a page without their markers", () => {
    assert.throws(() => upsertMarkedTableRows("# Page\n", "events", HEAD, []), /<!-- events -->/);
  });

  it("show an event's acknowledged, lost and duplicated records and its longest gap", () => {
    assert.match(
      pageWithEvents(PAGE, [event]),
      /^\| b \| 5 \| 0 \| 0 \| 0 \| 1\.2 s \| `aaaaaaaa` \| 2027-01-02 10:00 \|$/m,
    );
  });
});

describe("the figures of docs/reliability.md", () => {
  const [first, second] = EVENT_GROUPS.switchover.events;
  const pageWith = (...events: Partial<ReliabilityEvent>[]) =>
    pageWithEvents(
      "<!-- events -->\n<!-- /events -->\n",
      events.map((changes) => ({ ...event, ...changes })),
    );
  const page = pageWith(
    { event: first },
    { event: second, longestGapMs: 10_500, commit: "bbbbbbbb", commitDate: "2027-01-01 10:00" },
    { event: RECOVERY_EVENT, longestGapMs: 81_000 },
  );

  it("leave the recovery out of the events under load", () => {
    assert.match(renderReliabilityHeadline(page), /^In 2 events under load, no acknowledged record was lost/);
    assert.deepEqual(renderEventGroupsTable(page).split("\n").slice(2), [
      `| ${EVENT_GROUPS.switchover.title} | 2 | 10.5 s | \`bbbbbbbb\` |`,
    ]);
    assert.match(
      renderRecoveryResult(page),
      /^The recovery took 81\.0 s at commit `aaaaaaaa`\. All 5 archived records were restored/,
    );
  });

  it("state the oldest commit of the events", () => {
    assert.match(renderReliabilityHeadline(page), /at\scommit\s`bbbbbbbb`/);
  });

  it("do not claim that nothing was lost if a test recorded a loss", () => {
    for (const damage of [{ lost: 1 }, { duplicates: 1 }, { outOfOrder: 1 }]) {
      const damaged = pageWith({ event: first }, { event: second, ...damage }, { event: RECOVERY_EVENT, ...damage });
      assert.match(renderReliabilityHeadline(damaged), /^In 1 of 2 events under load, acknowledged records were lost/);
      assert.match(renderRecoveryResult(damaged), /1 of 5 archived records/);
    }
  });

  it("reject a row that no test can record", () => {
    assert.throws(() => renderReliabilityHeadline(pageWith({})), /"b" is not listed/);
  });
});

describe("the results of the benchmarks", () => {
  const section = (name: string, text: string): string => `<!-- ${name} -->\n${text}\n<!-- /${name} -->\n`;
  const unmeasured = "Not measured since the method changed.";
  const empty = [
    section("missed-goals", ""),
    section("edit", "Old results."),
    section("extra", unmeasured),
    section("roll", unmeasured),
  ].join("\n");
  const row = { figure: "2.00× (2 s against 1 s)", goal: "≤ 1×", how: "The method." };
  const results = pageWithBenchResults(
    empty,
    "edit",
    [
      { ...row, what: "Fast, compared with release 0.5.0", met: true },
      { ...row, what: "Slow, compared with Java", previous: "9.00× (9 s against 1 s)", met: false },
      { what: "Cost", figure: "3 s", how: row.how },
      { ...row, what: "Elsewhere", met: false, section: "extra" },
    ],
    "on one core",
  );
  const textOf = (page: string, name: string): string =>
    page.split(`<!-- ${name} -->\n`)[1]?.split(`\n<!-- /${name} -->`)[0] ?? "";

  it("replace the old results, and state the method, the command and the hardware once", () => {
    assert.deepEqual(textOf(results, "edit").split("\n").slice(3), [
      "| Slow, compared with Java | 2.00× (2 s against 1 s) | 9.00× (9 s against 1 s) | ≤ 1× | **Missed** |",
      "| Cost | 3 s | – | None | – |",
      "",
      "The method.",
      "",
      "Measured with `npm run bench -- edit` on one core.",
    ]);
  });

  it("list every missed goal, and every section without results", () => {
    assert.deepEqual(textOf(results, "missed-goals").split("\n\n"), [
      "The latest results meet 1 of 3 measured goals.",
      "These measurements miss their goal:",
      "- Slow, compared with Java\n- Elsewhere",
      "These sections have no results yet: `roll`.",
    ]);
  });

  it("have a current summary in bench/results.md", () => {
    const page = readFileSync(projectPath("bench", "results.md"), "utf8");
    assert.equal(textOf(page, "missed-goals"), renderMissedGoals(page));
  });

  it("reach users without goals, methods and earlier releases", () => {
    assert.deepEqual(renderUserFigures(textOf(results, "edit")).split("\n").slice(2), [
      "| Fast | 2 s | – |",
      "| Slow | 2 s | 1 s for Java |",
      "| Cost | 3 s | – |",
      "",
      "Measured with `npm run bench -- edit` on one core.",
    ]);
    assert.equal(renderUserFigures(unmeasured), unmeasured);
  });
});
