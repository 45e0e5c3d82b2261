/** `status` for a stack with pools, where a pod's ordinal is not its broker's id. */
import assert from "node:assert/strict";
import type { V1Pod } from "@kubernetes/client-node";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { Settings } from "../../../../components/settings.ts";
import { createStatusContext } from "../../../../deploy/status/context.ts";
import { formatStatus } from "../../../../deploy/status/format.ts";
import type { Metadata } from "../../../../deploy/status/partitions.ts";
import type { PlatformStatus } from "../../../../deploy/status/report.ts";
import { collectStatus } from "../../../../deploy/status/status.ts";
import { listBrokerPods } from "../../../../kafka/brokers/ids.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { declaredServices, finishedDeployment } from "../../../support/fakes/deployedStack.ts";
import { type FakeBrokers, fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";
import {
  type FakePortForwards,
  kafkaPod,
  labelsOf,
  startFakePortForwards,
} from "../../../support/fakes/fakePortForwards.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

const settingsWith = (kafka: NonNullable<SettingsInput["kafka"]>): Settings =>
  uncheckedSettings({ preset: "none", namespace: { name: "kafka" }, controllers: { mode: "dedicated" }, kafka });

const POOLS = { a: { firstId: 10, replicas: 2 }, b: { firstId: 30, replicas: 1 } };
const DEPLOYED = settingsWith({ replicas: 1, pools: POOLS });
const brokerPod = (name: string): V1Pod =>
  Object.assign(kafkaPod(name), { metadata: { name, labels: labelsOf("kafka") } });
const messages = ({ problems }: PlatformStatus): string[] => problems.map(({ message }) => message);

describe("status with pools", () => {
  let api: FakePortForwards;
  let kafka: FakeBrokers;
  let pods: Map<number, string>;

  function run(settings: Settings): void {
    pods = new Map(listBrokerPods(settings).map(({ id, pod }) => [id, pod]));
    const controllers = [0, 1, 2].map((ordinal) => kafkaPod(`kafka-controller-${ordinal}`));
    api.objects["pods"] = [...[...pods.values()].map(brokerPod), ...controllers];
    api.objects["services"] = declaredServices(settings);
    for (const id of pods.keys()) kafka.up.add(id);
  }
  async function call(target: unknown, name: string, ...args: unknown[]): Promise<unknown> {
    if (name === "DescribeClientQuotas" || name === "ListGroups") return { errorCode: 0, entries: [], groups: [] };
    const response = await (kafka.cluster.call as (...all: unknown[]) => Promise<unknown>)(target, name, ...args);
    if (name !== "Metadata") return response;
    const metadata = response as Metadata;
    const brokers = metadata.brokers.map((broker) => ({ ...broker, host: `${pods.get(broker.nodeId)}.headless` }));
    return { ...metadata, brokers };
  }
  /** @param applied null if the state cannot be read */
  function read(settings = DEPLOYED, applied: Settings | null = DEPLOYED): Promise<PlatformStatus> {
    const context = createStatusContext({ stack: "shop", access: api.access, settings, timeoutMs: 5_000 });
    const client = { call, close: () => Promise.resolve() } as KafkaClusterClient;
    const deployment = applied ? finishedDeployment(applied) : Promise.reject(new Error("no state"));
    return collectStatus({ ...context, withBrokers: (work) => work(client) }, deployment);
  }

  beforeEach(async () => {
    api = await startFakePortForwards();
    kafka = fakeBrokers(0, { "orders-0": [10, 30, 0], "orders-1": [10, 11, 30], "orders-2": [30, 10, 11] });
    kafka.volume = 100 * 2 ** 30;
    run(DEPLOYED);
  });
  afterEach(() => {
    api.close();
  });

  it("shows the pool, id, partitions and disk of each broker", async () => {
    const status = await read();
    assert.deepEqual(formatStatus(status).split("\n").slice(0, 6), [
      "NODE                ROLE        POOL  ID  STATUS  RESTARTS  LEADERS  REPLICAS  DISK USED",
      "kafka-0             broker            0   ready   0         0        1         1% of 100 GiB",
      "kafka-a-0           broker      a     10  ready   0         2        3         3% of 100 GiB",
      "kafka-a-1           broker      a     11  ready   0         0        2         2% of 100 GiB",
      "kafka-b-0           broker      b     30  ready   0         1        3         3% of 100 GiB",
      "kafka-controller-0  controller            ready   0",
    ]);
    assert.equal(status.health, "healthy");
  });

  it("reports a fenced broker, although another broker has its ordinal as id", async () => {
    kafka.up.delete(30);
    assert.deepEqual(messages(await read()), [
      "kafka-b-0 is not ready: the controllers do not list the broker as alive.",
    ]);
  });

  it("reports the missing pod of a pool with its id, unless the stack file has emptied the pool", async () => {
    api.objects["pods"] = (api.objects["pods"] ?? []).filter(({ metadata }) => metadata?.name !== "kafka-a-1");
    kafka.up.delete(11);
    const status = await read();
    assert.deepEqual(messages(status), ["kafka-a-1 is not ready: the pod does not exist."]);
    assert.equal(status.nodes.find(({ ready }) => !ready)?.id, 11);
    const emptied = settingsWith({ replicas: 1, pools: { ...POOLS, a: { firstId: 10, replicas: 0 } } });
    assert.deepEqual(messages(await read(emptied)), []);
  });

  it("identifies brokers whose pool is in neither the stack file nor the state", async () => {
    kafka.configs.set("broker:30", new Map([["leader.replication.throttled.rate", "1000"]]));
    const status = await read(settingsWith({ replicas: 1 }), null);
    assert.deepEqual(
      status.nodes.flatMap(({ id }) => id ?? []),
      [0, 10, 11, 30],
    );
    assert.deepEqual(status.throttling?.replication, [{ pod: "kafka-b-0", bytesPerSecond: 1000 }]);
    assert.equal(status.health, "healthy");
  });

  it("refers to the setting of the pool whose disk is full", async () => {
    kafka.volumes.set(30, 3 * 2 ** 30);
    assert.deepEqual(messages(await read()), [
      "The disk of kafka-b-0 is nearly full. Raise kafka.pools.b.storage.data or lower the retention.",
    ]);
  });

  it("summarizes a large cluster by pool", async () => {
    const large = settingsWith({
      replicas: 1,
      pools: { a: { firstId: 10, replicas: 8 }, b: { firstId: 30, replicas: 4 } },
    });
    run(large);
    kafka.up.delete(16);
    const text = formatStatus(await read(large, large));
    assert.match(text, /^7 pods +broker +a +10-15,17 +ready /m);
    assert.match(text, /^kafka-a-6 +broker +a +16 +fenced /m);
    assert.match(text, /^4 pods +broker +b +30-33 +ready /m);
  });
});
