/**
 * Changes the replication factor from 1 to 3 and then to 2 with the agent's `reconcile` command, on three real brokers
 * under load. A rebalance then spreads the replicas of another topic over the brokers' two racks.
 */

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ProduceAcks, Producer } from "@platformatic/kafka";
import type { BalanceReport } from "../../components/balance/job/balance.ts";
import { balanceCommand } from "../../components/balance/job/index.ts";
import { AGENT_EXIT_CODES } from "../../components/shared/runtime/exit.ts";
import { renderBrokerConfigFile } from "../../components/topics/brokerConfigFile.ts";
import { type ReconcileInput, reconcileCommand } from "../../components/topics/job/index.ts";
import type { ReconcileReport } from "../../components/topics/job/reconcile.ts";
import { readClusterState } from "../../kafka/admin/clusterState.ts";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { renderTopicFile } from "../../kafka/topicFile.ts";
import { agentArgv, settleArgs } from "../support/agent/commandInputs.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { brokerSettings, topicFacts } from "../support/clients/kafkaAdmin.ts";
import { type RunningLoad, startLoad } from "../support/clients/load.ts";
import { runTransactions } from "../support/clients/transactions.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { type AgentCluster, startAgentCluster } from "../support/processes/agentCluster.ts";

const MIN_ISR = "min.insync.replicas";
const PARTITIONS = 6;
const TOPICS = ["orders", "__consumer_offsets", "__transaction_state"];

