/**
 * Applies many teams at once to an in-memory Kafka, through their requests and through the reconcile Job. Tests the
 * load on Kafka, and how far one team's failure affects the others.
 */
import assert from "node:assert/strict";
import { mock } from "node:test";
import { createReporter } from "../../../../components/shared/runtime/reporter.ts";
import { TeamRequestServer } from "../../../../components/teams/job/serve.ts";
import { toTeamTopicSpec } from "../../../../components/teams/job/specs.ts";
import { reconcileCluster } from "../../../../components/topics/job/reconcile.ts";
import { ANY_CLIENT_ID } from "../../../../kafka/access/userFile.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { fakeKafka } from "../../../support/fakes/fakeKafka.ts";
import {
  namespacesInMemory,
  singleBrokerPlatform,
  teamNames,
  teamRequestText,
} from "../../../support/fakes/manyTeams.ts";

const TOPICS = 50;
/** The endpoint has no broker addresses, so no password is tested. */
const ENDPOINT = { brokers: [], security: { protocol: "SASL_PLAINTEXT" } } as const;
const POLICY_VIOLATION = 44;

function world(count: number) {
  const teams = teamNames(count);
  const plain = singleBrokerPlatform(teams);
  const platform = { ...plain, teams: plain.teams.map((team) => ({ ...team, limits: { producerRate: "1Mi" } })) };
  const kafka = fakeKafka({}, 1);
  const { api: objects, ask, data } = namespacesInMemory(platform);
  const said: string[] = [];
  /** The size of a response is measured as the length of its JSON. */
  const cost = { requests: 0, bytes: 0 };
  const call: KafkaClusterClient["call"] = async (...request) => {
    const answer = await kafka.cluster.call(...request);
    cost.requests += 1;
    cost.bytes += JSON.stringify(answer).length;
    return answer;
  };
  const cluster = { ...kafka.cluster, call };
  const say = (line: string) => said.push(line);
  const server = new TeamRequestServer({
    platform: () => platform,
    key: () => "key",
    objects,
    clusterId: undefined,
    interval: 0,
    say,
  });
  const serve = async () => {
    while (!(await server.round(cluster, ENDPOINT)));
  };
  const byRequests = async () => {
    for (const team of teams) ask(team, "all", teamRequestText(team, TOPICS));
    await serve();
  };
  const byJob = async (timeout = 60_000) => {
    const names = teams.flatMap((team) => Array.from({ length: TOPICS }, (_, index) => `${team}.t${index}`));
    const quotas = { [ANY_CLIENT_ID]: { producer_byte_rate: 1 } };
    const users = teams.map((name) => ({ name, logins: [name], state: "present" as const, acls: [], quotas }));
    const access = { users, passwords: new Map(), kept: new Set<string>(), brokerEndpoint: ENDPOINT };
    const topics = names.map((name) => toTeamTopicSpec(name, {}, platform));
    const stream = { write: (text: string) => say(text.trimEnd()) };
    return reconcileCluster(
      cluster,
      { topics, access, brokerConfig: undefined, metadataVersion: undefined },
      { brokers: [], check: false, unattended: false, wait: true, deadline: Date.now() + timeout },
      createReporter(false, { out: stream, err: stream }),
    );
  };
  const answer = (team: string) => (data("configmaps", "kafka-answer", team)["all"] ?? "").replace(/^text \w+: /, "");
  return { kafka, cost, said, ask, serve, byRequests, byJob, answer };
}

