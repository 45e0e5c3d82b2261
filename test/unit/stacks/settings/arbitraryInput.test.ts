/** Tests that any stack file either loads into consistent settings, or is rejected by rules with an id. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { DEFAULT_SETTINGS } from "../../../../components/defaults.ts";
import {
  formatSettingPath,
  type JsonObject,
  listLeafValues,
  withValueAtPath,
} from "../../../../components/shared/settings/path.ts";
import { buildSettingsLayers } from "../../../../stacks/settings/layers.ts";
import {
  formatProblem,
  type LoadedSettings,
  loadSettings,
  SettingsError,
  type SettingsProblem,
} from "../../../../stacks/settings/load.ts";
import { mergeSettingsLayers } from "../../../../stacks/settings/merge.ts";
import { PARSE_PROBLEM_SUMMARIES, SETTINGS_RULES } from "../../../../stacks/settings/rules/index.ts";
import { parseSetFlagPath } from "../../../../stacks/settings/setPath.ts";
import { propertyRunCount } from "../../../support/generators/runCount.ts";
import { TODAY } from "../../../support/settings/load.ts";

const RULE_NAMES = new Set([...SETTINGS_RULES.map(({ id }) => id), ...Object.keys(PARSE_PROBLEM_SUMMARIES)]);
const SEED = 20_261_121;

/** Every path that has a value in some preset, so that the random values go to real settings. */
const PATHS = [
  ...new Set(
    (["selfmonitor", "voicecore", "llm-analytics-hub", "amazon-api"] as const)
      .flatMap((preset) => [
        ...listLeafValues(mergeSettingsLayers(buildSettingsLayers({ preset, environment: "prod" }))),
      ])
      .map(([path]) => JSON.stringify(path)),
  ),
].map((text) => JSON.parse(text) as string[]);

const value = fc.oneof(
  fc.constantFrom<unknown>(0, 1, 2, 3, 4, 5, 7, -1, 1.5, 1e9, true, false, null, "", [], {}),
  fc.constantFrom(
    "512Mi",
    "2Gi",
    "8g",
    "1g",
    "7d",
    "300s",
    "unlimited",
    "prod",
    "kraft",
    "zookeeper",
    "combined",
    "a_b",
  ),
  fc.string({ maxLength: 20 }),
  fc.jsonValue({ maxDepth: 2 }),
);
const key = fc.oneof(
  fc.constantFrom("__proto__", "constructor", "toString", "kafak", "a.b", ""),
  fc.string({ maxLength: 12 }),
);

const edit = fc.oneof(
  { weight: 6, arbitrary: fc.tuple(fc.constantFrom(...PATHS), value) },
  { weight: 1, arbitrary: fc.tuple(fc.tuple(fc.constantFrom("topics", "clients", "kafka"), key), value) },
  { weight: 1, arbitrary: fc.tuple(fc.tuple(fc.constant("topics"), fc.constant("items"), key, key), value) },
  { weight: 1, arbitrary: fc.tuple(fc.tuple(key), value) },
);
const stackFile = fc
  .tuple(
    fc.constantFrom("none", "selfmonitor", "voicecore", "amazon-api", "llm-analytics-hub"),
    fc.array(edit, { maxLength: 8 }),
  )
  .map(([preset, edits]) =>
    edits.reduce<JsonObject>((tree, [path, changed]) => withValueAtPath(tree, path, changed), {
      preset,
      coordination: { mode: "kraft" },
    }),
  );

function attempt(
  input: JsonObject,
  set: Readonly<Record<string, unknown>> = {},
): LoadedSettings | readonly SettingsProblem[] {
  try {
    return loadSettings(input, { today: TODAY, set });
  } catch (error) {
    if (error instanceof SettingsError) return error.problems;
    throw error;
  }
}

const isRefused = (result: LoadedSettings | readonly SettingsProblem[]): result is readonly SettingsProblem[] =>
  Array.isArray(result);

