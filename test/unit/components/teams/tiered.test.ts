/** Tiered topics of teams, in their files, in their requests and in the check of their own CI. */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { Settings } from "../../../../components/settings.ts";
import { planTeamChanges, type TeamPlan } from "../../../../components/teams/job/plan.ts";
import { type AppliedTeamState, EMPTY_TEAM_STATE } from "../../../../components/teams/job/state.ts";
import { parseTeamRequest } from "../../../../components/teams/request/request.ts";
import { validateAgainstRulesFile } from "../../../../components/teams/request/rulesFile.ts";
import { requestValueProblems } from "../../../../components/teams/request/valueRules.ts";
import { buildRequestServerConfig } from "../../../../components/teams/serverConfig.ts";
import { loadSettings, SettingsError } from "../../../../stacks/settings/load.ts";
import { createTeamFileReader } from "../../../../stacks/settings/teams/files.ts";
import { buildTeamRules } from "../../../../stacks/settings/teams/rules.ts";
import { STORE } from "../../../cases/tieredStorage.ts";
import { loadTestSettings, TODAY } from "../../../support/settings/load.ts";
import { request } from "./support.ts";

type Limits = { readonly storage?: string; readonly remoteStorage?: string; readonly tiered?: boolean };

const stack = (
  limits: Limits,
  requests: boolean,
  hasStore = true,
  configs = ["remote.log.delete.on.disable"],
): SettingsInput => ({
  security: { mode: "scram" },
  kafka: { storage: { data: "500Gi" } },
  ...(hasStore ? { tieredStorage: { ...STORE, localRetention: "6h" } } : {}),
  teams: { items: { shop: { limits, requests, configs } } },
});
const text = (fields: string): string => `topics:\n  shop.clicks: { partitions: 2, retention: 365d, ${fields} }\n`;

function loadFile(input: SettingsInput, fields: string): Settings {
  const dir = mkdtempSync(join(tmpdir(), "kafka-platform-teams-"));
  try {
    mkdirSync(join(dir, "teams"));
    writeFileSync(join(dir, "teams", "shop.yaml"), text(fields));
    return loadSettings(input, { today: TODAY, teamFiles: createTeamFileReader(dir, "prod") }).settings;
  } finally {
    rmSync(dir, { recursive: true });
  }
}

function fileErrors(input: SettingsInput, fields: string): string[] {
  try {
    loadFile(input, fields);
    return [];
  } catch (error) {
    if (!(error instanceof SettingsError)) throw error;
    const errors = error.problems.filter(({ severity }) => severity === "error");
    return errors.map(({ rule, path }) => `${rule} ${/([\w.]+)"?\]?$/.exec(path)?.[1]?.replace(/^\./, "") ?? ""}`);
  }
}

function plan(input: SettingsInput, fields: string, state: AppliedTeamState = EMPTY_TEAM_STATE): TeamPlan {
  const identity = { id: "shop/a", namespace: "shop", name: "a", uid: "1", digest: "", created: "" };
  const requests = [{ ...parseTeamRequest(text(fields)), ...identity }];
  const config = buildRequestServerConfig(loadTestSettings(input).settings);
  const [result] = planTeamChanges(
    config,
    new Map([["shop", { requests, isWhole: true }]]),
    new Map([["shop", state]]),
    0,
  );
  assert.ok(result);
  return result;
}

/** Returns the state after the brokers have accepted the plan. */
const accepted = ({ changes }: TeamPlan): AppliedTeamState => ({
  users: {},
  topics: Object.fromEntries(Object.entries(changes).map(([name, topic]) => [name, { ...topic, by: "shop/a" }])),
});
const named = (problems: readonly { rule: string; at: readonly string[] }[]): string[] =>
  problems.map(({ rule, at }) => `${rule} ${at.at(-1) ?? ""}`);
const planProblems = ({ problems }: TeamPlan): string[] => named([...problems.values()].flat());

