import assert from "node:assert/strict";
import { affectedMarkdown, formatAffected } from "../../../../deploy/affected/format.ts";
import type { Affected, AffectedChange, AffectedClient } from "../../../../deploy/affected/result.ts";

const group = (name: string): AffectedClient => ({
  kind: "group",
  name,
  effect: "1 active member",
  team: "billing",
  contact: "#billing",
});
const deletion = (clients: readonly AffectedClient[], isComplete = true): AffectedChange => ({
  kind: "topic-deleted",
  subject: "orders",
  title: "Topic orders is deleted",
  clients,
  isComplete,
});
const affected = (...changes: AffectedChange[]): Affected => ({
  changes,
  notes: ["Groups were read once."],
  checkedAt: "",
  seconds: 1,
});

describe("the section on who is affected", () => {
  it('distinguishes "nobody found" from "could not be checked"', () => {
    const result = affected(deletion([group("ledger")], false), deletion([]), deletion([], false));
    assert.deepEqual(formatAffected(result), [
      "Who is affected:",
      "  Topic orders is deleted:",
      "    group ledger (team billing, ask #billing): 1 active member",
      "    others could not be checked",
      "  Topic orders is deleted: nobody found",
      "  Topic orders is deleted: could not be checked",
      "  Groups were read once.",
    ]);
    assert.match(affectedMarkdown(affected(deletion([], false))), /^⚠️ [^]*could not be checked[^]*read once/);
    assert.match(affectedMarkdown(affected(deletion([]))), /^\*\*Who[^]*nobody found/);
  });

  it("escapes control characters and Markdown in a group's name", () => {
    const result = affected(deletion([group("a\u001b[2J\n### b | `c` @all")]));
    assert.ok(formatAffected(result)[2]?.includes("a?[2J?### b"));
    assert.ok(affectedMarkdown(result).includes("| group `` a?[2J?### b \\| `c` @all `` |"));
  });

  it("stays short with thousands of groups, and counts the rest", () => {
    const result = affected(deletion(Array.from({ length: 5000 }, (_, index) => group(`group-${index}`))));
    assert.equal(formatAffected(result).at(-2), "    and 4980 more, which --json lists");
    assert.match(affectedMarkdown(result), /49\d\d more rows/);
    assert.ok(affectedMarkdown(result).length < 10_000);
  });
});