describe("the topics and users of many teams", function () {
  this.timeout(120_000);
  afterEach(() => {
    mock.restoreAll();
  });

  for (const way of ["byRequests", "byJob"] as const)
    it(`are created ${way === "byJob" ? "by the reconcile Job" : "from team requests"} with fewer Kafka requests than teams, and with traffic that grows linearly`, async () => {
      const [few, many] = [world(39), world(117)];
      for (const one of [few, many]) await one[way]();
      assert.deepEqual([many.kafka.topics.size, many.kafka.credentials.size], [117 * TOPICS, 117]);
      assert.equal(many.kafka.quotas.length, 117);
      const both = JSON.stringify([few.cost, many.cost]);
      assert.ok(many.cost.requests <= 3 * few.cost.requests && many.cost.requests < 117, both);
      // Allow 10% more, because each batch of 2,000 topics reads the users of earlier batches, and names get longer.
      assert.ok(many.cost.bytes <= 3 * 1.1 * few.cost.bytes, both);
    });

  it("do not increase the bytes that are read for one team's change", async () => {
    const bytes = async (teams: number) => {
      const { ask, serve, cost, answer } = world(teams);
      const text = (team: string, topics: number) => teamRequestText(team, topics).replace(/^users.*/m, "");
      for (const team of teamNames(teams)) ask(team, "all", text(team, TOPICS));
      await serve();
      cost.bytes = 0;
      ask("team1", "all", text("team1", TOPICS + 1));
      await serve();
      assert.equal(answer("team1"), "51 done\n");
      return cost.bytes;
    };
    assert.equal(await bytes(20), await bytes(2));
  });

  it("are created except for those that the brokers reject, which are reported only to their team", async () => {
    const { kafka, byRequests, answer, said } = world(4);
    const refused = ["CreateTopics? team0.t7", "AlterUserScramCredentials team1.app", "AlterClientQuotas team1.app"];
    kafka.answer = (call, name) => (refused.includes(`${call} ${name}`) ? POLICY_VIOLATION : 0);
    // Otherwise the next round would test the passwords that this round has set.
    kafka.before = () => {
      kafka.credentials.clear();
    };
    await byRequests();
    assert.match(
      answer("team0"),
      /^50 done, 1 refused\nrefused {2}topics\["team0\.t7"\][^\n]*POLICY_VIOLATION[^\n]*\n$/,
    );
    assert.match(answer("team1"), /^50 done, 1 refused\nrefused {2}users\.app /);
    assert.deepEqual([answer("team2"), answer("team3")], ["51 done\n", "51 done\n"]);
    assert.equal(kafka.topics.size, 4 * TOPICS - 1);
    assert.ok(!said.some((line) => line.includes("one at a time")));
  });

  it("are applied team by team if one topic fails a whole batch, so that other teams are not affected", async () => {
    const { kafka, byRequests, serve, answer } = world(3);
    kafka.answer = (_, name) => {
      if (name === "team1.t3") throw new Error(`cut off at ${name}`);
      return 0;
    };
    await byRequests();
    assert.deepEqual(teamNames(3).map(answer), [
      "51 done\n",
      "51 waits\nwaits    for Kafka: cut off at team1.t3\n",
      "51 done\n",
    ]);
    kafka.answer = () => 0;
    await serve();
    assert.equal(answer("team1"), "51 done\n");
  });

  it("are created in batches that each wait for the previous batch to appear, with progress in the Job's log", async () => {
    const { kafka, byJob, said } = world(30);
    const call = kafka.cluster.call.bind(kafka.cluster);
    /** The number of Metadata requests for which the newest topics remain unknown. */
    let late = 0;
    kafka.cluster.call = async (...request) => {
      const answer = await call(...request);
      if (kafka.calls.at(-1) === "CreateTopics") {
        assert.equal(late, 0, "a request before the last one has arrived");
        late = 2;
      } else if (request[1] === "Metadata" && late > 0) {
        assert.ok(!said.includes(`created ${kafka.topics.size}/1500 topics`));
        late -= 1;
        return { ...answer, topics: [] };
      }
      return answer;
    };
    assert.equal(await byJob(), 0);
    const progress = said.filter((line) => line.startsWith("created "));
    assert.deepEqual(progress, ["created 500/1500 topics", "created 1000/1500 topics", "created 1500/1500 topics"]);
  });

  it("may take longer than the Job's timeout, as long as the brokers make progress", async () => {
    const { kafka, byJob } = world(30);
    let now = Date.now();
    mock.method(Date, "now", () => now);
    kafka.before = (call) => (now += call === "CreateTopics" ? 40_000 : 0);
    let asked = 0;
    kafka.leader = () => (kafka.topics.size === 30 * TOPICS && (asked += 1) === 2 ? -1 : 0);
    assert.equal(await byJob(60_000), 0);
  });

  it("are completed by the next Job after an interruption", async () => {
    const { kafka, byJob, said } = world(30);
    kafka.before = () => {
      if (kafka.topics.size >= 1_000) throw new Error("evicted");
    };
    await assert.rejects(byJob(), /evicted/);
    kafka.before = () => undefined;
    assert.equal(await byJob(), 0);
    assert.match(said.findLast((line) => line.startsWith("plan: ")) ?? "", /^plan: 500 to create, .* 1000 unchanged/);
    assert.deepEqual([kafka.topics.size, kafka.credentials.size], [30 * TOPICS, 30]);
  });
});
