/** How the preflight and settle Jobs drain, fill and unregister brokers whose ids have gaps. */
import assert from "node:assert/strict";
import { UnsupportedApiError } from "@platformatic/kafka";
import {
  findPendingExpansion,
  withExpandedCapacity,
} from "../../../../components/rollout/job/reassign/newVolumeSizes.ts";
import { findBrokersWithFewReplicas } from "../../../../components/rollout/job/settle/settle.ts";
import { readClusterState } from "../../../../kafka/admin/clusterState.ts";
import { metadataVersionLevel } from "../../../../kafka/features.ts";
import { usePreflightRunner } from "../../../support/agent/preflight.ts";
import { declareBrokers } from "../../../support/agent/remainingBrokers.ts";
import {
  countReplicasOnBroker,
  GIB,
  runSettle,
  stopBroker,
  topicLayout,
} from "../../../support/agent/replicaCommands.ts";
import { type FakeBrokers, fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";

const IDS = [0, 1, 10, 11, 30];

/** Creates ten partitions with two replicas each, spread evenly over the brokers in `holders`. */
function cluster(holders = IDS): FakeBrokers {
  const holder = (index: number) => holders[index % holders.length] ?? -1;
  const fake = fakeBrokers(
    IDS,
    topicLayout("t", 10, (index) => [holder(index), holder(index + 1)]),
  );
  fake.metadataLevel = metadataVersionLevel("4.3-IV0");
  return fake;
}
const held = (fake: FakeBrokers) => IDS.map((id) => countReplicasOnBroker(fake, id));
const cordoned = (fake: FakeBrokers) => IDS.filter((id) => fake.configs.get(`broker:${id}`)?.has("cordoned.log.dirs"));

describe("draining brokers in pools", function () {
  this.timeout(30_000);
  const flight = usePreflightRunner();

  it("moves nothing if every broker remains", async () => {
    const fake = cluster();
    const { report } = await flight(fake, declareBrokers(IDS));
    assert.deepEqual([report["outcome"], held(fake), cordoned(fake)], ["ready", [4, 4, 4, 4, 4], []]);
  });

  it("cordons and empties the default pool, although its ids are the lowest", async () => {
    const fake = cluster();
    const { lines } = await flight(fake, declareBrokers([10, 11, 30]));
    assert.deepEqual(
      [held(fake).slice(0, 2), cordoned(fake)],
      [
        [0, 0],
        [0, 1],
      ],
    );
    assert.match(lines.join("\n"), /no replicas on brokers other than 10, 11, 30, \d+ partitions moved/);
  });

  it("refuses a drain that does not fit, lists the setting of the full pool, and removes its cordons", async () => {
    const fake = cluster();
    fake.volume = 100 * GIB;
    fake.volumes.set(30, 6 * GIB);
    const { lines } = await flight(fake, declareBrokers([10, 30]));
    assert.match(lines.join("\n"), /broker 30 would hold .*; raise kafka\.pools\.c\.storage\.data in a separate/);
    assert.deepEqual([held(fake), cordoned(fake)], [[4, 4, 4, 4, 4], []]);
  });

  it("refuses to remove a pod of any pool while no broker responds", async () => {
    const silent = { ...declareBrokers([10]), brokers: ["127.0.0.1:1"], leaving: ["gone.invalid", "localhost"] };
    assert.match((await flight(cluster(), silent)).lines.join("\n"), /refused: localhost would be removed/);
  });

  it("probes a broker that is down at its own address", async () => {
    const fake = cluster();
    stopBroker(fake, 10);
    const declaredBrokers = IDS.map((id) => ({ id, address: `broker-${id}.invalid:9092`, poolPath: "kafka" }));
    const { lines } = await flight(fake, { replicas: IDS.length, declaredBrokers, absence: 0 });
    assert.match(lines.join("\n"), /broker 10 at broker-10\.invalid:9092 has no address/);
  });

  it("lists the brokers that it cannot check if no pod has an address", async () => {
    const { lines } = await flight(cluster(), {
      ...declareBrokers([10]),
      discovery: "gone.invalid",
      leavingIds: [0, 30],
    });
    assert.match(lines.join("\n"), /cannot check whether brokers 0, 30 still hold replicas/);
  });
});

describe("settling brokers in pools", function () {
  this.timeout(30_000);

  it("fills a new pool in proportion to its volumes, once clients can reach it, and then leaves it alone", async () => {
    const fake = fakeBrokers(
      [0, 1, 10],
      topicLayout("t", 44, (index) => [index % 2]),
    );
    const bytes = (id: number) => (id === 10 ? 20 : 100) * GIB;
    for (const id of fake.up) fake.volumes.set(id, bytes(id));
    const awaited: (readonly number[])[] = [];
    const waitUntilReachable = (ids: readonly number[]) => Promise.resolve(void awaited.push(ids));
    const options = { ...declareBrokers([0, 1, 10], bytes), joining: [10], waitUntilReachable };
    await runSettle(fake, options);
    assert.deepEqual([countReplicasOnBroker(fake, 10), awaited], [4, [[10]]]);
    assert.doesNotMatch((await runSettle(fake, options)).log, /spreading/);
  });

  it("does not mistake a broker for a new one because its volume has grown", async () => {
    const sizes = new Map(IDS.map((id) => [id, id === 30 ? 1_000 : 10]));
    assert.deepEqual(findBrokersWithFewReplicas(await readClusterState(cluster().cluster), sizes), []);
  });

  it("removes an old cordon only from the brokers that join", async () => {
    const fake = cluster();
    for (const id of [10, 30]) fake.configs.set(`broker:${id}`, new Map([["cordoned.log.dirs", "*"]]));
    await runSettle(fake, { ...declareBrokers(IDS), joining: [10, 11] });
    assert.deepEqual(cordoned(fake), [30]);
  });

  for (const canList of [true, false]) {
    it(`unregisters exactly the removed brokers if Kafka ${canList ? "can" : "cannot"} list them`, async () => {
      const fake = cluster([10, 11]);
      for (const id of [0, 1, 30]) fake.up.delete(id);
      fake.before = (call) => {
        if (call === "DescribeCluster" && !canList) throw new UnsupportedApiError("DescribeCluster");
      };
      const { report } = await runSettle(fake, declareBrokers([10, 11]));
      assert.deepEqual(
        [report["unregistered"], [...fake.registered]],
        [
          [0, 1, 30],
          [10, 11],
        ],
      );
    });
  }
});

describe("the volumes of new brokers in pools", () => {
  const sizes = new Map([
    [0, 500],
    [10, 200],
    [11, 50],
    [30, 20],
  ]);
  const { declaredBrokers: remaining = [] } = declareBrokers([...sizes.keys()], (id) => (id === 30 ? 40 : 50));

  it("grow to the size of the others in their pool, or to the declared size in a new pool", () => {
    const brokers = [...sizes].map(([id, capacity]) => ({ id, rack: null, capacity, other: 0 }));
    const expanded = withExpandedCapacity(brokers, [11, 30], remaining);
    assert.deepEqual(
      expanded.map(({ capacity }) => capacity),
      [500, 200, 200, 38],
    );
  });

  it("are not awaited because another pool has larger volumes", () => {
    const volumes = [...sizes].map(([id, total]) => ({ id, total, free: total, sizes: new Map<string, number>() }));
    assert.equal(findPendingExpansion(volumes, [30], remaining), undefined);
    assert.deepEqual(findPendingExpansion(volumes, [11, 30], remaining), { id: 11, size: 200 });
  });
});
