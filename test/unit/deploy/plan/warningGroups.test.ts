/** The warnings on an approval page and in a pull request's comment. */
import assert from "node:assert/strict";
import type { SettingsProblem } from "../../../../components/shared/settings/problem.ts";
import type { Step } from "../../../../deploy/engine/results.ts";
import { planParts } from "../../../../deploy/plan/planParts.ts";
import { planOfChange, previewOf } from "../../../support/plans.ts";

const warning = (rule: string, path: string): SettingsProblem => ({
  rule,
  path,
  found: "a",
  expected: "b",
  remedy: "c",
  severity: "warning",
  message: `About ${rule}.`,
});

function warningSections(steps: readonly Step[]): string[][] {
  const warnings = [
    warning("backup-waits", "backup.region"),
    warning("prod-without-zones", "rackAwareness.enabled"),
    warning("topic-keeps-less", "topics.items.a.retention"),
    warning("topic-keeps-less", "topics.items.b.retention"),
  ];
  const zones = (enabled: boolean) => ({ rackAwareness: { enabled } });
  const plan = previewOf(planOfChange(zones(true), zones(false), { warnings }), { steps });
  return planParts(plan)
    .filter(({ title }) => title.startsWith("Warnings"))
    .map(({ title, lines }) => [title, ...lines.filter((line) => !line.includes("Fix:"))]);
}

describe("the warnings of a review", () => {
  it("begin with those about the change, and state a repeated sentence once", () => {
    assert.deepEqual(warningSections([]), [
      [
        "Warnings",
        "About prod-without-zones.",
        "  [prod-without-zones] rackAwareness.enabled",
        "About topic-keeps-less.",
        "  [topic-keeps-less] topics.items.a.retention",
        "  [topic-keeps-less] topics.items.b.retention",
      ],
      ["Warnings about unchanged settings", "About backup-waits.", "  [backup-waits] backup.region"],
    ]);
  });

  it("are all about the change if the stack is new", () => {
    const creation: Step = { op: "create", type: "pulumi:pulumi:Stack", urn: "", name: "", diff: [], replaceKeys: [] };
    assert.deepEqual(
      warningSections([creation]).map(([title]) => title),
      ["Warnings"],
    );
  });
});