describe("settings from arbitrary input", () => {
  it("either load or are refused by known rules, with a path, found value, expected value and remedy", async () => {
    await fc.assert(
      fc.property(stackFile, (input) => {
        const result = attempt(input);
        const problems = isRefused(result) ? result : result.warnings;
        if (isRefused(result)) assert.ok(problems.some(({ severity }) => severity === "error"));
        for (const problem of problems) {
          assert.ok(RULE_NAMES.has(problem.rule), problem.rule);
          for (const text of [problem.path, problem.found, problem.expected, problem.remedy]) assert.notEqual(text, "");
          assert.doesNotMatch(formatProblem(problem), /[\r\n]/);
        }
      }),
      { seed: SEED, numRuns: propertyRunCount(400) },
    );
  }).timeout(240_000);

  it("have consistent partition and replication values if they load", async () => {
    let loaded = 0;
    await fc.assert(
      fc.property(
        fc.record({
          replicas: fc.integer({ min: 1, max: 7 }),
          replicationFactor: fc.option(fc.integer({ min: 1, max: 4 }), { nil: undefined }),
          minInSyncReplicas: fc.option(fc.integer({ min: 1, max: 4 }), { nil: undefined }),
          heap: fc.option(fc.constantFrom("256m", "1g", "2g"), { nil: undefined }),
        }),
        fc.array(
          fc.record({ partitions: fc.integer({ min: 0, max: 3 }), replicationFactor: fc.integer({ min: 0, max: 5 }) }),
          {
            maxLength: 3,
          },
        ),
        (kafka, topics) => {
          const items = Object.fromEntries(topics.map((topic, i) => [`t${i}`, topic]));
          const result = attempt({ kafka, topics: { items } });
          if (isRefused(result)) return;
          loaded++;
          const { settings } = result;
          assert.ok(settings.kafka.replicationFactor <= settings.kafka.replicas);
          for (const topic of settings.topics.items) {
            assert.ok(topic.partitions > 0 && topic.replicationFactor > 0);
            assert.ok(topic.replicationFactor <= settings.kafka.replicas);
            assert.ok(topic.minInSyncReplicas <= Math.max(1, topic.replicationFactor - 1));
          }
          assert.ok(Object.isFrozen(settings.topics.items));
        },
      ),
      { seed: SEED, numRuns: propertyRunCount(300) },
    );
    assert.ok(loaded > propertyRunCount(30), `only ${loaded} of ${propertyRunCount(300)} inputs loaded`);
  }).timeout(240_000);

  it("cause the same problems through --set as through the stack file", async () => {
    const below = mergeSettingsLayers(buildSettingsLayers({ preset: "selfmonitor", environment: "prod" }));
    for (const [path] of listLeafValues(below))
      assert.deepEqual(parseSetFlagPath(formatSettingPath(path), below), path);
    await fc.assert(
      fc.property(fc.constantFrom(...PATHS), value, (path, changed) => {
        const base = { preset: "selfmonitor", environment: "prod" };
        fc.pre(!["preset", "environment"].includes(path[0] ?? ""));
        const bySet = attempt(base, { [formatSettingPath(path)]: changed });
        const byFile = attempt(withValueAtPath(base, path, changed));
        const lines = (result: LoadedSettings | readonly SettingsProblem[]) =>
          (isRefused(result) ? result : result.warnings).map(formatProblem);
        // Skip top-level keys, because a file ignores an empty value there, which may be the project's default.
        fc.pre(path.length > 1);
        assert.deepEqual(lines(bySet), lines(byFile));
      }),
      { seed: SEED, numRuns: propertyRunCount(200) },
    );
  }).timeout(240_000);

  it("never change the defaults", () => {
    const before = JSON.stringify(DEFAULT_SETTINGS);
    attempt({ preset: "voicecore", environment: "prod" });
    assert.equal(JSON.stringify(DEFAULT_SETTINGS), before);
  });
});
