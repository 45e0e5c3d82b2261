/**
 * A stack of the last release moves from the default pool to pools on another StorageClass. Both deployments are killed
 * while replicas move, and an external client writes throughout.
 */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { AppsV1Api } from "@kubernetes/client-node";
import { Producer } from "@platformatic/kafka";
import { listRegisteredBrokers } from "../../components/rollout/job/reassign/registered.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { readClusterState } from "../../kafka/admin/clusterState.ts";
import { createKafkaClusterClient, type KafkaClusterClient } from "../../kafka/client/connection.ts";
import { EMBEDDED_NETWORK } from "../../local/layout.ts";
import { EMBEDDED_VERSIONS } from "../../local/versions.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { type RunningExternalClients, startExternalClients } from "../support/clients/externalClients.ts";
import { sampleIsr } from "../support/clients/isrSamples.ts";
import { untilInSync } from "../support/clients/kafkaAdmin.ts";
import { loadRoles, type RunningLoad, startLoad } from "../support/clients/load.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { useHosts } from "../support/cluster/clusterDns.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { EXTERNAL_NODE_HOST } from "../support/cluster/platforms.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { checkOutRelease } from "../support/engine/released.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const [TOPIC, LIBRDKAFKA_TOPIC] = ["orders", "payments"];
/** This topic holds enough data for the throttle to make each move last half a minute. */
const BALLAST = { topic: "ballast", partitions: 12, recordsPerPartition: 32 };
const NODE_PORTS = { bootstrap: 31_199, first: 31_200 };
const [OLD_IDS, FAST_IDS, SPARE_ID] = [[0, 1, 2], [10, 11, 12], 30];
const ALL_IDS = [...OLD_IDS, ...FAST_IDS, SPARE_ID];

const SETTINGS: SettingsInput = {
  preset: "none",
  environment: "dev",
  deletionProtection: true,
  monitoring: { enabled: false },
  security: { mode: "scram-tls" },
  externalAccess: { enabled: true, type: "nodePort", hostTemplate: EXTERNAL_NODE_HOST, nodePorts: NODE_PORTS },
  kafka: {
    version: EMBEDDED_VERSIONS.kafka.at(-1),
    replicas: 3,
    replicationFactor: 3,
    minInSyncReplicas: 2,
    resources: { requests: { cpu: "50m", memory: "512Mi" }, limits: { memory: "768Mi" } },
    config: { "offsets.topic.num.partitions": 3, "transaction.state.log.num.partitions": 3 },
    rebalance: { throttle: "256Ki" },
  },
  controllers: { ...SELFMONITOR_STAGING.controllers, mode: "dedicated", replicas: 1 },
  topics: {
    items: {
      [TOPIC]: { partitions: 6 },
      [LIBRDKAFKA_TOPIC]: { partitions: 3 },
      [BALLAST.topic]: { partitions: BALLAST.partitions },
    },
  },
  users: {
    items: {
      app: {
        roles: [...loadRoles(TOPIC), ...loadRoles(LIBRDKAFKA_TOPIC), { role: "producer", topics: [BALLAST.topic] }],
      },
    },
  },
};
const fast = { firstId: 10, replicas: 3, storage: { class: "gp3", data: "2Gi" } };
const spare = { firstId: SPARE_ID, replicas: 1 };
const ADDED: SettingsInput = { kafka: { pools: { fast, spare } } };
const EMPTIED: SettingsInput = { kafka: { replicas: 0, pools: { fast, spare: { ...spare, replicas: 0 } } } };
const MOVED: SettingsInput = { kafka: { replicas: 0, pools: { fast } } };

async function fillBallast({ brokers, ...access }: KafkaTestClient): Promise<void> {
  const producer = new Producer({ clientId: "ballast", bootstrapBrokers: [...brokers], ...access });
  const value = randomBytes(65_536);
  const { topic, partitions, recordsPerPartition } = BALLAST;
  const messages = Array.from({ length: partitions }, (_, partition) => ({ topic, partition, value }));
  try {
    for (let round = 0; round < recordsPerPartition; round += 1) await producer.send({ messages });
  } finally {
    await producer.close();
  }
}

