/** Tests the wording of rule errors, and how an override affects them. */
import assert from "node:assert/strict";
import { formatProblem, SettingsError } from "../../../../stacks/settings/load.ts";
import {
  loadTestSettings,
  type SetValues,
  settingsProblems,
  TODAY,
  violatedRules,
} from "../../../support/settings/load.ts";

describe("the settings check", () => {
  const BAD = {
    kafka: { replicas: 2, heep: "3g", storage: { data: "10GB" }, config: { "log.dirs": "/mnt" } },
    topics: { items: { "user.events": { partitions: 0 } } },
    agent: { image: "node" },
  };

  it("reports all problems at once, each in a separate block", () => {
    assert.throws(
      () => loadTestSettings(BAD),
      (error) => {
        assert.ok(error instanceof SettingsError);
        const [count, size, ...others] = error.message.split("\n\n");
        assert.equal(count, "4 problems in the settings");
        assert.match(
          size ?? "",
          /^error: kafka\.storage\.data has an invalid value\.\n {2}\[size-unparsable\] kafka\.storage\.data\n {2}Found: {4}"10GB"\n {2}Expected: a size .*\n {2}Fix: {6}write data: 10G$/,
        );
        assert.deepEqual(
          others.map((block) => /^(\w+): .*\n {2}(.*)/.exec(block)?.slice(1).join(" ")),
          [
            "error [unknown-key] kafka.heep",
            'error [partitions-not-positive] topics.items["user.events"].partitions',
            'error [owned-broker-key] kafka.config["log.dirs"]',
            "warning [prod-latest-tag] agent.image",
          ],
        );
        return true;
      },
    );
  });

  it("formats each problem as one machine-readable line", () => {
    const LINE = /^\[([a-z0-9-]+)\] (.+?): found (.*), expected (.*) — (.*)$/;
    for (const problem of settingsProblems(BAD)) {
      const { rule, path } = problem;
      const [, ...parts] = LINE.exec(formatProblem(problem)) ?? [];
      assert.deepEqual(parts.slice(0, 2), [rule, path]);
    }
  });

  it("continues after an invalid value, so that the other values are checked too", () => {
    const input = {
      kafka: { replicas: "many", minInSyncReplicas: 3 },
      namespace: "kafka",
      listeners: { client: { port: 80 } },
    };
    assert.deepEqual(violatedRules(input), ["invalid-value", "min-isr-not-below-rf"]);
    assert.deepEqual(
      settingsProblems(input).map(({ path }) => path),
      ["namespace", "kafka.replicas", "listeners.client.port", "kafka.minInSyncReplicas"],
    );
  });

  it("reports an invalid required field only once", () => {
    const external = { issuer: "http://id.test/shop", keys: "https://id.test/keys", audience: "kafka" };
    const problems = settingsProblems({ security: { mode: "scram-tls", tokens: { external } } });
    assert.deepEqual(
      problems.filter(({ severity }) => severity === "error").map(({ path, expected }) => `${path} ${expected}`),
      ['security.tokens.external.issuer a URL such as "https://id.example.com/realms/shop"'],
    );
  });

  it("accepts a map entry named constructor, and reports an entry named __proto__", () => {
    const named = (name: string) => JSON.parse(`{"topics":{"items":{"${name}":{"partitions":3}}}}`) as object;
    assert.deepEqual(violatedRules(named("constructor")), []);
    assert.deepEqual(
      settingsProblems(named("__proto__")).map(({ path, found }) => [path, found]),
      [["topics.items.__proto__", "__proto__"]],
    );
  });

  it("refuses an unknown preset, and lists the valid presets", () => {
    const [problem] = settingsProblems({ preset: "self-monitor" });
    assert.equal(problem?.path, "preset");
    assert.match(problem.expected, /selfmonitor, voicecore, llm-analytics-hub, amazon-api/);
  });

  it("refuses a list, a scalar or null in place of a mapping, and reports nothing else", () => {
    const found = (items: unknown) =>
      settingsProblems({ topics: { items } }).map(({ severity, rule, path }) => `${severity} ${rule} ${path}`);
    for (const value of [[], [1], 3, null, "text", true])
      assert.deepEqual(found(value), ["error invalid-value topics.items"], JSON.stringify(value));
  });

  it("refuses a scalar in place of a mapping, even if another layer sets keys in that mapping", () => {
    const found = (input: object, set?: SetValues) =>
      settingsProblems(input, set).flatMap(({ rule, path, found }) =>
        rule === "invalid-value" ? [`${path} ${found}`] : [],
      );
    assert.deepEqual(found({ security: "scram" }, { "security.mode": "scram" }), ['security "scram"']);
    assert.deepEqual(found({ security: { mode: "scram" } }, { security: "scram" }), ['security "scram"']);
    assert.deepEqual(found({}, { kafka: 3, "kafka.heap": "300m" }), ["kafka 3"]);
    const item = { topics: { items: { a: "3 partitions" } } };
    assert.deepEqual(found(item, { "topics.items.a.partitions": 3 }), ['topics.items.a "3 partitions"']);
  });

  it("keeps an overridden rule visible as a warning with its reason", () => {
    const allowUnsafe = [{ rule: "prod-auto-create", reason: "an old client", until: "2027-01-31" }];
    const { warnings } = loadTestSettings({ environment: "prod", kafka: { autoCreateTopics: true }, allowUnsafe });
    const kept = warnings.find(({ rule }) => rule === "prod-auto-create");
    assert.equal(kept?.severity, "warning");
    assert.equal(kept.remedy, "allowed until 2027-01-31: an old client");
  });

  it("silences an overridden warning until the override expires", () => {
    const override = (until: string) => ({
      environment: "prod" as const,
      rackAwareness: { enabled: true },
      allowUnsafe: [{ rule: "prod-plaintext", reason: "a closed network", until }],
    });
    assert.deepEqual(violatedRules(override(TODAY)), []);
    assert.deepEqual(violatedRules(override("2026-11-20")), ["allow-unsafe-expired", "prod-plaintext"]);
  });
});
