import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { goldenText, lineDiff } from "../support/mocks/golden.ts";
import { ALL_COMPONENTS_STACK, GOLDEN_STACKS, recordedStack } from "../support/mocks/stacks.ts";
import { ALL_COMPONENTS_ENABLED } from "../support/settings/allComponents.ts";
import { loadTestSettings } from "../support/settings/load.ts";

const EXPECTED = new URL("expected/", import.meta.url);

describe("what a stack registers", () => {
  for (const stack of [...GOLDEN_STACKS, ALL_COMPONENTS_STACK]) {
    it(`is as expected: ${stack.title}`, async () => {
      const file = new URL(stack.file, EXPECTED);
      const expected = existsSync(file) ? readFileSync(file, "utf8") : "";
      const actual = goldenText(stack.title, await recordedStack(stack));
      if (actual === expected) return;
      assert.fail(
        `${stack.title} differs from test/golden/expected/${stack.file}; if that is meant, run npm run golden:update ` +
          `and review the change\n${lineDiff(expected, actual)}`,
      );
    });
  }

  it("has no expected file that no stack makes", () => {
    assert.deepEqual(
      readdirSync(EXPECTED).sort(),
      [...GOLDEN_STACKS, ALL_COMPONENTS_STACK].map(({ file }) => file).sort(),
    );
  });

  it("shows no trace of a setting that changes no object, such as one of a part that is off", async () => {
    const texts = [];
    for (const tag of ["1", "2"]) {
      const { settings } = loadTestSettings({
        ...ALL_COMPONENTS_ENABLED,
        ksqldb: { enabled: false, image: `ksqldb:${tag}` },
      });
      texts.push(goldenText("", await recordedStack({ title: "", settings: () => settings })));
    }
    assert.equal(
      lineDiff(texts[0] ?? "", texts[1] ?? "", 0)
        .split("\n")
        .slice(1)
        .join("\n"),
      "",
    );
  });

  it("is the same in every run", async () => {
    const [stack] = GOLDEN_STACKS;
    assert.ok(stack);
    const texts = [await recordedStack(stack, {}), await recordedStack(stack, {})].map((run) =>
      goldenText(stack.title, run),
    );
    assert.equal(texts[0], texts[1]);
  });
});

describe("the difference that a changed stack shows", () => {
  it("is the changed lines and those around them", () => {
    const before = ["a", "b", "c", "d", "e"].join("\n");
    const after = ["a", "b", "x", "y", "d", "e"].join("\n");
    assert.equal(lineDiff(before, after, 1), "@@ line 3\n  b\n- c\n+ x\n+ y\n  d");
  });

  it("copes with lines that repeat and with one text being the start of the other", () => {
    assert.equal(lineDiff("a\na", "a\na\na", 0), "@@ line 3\n+ a");
    assert.equal(lineDiff("", "a", 0), "@@ line 1\n- \n+ a");
  });
});
