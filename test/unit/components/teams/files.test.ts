/**
 * Tests team files as layers of a stack's settings. They are merged, `config explain` lists them, and errors refer to
 * the keys of the team file.
 */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { Settings } from "../../../../components/settings.ts";
import { listMultiStepProcedures } from "../../../../deploy/steps/steps.ts";
import { explainSettings } from "../../../../stacks/settings/explain.ts";
import { type LoadedSettings, loadSettings, SettingsError } from "../../../../stacks/settings/load.ts";
import { deepMergeSettings } from "../../../../stacks/settings/merge.ts";
import { createTeamFileReader } from "../../../../stacks/settings/teams/files.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { enforceChangeRules } from "../../../../stacks/state/rules/check.ts";
import { TODAY } from "../../../support/settings/load.ts";

const STACK: SettingsInput = {
  security: { mode: "scram" },
  topics: { deadLetter: "dead-letters" },
  teams: {
    defaults: { contact: "#kafka" },
    items: { shop: {}, billing: { namespaces: ["billing", "billing-batch"] } },
  },
};
const SHOP = `topics:
  shop.orders: { purpose: Paid orders, partitions: 6, retention: 3d, readers: [billing] }
users:
  checkout: { writes: [shop.orders] }
`;
const FILES = { "shop.yaml": SHOP, "billing.yaml": "users:\n  books: { reads: [shop.orders] }\n" };

