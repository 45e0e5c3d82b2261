/** Tests that each change rule is the only rule to reject its bad changes, and that the nearest good change passes. */
import assert from "node:assert/strict";
import { parseBlockingRuleViolations } from "../../../../../cli/release/parseProblems.ts";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { formatProblem, SettingsError } from "../../../../../components/shared/settings/problem.ts";
import { SETTINGS_RULES } from "../../../../../stacks/settings/rules/index.ts";
import { flattenAppliedSettings, parseAppliedValues } from "../../../../../stacks/state/appliedSettings.ts";
import { enforceChangeRules } from "../../../../../stacks/state/rules/check.ts";
import { firstDeploymentWarnings } from "../../../../../stacks/state/rules/firstDeployment.ts";
import { CHANGE_RULES, UNREADABLE_SETTINGS_RULE } from "../../../../../stacks/state/rules/table.ts";
import { ALL_STACKS } from "../../../../support/mocks/stacks.ts";
import { changeProblems, uncheckedSettings } from "../../../../support/settings/changes.ts";
import { loadTestSettings, violatedRules } from "../../../../support/settings/load.ts";
import type { ChangeCases } from "./cases/case.ts";
import { CLIENT_CERTIFICATES } from "./cases/clientCertificates.ts";
import { IDENTITY } from "./cases/identity.ts";
import { LISTENER_SECURITY } from "./cases/listenerSecurity.ts";
import { LISTENERS } from "./cases/listeners.ts";
import { MEMORY } from "./cases/memory.ts";
import { MIGRATION } from "./cases/migration.ts";
import { NAMESPACES } from "./cases/namespaces.ts";
import { POOLS } from "./cases/pools.ts";
import { QUORUM } from "./cases/quorum.ts";
import { SCHEMAS } from "./cases/schemas.ts";
import { SECURITY } from "./cases/security.ts";
import { STORAGE } from "./cases/storage.ts";
import { TIERED_STORAGE } from "./cases/tieredStorage.ts";
import { TOKENS } from "./cases/tokens.ts";
import { TOPICS } from "./cases/topics.ts";
import { USERS } from "./cases/users.ts";
import { VERSIONS } from "./cases/versions.ts";
import { ZONES } from "./cases/zones.ts";

const CHANGE_CASES: ChangeCases = {
  ...IDENTITY,
  ...NAMESPACES,
  ...MEMORY,
  ...STORAGE,
  ...POOLS,
  ...QUORUM,
  ...VERSIONS,
  ...MIGRATION,
  ...TOPICS,
  ...TIERED_STORAGE,
  ...LISTENERS,
  ...LISTENER_SECURITY,
  ...ZONES,
  ...SCHEMAS,
  ...SECURITY,
  ...USERS,
  ...TOKENS,
  ...CLIENT_CERTIFICATES,
};

const rulesBetween = (from: SettingsInput, to: SettingsInput): string[] =>
  [...new Set(changeProblems(from, to).map(({ rule }) => rule))].sort();

describe("change rules", () => {
  for (const [rule, cases] of Object.entries(CHANGE_CASES)) {
    for (const { what, from, bad, good, at, says, rows } of cases) {
      it(`${rows ? `${rows} ` : ""}${rule} reports ${what}`, () => {
        const others = rulesBetween(from, good);
        assert.ok(!others.includes(rule), `the good neighbour breaks ${rule} too`);
        const found = changeProblems(from, bad);
        assert.ok(found.some((one) => one.rule === rule));
        const problem = found.find((one) => one.rule === rule && one.path === at);
        assert.ok(problem, `no problem at ${at} among ${found.map(({ path }) => path).join(", ")}`);
        const text = `${problem.message ?? problem.summary ?? ""} ${problem.found} ${problem.expected} ${problem.remedy}`;
        assert.ok(text.includes(says), text);
      });
    }
  }

  it("each have a test case, and an id that no settings rule uses", () => {
    const ids = CHANGE_RULES.map(({ id }) => id);
    // user-changes-hands is tested in test/unit/components/teams/files.test.ts, requested-topics-keep-less in
    // requestedTopics.test.ts, and client-ca-returned in usedIdentities.test.ts.
    const testedElsewhere = ["user-changes-hands", "requested-topics-keep-less", "client-ca-returned"];
    const known = [...Object.keys(CHANGE_CASES), UNREADABLE_SETTINGS_RULE.id, ...testedElsewhere];
    assert.deepEqual(known.sort(), [...ids].sort());
    assert.equal(new Set([...ids, ...SETTINGS_RULES.map(({ id }) => id)]).size, ids.length + SETTINGS_RULES.length);
  });

  it("report nothing if the same settings are deployed again, for every stack", () => {
    for (const stack of ALL_STACKS) {
      assert.deepEqual(enforceChangeRules(flattenAppliedSettings(stack.settings()), stack.settings()), [], stack.title);
    }
  });

  it("R-OPS-02 let one broker grow to three with a single override if the number of controllers stays the same", () => {
    const one = { kafka: { replicas: 1 } };
    const three = { kafka: { replicas: 3 }, controllers: { replicas: 1 } };
    assert.deepEqual(rulesBetween(one, three), ["replication-factor-changed"]);
    const allowUnsafe = [{ rule: "replication-factor-changed", reason: "it grows", until: "2027-01-01" }];
    assert.deepEqual(violatedRules({ ...three, allowUnsafe }), violatedRules(three));
    const left = changeProblems(one, { ...three, allowUnsafe });
    assert.deepEqual([...new Set(left.map(({ severity }) => severity))], ["warning"]);
  });

  it("report nothing for a stack that was never deployed", () => {
    assert.deepEqual(enforceChangeRules(undefined, uncheckedSettings({ names: { brokers: "other" } })), []);
  });

  it("refuse a deployment if the applied settings cannot be parsed", () => {
    assert.throws(
      () => enforceChangeRules(parseAppliedValues("kafka: 3\n"), uncheckedSettings({})),
      /\[applied-shape-unreadable\] appliedShape\n +Found: +"kafka: 3", which does not have the form "path = JSON value"/,
    );
  });
});

