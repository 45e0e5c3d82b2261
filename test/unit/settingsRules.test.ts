/** Each rule: a bad input is refused by exactly that rule, and the nearest good one passes. */

import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { LIMIT_RULES } from "../../components/teams/request/limits.ts";
import { REQUEST_RULES } from "../../components/teams/request/rules.ts";
import { READING_PROBLEMS, RULES } from "../../stacks/settings/rules/index.ts";
import { PART_CASES } from "../support/partCases.ts";
import { problemsOf, rulesBehind, rulesOf } from "../support/settings.ts";
import { BENCHMARK } from "./settingsRules/benchmark.ts";
import { CAPACITY } from "./settingsRules/capacity.ts";
import { type Cases, production } from "./settingsRules/case.ts";
import { CERTIFICATES } from "./settingsRules/certificates.ts";
import { CLUSTER } from "./settingsRules/cluster.ts";
import { EXTERNAL_ACCESS } from "./settingsRules/externalAccess.ts";
import { IMAGE_CONTENT } from "./settingsRules/imageContent.ts";
import { KAFKA_KEYS } from "./settingsRules/kafkaKeys.ts";
import { KUBERNETES } from "./settingsRules/kubernetes.ts";
import { MAGNITUDES } from "./settingsRules/magnitudes.ts";
import { NAME_LISTS } from "./settingsRules/nameLists.ts";
import { PRODUCTION } from "./settingsRules/production.ts";
import { READING } from "./settingsRules/reading.ts";
import { REPLICATION } from "./settingsRules/replication.ts";
import { TEAMS } from "./settingsRules/teams.ts";
import { TIERED_STORAGE } from "./settingsRules/tieredStorage.ts";
import { TOKENS } from "./settingsRules/tokens.ts";
import { TOPICS } from "./settingsRules/topics.ts";
import { UNUSED } from "./settingsRules/unused.ts";
import { USERS } from "./settingsRules/users.ts";

const CASES: Cases = {
  ...CLUSTER,
  ...REPLICATION,
  ...CAPACITY,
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
  ...CERTIFICATES,
  ...BENCHMARK,
  ...READING,
  ...IMAGE_CONTENT,
  ...Object.fromEntries(PART_CASES.flatMap(({ rules = {} }) => Object.entries(rules))),
};

/** Found before there are settings; test/unit/settingsSource.test.ts and test/unit/teams/ have them. */
const ELSEWHERE = [
  ...["team-file-unused", "team-in-two-places"],
  ...["topic-duplicate", "duplicate-key", "stack-file-unreadable", "set-malformed"],
  ...Object.keys(LIMIT_RULES),
  ...Object.keys(REQUEST_RULES).filter((id) => !Object.hasOwn(CASES, id)),
];

describe("settings rules", () => {
  for (const [rule, cases] of Object.entries(CASES)) {
    for (const { what, bad, good, at, says, rows } of cases) {
      it(`${rows ? `${rows} ` : ""}${rule} refuses ${what}`, () => {
        const others = rulesOf(good);
        assert.ok(!others.includes(rule), `the good neighbour breaks ${rule} too`);
        const problems = problemsOf(bad);
        assert.deepEqual(rulesBehind(problems), [...others, rule].sort());
        const problem = problems.find((found) => found.rule === rule && found.path === at);
        assert.ok(problem, `no problem at ${at} among ${problems.map(({ path }) => path).join(", ")}`);
        assert.match(`${problem.found} ${problem.expected} ${problem.remedy}`, literally(says));
      });
    }
  }

  it("has a case for every rule, and every rule a summary of its own", () => {
    const ids = [...RULES.map(({ id }) => id), ...Object.keys(READING_PROBLEMS)];
    assert.deepEqual([...Object.keys(CASES), ...ELSEWHERE].sort(), ids.sort());
    assert.equal(new Set(RULES.map(({ summary }) => summary)).size, RULES.length);
    for (const { id, summary } of RULES) {
      assert.match(id, /^[a-z]+(?:-[a-z0-9]+)*$/);
      assert.match(summary, /^\S.+\.$/);
    }
  });

  it("stops a stack for an error and lets it pass with a warning", () => {
    const unpinned = { agent: { image: "node" } };
    const severity = (input: SettingsInput) =>
      problemsOf(input).find(({ rule }) => rule === "prod-latest-tag")?.severity;
    assert.equal(severity(unpinned), "warning");
    assert.equal(severity(production(unpinned)), "error");
  });
});

function literally(text: string): RegExp {
  return new RegExp(text.replaceAll(/[.*+?^${}()|[\]\\]/g, "\\$&"));
}
