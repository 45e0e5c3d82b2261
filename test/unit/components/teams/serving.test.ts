/** Runs the teams' request server for several rounds, with in-memory namespaces and a Kafka that accepts everything. */
import assert from "node:assert/strict";
import { mock } from "node:test";
import type { TeamApplyOutcome } from "../../../../components/teams/job/answer.ts";
import type { DesiredTeamState, TeamApplyResult } from "../../../../components/teams/job/apply.ts";
import { TeamRequestServer } from "../../../../components/teams/job/serve.ts";
import type { AppliedTeamState } from "../../../../components/teams/job/state.ts";
import { requestProblem } from "../../../../components/teams/request/problem.ts";
import type { RequestServerConfig } from "../../../../components/teams/request/serving.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { namespacesInMemory } from "../../../support/fakes/manyTeams.ts";
import { team } from "./support.ts";

const PLATFORM: RequestServerConfig = {
  namespace: "kafka",
  prefix: "kafka",
  contact: null,
  grace: 1_000,
  topics: [],
  users: [],
  shared: {},
  loans: [],
  teams: [team("shop"), team("billing")],
  asking: ["shop", "billing"],
  defaults: {
    defaultPartitions: 3,
    replicationFactor: 3,
    minInSyncReplicas: 2,
    retention: -1,
    compression: "producer",
    config: {},
    retentionBytes: "unlimited",
  },
};
const ORDERS = "topics: { shop.orders: {} }\nusers: { app: { reads: [shop.orders] } }";
const ENDPOINT = { brokers: ["kafka-0:9092"], security: { protocol: "SASL_PLAINTEXT" } } as const;

const cluster = () => namespacesInMemory(PLATFORM);

function program(world: ReturnType<typeof cluster>, platform = () => PLATFORM) {
  const applied: DesiredTeamState[] = [];
  const said: string[] = [];
  const fake = {
    outcome: { problems: [], others: new Set(["shop.orders"]) } as TeamApplyOutcome & Pick<TeamApplyResult, "others">,
  };
  const open = () =>
    new TeamRequestServer(
      {
        platform,
        key: () => "key",
        objects: world.api,
        clusterId: undefined,
        interval: 1,
        say: (line) => said.push(line),
      },
      (_, wanted) => {
        applied.push(...wanted);
        return Promise.resolve({ ...fake.outcome, problems: new Map([["shop", fake.outcome.problems]]) });
      },
    );
  return { applied, said, fake, open };
}
const round = (server: TeamRequestServer) => server.round({} as KafkaClusterClient, ENDPOINT);

