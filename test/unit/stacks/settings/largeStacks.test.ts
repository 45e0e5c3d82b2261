/**
 * Tests that the cost of checking a stack file grows linearly with the number of topics and users, and that the check
 * loads no more than it needs.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { largeStackSettings } from "../../../../bench/large.ts";
import { PROJECT_ROOT } from "../../../../stacks/projectFolder.ts";
import { parsePulumiYaml } from "../../../../stacks/settings/files/engineYaml.ts";
import { loadSettings } from "../../../../stacks/settings/load.ts";
import { SETTINGS_RULES } from "../../../../stacks/settings/rules/index.ts";

describe("a stack with thousands of topics", () => {
  it("is parsed in roughly linear time", () => {
    const text = (keys: number) => Array.from({ length: keys }, (_, index) => `topic-${index}: {}\n`).join("");
    const cost = (keys: number) => {
      const runs = [1, 2, 3].map(() => {
        const before = process.cpuUsage();
        assert.deepEqual(parsePulumiYaml(text(keys)).errors, []);
        const { user, system } = process.cpuUsage(before);
        return user + system;
      });
      return Math.min(...runs);
    };
    const [few, many] = [cost(1_000), cost(32_000)];
    assert.ok(many < 90 * few, `32 times the keys took ${(many / few).toFixed(0)} times as long`);
  });

  it("is checked with only a few passes over its topics per rule, even with many users", () => {
    const count = 200;
    const { settings } = loadSettings(largeStackSettings(count, count), { today: "2026-01-01" });
    let reads = 0;
    const items = new Proxy([...settings.topics.items], {
      get(topics, key) {
        if (typeof key === "string" && /^\d+$/.test(key)) reads += 1;
        return Reflect.get(topics, key) as unknown;
      },
    });
    const watched = { ...settings, topics: { ...settings.topics, items } };
    const none = () => undefined;
    const context = { today: "2026-01-01", preset: none, own: none, running: none };
    const often = SETTINGS_RULES.flatMap((rule) => {
      reads = 0;
      rule.check(watched, { ...context, parsed: watched as never });
      // The first rule that reads the objects pays for building them, including the pod templates for the preflight.
      return reads > 15 * count ? [`${rule.id}: ${reads / count} times`] : [];
    });
    assert.deepEqual(often, []);
  });
});

describe("a check of a stack file with dashboards", () => {
  it("loads neither Grafana's builders nor Pulumi's SDK", () => {
    const code = `
      import { createRequire } from "node:module";
      import { load } from "./deploy/load.mjs";
      (await load("cli/commands/settingsFlags")).loadSettingsFromFlags({ stack: "prod" });
      const loaded = Object.keys(createRequire(import.meta.url).cache).join("\\n");
      console.log(JSON.stringify({ yaml: /yaml/.test(loaded), heavy: /.*(?:@grafana|@pulumi).*/.exec(loaded)?.[0] }));`;
    const args = ["--input-type=module", "--eval", code];
    const output = execFileSync(process.execPath, args, { cwd: PROJECT_ROOT, encoding: "utf8" });
    assert.deepEqual(JSON.parse(output), { yaml: true });
  });
});