describe("changing the replication factor on three real brokers", function () {
  this.timeout(180_000);
  let kafka: AgentCluster;
  let load: RunningLoad;

  /** Declares `orders` with the given replication factor, and runs the agent to apply the declaration. */
  const reconcile = (copies: number, minInSync: number, order: Partial<ReconcileInput> = {}, timeout?: number) => {
    const [topics, config] = ["topics", "brokers.json"].map((name) => join(kafka.folder, name)) as [string, string];
    mkdirSync(topics, { recursive: true });
    const spec = { name: "orders", partitions: PARTITIONS, replicationFactor: copies, recreate: false } as const;
    const text = renderTopicFile({ ...spec, state: "present", config: { [MIN_ISR]: String(minInSync) } });
    writeFileSync(join(topics, "orders"), text);
    writeFileSync(config, renderBrokerConfigFile({ [MIN_ISR]: String(minInSync) }));
    return kafka.agent<ReconcileReport>(
      ...agentArgv(reconcileCommand.withInput({ topics, brokerConfig: config, ...order }, timeout)),
    );
  };
  const moving = (internal: number, throttle: number | null = null) => ({
    replication: { internal, throttle, room: true },
  });
  /**
   * Returns each topic's replication factors and its own `min.insync.replicas`. The last element is the brokers'
   * `min.insync.replicas`.
   */
  const state = async () => {
    const cluster = createKafkaClusterClient({ ...kafka.client, security: { protocol: "PLAINTEXT" } });
    try {
      const { partitions } = await readClusterState(cluster);
      const facts = await topicFacts(kafka.client, TOPICS);
      const rows = TOPICS.map((name) => {
        const own = partitions.filter(({ topic }) => topic === name);
        return [[...new Set(own.map(({ replicas }) => replicas.length))], facts[name]?.config[MIN_ISR]] as const;
      });
      return [...rows, (await brokerSettings(kafka.client, 2, [MIN_ISR]))[MIN_ISR]];
    } finally {
      await cluster.close();
    }
  };
  const write = async (topic: string, partitions: number, bytes: number) => {
    const producer = new Producer({
      clientId: "fill",
      bootstrapBrokers: [...kafka.client.brokers] as string[],
      acks: ProduceAcks.ALL,
      retries: 0,
    });
    const messages = Array.from({ length: partitions }, (_, partition) => ({
      topic,
      partition,
      value: randomBytes(bytes),
    }));
    try {
      await producer.send({ messages });
    } finally {
      await producer.close();
    }
  };

  before(async () => {
    kafka = await startAgentCluster(3, {}, ["a", "a", "b"]);
    await kafka.create(
      "orders",
      Array.from({ length: PARTITIONS }, () => [0]),
    );
    await kafka.create("by.hand", [[0]]);
    assert.equal((await reconcile(1, 1)).code, 0);
    await runTransactions(kafka.client, "orders");
    for (let round = 0; round < 8; round += 1) await write("orders", PARTITIONS, 500_000);
    load = await startLoad({ ...kafka.client, topic: "orders" });
    await load.more(300);
    // Run `settle`, as a deployment does after it has added two brokers to the first.
    const settled = await kafka.agent(...settleArgs(3));
    assert.equal(settled.code, 0, settled.lines.join("\n"));
  });
  after(() => kafka.close());

  it("R-OPS-02 is refused unless reassignments are allowed", async () => {
    const { code, lines } = await reconcile(3, 2);
    assert.equal(code, 3);
    assert.match(lines.join("\n"), /orders: replication\.factor: Kafka has 1, the stack file says 3/);
  });

  it("R-OPS-02 R-PRG-15 does not raise min.insync.replicas while an interrupted change is unfinished", async () => {
    const slow = await reconcile(3, 2, moving(3, 256 * 1024), 4_000);
    assert.equal(slow.code, 1, slow.lines.join("\n"));
    assert.match(slow.lines.join("\n"), /still to move: .*; the next run continues from here/);
    const scheduled = await reconcile(3, 2, { unattended: true }, 2_000);
    assert.equal(scheduled.code, 1, scheduled.lines.join("\n"));
    const [orders, , transactions, ofBrokers] = await state();
    assert.deepEqual([orders?.[1], transactions?.[1], ofBrokers], ["1", "1", "1"]);
    await load.more(300);
  });

  it("R-OPS-02 R-TOP-16 resumes the interrupted change from one replica to three, and leaves no throttle", async () => {
    const { code, lines } = await reconcile(3, 2, moving(3));
    assert.equal(code, 0, lines.join("\n"));
    assert.ok(lines.includes("~ replication factor of orders  3, under way"), lines.join("\n"));
    assert.deepEqual(await state(), [[[3], "2"], [[3], undefined], [[3], "2"], "2"]);
    await load.more(300);
    await write("by.hand", 1, 10);
    assert.equal((await reconcile(3, 2, moving(3))).report.outcome, "unchanged");
  });

  it("R-OPS-02 goes from three replicas to two without losing records", async () => {
    const { code, lines } = await reconcile(2, 1, moving(2, 50 * 2 ** 20));
    assert.equal(code, 0, lines.join("\n"));
    assert.deepEqual(await state(), [[[2], "1"], [[2], undefined], [[2], "1"], "1"]);
    await load.more(300);
    const report = await load.stop();
    assertIntactDelivery(report, 1_200);
    // A partition that rejected writes until its new replicas were in sync would only cause retries and no errors, so
    // check the longest pause too.
    assert.ok(report.longestGapMs < 4_000, `a partition took no records for ${report.longestGapMs} ms`);
  });

  it("spreads partitions that are in one rack with a scheduled rebalance, although the load is even", async () => {
    const rebalance = (action: "plan" | "scheduled") => {
      // With a small declared volume, the other data on this machine's disk does not count towards the repair's limit.
      const input = { action, replicas: 3, volumeBytes: 10 * 2 ** 30, within: 10, throttle: null, keepFree: 0 };
      return kafka.agent<BalanceReport>(...agentArgv(balanceCommand.withInput(input)));
    };
    await kafka.create("one.rack", [
      [0, 1],
      [1, 0],
    ]);
    const planned = await pollUntil("the dry run lists the new topic", 60, async () => {
      const result = await rebalance("plan");
      return result.report.plan?.rackRepair ? result : undefined;
    });
    assert.deepEqual(
      [planned.code, planned.report.plan?.rackRepair?.partitions],
      [AGENT_EXIT_CODES.drift, 2],
      planned.lines.join("\n"),
    );
    const { code, report, lines } = await rebalance("scheduled");
    assert.deepEqual([code, report.moved?.partitions], [0, 2], lines.join("\n"));
    await pollUntil("each partition has one of its two replicas in rack b", 10, async () => {
      const partitions = await kafka.replicasOf("one.rack");
      return partitions.filter(({ replicas }) => replicas.length === 2 && replicas.includes(2)).length === 2;
    });
  });
});