describe("team files", () => {
  let dir: string;
  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), "kafka-platform-teams-"));
  });
  afterEach(() => {
    rmSync(dir, { recursive: true });
  });

  function load(
    files: Readonly<Record<string, string>>,
    change: SettingsInput = {},
    running?: (next: Settings) => Settings,
  ): LoadedSettings {
    rmSync(join(dir, "teams"), { recursive: true, force: true });
    mkdirSync(join(dir, "teams"));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, "teams", name), text);
    const teamFiles = createTeamFileReader(dir, "organization/kafka/prod");
    return loadSettings(deepMergeSettings(STACK, change), { today: TODAY, teamFiles, ...(running ? { running } : {}) });
  }
  function problemsOf(...args: Parameters<typeof load>) {
    try {
      return load(...args).warnings;
    } catch (error) {
      if (error instanceof SettingsError) return error.problems;
      throw error;
    }
  }

  it("become topics and users like those of the stack file", () => {
    const { settings } = load(FILES);
    const orders = settings.topics.items.find(({ name }) => name === "shop.orders");
    assert.deepEqual([orders?.partitions, orders?.config["retention.ms"]], [6, "259200000"]);
    const { "shop.checkout": checkout, "billing.books": books } = settings.users.items;
    assert.deepEqual(
      [checkout?.team, checkout?.namespaces, books?.namespaces],
      ["shop", ["shop"], ["billing", "billing-batch"]],
    );
    const topicsOf = (user = books) =>
      user?.acls.filter(({ resource }) => resource === "topic").map(({ operation, name }) => `${operation} ${name}`);
    // The users get no ACL on the platform's dead-letter topic.
    assert.deepEqual([topicsOf(checkout), topicsOf(books)], [["Write shop.orders"], ["Read shop.orders"]]);
    assert.deepEqual(Object.keys(settings.clients.namespaces).sort(), ["billing", "billing-batch", "shop"]);
    // Multi-step procedures edit the stack file, so none are offered for a team's users.
    assert.ok(!listMultiStepProcedures(settings).some(({ name }) => name.startsWith("user/")));
    assert.deepEqual(settings.teams?.items["shop"]?.topics, {
      "shop.orders": { purpose: "Paid orders", readers: ["billing"] },
    });
  });

  it("are overridden by the team's file for this stack, and explain shows which file set a value", () => {
    const loaded = load({
      ...FILES,
      "shop.prod.yaml": "topics: { shop.orders: { partitions: 12 } }",
      "shop.dev.yaml": "nonsense",
    });
    const layerOf = (key: string) =>
      explainSettings(loaded, `topics.items["shop.orders"].${key}`).map(({ value, layer }) => [value, layer]);
    assert.deepEqual(layerOf("partitions"), [[12, "teams/shop.prod.yaml"]]);
    assert.deepEqual(layerOf('config["retention.ms"]'), [["259200000", "teams/shop.yaml"]]);
  });

  it("get errors that refer to the file's own keys and lines", () => {
    const problemsInFiles = (...args: Parameters<typeof load>) =>
      problemsOf(...args).filter(({ path }) => path.startsWith("teams/"));
    const [unknown] = problemsInFiles({ "shop.yaml": "topics:\n  shop.a: {}\n  shop.b: { partitons: 3 }" });
    assert.deepEqual(
      [unknown?.path, unknown?.remedy],
      ['teams/shop.yaml:3 topics["shop.b"].partitons', "did you mean partitions?"],
    );
    const [unbounded] = problemsInFiles({ "shop.yaml": "topics:\n  shop.a: { retention: unlimited }" });
    assert.deepEqual(
      [unbounded?.rule, unbounded?.path, unbounded?.remedy],
      [
        "unbounded-topic",
        'teams/shop.yaml:2 topics["shop.a"].retention',
        'set topics["shop.a"].retentionBytes, or a retention',
      ],
    );
    const names: SettingsInput = { teams: { items: { shop: { names: ["old_orders"] } } } };
    const [older] = problemsInFiles({ "shop.yaml": "topics:\n  old_orders: { retention: unlimited }" }, names);
    assert.deepEqual(
      [older?.path, older?.remedy],
      ["teams/shop.yaml:2 topics.old_orders.retention", "set topics.old_orders.retentionBytes, or a retention"],
    );
    const [stranger] = problemsInFiles({ "shpo.yaml": "" });
    assert.deepEqual([stranger?.rule, stranger?.severity], ["team-file-unused", "error"]);
    assert.match(stranger?.remedy ?? "", /rename it to teams\/shop.yaml/);
    const [both] = problemsInFiles({ "shop.yaml": SHOP }, { topics: { items: { "shop.orders": {} } } });
    assert.deepEqual([both?.rule, both?.path], ["team-topic-of-stack", 'teams/shop.yaml:2 topics["shop.orders"]']);
  });

  it("are limited to one per team, and the remedy for a second file is to merge it", () => {
    const [second] = problemsOf({ ...FILES, "shop-returns.yaml": "topics: { shop.returns: {} }" });
    assert.match(second?.remedy ?? "", /^move its contents into teams\/shop\.yaml; /);
    load(FILES);
    mkdirSync(join(dir, "teams", "shop"));
    writeFileSync(join(dir, "teams", "shop", "returns.yaml"), "topics: { shop.returns: {} }");
    const { warnings } = loadSettings(STACK, { today: TODAY, teamFiles: createTeamFileReader(dir, "prod") });
    const [below] = warnings.filter(({ rule }) => rule === "team-file-unused");
    assert.deepEqual(
      [below?.path, below?.remedy],
      ["teams/shop/returns.yaml", "move its contents into teams/shop.yaml"],
    );
  });

  it("are not read if their extension has capital letters, but get a warning", () => {
    const ignored = { "shop.prod.YAML": "topics: { shop.orders: { state: absent } }", "old.Yml": "{" };
    const { settings, warnings } = load({ ...FILES, ...ignored });
    assert.deepEqual(settings, load(FILES).settings);
    assert.deepEqual(
      warnings.filter(({ rule }) => rule === "team-file-unused").map(({ remedy }) => remedy),
      ["to use it, rename it to teams/old.yaml", "to use it, rename it to teams/shop.prod.yaml"],
    );
  });

  it("get no error for using a topic that is invalid in its owner's file", () => {
    const problems = problemsOf({ ...FILES, "shop.yaml": "topics: { shop.orders: { readers: [billing] } }" });
    const errors = problems.filter(({ severity }) => severity === "error");
    assert.deepEqual(
      errors.map(({ rule, path }) => `${rule} ${path}`),
      ['team-topic-undescribed teams/shop.yaml:1 topics["shop.orders"]'],
    );
  });

  it("must not be symbolic links, which could expose other files", () => {
    mkdirSync(join(dir, "teams"));
    writeFileSync(join(dir, "secret"), "password: 1");
    symlinkSync("../secret", join(dir, "teams", "shop.yaml"));
    const [file] = createTeamFileReader(dir, "prod")("teams");
    assert.deepEqual([file?.text, file?.unreadable?.found], ["", "a link or a folder"]);
  });

  it("get an error for exceeding a limit, but only a warning if the topics are already deployed", () => {
    const limited: SettingsInput = { teams: { items: { shop: { limits: { partitions: 4 } } } } };
    const [over] = problemsOf(FILES, limited);
    assert.deepEqual(
      [over?.rule, over?.severity, over?.path],
      ["team-over-limit", "error", 'teams/shop.yaml:2 topics["shop.orders"].partitions'],
    );
    assert.match(over?.remedy ?? "", /use 2 fewer, or ask #kafka/);
    const running = load(FILES).settings;
    assert.deepEqual(
      problemsOf(FILES, limited, () => running).map(({ rule, severity }) => [rule, severity]),
      [["team-over-limit", "warning"]],
    );
  });

  it("cannot silently drop topics or users in production, and the error refers to the team file", () => {
    const production: SettingsInput = {
      preset: "selfmonitor",
      environment: "prod",
      allowUnsafe: [],
      security: { mode: "scram-tls" },
    };
    const before = load(FILES, production).settings;
    const { settings } = load({ "billing.yaml": "" }, production);
    assert.throws(
      () => enforceChangeRules(flattenAppliedSettings(before), settings),
      (error) => {
        assert.ok(error instanceof SettingsError);
        const left = error.problems.map(({ rule, severity, path }) => [rule, severity, path]).sort();
        assert.deepEqual(
          left,
          [
            ["topic-left-out", "error", 'teams/shop.yaml topics["shop.orders"]'],
            ["user-left-out", "error", "teams/billing.yaml users.books"],
            ["user-left-out", "error", "teams/shop.yaml users.checkout"],
          ].sort(),
        );
        return true;
      },
    );
  });

  it("are not blamed for a change to a stack file topic whose name belongs to a team", () => {
    const withPartitions = (partitions: number): SettingsInput => ({
      teams: { items: { shop: { names: ["old_orders"] } } },
      topics: { items: { old_orders: { partitions }, "shop.older": { partitions } } },
    });
    const before = flattenAppliedSettings(load(FILES, withPartitions(6)).settings);
    assert.throws(
      () => enforceChangeRules(before, load(FILES, withPartitions(3)).settings),
      (error) => {
        assert.ok(error instanceof SettingsError);
        assert.deepEqual(
          error.problems.map(({ path }) => path),
          ["topics.items.old_orders.partitions", 'topics.items["shop.older"].partitions'],
        );
        return true;
      },
    );
  });

  it("cannot take over a user of the stack file, because its password would change immediately", () => {
    const own: SettingsInput = { users: { items: { "shop.checkout": {} } } };
    const before = flattenAppliedSettings(load({}, own).settings);
    const problemsAfter = (text: string): string[] => {
      try {
        return enforceChangeRules(before, load({ "shop.yaml": text }).settings).map(({ rule }) => rule);
      } catch (error) {
        return error instanceof SettingsError ? error.problems.map(({ rule }) => rule) : assert.fail(String(error));
      }
    };
    assert.ok(problemsAfter("users: { checkout: {} }").includes("user-changes-hands"));
    assert.ok(!problemsAfter("users: { till: {} }").includes("user-changes-hands"));
  });

  it("do not affect a stack without teams", () => {
    const plain = loadSettings({}, { today: TODAY }).settings;
    assert.ok(!Object.keys(flattenAppliedSettings(plain)).some((path) => path.startsWith("teams")));
    mkdirSync(join(dir, "teams"));
    writeFileSync(join(dir, "teams", "shop.yaml"), SHOP);
    const { settings, warnings } = loadSettings({}, { today: TODAY, teamFiles: createTeamFileReader(dir, "prod") });
    assert.deepEqual([settings, warnings.map(({ rule }) => rule)], [plain, ["team-file-unused"]]);
  });
});
