/**
 * Tests how `reconcile` changes replication factors. It must order the steps so that min.insync.replicas never exceeds
 * the size of a partition's ISR.
 */
import assert from "node:assert/strict";
import { type ReconcileOptions, reconcileCluster } from "../../../../components/topics/job/reconcile.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import type { TopicSpec } from "../../../../kafka/topicFile.ts";
import { replicaLayout, runAgentCommand } from "../../../support/agent/runCommand.ts";
import { type FakeBrokers, fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";
import { type FakeKafka, fakeKafka } from "../../../support/fakes/fakeKafka.ts";

const MIN_ISR = "min.insync.replicas";
const OF_REPLICAS = /^(Metadata|ListPartitionReassignments|AlterPartitionReassignments|DescribeLogDirs)$/;

interface World {
  readonly cluster: KafkaClusterClient;
  /** The fake that tracks the placement of replicas. */
  readonly brokers: FakeBrokers;
  /** The fake that tracks the configs. */
  readonly kafka: FakeKafka;
  /** The partitions that would have rejected a write with acks=all at some point. */
  readonly shut: Set<string>;
}

/** @param minInSync min.insync.replicas of the brokers, and of every topic except `__consumer_offsets` */
function world(count: number, layout: Record<string, number[]>, minInSync: number): World {
  const brokers = fakeBrokers(count, layout);
  const topics = Object.entries(layout).map(([name, { length: replicationFactor }]) => {
    const config: Record<string, string> = name.startsWith("__consumer") ? {} : { [MIN_ISR]: String(minInSync) };
    return [name.slice(0, -2), { partitions: 1, replicationFactor, config }] as const;
  });
  const kafka = fakeKafka(Object.fromEntries(topics), count);
  kafka.brokerConfig.set(MIN_ISR, String(minInSync));
  const shut = new Set<string>();
  const look = () => {
    for (const [name, { isr }] of brokers.partitions) {
      const own = kafka.topics.get(name.slice(0, -2))?.config[MIN_ISR];
      if (isr.length < Number(own ?? kafka.brokerConfig.get(MIN_ISR))) shut.add(name);
    }
  };
  const call = async (target: never, name: never, ...args: never) => {
    look();
    const answer: unknown = await (OF_REPLICAS.test(name) ? brokers : kafka).cluster.call(target, name, ...args);
    look();
    return answer;
  };
  return {
    cluster: { call: call as KafkaClusterClient["call"], close: () => Promise.resolve() },
    brokers,
    kafka,
    shut,
  };
}

const orders = (replicationFactor: number, minInSync: number): TopicSpec => ({
  name: "orders",
  partitions: 1,
  replicationFactor,
  config: { [MIN_ISR]: String(minInSync) },
  state: "present",
  recreate: false,
});
/** Changes the replication factor of `orders` and the internal topics. With `check`, it only reports the changes. */
const run = (of: World, copies: number, minInSync: number, change: Partial<ReconcileOptions> = {}) =>
  runAgentCommand((out) =>
    reconcileCluster(
      of.cluster,
      {
        topics: [orders(copies, minInSync)],
        brokerConfig: { [MIN_ISR]: String(minInSync) },
        metadataVersion: undefined,
      },
      {
        brokers: ["kafka:9092"],
        check: false,
        unattended: false,
        wait: true,
        replication: { internal: copies, throttle: null, room: true },
        deadline: Date.now() + 8_000,
        ...change,
      },
      out,
    ),
  );
const minima = ({ kafka }: World) => [
  kafka.brokerConfig.get(MIN_ISR),
  ...[...kafka.topics.values()].map(({ config }) => config[MIN_ISR]),
];
const on = (...ids: number[]) => ({
  "orders-0": ids,
  "__consumer_offsets-0": ids,
  "__transaction_state-0": ids,
  "by.hand-0": ids,
});
const begun = ({ brokers }: World) => brokers.calls.filter((call) => call === "AlterPartitionReassignments").length;

describe("reconcile with a changed replication factor", () => {
  it("R-OPS-02 R-TOP-16 adds replicas before it raises min.insync.replicas", async () => {
    const one = world(3, on(0), 1);
    const { code, lines } = await run(one, 3, 2);
    assert.equal(code, 0, lines.join("\n"));
    assert.ok(
      lines.includes("~ replication factor of orders  1 → 3") &&
        lines.includes("~ replication factor of __consumer_offsets  1 → 3"),
    );
    const { "by.hand-0": left, ...others } = replicaLayout(one.brokers);
    for (const [name, replicas] of Object.entries(others)) assert.deepEqual(replicas.toSorted(), [0, 1, 2], name);
    assert.deepEqual(left, [0], "nobody declared it");
    assert.deepEqual(minima(one), ["2", "2", undefined, "2", "1"]);
    assert.deepEqual([...one.shut], []);
    assert.match((await run(one, 3, 2)).lines.join("\n"), /^no drift/m);
  });

  it("R-OPS-02 lowers min.insync.replicas before it removes replicas", async () => {
    const three = world(3, on(0, 1, 2), 2);
    assert.equal((await run(three, 1, 1)).code, 0);
    assert.deepEqual(replicaLayout(three.brokers), { ...on(0), "by.hand-0": [0, 1, 2] });
    assert.deepEqual([minima(three).slice(0, 4), [...three.shut]], [["1", "1", undefined, "1"], []]);
  });

  it("R-PRG-15 resumes after an interruption, and raises min.insync.replicas only when the replicas are in sync", async () => {
    const one = world(3, on(0), 1);
    one.brokers.pace = 12;
    await assert.rejects(run(one, 3, 2, { deadline: Date.now() + 500 }), /still to move/);
    assert.deepEqual([begun(one), minima(one)[0]], [1, "1"]);
    // To a scheduled run, the replication factors already appear to match the declared ones.
    await assert.rejects(
      run(one, 3, 2, { deadline: Date.now() + 300, replication: undefined, unattended: true }),
      /still to move/,
    );
    const { code, lines } = await run(one, 3, 2);
    assert.equal(code, 0, lines.join("\n"));
    assert.ok(lines.includes("~ replication factor of orders  3, under way"), lines.join("\n"));
    assert.deepEqual([begun(one), minima(one).slice(0, 2), [...one.shut]], [1, ["2", "2"], []]);
  });

  it("shows the changes with --check, and applies none of them", async () => {
    const one = world(3, on(0), 1);
    const { code, lines } = await run(one, 3, 2, { check: true });
    assert.equal(code, 2);
    assert.ok(lines.includes("~ replication factor of orders  1 → 3"));
    assert.deepEqual([replicaLayout(one.brokers), minima(one)[0]], [on(0), "1"]);
  });

  for (const [what, change, says] of [
    [
      "unless the change was explicitly allowed",
      { replication: undefined },
      /^orders: replication\.factor: Kafka has 1, the stack file says 3\. .*allow the rule/m,
    ],
    [
      "if there are fewer brokers than replicas",
      { deadline: Date.now() },
      /^refused: .* than the 2 usable brokers: orders-0 × 3/m,
    ],
  ] as const) {
    it(`R-OPS-02 changes nothing ${what}`, async () => {
      const one = world(2, on(0), 1);
      const { code, lines } = await run(one, 3, 2, change);
      assert.equal(code, 3);
      assert.match(lines.join("\n"), says);
      assert.deepEqual([replicaLayout(one.brokers), minima(one)], [on(0), minima(world(2, on(0), 1))]);
    });
  }

  it("changes nothing if the brokers lack disk space, unless that check is disabled", async () => {
    const one = world(3, on(0), 1);
    one.brokers.volume = 4 * 2 ** 30;
    one.brokers.partitions.set("large-0", { replicas: [1, 2], isr: [1, 2], leader: 1 });
    const { code, lines } = await run(one, 3, 2);
    assert.equal(code, 3);
    assert.match(lines.join("\n"), /not enough disk space for more replicas: broker 1 would hold 4 GiB/);
    assert.deepEqual([begun(one), minima(one)[0]], [0, "1"]);
    assert.equal((await run(one, 3, 2, { replication: { internal: 3, throttle: null, room: false } })).code, 0);
  });
});
