import assert from "node:assert/strict";
import { listBrokers, listDeclaredBrokers } from "../../../../kafka/brokers/brokers.ts";
import { declaredBrokerIds } from "../../../../kafka/brokers/declared.ts";
import { countBrokers, hasPools, listBrokerIds, listServingBrokers } from "../../../../kafka/brokers/ids.ts";
import { listBrokerPools, poolsInRestartOrder } from "../../../../kafka/brokers/pools.ts";
import { loadTestSettings, type SetValues, settingsProblems } from "../../../support/settings/load.ts";

const STACK = { preset: "none", environment: "dev", namespace: { name: "shop" } } as const;
const POOLS = { b: { firstId: 30, replicas: 1 }, z: { firstId: 10, replicas: 2 } };
const load = (set: SetValues = {}) =>
  loadTestSettings({ ...STACK, kafka: { replicas: 2, pools: POOLS } }, set).settings;
const poolB = (set: SetValues) =>
  listBrokerPools(load(set)).find(({ name }) => name === "b") ?? assert.fail("no pool b");

describe("the brokers of a stack with pools", () => {
  it("are sorted by id, whatever the names and order of the pools", () => {
    assert.deepEqual(
      listBrokers(load()).map(({ id, ordinal, pod, pool }) => [id, ordinal, pod, pool.path]),
      [
        [0, 0, "kafka-0", "kafka"],
        [1, 1, "kafka-1", "kafka"],
        [10, 0, "kafka-z-0", "kafka.pools.z"],
        [11, 1, "kafka-z-1", "kafka.pools.z"],
        [30, 0, "kafka-b-0", "kafka.pools.b"],
      ],
    );
    assert.deepEqual(listBrokerIds(load()), [0, 1, 10, 11, 30]);
    assert.equal(countBrokers(load()), 5);
  });

  it("have the claims and the declared size of their own pool", () => {
    const settings = load({ "kafka.pools.b.storage": { data: "50Gi", logs: "1Gi" } });
    assert.deepEqual(listBrokers(settings).at(-1)?.claims, ["data-kafka-b-0", "logs-kafka-b-0"]);
    assert.deepEqual(listBrokers(settings)[0]?.claims, ["data-kafka-0"]);
    assert.deepEqual(listDeclaredBrokers(settings)?.at(-1), {
      id: 30,
      pod: "kafka-b-0",
      address: "kafka-b-0.kafka-headless.shop.svc.cluster.local:9092",
      claim: "data-kafka-b-0",
      bytes: 50 * 2 ** 30,
    });
  });

  it("are passed to a Job as a list, whereas a stack without pools passes only their number", () => {
    assert.deepEqual(declaredBrokerIds({ replicas: 5, brokers: listDeclaredBrokers(load()) }), [0, 1, 10, 11, 30]);
    const { settings } = loadTestSettings({ ...STACK, kafka: { replicas: 3, pools: {} } });
    assert.equal(hasPools(settings), false);
    assert.equal(listDeclaredBrokers(settings), undefined);
    assert.deepEqual(declaredBrokerIds({ replicas: 3 }), [0, 1, 2]);
  });

  it("serve clients together with the brokers that are being removed", () => {
    const pods = (removed: Parameters<typeof listServingBrokers>[1]) =>
      listServingBrokers(load(), removed).map(({ pod }) => pod);
    assert.deepEqual(pods({ leavingBrokers: [{ id: 12, pod: "kafka-z-2" }] }).slice(3), [
      "kafka-z-1",
      "kafka-z-2",
      "kafka-b-0",
    ]);
    assert.deepEqual(pods({ formerBrokers: 3 }).slice(0, 4), ["kafka-0", "kafka-1", "kafka-2", "kafka-z-0"]);
  });

  it("all count for the defaults that follow the number of brokers", () => {
    const { kafka, controllers, schemaRegistry } = load({ "kafka.replicas": 1 });
    assert.deepEqual([kafka.replicationFactor, controllers.replicas, schemaRegistry.replicas], [3, 3, 2]);
  });

  it("may all be outside the default pool, but there must be at least one", () => {
    assert.deepEqual(listBrokerIds(load({ "kafka.replicas": 0 })), [10, 11, 30]);
    for (const pools of [undefined, { a: { firstId: 10, replicas: 0 } }]) {
      const problems = settingsProblems({ ...STACK, kafka: { replicas: 0, pools } });
      assert.deepEqual(
        problems.map(({ path }) => path),
        ["kafka.replicas"],
      );
      assert.match(problems[0]?.expected ?? "", pools ? /no pool in kafka\.pools has brokers/ : /at least 1/);
    }
  });
});

describe("a pool", () => {
  const LARGE = { requests: { cpu: "1", memory: "4Gi" }, limits: { memory: "8Gi" } };

  it("inherits each value of resources and storage that it does not set", () => {
    const { resources, storage } = poolB({
      "kafka.resources": LARGE,
      "kafka.storage": { class: "gp3", data: "20Gi", logs: "1Gi", max: "40Gi" },
      "kafka.pools.b.resources.requests.cpu": "2",
      "kafka.pools.b.storage": { data: "30Gi", logs: null },
    });
    assert.deepEqual(resources, { requests: { cpu: "2", memory: "4Gi" }, limits: { memory: "8Gi" } });
    assert.deepEqual(storage, { class: "gp3", data: "30Gi", logs: null, max: "40Gi" });
  });

  it("gets its default heap from its own memory request, or else from kafka.heap", () => {
    const stack = { "kafka.resources": LARGE, "kafka.heap": "1g" };
    const memory = { "kafka.pools.b.resources.requests.memory": "6Gi" };
    assert.equal(poolB({ ...stack, "kafka.pools.b.resources.requests.cpu": "2" }).heap, "1g");
    assert.equal(poolB({ ...stack, ...memory }).heap, "3g");
    assert.equal(poolB({ ...stack, ...memory, "kafka.pools.b.heap": "2g" }).heap, "2g");
  });

  it("replaces the stack's node selector, so that it can move to machines without the old label", () => {
    const stack = { "scheduling.nodeSelector": { group: "old" } };
    assert.deepEqual(poolB(stack).scheduling.nodeSelector, { group: "old" });
    assert.deepEqual(poolB({ ...stack, "kafka.pools.b.nodeSelector": { disk: "fast" } }).scheduling.nodeSelector, {
      disk: "fast",
    });
  });

  it("restarts in the order of its ids, unless kafka.restartFirst refers to it", () => {
    const order = (set: SetValues) => poolsInRestartOrder(load(set)).map(({ statefulSet }) => statefulSet);
    assert.deepEqual(order({}), ["kafka", "kafka-z", "kafka-b"]);
    assert.deepEqual(order({ "kafka.restartFirst": "b" }), ["kafka-b", "kafka", "kafka-z"]);
  });
});