describe("the metadata version", () => {
  const at = (version: string, metadataVersion: string): SettingsInput => ({ kafka: { version, metadataVersion } });

  it("must be raised in a separate deployment, after the binaries are upgraded", () => {
    const binaries = at("4.3.1", "4.2-IV1");
    assert.deepEqual(rulesBetween(at("4.2.1", "4.2-IV1"), { kafka: { version: "4.3.1" } }), ["upgrade-in-one-step"]);
    assert.deepEqual(rulesBetween(at("4.2.1", "4.2-IV1"), binaries), []);
    assert.deepEqual(rulesBetween(binaries, { kafka: { version: "4.3.1" } }), []);
  });

  it("limits how far the binaries can be downgraded", () => {
    assert.deepEqual(rulesBetween(at("4.3.1", "4.2-IV1"), at("4.2.1", "4.2-IV1")), []);
    assert.deepEqual(rulesBetween(at("4.3.1", "4.3-IV0"), at("4.2.1", "4.2-IV1")), ["kafka-downgraded"]);
  });
});

describe("overrides of change rules", () => {
  const from: SettingsInput = { kafka: { storage: { data: "20Gi" } } };
  const smaller = (allowUnsafe: NonNullable<SettingsInput["allowUnsafe"]>): SettingsInput => ({
    kafka: { storage: { data: "10Gi" } },
    allowUnsafe,
  });
  const override = { rule: "volume-shrunk", reason: "the volumes were copied over" };

  it("let a change pass until a date, and leave a warning with the reason", () => {
    const [problem, ...others] = changeProblems(from, smaller([{ ...override, until: "2026-11-30" }]));
    assert.deepEqual(others, []);
    assert.deepEqual(
      [problem?.severity, problem?.remedy],
      ["warning", "allowed until 2026-11-30: the volumes were copied over"],
    );
  });

  it("must have an expiry date, and are reported once it has passed", () => {
    assert.deepEqual(violatedRules(smaller([override])), ["allow-unsafe-open-ended"]);
    assert.deepEqual(violatedRules(smaller([{ ...override, until: "2026-11-20" }])), ["allow-unsafe-expired"]);
    assert.deepEqual(violatedRules(smaller([{ ...override, until: "2026-11-21" }])), []);
  });
});

describe("a refused change", () => {
  it("R-PRG-17 has a message from which `preview --release` parses every blocking violation", () => {
    let message = "";
    try {
      enforceChangeRules(
        flattenAppliedSettings(uncheckedSettings({ topics: { items: { "user.events": { partitions: 3 } } } })),
        uncheckedSettings({ kafka: { storage: { data: "1Gi" } }, names: { headless: "x" }, profile: "development" }),
      );
    } catch (error) {
      assert.ok(error instanceof SettingsError);
      message = error.message;
    }
    assert.match(message, /^2 problems with the change\n/);
    // The message includes the warning, but a warning does not count as a blocking violation.
    assert.match(message, /\[topic-left-out\]/);
    assert.deepEqual(
      parseBlockingRuleViolations(message).map(({ rule }) => rule),
      ["identity-changed", "volume-shrunk"],
    );
  });
});

describe("the first deployment", () => {
  it("is the only deployment to warn that the number of combined nodes cannot change later", () => {
    const of = (input: SettingsInput, isUp = false) =>
      firstDeploymentWarnings(isUp, loadTestSettings(input).settings).map(formatProblem);
    const dev: SettingsInput = { preset: "selfmonitor", coordination: { mode: "kraft" } };
    const [warning = "", ...others] = of(dev);
    assert.match(warning, /one node is broker and controller.*controllers\.mode=dedicated and controllers\.replicas=3/);
    const grows = { ...dev, controllers: { mode: "dedicated", replicas: 3 } } as const;
    const ensemble = { ...dev, coordination: { mode: "zookeeper" } } as const;
    assert.deepEqual([...others, ...of(dev, true), ...of(grows), ...of(ensemble)], []);
  });
});
