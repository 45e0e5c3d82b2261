/** Scales from three brokers to five and back on real pods, under load. Each change is one edit and one deployment. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Producer } from "@platformatic/kafka";
import { CancelledError } from "../../deploy/index.ts";
import { readClusterSizes } from "../../kafka/admin/clusterLoad.ts";
import { readClusterState } from "../../kafka/admin/clusterState.ts";
import { createKafkaClusterClient, type KafkaClusterClient } from "../../kafka/client/connection.ts";
import { sum } from "../../kafka/values/lists.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { topicFacts, untilInSync, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { type RunningLoad, startLoad } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES, selfMonitorTopics } from "../support/settings/selfMonitor.ts";

/** The brokers are small enough for five of them to fit on one machine. */
const SMALL = {
  ...SELFMONITOR_STAGING,
  kafka: { heap: "224m", resources: { requests: { cpu: "50m", memory: "512Mi" }, limits: { memory: "704Mi" } } },
} as const;

/** A topic whose partitions hold from 1.25 to 7 MiB. */
const UNEVEN = { topic: "uneven", partitions: 24, records: (partition: number) => 20 + 4 * partition };

describe("scaling from three brokers to five and back", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;
  let load: RunningLoad | undefined;

  // A failed test leaves its load running, which would keep the process alive.
  afterEach(async () => {
    await load?.stop();
    load = undefined;
  });
  before(async () => {
    platform = await PlatformUnderTest.open("scale", SMALL);
    await platform.up();
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
  });
  after(() => platform.close());

  const asked = async <T>(question: (cluster: KafkaClusterClient) => Promise<T>) => {
    const cluster = createKafkaClusterClient({ ...platform.client, security: { protocol: "PLAINTEXT" } });
    try {
      return await question(cluster);
    } finally {
      await cluster.close();
    }
  };
  const observed = () => asked(readClusterState);
  /** Returns the partitions of the uneven topic, and how many of its bytes each broker stores. */
  const uneven = async () => {
    const sized = await asked(async (cluster) => readClusterSizes(cluster, await readClusterState(cluster)));
    const partitions = sized.partitions.filter(({ topic }) => topic === UNEVEN.topic);
    const held = sized.brokers.map(({ id }) =>
      sum(partitions.map((one) => (one.replicas.includes(id) ? one.size : 0))),
    );
    return { partitions, held, average: sum(held) / held.length };
  };
  type Uneven = Awaited<ReturnType<typeof uneven>>;
  const copiedBetween = (before: Uneven, after: Uneven) =>
    sum(
      before.partitions.map(({ partition, replicas, size }) => {
        const now = after.partitions.find((one) => one.partition === partition)?.replicas ?? [];
        return size * now.filter((id) => !replicas.includes(id)).length;
      }),
    );
  /** Returns each broker's number of replicas and leaders, for all topics except the uneven topic. */
  const shares = async () => {
    const { brokers, partitions: all } = await observed();
    const partitions = all.filter(({ topic }) => topic !== UNEVEN.topic);
    return brokers
      .map(({ id }) => ({
        id,
        replicas: partitions.filter(({ replicas }) => replicas.includes(id)).length,
        leaders: partitions.filter(({ leader }) => leader === id).length,
      }))
      .sort((a, b) => a.id - b.id);
  };
  /** @param records returns the number of 64 KiB records for a partition, by default 16 (1 MiB) */
  const fill = async (topic: string, partitions: number, records: (partition: number) => number = () => 16) => {
    const producer = new Producer({ clientId: "fill", bootstrapBrokers: [...platform.client.brokers] });
    const value = randomBytes(65_536);
    const all = Array.from({ length: partitions }, (_, partition) => ({ topic, partition, value }));
    for (let round = 0; all.some(({ partition }) => round < records(partition)); round += 1)
      await producer.send({ messages: all.filter(({ partition }) => round < records(partition)) });
    await producer.close();
  };
  const uids = async () => (await platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid);

  it("the preflight Job of the first deployment detects that no cluster exists yet", async () => {
    const { succeeded, log } = await platform.pods.jobLog("kafka-preflight");
    assert.ok(succeeded);
    assert.match(log, /^no cluster yet: kafka-headless\.test-scale\.svc\.cluster\.local has no address$/m);
  });

  it("R-OPS-01 R-OPS-02 two new brokers get their share of the replicas under load, and no record is lost", async () => {
    const assignments = Array.from({ length: UNEVEN.partitions }, (_, partition) => ({
      partition,
      brokers: [partition % 3, (partition + 1) % 3],
    }));
    const configs = [{ name: "min.insync.replicas", value: "1" }];
    await withAdmin(platform.client, (admin) =>
      admin.createTopics({ topics: [UNEVEN.topic], partitions: -1, replicas: -1, assignments, configs }),
    );
    await untilInSync(platform.client, [UNEVEN.topic]);
    await fill(UNEVEN.topic, UNEVEN.partitions, UNEVEN.records);
    load = await startLoad({ ...platform.client, topic: "user.events" });
    await load.more(300);
    const [before, onThree] = [await uids(), await uneven()];
    await platform.up({ kafka: { replicas: 5 } });
    const onFive = await uneven();
    for (const bytes of onFive.held) assert.ok(Math.abs(bytes / onFive.average - 1) < 0.11, onFive.held.join());
    // The divisor is the minimum that any plan must copy to fill two new brokers to 90 % of the average.
    const times = copiedBetween(onThree, onFive) / (2 * 0.9 * onFive.average);
    assert.ok(times < 1.1, `${times} times the fewest bytes`);
    assert.deepEqual((await uids()).slice(0, 3), before, "brokers that were there have not been restarted");
    const five = await shares();
    assert.equal(five.length, 5);
    const held = five.map(({ replicas }) => replicas);
    assert.ok(Math.max(...held) - Math.min(...held) <= 1, JSON.stringify(five));
    for (const { leaders } of five) assert.ok(leaders > 0, JSON.stringify(five));
    assert.deepEqual(
      await topicFacts(platform.client, SELFMONITOR_TOPIC_NAMES),
      selfMonitorTopics(3),
      "no throttle is left behind",
    );
    await load.more(300);
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
    const report = await load.stop();
    load = undefined;
    assertIntactDelivery(report, 600, "The cluster grows from three brokers to five");
    const { log } = await platform.pods.jobLog("kafka-settle");
    assert.match(log, /settled: 5 brokers, every replica in sync; \d+ partitions moved onto brokers 3, 4/);
  });

  it("R-OPS-02 two brokers are drained and then removed under load, and no record is lost", async () => {
    load = await startLoad({ ...platform.client, topic: "user.events" });
    await load.more(300);
    const onFive = await uneven();
    let left: readonly { id: number; replicas: number }[] = [];
    const end = new AbortController();
    // Record the replica counts from the last poll that still finds both departing brokers. Their pods begin to stop
    // before that poll.
    const watch = (async () => {
      while (!end.signal.aborted) {
        const now = await shares().catch(() => []);
        if ([3, 4].every((going) => now.some(({ id }) => id === going))) left = now;
        await sleep(300);
      }
    })();
    try {
      await platform.up({ kafka: { replicas: 3 } });
    } finally {
      end.abort();
      await watch;
    }
    const went = left.filter(({ id }) => id >= 3).map(({ id, replicas }) => [id, replicas]);
    assert.deepEqual(
      went,
      [3, 4].map((id) => [id, 0]),
      "what brokers held when they were last seen",
    );
    const onThree = await uneven();
    assert.equal(copiedBetween(onFive, onThree), sum(onFive.held.slice(3)));
    for (const bytes of onThree.held) assert.ok(bytes < 1.1 * onThree.average, onThree.held.join());
    await withAdmin(platform.client, (admin) => admin.deleteTopics({ topics: [UNEVEN.topic] }));
    const three = await shares();
    assert.deepEqual(
      three.map(({ id }) => id),
      [0, 1, 2],
    );
    await load.more(300);
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
    const report = await load.stop();
    load = undefined;
    assertIntactDelivery(report, 600, "The cluster shrinks from five brokers to three");
    const preflight = await platform.pods.jobLog("kafka-preflight");
    assert.match(
      preflight.log,
      /ready for a rolling restart: no replicas on brokers 3 and higher, \d+ partitions moved/,
    );
    const drain = await platform.pods.jobLog("kafka-drain");
    assert.match(drain.log, /no replicas on brokers 3 and higher$/m, "the second drain has nothing left to move");
    const settle = await platform.pods.jobLog("kafka-settle");
    assert.match(settle.log, /brokers 3, 4 unregistered/);
  });

  it("R-OPS-02 R-PRG-15 the next deployment resumes an interrupted drain, and no record is lost", async () => {
    await platform.up({ kafka: { replicas: 5 } });
    await fill("analytics.events", 12);
    load = await startLoad({ ...platform.client, topic: "user.events" });
    await load.more(300);
    // With this throttle, moving the replicas off the brokers takes half a minute.
    const fewer = { kafka: { replicas: 3, rebalance: { throttle: "128Ki" } } };
    const stop = new AbortController();
    const interrupted = assert.rejects(platform.up(fewer, { signal: stop.signal }), CancelledError);
    await pollUntil("replicas are on their way", 240, async () =>
      (await observed()).partitions.some(({ moving }) => moving),
    );
    stop.abort();
    await interrupted;
    const [held] = (await shares()).filter(({ id, replicas }) => id >= 3 && replicas > 0);
    assert.ok(held, "the drain was over before it could be interrupted");
    assert.equal((await uids()).length, 5, "no broker goes before it is empty");
    await platform.up(fewer);
    assert.deepEqual(
      (await shares()).map(({ id }) => id),
      [0, 1, 2],
    );
    await load.more(300);
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
    const report = await load.stop();
    load = undefined;
    assertIntactDelivery(report, 600, "A deployment is interrupted while it drains a broker, and run again");
    assert.deepEqual(
      await topicFacts(platform.client, SELFMONITOR_TOPIC_NAMES),
      selfMonitorTopics(3),
      "no throttle is left behind",
    );
  });

  it("R-OPS-02 a scale-down fails before any broker is stopped if a topic has more replicas than brokers would remain", async () => {
    await withAdmin(platform.client, (admin) =>
      admin.createTopics({ topics: ["made.by.hand"], partitions: 1, replicas: 3 }),
    );
    const before = await uids();
    // The declared topics would fit on two brokers with two replicas, but the undeclared topic has three replicas.
    const two = {
      kafka: { replicas: 2, replicationFactor: 2, minInSyncReplicas: 1 },
      ...allowUntilTomorrow("the preflight is what is tested", "replication-factor-changed", "brokers-below-copies"),
    };
    await assert.rejects(platform.up(two), /more replicas than the 2 remaining usable brokers/);
    assert.deepEqual(await uids(), before);
  });
});