describe("a move from the default pool to other pools", function () {
  this.timeout(1_500_000);
  let platform: PlatformUnderTest;
  let restoreDns: (() => void) | undefined;
  let load: RunningLoad | undefined;
  let librdkafka: RunningExternalClients | undefined;
  let isr: ReturnType<typeof sampleIsr> | undefined;

  async function asAdmin<T>(ask: (cluster: KafkaClusterClient) => Promise<T>): Promise<T> {
    const { brokers, sasl, tls } = await platform.login("kafka-admin", platform.stack.namespace);
    const security = { protocol: "SASL_SSL", sasl, tls } as Parameters<typeof createKafkaClusterClient>[0]["security"];
    const cluster = createKafkaClusterClient({ brokers, security });
    try {
      return await ask(cluster);
    } finally {
      await cluster.close();
    }
  }
  const partitions = async () => (await asAdmin(readClusterState)).partitions;
  const holders = async (topic?: string) => {
    const selected = (await partitions()).filter((partition) => partition.topic === (topic ?? partition.topic));
    return [...new Set(selected.flatMap(({ replicas }) => replicas))].sort((a, b) => a - b);
  };
  const podUids = async (): Promise<Record<string, string | undefined>> =>
    Object.fromEntries(
      (await platform.pods.list("kafka")).map(({ metadata }) => [metadata?.name ?? "", metadata?.uid]),
    );

  async function killWhileReplicasMove(change: SettingsInput): Promise<void> {
    const deployment = platform.up(change);
    const progress = { hasEnded: false };
    const ended = Promise.allSettled([deployment]).then(() => {
      progress.hasEnded = true;
    });
    await asAdmin((cluster) =>
      pollUntil("replicas are moving", 900, async () => {
        await sleep(1_000);
        return progress.hasEnded || (await readClusterState(cluster)).partitions.some(({ moving }) => moving);
      }),
    );
    if (progress.hasEnded) {
      await deployment;
      assert.fail("the deployment finished before it was killed");
    }
    await platform.stack.kill();
    await ended;
    await assert.rejects(deployment);
  }

  before(async () => {
    platform = await PlatformUnderTest.open("pool-move", SETTINGS);
    const hosts = new Map([[EXTERNAL_NODE_HOST, EMBEDDED_NETWORK.node]]);
    restoreDns = useHosts(hosts);
    // This is the last release without broker pools.
    const release = await checkOutRelease("7152b08");
    try {
      await platform.up({}, {}, release.deploy);
    } finally {
      release.remove();
    }
    await platform.up();
    const client = {
      ...(await platform.login("kafka-client-app")),
      brokers: [`${EXTERNAL_NODE_HOST}:${NODE_PORTS.bootstrap}`],
    };
    await untilInSync(client, [TOPIC, BALLAST.topic]);
    await fillBallast(client);
    load = await startLoad({ ...client, topic: TOPIC, ratePerSecond: 30, maxSeconds: 2_400 });
    isr = sampleIsr(client, TOPIC, 2);
    const { data: secret = {} } = await platform.pods.core.readNamespacedSecret({
      name: "kafka-client-app",
      namespace: platform.clientNamespace,
    });
    const roots = String(platform.outputs["ca"]);
    librdkafka = await startExternalClients({ secret, topic: LIBRDKAFKA_TOPIC, roots, hosts, onlyLibrdkafka: true });
  });
  after(async () => {
    await Promise.allSettled([load?.stop(), isr?.stop(), librdkafka?.close()]);
    restoreDns?.();
    await platform.close();
  });

  it("fills new pools without restarting a broker, although the first deployment is killed", async () => {
    const before = await podUids();
    await killWhileReplicasMove(ADDED);
    await assert.rejects(platform.preview(), /pool-removed-with-brokers/);
    await platform.up(ADDED);
    const after = await podUids();
    assert.deepEqual({ ...after, ...before }, after);
    assert.deepEqual(await holders(BALLAST.topic), ALL_IDS);
    const { namespace } = platform.stack;
    const { spec } = await platform.pods.core.readNamespacedPersistentVolumeClaim({
      name: "data-kafka-fast-0",
      namespace,
    });
    assert.deepEqual([spec?.storageClassName, spec?.resources?.requests?.["storage"]], ["gp3", "2Gi"]);
    await load?.more(100);
  });

  it("drains and unregisters the emptied pools, although the first deployment is killed", async () => {
    const before = await podUids();
    await killWhileReplicasMove(EMPTIED);
    assert.deepEqual(await podUids(), before, "no broker stops before it is empty");
    await assert.rejects(platform.preview(MOVED), /pool-removed-with-brokers/);
    await platform.up(EMPTIED);
    assert.deepEqual([await holders(), await asAdmin(listRegisteredBrokers)], [FAST_IDS, FAST_IDS]);
    await pollUntil("the old pods are gone", 120, async () => Object.keys(await podUids()).length === FAST_IDS.length);
    assert.deepEqual({ ...before, ...(await podUids()) }, before);
    await load?.more(100);
  });

  it("deletes an empty pool under deletion protection, and keeps its claim", async () => {
    await platform.up(MOVED);
    const { kubeconfig, namespace } = platform.stack;
    const { items } = await kubeconfig.makeApiClient(AppsV1Api).listNamespacedStatefulSet({ namespace });
    assert.deepEqual(Object.fromEntries(items.map(({ metadata, spec }) => [metadata?.name, spec?.replicas])), {
      kafka: 0,
      "kafka-controller": 1,
      "kafka-fast": 3,
    });
    const claim = await platform.pods.core.readNamespacedPersistentVolumeClaim({
      name: "data-kafka-spare-0",
      namespace,
    });
    assert.equal(claim.metadata?.deletionTimestamp, undefined);
    assert.deepEqual((await platform.preview(MOVED, { expectNoChanges: true })).steps, []);
  });

  it("has lost no record of the external client, and kept min.insync.replicas", async () => {
    assert.ok(load && isr);
    await load.more(100);
    const [report, { samples, mostBelowMinimum }] = await Promise.all([load.stop(), isr.stop()]);
    [load, isr] = [undefined, undefined];
    assertIntactDelivery(
      report,
      300,
      "The brokers move to another pool, and each of the two deployments is killed once",
    );
    assert.ok(samples > 100, `${samples} samples`);
    assert.equal(mostBelowMinimum, 0);
  });

  it("has lost no record of a librdkafka producer", async () => {
    const [report] = (await librdkafka?.stop()) ?? [];
    assert.ok(report && report.acknowledged > 1_000);
    // librdkafka may duplicate a record when a leader changes (see docs/runbooks/client-errors.md).
    console.log(`      librdkafka: ${report.duplicates.length} of ${report.acknowledged} records were duplicated`);
    assert.deepEqual({ lost: report.lost, failed: report.failed }, { lost: [], failed: [] });
  });
});
