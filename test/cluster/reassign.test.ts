/**
 * Runs the agent's bundle as its Jobs do, on two real brokers that the test starts on loopback. It covers the
 * preflight, draining a broker, settling, and spreading replicas. The process of the second broker is stopped and
 * started as a pod would be.
 */

import assert from "node:assert/strict";
import { once } from "node:events";
import type { LocalBrokers } from "../../bench/brokers.ts";
import type { PreflightReport } from "../../components/rollout/job/preflight/preflight.ts";
import type { PostRolloutReport } from "../../components/rollout/job/settle/settle.ts";
import { preflightArgs, settleArgs } from "../support/agent/commandInputs.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { brokerSettings, topicFacts, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { type AgentCluster, startAgentCluster } from "../support/processes/agentCluster.ts";

const RATES = ["leader.replication.throttled.rate", "follower.replication.throttled.rate"];
const UNLIMITED = "9223372036854775807";

describe("reassignment on two real brokers", function () {
  this.timeout(180_000);
  let kafka: AgentCluster;
  let brokers: LocalBrokers;
  let client: KafkaTestClient;
  const agent = <T>(role: string, ...args: string[]) => kafka.agent<T>(role, ...args);
  const create = (topic: string, replicas: number[][]) => kafka.create(topic, replicas);
  const replicasOf = (topic: string) => kafka.replicasOf(topic);

  before(async () => {
    kafka = await startAgentCluster(2, { "broker.session.timeout.ms": "4000", "broker.heartbeat.interval.ms": "1000" });
    ({ brokers, client } = kafka);
    await create(
      "one",
      Array.from({ length: 12 }, () => [0]),
    );
  });
  after(() => kafka.close());

  it("preflight reports that there is no cluster if the brokers' DNS name does not resolve", async () => {
    const { code, report } = await agent<PreflightReport>(...preflightArgs(2, { discovery: "kafka.invalid" }));
    assert.deepEqual([code, report.outcome], [0, "no cluster"]);
  });

  it("preflight passes a cluster that can be restarted safely", async () => {
    const { code, report } = await agent<PreflightReport>(...preflightArgs(2, { discovery: "localhost" }));
    assert.deepEqual([code, report], [0, { outcome: "ready", problems: [], moved: 0 }]);
  });

  it("R-OPS-02 settle moves replicas to an empty broker under load with a throttle, and then removes the throttle", async () => {
    const load = await startLoad({ ...client, topic: "one" });
    await load.more(300);
    const { code, report, lines } = await agent<PostRolloutReport>(...settleArgs(2, { throttle: 2 ** 20 }));
    assert.equal(code, 0, lines.join("\n"));
    assert.ok(report.spread >= 5, `${report.spread} partitions`);
    // The internal topics are balanced too, because their partitions were also all on the first broker.
    const leaders = (await replicasOf("one")).map(({ leader }) => leader);
    for (const id of [0, 1]) assert.ok(leaders.filter((leader) => leader === id).length >= 4, leaders.join());
    await load.more(300);
    assertIntactDelivery(await load.stop(), 600);
    assert.ok(
      lines.some((line) => /^removed replication throttles/.test(line)),
      lines.join("\n"),
    );
    for (const id of [0, 1]) {
      for (const value of Object.values(await brokerSettings(client, id, RATES))) assert.equal(value, UNLIMITED);
    }
    assert.deepEqual((await topicFacts(client, ["one"]))["one"]?.config, {});
    assert.equal((await agent<PostRolloutReport>(...settleArgs(2))).report.spread, 0, "a second run moves nothing");
  });

  it("R-OPS-02 preflight refuses a drain before anything moves if a partition has more replicas than brokers would remain", async () => {
    await create("both", [[0, 1]]);
    const { code, lines } = await agent<PreflightReport>(...preflightArgs(1));
    assert.equal(code, 3);
    assert.match(
      lines.join("\n"),
      /refused: 1 partition with more replicas than the 1 remaining usable broker: both-0 × 2/,
    );
    assert.ok((await replicasOf("one")).some(({ replicas }) => replicas.includes(1)));
    await withAdmin(client, (admin) => admin.deleteTopics({ topics: ["both"] }));
  });

  it("R-OPS-02 preflight drains a departing broker under load, and new topics get no replicas on that broker", async () => {
    const load = await startLoad({ ...client, topic: "one" });
    await load.more(300);
    const { code, report, lines } = await agent<PreflightReport>(...preflightArgs(1, { throttle: 2 ** 20 }));
    assert.deepEqual([code, report.outcome, report.problems], [0, "ready", []], lines.join("\n"));
    assert.ok(report.moved >= 4);
    for (const { replicas } of await replicasOf("one")) assert.deepEqual(replicas, [0]);
    await withAdmin(client, (admin) => admin.createTopics({ topics: ["later"], partitions: 8, replicas: 1 }));
    for (const { replicas } of await replicasOf("later")) assert.deepEqual(replicas, [0], "made after the drain");
    await load.more(300);
    assertIntactDelivery(await load.stop(), 600);
  });

  it("settle unregisters a removed broker after it has stopped, and only once", async () => {
    const gone = brokers.processes[1];
    assert.ok(gone);
    const ended = once(gone, "exit");
    gone.kill("SIGTERM");
    await ended;
    const { code, report, lines } = await agent<PostRolloutReport>(...settleArgs(1));
    assert.deepEqual([code, report.unregistered], [0, [1]], lines.join("\n"));
    assert.deepEqual((await agent<PostRolloutReport>(...settleArgs(1))).report.unregistered, []);
  });

  it("R-OPS-02 a broker that rejoins with its old data gets its share of the replicas", async () => {
    await brokers.start(1);
    await pollUntil("two brokers", 30, () =>
      withAdmin(client, async (admin) => (await admin.metadata({ topics: [], forceUpdate: true })).brokers.size === 2),
    );
    const { code, report, lines } = await agent<PostRolloutReport>(...settleArgs(2));
    assert.equal(code, 0, lines.join("\n"));
    assert.ok(report.spread >= 5, lines.join("\n"));
  });

  it("preflight reports partitions without a leader, and passes only if its checks are disabled", async () => {
    const gone = brokers.processes[1];
    assert.ok(gone);
    const ended = once(gone, "exit");
    gone.kill("SIGKILL");
    await ended;
    await pollUntil("the broker is found to be down", 30, () =>
      withAdmin(client, async (admin) => (await admin.metadata({ topics: [], forceUpdate: true })).brokers.size === 1),
    );
    // Expect three brokers, because the preflight allows the last broker to be down. A rolling restart begins with that
    // broker.
    const ill = await agent<PreflightReport>(...preflightArgs(3, { wait: 1_000 }));
    assert.equal(ill.code, 3, ill.lines.join("\n"));
    assert.match(ill.report.problems.join("\n"), /partitions without a leader: /);
    const passed = await agent<PreflightReport>(...preflightArgs(3, { wait: 1_000, checks: false }));
    assert.deepEqual([passed.code, passed.report.outcome], [0, "ready"], passed.lines.join("\n"));
    assert.ok(passed.report.problems.length > 0);
  });
});
