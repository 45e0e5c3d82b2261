/** Tests that the assignments in remedies are valid input and make progress, on stack files with plausible values. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { parseSetOverrides } from "../../../../cli/commands/settingsFlags.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { omitAtPath, parseSettingPath } from "../../../../components/shared/settings/path.ts";
import type { SettingsProblem } from "../../../../components/shared/settings/problem.ts";
import { propertyRunCount } from "../../../support/generators/runCount.ts";
import { plausibleSettings } from "../../../support/settings/arbitrarySettings.ts";
import { settingsProblems } from "../../../support/settings/load.ts";

const SEED = 20_261_220;
const SAYS_SO = /[a-zA-Z][\w.-]*(?:\["[^"]+"\][\w.]*)*(?:\[\d+\]\.\w+)?=[^\s,;:]+/g;

const same = (one: SettingsProblem, other: SettingsProblem): boolean =>
  one.rule === other.rule && one.path === other.path;

/** Returns the assignments in a remedy, except for quoted subjects and placeholders such as `<host:port>`. */
const told = ({ remedy }: SettingsProblem): string[] =>
  [...(remedy.replace(/^write '.*'/, "").match(SAYS_SO) ?? [])].filter((pair) => !pair.includes("<"));

/** Follows the first half of a remedy such as "remove a.b, and set a.c=1". */
const withoutRemoved = (stack: SettingsInput, { path, remedy }: SettingsProblem): SettingsInput =>
  remedy.startsWith(`remove ${path}, and `) ? omitAtPath(stack, parseSettingPath(path)) : stack;

describe("suggested remedies", () => {
  const follow = (stack: SettingsInput, ...pairs: string[]) =>
    settingsProblems(stack, parseSetOverrides(pairs) as never).filter(({ severity }) => severity === "error");

  it("work with --set if a size is a bare number, or the setting is in a list", () => {
    const limits = { default: { memory: "3Gi" }, max: { memory: "2147483648" } };
    const [size] = follow({ namespace: { limitRange: limits } });
    assert.match(size?.remedy ?? "", /=2147483648$/);
    assert.deepEqual(follow({ namespace: { limitRange: limits } }, ...(size ? told(size) : [])), []);
    const allowUnsafe = [
      { rule: "unbounded-topic", reason: "few records" },
      { rule: "volume-shrunk", reason: "moved" },
    ];
    const [open] = follow({ allowUnsafe });
    assert.equal(open?.path, "allowUnsafe[1].until");
    assert.deepEqual(follow({ allowUnsafe }, ...told(open)), []);
  });

  it("suggest the preset's heap size, and not a smaller size", () => {
    const [problem] = follow({ preset: "selfmonitor", coordination: { mode: "kraft" }, kafka: { heap: "8g" } });
    assert.match(problem?.remedy ?? "", /kafka\.heap=320m,/);
  });

  it("fix the problem that they are suggested for", async () => {
    let tried = 0;
    await fc.assert(
      fc.property(plausibleSettings, (input) => {
        for (const problem of settingsProblems(input)) {
          const stack = withoutRemoved(input, problem);
          for (const pair of told(problem)) {
            tried += 1;
            const after = settingsProblems(stack, Object.fromEntries(parseSetOverrides([pair])));
            const isRefused = ({ path }: SettingsProblem) => pair.startsWith(`${path}=`);
            const still = after.find((one) => same(one, problem) || (one.rule === "invalid-value" && isRefused(one)));
            assert.equal(still, undefined, `${problem.rule}: ${problem.found}; after ${pair} it is still there`);
          }
        }
      }),
      { seed: SEED, numRuns: propertyRunCount(400) },
    );
    assert.ok(tried > 40, `${tried} remedies say what to set`);
  }).timeout(240_000);

  it("never lead back to earlier settings when they are applied one after another", async () => {
    await fc.assert(
      // If there are several remedies, follow either the first or the last.
      fc.property(plausibleSettings, fc.constantFrom(0, -1), (input, which) => {
        let stack = input;
        const set = new Map<string, string>();
        const before = new Set<string>();
        for (;;) {
          const errors = settingsProblems(stack, Object.fromEntries(parseSetOverrides([...set.values()])));
          const step = errors
            .filter(({ severity }) => severity === "error")
            .flatMap((problem) => told(problem).map((pair) => [problem, pair] as const))
            .at(which);
          if (step === undefined) return;
          const [problem, next] = step;
          stack = withoutRemoved(stack, problem);
          set.set(next.slice(0, next.indexOf("=")), next);
          const now = [...set.values()].sort().join(" ");
          assert.ok(!before.has(now), `${[...before].join(" | ")} | ${now}`);
          before.add(now);
        }
      }),
      { seed: SEED, numRuns: propertyRunCount(2_000) },
    );
  }).timeout(600_000);
});
