/** What runs at each start of a Kafka pod, written out: a changed line shows where it lands. */
import assert from "node:assert/strict";
import { existsSync, globSync, readdirSync, readFileSync } from "node:fs";
import { lineDiff } from "../support/mocks/golden.ts";
import { initScripts } from "../support/nodes/initScripts.ts";

const EXPECTED = new URL("scripts/", import.meta.url);
const SOURCES = new URL("../../components/brokers/start/shell/", import.meta.url);
const scripts = initScripts();

describe("the init script of a node", () => {
  for (const [file, actual] of Object.entries(scripts)) {
    it(`is as expected: ${file}`, () => {
      const path = new URL(file, EXPECTED);
      const expected = existsSync(path) ? readFileSync(path, "utf8") : "";
      if (actual === expected) return;
      assert.fail(
        `${file} differs from test/golden/scripts/${file}; if that is meant, run npm run golden:update and review the ` +
          `change\n${lineDiff(expected, actual)}`,
      );
    });
  }

  it("is expected with each line that it can have", () => {
    const all = Object.values(scripts).join("");
    for (const file of globSync("**/*.sh", { cwd: SOURCES })) {
      const lines = readFileSync(new URL(file, SOURCES), "utf8").split("\n");
      const fixed = lines.filter((line) => !/^ *(##|# shellcheck|:) |__[A-Z]|\. \.\//.test(line));
      assert.deepEqual(
        fixed.filter((line) => !all.includes(line)),
        [],
        file,
      );
    }
    assert.deepEqual(readdirSync(EXPECTED).sort(), Object.keys(scripts).sort());
  });
});