describe("tiered topics of teams", () => {
  it("get the same configs from a file and from a request", () => {
    for (const [fields, local] of [
      ["tiered: true, localRetentionBytes: 1Gi", "21600000"],
      ["tiered: true, localRetention: 1h", "3600000"],
    ] as const) {
      const fromFile = loadFile(stack({}, false), fields).topics.items.find(({ name }) => name === "shop.clicks");
      assert.equal(fromFile?.config["local.retention.ms"], local);
      assert.deepEqual(plan(stack({}, true), fields).topics[0]?.config, {
        "retention.bytes": "-1",
        ...fromFile.config,
      });
    }
  });

  const SIZES = "tiered: true, retentionBytes: 100Gi, localRetentionBytes: 1Gi";
  const CASES: readonly (readonly [limits: Limits, fields: string, errors: string[], hasStore?: false])[] = [
    [{ storage: "2Gi", remoteStorage: "200Gi" }, SIZES, []],
    [{ storage: "2Gi", remoteStorage: "unlimited" }, "tiered: true, localRetentionBytes: 1Gi", []],
    [{ storage: "2Gi" }, "tiered: true, retentionBytes: 1Gi", []],
    [{ storage: "2Gi" }, SIZES, ["team-over-limit retentionBytes"]],
    [{ storage: "2Gi" }, "tiered: true, localRetentionBytes: 1Gi", ["team-topic-unbounded retentionBytes"]],
    [{ storage: "1Gi", remoteStorage: "200Gi" }, SIZES, ["team-over-limit localRetentionBytes"]],
    [{ remoteStorage: "100Gi" }, SIZES, ["team-over-limit retentionBytes"]],
    [{ storage: "2Gi", remoteStorage: "unlimited" }, "tiered: true", ["team-topic-unbounded localRetentionBytes"]],
    [{ remoteStorage: "2Gi" }, "tiered: true", ["team-topic-unbounded retentionBytes"]],
    [{ storage: "2Gi" }, "tiered: stopped, retentionBytes: 2Gi", ["team-over-limit retentionBytes"]],
    [{ remoteStorage: "1Gi", tiered: false }, "retentionBytes: 2Gi", []],
    [{ tiered: false }, "tiered: true", ["team-over-limit tiered"]],
    [{}, "tiered: true, cleanupPolicy: compact", ["team-tiered-refused tiered"]],
    [{}, "tiered: true", ["team-tiered-refused tiered"], false],
    [{}, "config: { remote.storage.enable: true }", ["team-config-refused remote.storage.enable"]],
    [{}, "tiered: true, config: { local.retention.bytes: 1 }", ["team-config-refused local.retention.bytes"]],
  ];
  for (const [limits, fields, errors, hasStore] of CASES)
    it(`with ${fields} and the limits ${JSON.stringify(limits)} give ${errors[0] ?? "no error"} everywhere`, () => {
      assert.deepEqual(fileErrors(stack(limits, false, hasStore), fields), errors);
      const selfService = stack(limits, true, hasStore);
      const planned = plan(selfService, fields);
      assert.deepEqual([planProblems(planned), planned.topics.length], [errors, 1 - errors.length]);
      const rules = buildTeamRules(loadTestSettings(selfService).settings, "shop");
      assert.deepEqual(named(validateAgainstRulesFile(request(text(fields)), rules)), errors);
    });

  it("stay tiered unless the request confirms that the remote records are deleted", () => {
    const input = stack({}, true);
    const state = accepted(plan(input, "tiered: true"));
    const dropped = plan(input, "purpose: Clicks", state);
    assert.deepEqual([planProblems(dropped), dropped.topics], [["tiered-topic-left tiered"], []]);
    for (const fields of ["tiered: stopped", "config: { remote.log.delete.on.disable: true }", "state: absent"])
      assert.deepEqual(planProblems(plan(input, fields, state)), []);
    const rules = buildTeamRules(loadFile(stack({}, false), "tiered: true"), "shop");
    assert.deepEqual(named(validateAgainstRulesFile(request(text("tiered: false")), rules)), [
      "tiered-topic-left tiered",
    ]);
  });

  it("count towards the limits if the team may set Kafka's own configs", () => {
    const configs = ["remote.storage.enable", "remote.log.copy.disable", "local.retention.bytes"];
    const problems = (limits: Limits, more = "") => {
      const config = `remote.storage.enable: "TRUE", local.retention.bytes: 1048576${more}`;
      return planProblems(plan(stack(limits, true, true, configs), `retentionBytes: 100Gi, config: { ${config} }`));
    };
    assert.deepEqual(problems({ tiered: false }), ["team-over-limit tiered"]);
    assert.deepEqual(problems({ storage: "2Gi" }), ["team-over-limit retentionBytes"]);
    const limits = { storage: "2Gi", remoteStorage: "200Gi" };
    assert.deepEqual(problems(limits), []);
    assert.deepEqual(problems(limits, ", remote.log.copy.disable: true"), ["team-over-limit retentionBytes"]);
  });

  it("keep their remote share after the request server was interrupted", () => {
    const input = stack({ storage: "4Gi", remoteStorage: "200Gi" }, true);
    for (const earlier of ["retentionBytes: 1Gi", "tiered: true, retentionBytes: 1Gi"]) {
      const interrupted = plan(input, SIZES, accepted(plan(input, earlier))).memory;
      const another =
        "tiered: true, retentionBytes: 1Gi }\n  shop.views: { partitions: 1, tiered: true, retentionBytes: 1Gi";
      assert.deepEqual(planProblems(plan(input, another, interrupted)), ["team-over-limit retentionBytes"]);
      const repeated = plan(input, SIZES, interrupted);
      assert.deepEqual([planProblems(repeated), repeated.memory], [[], interrupted]);
    }
  });

  it("are not suggested to a team that switches tiering off", () => {
    const [problem] = plan(stack({}, true), "config: { remote.storage.enable: false }").problems.get("shop/a") ?? [];
    assert.match(problem?.remedy ?? "", /^remove it/);
  });

  it("are suggested for a tiered KafkaTopic of Strimzi", () => {
    const remedyFor = (config: string) =>
      parseTeamRequest(
        `apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: { name: shop.clicks }\nspec:\n  config: { remote.storage.enable: true, ${config} }\n`,
      ).problems[0]?.remedy ?? "";
    assert.match(remedyFor("local.retention.ms: 3600000"), /\{ tiered: true, localRetention: "?1h"? \}/);
    assert.match(remedyFor("remote.log.copy.disable: true, local.retention.ms: 3600000"), /\{ tiered: stopped \}/);
  });

  it("keep working after the team's limits have forbidden new tiered topics", () => {
    const state = accepted(plan(stack({}, true), "tiered: true"));
    assert.equal(plan(stack({ tiered: false }, true), "tiered: true", state).topics.length, 1);
  });

  it("get a warning for a local retention without effect", () => {
    for (const fields of ["localRetention: 6h", "tiered: true, localRetention: 400d"])
      assert.deepEqual(named(requestValueProblems(request(text(fields)))), ["tiered-local-retention localRetention"]);
  });
});
