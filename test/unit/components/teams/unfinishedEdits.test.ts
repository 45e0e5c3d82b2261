/** Tests that the request server takes nothing away because of an edit that a team has not finished. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { applyTeamChanges } from "../../../../components/teams/job/apply.ts";
import { TeamRequestServer } from "../../../../components/teams/job/serve.ts";
import { fakeKafka } from "../../../support/fakes/fakeKafka.ts";
import { namespacesInMemory, singleBrokerPlatform } from "../../../support/fakes/manyTeams.ts";

const ENDPOINT = { brokers: [], security: { protocol: "SASL_PLAINTEXT" } } as const;
const orders = (fields: string): string => `topics: { shop.orders: { ${fields} } }`;

function createWorld(grace = 0) {
  const platform = { ...singleBrokerPlatform(["shop", "billing"]), grace, acceptsTokens: true } as const;
  const kafka = fakeKafka({}, 1);
  const { api: objects, ask, data } = namespacesInMemory(platform);
  const options = { key: () => "key", objects, clusterId: undefined, interval: 0, say: () => undefined };
  const appliedUsers: string[] = [];
  // Users are only recorded, because the test of a password needs a real broker.
  const apply: typeof applyTeamChanges = (cluster, teams, applyOptions) => {
    appliedUsers.push(...teams.flatMap(({ users }) => users.map(({ name, state }) => `${name} ${state}`)));
    const withoutUsers = teams.map((team) => ({ ...team, users: [] }));
    return applyTeamChanges(cluster, withoutUsers, applyOptions);
  };
  const server = new TeamRequestServer({ ...options, platform: () => platform }, apply);
  const serve = async (changed?: ReadonlySet<string>): Promise<void> => {
    for (let rounds = 1; !(await server.round(kafka.cluster, ENDPOINT, changed)); rounds += 1)
      assert.ok(rounds < 5, "the rounds do not end");
  };
  return {
    kafka,
    ask,
    answer: (request: string) => data("configmaps", "kafka-answer", "shop")[request] ?? "",
    retention: () => kafka.topics.get("shop.orders")?.config["retention.ms"],
    runPeriodicRound: () => serve(),
    /** Returns the users that the round has applied. */
    wake: async (namespace: string): Promise<string[]> => {
      const before = appliedUsers.length;
      await serve(new Set([namespace]));
      return appliedUsers.slice(before);
    },
  };
}

async function createWorldWithDuplicate() {
  const world = createWorld();
  world.ask("shop", "main", orders("retention: 2h"));
  await world.runPeriodicRound();
  world.ask("shop", "stray", orders("retention: 1h"));
  await world.runPeriodicRound();
  return world;
}

describe("an unfinished edit of a team's requests", () => {
  it("does not hand a topic to a refused duplicate while its request is created again", async () => {
    const { ask, wake, retention, runPeriodicRound } = await createWorldWithDuplicate();
    for (const text of [undefined, orders("retention: 2h")]) {
      ask("shop", "main", text);
      await wake("shop");
      assert.equal(retention(), "7200000");
    }
    ask("shop", "main", undefined);
    await runPeriodicRound();
    assert.equal(retention(), "3600000");
  });

  it("does not hand a topic to a refused duplicate while its request has a syntax error", async () => {
    const { ask, answer, retention, runPeriodicRound } = await createWorldWithDuplicate();
    ask("shop", "main", "topics: {");
    await runPeriodicRound();
    assert.equal(retention(), "7200000");
    assert.match(answer("stray"), /^refused .*also in request shop\/main/m);
  });

  it("does not lock a user that moves to another request, even without a grace period", async () => {
    const { ask, answer, wake, runPeriodicRound } = createWorld();
    ask("shop", "old", "users: { app: {} }");
    await runPeriodicRound();
    ask("shop", "old", undefined);
    assert.deepEqual(await wake("shop"), []);
    ask("shop", "new", "users: { app: {} }");
    await runPeriodicRound();
    assert.match(answer("new"), /: 1 done/);
  });

  it("does not start the grace period of a user whose request is created again", async () => {
    const { ask, wake, runPeriodicRound } = createWorld(60_000);
    ask("shop", "main", "users: { app: {} }");
    await runPeriodicRound();
    for (const text of [undefined, "users: { app: {} }"]) {
      ask("shop", "main", text);
      assert.deepEqual(await wake("shop"), []);
    }
  });

  it("does not revoke a ServiceAccount that moves to a user in another request", async () => {
    const { ask, answer, wake, runPeriodicRound } = createWorld();
    ask("shop", "old", "users: { app: { account: worker } }");
    await runPeriodicRound();
    assert.match(answer("old"), /: 1 done/);
    ask("shop", "old", "users: { app: {} }");
    assert.deepEqual(await wake("shop"), []);
  });

  it("does not delay other changes of existing topics, even beside a topic that has been deleted", async () => {
    const { ask, wake, retention, runPeriodicRound } = createWorld();
    ask("shop", "main", orders("retention: 1h"));
    ask("shop", "gone", "topics: { shop.gone: { state: absent } }");
    await runPeriodicRound();
    ask("shop", "main", orders("retention: 2h"));
    await wake("shop");
    assert.equal(retention(), "7200000");
  });
});

describe("a round that reads only one team", () => {
  it("does not delete the topic of another team that has withdrawn the deletion", async () => {
    const { kafka, ask, wake, runPeriodicRound } = createWorld(300);
    for (const fields of ["", "state: absent"]) {
      ask("shop", "main", orders(fields));
      await runPeriodicRound();
    }
    ask("shop", "main", orders(""));
    await sleep(300);
    ask("billing", "main", "topics: { billing.invoices: {} }");
    await wake("billing");
    assert.deepEqual([...kafka.topics.keys()], ["shop.orders", "billing.invoices"]);
  });

  it("does not lock the user of another team that has requested it again", async () => {
    const { kafka, ask, wake, runPeriodicRound } = createWorld(300);
    for (const text of ["users: { app: {} }", undefined]) {
      ask("shop", "main", text);
      await runPeriodicRound();
    }
    ask("shop", "main", "users: { app: {} }");
    await sleep(300);
    ask("billing", "main", "topics: { billing.invoices: {} }");
    assert.deepEqual(await wake("billing"), []);
    assert.ok(kafka.topics.has("billing.invoices"));
  });

  it("does not delete a topic that another team has started to read", async () => {
    const { kafka, ask, answer, wake, runPeriodicRound } = createWorld();
    ask("shop", "main", orders("purpose: Orders, readers: [billing]"));
    await runPeriodicRound();
    ask("billing", "main", "users: { app: { reads: [shop.orders] } }");
    ask("shop", "main", orders("state: absent"));
    await wake("shop");
    await runPeriodicRound();
    assert.ok(kafka.topics.has("shop.orders"));
    assert.match(answer("main"), /team-topic-in-use/);
  });
});
