/** Tests a team's `limits.recordSize`, which stands for the topics that the team requests by ConfigMap. */
import assert from "node:assert/strict";
import { renderStackManifests } from "../../../../cli/render/objects.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { planTeamChanges } from "../../../../components/teams/job/plan.ts";
import { type AppliedTeamState, EMPTY_TEAM_STATE } from "../../../../components/teams/job/state.ts";
import { parseTeamRequest } from "../../../../components/teams/request/request.ts";
import { buildRequestServerConfig } from "../../../../components/teams/serverConfig.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { planPodChanges } from "../../../../stacks/state/restartPlan.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const MIB = 2 ** 20;

const stack = (recordSize?: string, requests = true): SettingsInput => ({
  security: { mode: "scram" },
  kafka: { diskGuard: { free: 5, producersPerClientId: 1 } },
  connect: { enabled: true },
  ksqldb: { enabled: true },
  teams: { items: { shop: { requests, limits: recordSize === undefined ? {} : { recordSize } } } },
});
const settingsOf = (input: SettingsInput) => loadTestSettings(input).settings;

async function renderLimits(input: SettingsInput): Promise<Record<string, number>> {
  const text = JSON.stringify(await renderStackManifests(settingsOf(input)));
  const find = (pattern: RegExp): number => Number(pattern.exec(text)?.[1] ?? 0);
  return {
    brokers: find(/socket\.request\.max\.bytes=(\d+)/),
    connect: find(/\\nproducer\.max\.request\.size=(\d+)/),
    ksqldb: find(/ksql\.streams\.producer\.max\.request\.size=(\d+)/),
    guard: find(/burstBytes\\":(\d+)/),
  };
}

function requestTopic(input: SettingsInput, bytes: number, state: AppliedTeamState = EMPTY_TEAM_STATE) {
  const request = parseTeamRequest(`topics: { shop.scans: { config: { max.message.bytes: ${bytes} } } }`);
  const requests = [{ ...request, id: "shop/a", namespace: "shop", name: "a", uid: "1", digest: "", created: "" }];
  const config = buildRequestServerConfig(settingsOf(input));
  const [plan] = planTeamChanges(
    config,
    new Map([["shop", { requests, isWhole: true }]]),
    new Map([["shop", state]]),
    0,
  );
  assert.ok(plan);
  const topics = Object.entries(plan.changes).map(([name, topic]) => [name, { ...topic, by: "shop/a" }] as const);
  return {
    state: { users: {}, topics: Object.fromEntries(topics) },
    problems: (plan.problems.get("shop/a") ?? []).map(({ severity, remedy }) => `${severity}: ${remedy}`),
  };
}

describe("a team's limit on the record size", function () {
  this.timeout(60_000);

  it("sizes the brokers' requests, Connect, ksqlDB and the disk guard for a team with requests", async () => {
    assert.deepEqual(await renderLimits(stack("120Mi")), {
      brokers: 121 * MIB,
      connect: 100 * MIB,
      ksqldb: 100 * MIB,
      guard: 120 * MIB,
    });
  });

  it("changes no size for a team with files, whose topics a deployment knows", async () => {
    assert.deepEqual(await renderLimits(stack("120Mi", false)), await renderLimits(stack(undefined, false)));
  });

  it("restarts the brokers only if their request limit grows", () => {
    const restarts = (size: string) =>
      planPodChanges(flattenAppliedSettings(settingsOf(stack())), settingsOf(stack(size))).flatMap(
        ({ role, restart }) => (restart ? [role] : []),
      );
    assert.deepEqual([restarts("10Mi"), restarts("120Mi")], [[], ["brokers"]]);
  });

  it("is reported if no request can hold such a record", () => {
    const paths = loadTestSettings(stack("400Mi"))
      .warnings.filter(({ rule }) => rule === "record-over-request")
      .map(({ path }) => path);
    assert.deepEqual(paths, ["teams.items.shop.limits.recordSize"]);
  });

  it("refuses a topic with larger records", () => {
    assert.deepEqual(requestTopic(stack("10Mi"), 10 * MIB).problems, []);
    const { problems, state } = requestTopic(stack("10Mi"), 10 * MIB + 1);
    assert.deepEqual(problems, ["error: set 10485760, or ask the platform's owner to raise limits.recordSize"]);
    assert.deepEqual(state.topics, {});
  });

  it("only warns about a topic that accepted larger records before the limit was set", () => {
    const { state, problems } = requestTopic(stack(), 20 * MIB);
    assert.deepEqual(problems, []);
    assert.match(requestTopic(stack("10Mi"), 20 * MIB, state).problems.join(), /^warning: /);
    assert.match(requestTopic(stack("10Mi"), 21 * MIB, state).problems.join(), /^error: /);
  });
});
