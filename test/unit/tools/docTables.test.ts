import assert from "node:assert/strict";
import { pageWithBenchResults } from "../../../bench/report.ts";
import {
  renderEventGroupsTable,
  renderMissedGoals,
  renderRecoveryResult,
  renderReliabilityHeadline,
} from "../../../tools/docs/figures.ts";
import { EVENT_GROUPS, RECOVERY_EVENT } from "../../../tools/docs/reliabilityEvents.ts";
import { upsertMarkedTableRows } from "../../../tools/docs/table.ts";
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
    assert.match(pageWithEvents(PAGE, [event]), /^\| b \| 5 \| 0 \| 0 \| 0 \| 1\.2 s \|$/m);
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
    { event: second, longestGapMs: 10_500 },
    { event: RECOVERY_EVENT, longestGapMs: 81_000 },
  );

  it("leave the recovery out of the events under load", () => {
    assert.match(renderReliabilityHeadline(page), /^In 2 events under load, no acknowledged record was lost/);
    assert.deepEqual(renderEventGroupsTable(page).split("\n").slice(2), [
      `| ${EVENT_GROUPS.switchover.title} | 2 | 10.5 s |`,
    ]);
    assert.match(renderRecoveryResult(page), /^The recovery took 81\.0 s\. All 5 archived records were restored/);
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

describe("the figures of docs/performance.md", () => {
  const empty = "<!-- edit -->\nOld results.\n<!-- /edit -->\n\n<!-- extra -->\n<!-- /extra -->\n";
  const row = { figure: "2 s", goal: "≤ 1 s", how: "The method." };
  const results = pageWithBenchResults(
    empty,
    "edit",
    [
      { ...row, what: "Fast", met: true },
      { ...row, what: "Slow", met: false },
      { what: "Cost", figure: "3 s", how: row.how },
      { ...row, what: "Unpublished", met: false, section: "extra" },
    ],
    "on one core",
  );

  it("replace the old results, and state the method, the command and the hardware once", () => {
    assert.doesNotMatch(results, /Old results/);
    assert.match(
      results,
      /\| Cost \| 3 s \| None \| – \|\n\nThe method\.\n\nMeasured with `npm run bench -- edit` on one core\.\n<!-- \/edit/,
    );
  });

  it("include every missed goal", () => {
    assert.deepEqual(renderMissedGoals(results).split("\n"), [
      "The latest results meet 1 of 3 goals. These measurements miss their goal:",
      "",
      "- Slow",
      "- Unpublished: 2 s, with a goal of ≤ 1 s ([method](../bench/results.md))",
    ]);
  });
});
