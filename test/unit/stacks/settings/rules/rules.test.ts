/** Tests that for each rule, a bad input is rejected by exactly that rule, and the nearest good input passes. */

import assert from "node:assert/strict";
import { serialize } from "node:v8";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { TEAM_LIMIT_RULES } from "../../../../../components/teams/request/limits.ts";
import { TEAM_REQUEST_RULES } from "../../../../../components/teams/request/rules.ts";
import { PARSE_PROBLEM_SUMMARIES, SETTINGS_RULES } from "../../../../../stacks/settings/rules/index.ts";
import { COMPONENT_CASES } from "../../../../support/settings/componentCases.ts";
import { problemRuleNames, settingsProblems, violatedRules } from "../../../../support/settings/load.ts";
import type { RuleCase } from "../../../../support/settings/ruleCases.ts";
import { ADDITIONAL_LISTENERS } from "./cases/additionalListeners.ts";
import { BENCHMARK } from "./cases/benchmark.ts";
import { CAPACITY } from "./cases/capacity.ts";
import { type CasesByRule, production } from "./cases/case.ts";
import { CERTIFICATES } from "./cases/certificates.ts";
import { CLIENT_CERTIFICATES } from "./cases/clientCertificates.ts";
import { CLUSTER } from "./cases/cluster.ts";
import { EXTERNAL_ACCESS } from "./cases/externalAccess.ts";
import { IMAGE_CONTENT } from "./cases/imageContent.ts";
import { JVM_FLAGS } from "./cases/jvmFlags.ts";
import { KAFKA_KEYS } from "./cases/kafkaKeys.ts";
import { KUBERNETES } from "./cases/kubernetes.ts";
import { LOG_LEVELS } from "./cases/logLevels.ts";
import { MAGNITUDES } from "./cases/magnitudes.ts";
import { NAME_LISTS } from "./cases/nameLists.ts";
import { POOLS } from "./cases/pools.ts";
import { PRODUCTION } from "./cases/production.ts";
import { READING } from "./cases/reading.ts";
import { REPLICATION } from "./cases/replication.ts";
import { TEAMS } from "./cases/teams.ts";
import { TIERED_STORAGE } from "./cases/tieredStorage.ts";
import { TOKENS } from "./cases/tokens.ts";
import { TOPICS } from "./cases/topics.ts";
import { UNUSED } from "./cases/unused.ts";
import { USERS } from "./cases/users.ts";

const CASES: CasesByRule = {
  ...CLUSTER,
  ...REPLICATION,
  ...CAPACITY,
  ...POOLS,
  ...MAGNITUDES,
  ...KAFKA_KEYS,
  ...TOPICS,
  ...TIERED_STORAGE,
  ...USERS,
  ...NAME_LISTS,
  ...UNUSED,
  ...TOKENS,
  ...TEAMS,
  ...KUBERNETES,
  ...PRODUCTION,
  ...EXTERNAL_ACCESS,
  ...ADDITIONAL_LISTENERS,
  ...CERTIFICATES,
  ...CLIENT_CERTIFICATES,
  ...BENCHMARK,
  ...READING,
  ...IMAGE_CONTENT,
  ...JVM_FLAGS,
  ...LOG_LEVELS,
  ...Object.fromEntries(COMPONENT_CASES.flatMap(({ rules = {} }) => Object.entries(rules))),
};

/**
 * The rules that are checked before the settings exist. They are tested in
 * test/unit/stacks/settings/files/source.test.ts and test/unit/components/teams/.
 */
const ELSEWHERE = [
  ...["team-file-unused", "team-in-two-places"],
  ...["topic-duplicate", "duplicate-key", "stack-file-unreadable", "set-malformed"],
  ...Object.keys(TEAM_LIMIT_RULES),
  ...Object.keys(TEAM_REQUEST_RULES).filter((id) => !Object.hasOwn(CASES, id)),
];

const goodResults = new Map<string, string[]>();

/** Returns the rules that a good input violates. The result is cached, because many cases share a good input. */
function rulesViolatedByGood(good: RuleCase["good"]): string[] {
  const key = serialize(good).toString("base64");
  const rules = goodResults.get(key) ?? violatedRules(good);
  goodResults.set(key, rules);
  return rules;
}

describe("settings rules", () => {
  for (const [rule, cases] of Object.entries(CASES)) {
    for (const { what, bad, good, at, says, rows } of cases) {
      it(`${rows ? `${rows} ` : ""}${rule} reports ${what}`, () => {
        const others = rulesViolatedByGood(good);
        assert.ok(!others.includes(rule), `the good neighbour breaks ${rule} too`);
        const problems = settingsProblems(bad);
        assert.deepEqual(problemRuleNames(problems), [...others, rule].sort());
        const problem = problems.find((found) => found.rule === rule && found.path === at);
        assert.ok(problem, `no problem at ${at} among ${problems.map(({ path }) => path).join(", ")}`);
        assert.match(
          `${problem.message ?? problem.summary ?? ""} ${problem.found} ${problem.expected} ${problem.remedy}`,
          literally(says),
        );
      });
    }
  }

  it("each have a test case and a unique summary", () => {
    const ids = [...SETTINGS_RULES.map(({ id }) => id), ...Object.keys(PARSE_PROBLEM_SUMMARIES)];
    assert.deepEqual([...Object.keys(CASES), ...ELSEWHERE].sort(), ids.sort());
    assert.equal(new Set(SETTINGS_RULES.map(({ summary }) => summary)).size, SETTINGS_RULES.length);
    for (const { id, summary } of SETTINGS_RULES) {
      assert.match(id, /^[a-z]+(?:-[a-z0-9]+)*$/);
      assert.match(summary, /^\S.+\.$/);
    }
  });

  it("report an unpinned image as an error in production, and as a warning otherwise", () => {
    const unpinned = { agent: { image: "node" } };
    const severity = (input: SettingsInput) =>
      settingsProblems(input).find(({ rule }) => rule === "prod-latest-tag")?.severity;
    assert.equal(severity(unpinned), "warning");
    assert.equal(severity(production(unpinned)), "error");
  });
});

function literally(text: string): RegExp {
  return new RegExp(text.replaceAll(/[.*+?^${}()|[\]\\]/g, "\\$&"));
}
