/** The phases, figures and rule ids on the ZooKeeper and KRaft pages agree with the program. */
import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import { MIGRATION_TRANSITIONS } from "../../../kafka/coordination.ts";
import { parseCpuCores, parseQuantityBytes } from "../../../kafka/values/units.ts";
import { SETTINGS_RULES } from "../../../stacks/settings/rules/index.ts";
import { CHANGE_RULES } from "../../../stacks/state/rules/table.ts";
import { projectPath } from "../../support/paths.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const page = (path: string) => readFileSync(projectPath("docs", path), "utf8");
const guide = page("guides/zookeeper-to-kraft.md");
const runbook = ["coordination", "zookeeper", "volumes"].map((name) => page(`runbooks/${name}.md`)).join("\n");

describe("pages on ZooKeeper and KRaft", () => {
  it("show for each migration phase the way back that the program allows", () => {
    for (const [stage, { back }] of Object.entries(MIGRATION_TRANSITIONS)) {
      if (stage === "done" || stage === "zookeeper" || stage === "rollback") continue;
      const row = guide.split("\n").find((line) => line.startsWith(`| \`phase: ${stage}\``));
      assert.ok(row, stage);
      const wayBack = row.split("|").at(-2) ?? "";
      assert.ok(wayBack.includes(back === undefined ? "none" : `\`phase: ${back}\``), row);
    }
  });

  it("compare the resources of both modes with the figures of the preset", () => {
    const section = (title: string) => guide.split(`\n## ${title}\n`)[1]?.split("\n## ")[0] ?? "";
    const rows = (title: string) =>
      section(title)
        .split("\n")
        .filter((line) => line.startsWith("|"))
        .slice(2);
    const sums = (["zookeeper", "kraft"] as const).map((mode) => {
      const { kafka, zookeeper } = loadTestSettings({
        preset: "voicecore",
        environment: "prod",
        coordination: { mode },
      }).settings;
      const parts = mode === "zookeeper" ? [kafka, zookeeper] : [kafka];
      const sum = (of: (part: (typeof parts)[number]) => number) =>
        parts.reduce((total, part) => total + part.replicas * of(part), 0);
      const gibibytes = (text: string) => (parseQuantityBytes(text) ?? 0) / 2 ** 30;
      return [
        sum(({ resources }) => parseCpuCores(resources.limits.cpu ?? resources.requests.cpu) ?? 0),
        sum(({ resources }) => gibibytes(resources.requests.memory)),
        sum(({ storage }) => gibibytes(storage.data)),
      ];
    });
    const [before = [], after = []] = sums;
    const stated = rows("Resources").map((row) =>
      row
        .split("|")
        .slice(2, 5)
        .map((cell) => Number.parseInt(cell, 10)),
    );
    assert.deepEqual(
      stated,
      before.map((value, index) => [value, after[index], Math.round((1 - (after[index] ?? 0) / value) * 100)]),
    );
  });

  it("refer only to rules that exist", () => {
    const known = new Set([...SETTINGS_RULES, ...CHANGE_RULES].map(({ id }) => id));
    for (const text of [guide, runbook]) {
      const named = [...text.matchAll(/rules? `([a-z-]+)`|`((?:migration|quota|limit|even|ensemble)-[a-z-]+)`/g)];
      assert.ok(named.length > 0);
      for (const [, first, second] of named) assert.ok(known.has(first ?? second ?? ""), first ?? second);
    }
  });
});