describe("the request server", () => {
  it("applies a request, writes credentials and a reply, and does not rewrite them even after a restart", async () => {
    const world = cluster();
    const { applied, open } = program(world);
    const server = open();
    await round(server);
    applied.length = 0;
    world.ask("shop", "orders", ORDERS);
    await round(server);
    assert.deepEqual(
      applied.map(({ team: { name }, topics }) => [name, topics.map((topic) => topic.name)]),
      [["shop", ["shop.orders"]]],
    );
    assert.match(world.data("configmaps", "kafka-answer", "shop")["orders"] ?? "", /^text \w{8}: 2 done\n$/);
    const logins = world.data("secrets", "kafka-logins", "shop");
    assert.equal(Buffer.from(logins["app.username"] ?? "", "base64").toString(), "shop.app");
    assert.deepEqual(
      world.events.map(({ name, reason, type }) => [name, reason, type]),
      [["orders", "Applied", "Normal"]],
    );
    world.changes.length = 0;
    await round(server);
    assert.deepEqual([applied.length, world.changes], [1, []]);
    await round(open());
    assert.deepEqual([world.changes, world.events.length], [[], 1], "a look after a restart finds all as it was");
  });

  it("reports the same value problems as request check, and skips a topic that the brokers would reject", async () => {
    const world = cluster();
    const { applied, open } = program(world);
    world.ask(
      "shop",
      "orders",
      "topics: { shop.a: { retention: 1m }, shop.b: { config: { max.message.bytes: 2MB } } }",
    );
    await round(open());
    const topics = applied.flatMap((wanted) => wanted.topics.map(({ name }) => name));
    assert.deepEqual(topics, ["shop.a"]);
    const answer = world.data("configmaps", "kafka-answer", "shop")["orders"] ?? "";
    assert.match(answer, /^text \w{8}: 1 done, 1 refused\n/);
    assert.match(answer, /warning {2}topics\["shop\.a"\]\.retention .*\[retention-under-check\]/);
    assert.match(answer, /refused {2}topics\["shop\.b"\].*\[property-value-invalid\]: found "2MB"/);
  });

  it("reports a round as incomplete if teams are still waiting, and serves them in the next round", async () => {
    const world = cluster();
    const { applied, open } = program(world);
    const server = open();
    await round(server);
    applied.length = 0;
    for (const name of ["shop", "billing"])
      world.ask(name, "orders", `topics: { ${name}.orders: { partitions: 1500 } }`);
    let now = Date.now();
    const clock = mock.method(Date, "now", () => now);
    const patch = world.api.patch.bind(world.api);
    world.api.patch = (...args) => {
      now += 25_000;
      return patch(...args);
    };
    try {
      assert.deepEqual([await round(server), await round(server), await round(server)], [false, true, true]);
    } finally {
      clock.mock.restore();
    }
    assert.deepEqual(applied.map(({ team: { name } }) => name).sort(), ["billing", "shop"]);
  });

  it("asks for another round immediately after it creates a topic that another team is waiting for", async () => {
    const world = cluster();
    const { open } = program(world);
    const server = open();
    await round(server);
    world.ask("billing", "desk", "users: { desk: { reads: [shop.orders] } }");
    world.ask("shop", "orders", "topics: { shop.orders: { purpose: Orders, readers: [billing] } }");
    assert.deepEqual([await round(server), await round(server)], [false, true]);
    assert.match(world.data("configmaps", "kafka-answer", "billing")["desk"] ?? "", /1 done/);
  });

  it("replies that a request is waiting if the brokers do not respond, and reports rejected changes", async () => {
    const world = cluster();
    const { fake, open } = program(world);
    const server = open();
    world.ask("shop", "orders", ORDERS);
    fake.outcome = { problems: [], others: new Set(), failure: "no broker answers" };
    await round(server);
    const answer = () => world.data("configmaps", "kafka-answer", "shop")["orders"] ?? "";
    assert.match(answer(), /: 2 waits\nwaits {4}for Kafka: no broker answers\n$/);
    assert.deepEqual(world.data("secrets", "kafka-logins", "shop"), {}, "no login that may not open");
    const said = {
      found: "1",
      expected: "3 or more",
      remedy: "keep the current number, because Kafka cannot remove partitions",
    };
    fake.outcome = { problems: [requestProblem("topic-shrinks", ["topics", "shop.orders"], said)], others: new Set() };
    await round(server);
    assert.match(answer(), /: 1 done, 1 refused\nrefused {2}topics\["shop\.orders"\].*\[topic-shrinks\]/);
    assert.deepEqual(
      world.events.map(({ reason }) => reason),
      ["Waits", "Refused"],
    );
  });

  it("records the larger of a topic's old and new size if a change is interrupted", async () => {
    const world = cluster();
    const { fake, open } = program(world);
    const server = open();
    const bytes = async (size: string, failure?: string) => {
      world.ask("shop", "orders", `topics: { shop.orders: { retentionBytes: ${size} } }`);
      fake.outcome = { problems: [], others: new Set(), failure };
      await round(server);
      const file = world.data("configmaps", "kafka-catalogue-shop")["shop.json"] ?? "{}";
      const { memory } = JSON.parse(file) as { memory: AppliedTeamState };
      return memory.topics["shop.orders"]?.spec.config["retention.bytes"];
    };
    const found = [await bytes("8"), await bytes("1", "cut off"), await bytes("9", "cut off"), await bytes("1")];
    assert.deepEqual(found, ["8", "8", "9", "1"]);
  });

  it("serves other teams if a namespace cannot be read, and keeps the users of the affected team", async () => {
    const world = cluster();
    const { applied, open } = program(world);
    const server = open();
    world.ask("shop", "orders", ORDERS);
    await round(server);
    world.unread.add("shop");
    world.ask("billing", "invoices", "topics: { billing.invoices: {} }");
    applied.length = 0;
    await round(server);
    const ofShop = () => applied.filter(({ team: { name } }) => name === "shop");
    assert.deepEqual(ofShop(), [], "which asks for what it asked for before");
    assert.match(world.data("configmaps", "kafka-answer", "shop")["orders"] ?? "", /2 done/);
    await round(open());
    assert.deepEqual(
      ofShop().flatMap(({ users }) => users.map(({ name, state }) => [name, state])),
      [["shop.app", "present"]],
      "also for a program that has never read it",
    );
    assert.match(world.data("configmaps", "kafka-answer", "billing")["invoices"] ?? "", /1 done/);
  });

  it("remembers the users of a team that switches from requests to a team file and back", async () => {
    const world = cluster();
    let asking = PLATFORM.asking;
    const server = program(world, () => ({ ...PLATFORM, asking })).open();
    world.ask("shop", "orders", ORDERS);
    await round(server);
    asking = ["billing"];
    const file = { team: team("shop"), platform: null, topics: {}, users: ["old"] };
    await world.api.patch("configmaps", "kafka-catalogue-shop", { "shop.json": JSON.stringify(file) });
    await round(server);
    asking = PLATFORM.asking;
    await round(server);
    const { users } = JSON.parse(world.data("configmaps", "kafka-catalogue-shop")["shop.json"] ?? "{}") as typeof file;
    assert.deepEqual(users.sort(), ["app", "old"]);
  });

  it("processes the first 100 requests of a namespace, and rejects the rest with a reason", async () => {
    const world = cluster();
    const { applied, open } = program(world);
    const server = open();
    const names = Array.from({ length: 101 }, (_, index) => `r${String(index).padStart(3, "0")}`);
    for (const name of names) world.ask("shop", name, `topics: { shop.${name}: {} }`);
    await round(server);
    assert.equal(applied.find(({ team: { name } }) => name === "shop")?.topics.length, 100);
    const answers = world.data("configmaps", "kafka-answer", "shop");
    assert.match(answers["r099"] ?? "", /1 done/);
    assert.match(answers["r100"] ?? "", /refused .*one of 101 requests, expected at most 100/);
  });

  it("replies to requests with reserved names such as rules.yaml or constructor", async () => {
    const world = cluster();
    const server = program(world).open();
    const names = ["rules.yaml", "constructor", "kafka-answer"];
    for (const name of names) world.ask("shop", name, `topics: { shop.${name}: {} }`);
    await round(server);
    const answers = world.data("configmaps", "kafka-answer", "shop");
    assert.match(answers["rules.yaml"] ?? "", /"team":"shop"/);
    assert.match(answers["_rules.yaml"] ?? "", /1 done/);
    assert.match(answers["constructor"] ?? "", /1 done/);
    assert.match(answers["kafka-answer"] ?? "", /refused .*another name/);
    assert.deepEqual(world.events.map(({ name }) => name).sort(), names.sort());
    world.ask("shop", "another", "topics: {}");
    await round(server);
    assert.equal(world.events.length, names.length + 1, "no news of the others");
  });

  it("still replies if the rules are too large for a ConfigMap", async () => {
    const world = cluster();
    const shared = Array.from({ length: 10_000 }, (_, index) => [
      `stock.${"long-name-".repeat(8)}${index}`,
      { team: "stock", readers: ["all"], writers: [], usedBy: ["shop.a", "shop.b"] },
    ]);
    const server = program(world, () => ({
      ...PLATFORM,
      shared: Object.fromEntries(shared) as RequestServerConfig["shared"],
    })).open();
    world.ask("shop", "orders", "topics: { shop.orders: {} }");
    await round(server);
    const answers = world.data("configmaps", "kafka-answer", "shop");
    assert.match(answers["orders"] ?? "", /1 done/);
    assert.match(answers["rules.yaml"] ?? "", /^# The rules are too large/);
  });

  it("applies nothing for a team whose state cannot be saved, and reports the reason in the reply", async () => {
    const world = cluster();
    const { applied, open } = program(world);
    const patch = world.api.patch.bind(world.api);
    world.api.patch = (kind, name, ...rest) =>
      name === "kafka-catalogue-shop" ? Promise.reject(new Error("422 Too long")) : patch(kind, name, ...rest);
    world.ask("shop", "orders", ORDERS);
    await round(open());
    assert.deepEqual(
      applied.map(({ team: { name } }) => name),
      ["billing"],
    );
    assert.match(world.data("configmaps", "kafka-answer", "shop")["orders"] ?? "", /2 waits\n.*422 Too long/);
  });

  it("still replies if the credentials Secret was deleted, and logs how to recreate it", async () => {
    const world = cluster();
    const { open, said } = program(world);
    const read = world.api.read.bind(world.api);
    world.api.read = (kind, ...rest) => (kind === "secrets" ? Promise.resolve(undefined) : read(kind, ...rest));
    world.ask("shop", "orders", ORDERS);
    await round(open());
    assert.match(world.data("configmaps", "kafka-answer", "shop")["orders"] ?? "", /2 done/);
    assert.match(said.join(), /no Secret kafka-logins in namespace shop.*up <stack> --refresh/);
  });
});
