/**
 * A producer fills a volume of 400 MiB at full speed. The disk guard requests a larger volume, throttles the producer,
 * and later removes the throttle.
 */
import assert from "node:assert/strict";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { readClientQuotas } from "../../components/balance/job/guard/guard.ts";
import { DEFAULT_THROTTLE_PACING } from "../../components/balance/job/guard/pacing.ts";
import { DiskMetrics } from "../../components/balance/job/metrics.ts";
import { currentDiskGuardProducerRate, hasMarkerQuotas, withoutGuardQuotas } from "../../kafka/admin/guardQuotas.ts";
import {
  createKafkaClusterClient,
  type KafkaClusterClient,
  type KafkaClusterClientOptions,
} from "../../kafka/client/connection.ts";
import { type BulkWriter, startBulkWriter } from "../support/clients/bulkWriter.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SmallVolume } from "../support/cluster/smallVolume.ts";

const MIB = 2 ** 20;
const CLASS = "disk-guard";
const GUARD = "kafka-disk-guard";

describe("the disk guard on a small volume", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;
  let volume: SmallVolume;
  let cluster: KafkaClusterClient;
  let writer: BulkWriter | undefined;
  let declared: unknown;

  /** Deleting this file simulates a volume expansion, because not every machine can resize a mounted file system. */
  const ballast = () => join(volume.path, "ballast");
  const connect = async (secret: string) => {
    const { brokers, sasl } = await platform.login(secret, platform.stack.namespace);
    return createKafkaClusterClient({ brokers, security: { sasl } } as KafkaClusterClientOptions);
  };
  const rate = async () => currentDiskGuardProducerRate(await readClientQuotas(cluster));
  const write = async (bytes: number) =>
    (writer = startBulkWriter(await platform.login("kafka-client-writer"), "bulk", 1, bytes));
  const guardPod = async () => (await platform.pods.untilReady(GUARD, 1))[0]?.metadata?.name ?? "";
  const restarts = async (pod: string) => (await platform.pods.get(pod)).status?.containerStatuses?.[0]?.restartCount;

  before(async () => {
    platform = await PlatformUnderTest.open("disk-guard", {
      security: { mode: "scram" },
      monitoring: { enabled: true, operator: false },
      kafka: { storage: { class: CLASS, data: "400Mi", max: "500Mi" } },
      topics: { items: { bulk: { partitions: 1 } }, drift: { schedule: "0 0 1 1 *", action: "report" } },
      users: {
        items: { writer: { roles: [{ role: "producer", topics: ["bulk"] }], quotas: { producerRate: "1Gi" } } },
      },
    });
    volume = await SmallVolume.create(platform.stack.kubeconfig, CLASS, "400Mi");
    await platform.up();
    cluster = await connect("kafka-admin");
    declared = withoutGuardQuotas(await readClientQuotas(cluster));
    writeFileSync(ballast(), Buffer.alloc(120 * MIB, 1));
    const pod = { name: await guardPod(), namespace: platform.stack.namespace };
    await pollUntil("the guard watches", 60, async () =>
      (await platform.pods.core.readNamespacedPodLog(pod)).includes("watching"),
    );
    // A new guard throttles only after the brokers' rate meters have dropped the samples from before it created its
    // marker quotas.
    await sleep(DEFAULT_THROTTLE_PACING.meterMs);
  });
  after(async () => {
    writer?.stop();
    await cluster.close();
    await platform.close();
    await volume.close();
  });

  it("throttles a producer that writes at full speed, even if its user has a quota, and the broker keeps running", async () => {
    assert.equal(await rate(), undefined);
    assert.ok(hasMarkerQuotas(await readClientQuotas(cluster)), "a volume this small is always near its threshold");
    const { bytes } = await write(1_000 * MIB);
    await pollUntil("producers are throttled", 120, rate);
    await sleep(3_000);
    const written = bytes();
    await sleep(10_000);
    assert.ok(written > 100 * MIB && bytes() - written < 4 * MIB, `${written}, then ${bytes()}`);
    assert.equal(await restarts("kafka-0"), 0);
    assert.deepEqual(withoutGuardQuotas(await readClientQuotas(cluster)), declared);
  });

  it("requests a larger volume, up to kafka.storage.max", async () => {
    const claim = await platform.pods.core.readNamespacedPersistentVolumeClaim({
      name: "data-kafka-0",
      namespace: platform.stack.namespace,
    });
    assert.equal(claim.spec?.resources?.requests?.["storage"], "500Mi");
  });

  it("appears in the metrics, with a forecast, when they are collected as the exporter's user", async () => {
    const exporter = await connect("kafka-platform-exporter-login");
    const metrics = new DiskMetrics((line) => assert.fail(line));
    await metrics.look(exporter).finally(() => exporter.close());
    const [quota, seconds = 0, over] = metrics.families().map(({ samples }) => samples[0]?.[1]);
    assert.deepEqual([quota, over], [await rate(), 0]);
    // The forecast is below an hour, because the free space is less than the data written within the last hour.
    assert.ok(seconds > 0 && seconds < 3_600, String(seconds));
  });

  it("causes no drift", async () => {
    const { succeeded, log } = await platform.runPod(
      "drift",
      await platform.pods.podOfCronJob("kafka-topics-init-drift"),
    );
    assert.ok(succeeded, log);
    assert.notEqual(await rate(), undefined);
  });

  it("stops throttling producers once there is free space, even after the guard was killed", async () => {
    const pod = await guardPod();
    assert.equal(await restarts(pod), 0);
    await platform.pods.killProcess(pod);
    rmSync(ballast());
    await pollUntil("no quota of the guard", 90, async () => (await rate()) === undefined);
    assert.deepEqual(withoutGuardQuotas(await readClientQuotas(cluster)), declared);
    const before = writer?.bytes() ?? 0;
    await pollUntil("the producer writes again", 60, () => Promise.resolve((writer?.bytes() ?? 0) > before + 20 * MIB));
    await pollUntil("producers are throttled again", 120, rate);
    writer?.stop();
  });

  it("removes its quotas when it is disabled, and that deployment restarts no broker", async () => {
    const { metadata } = await platform.pods.get("kafka-0");
    await platform.up({ kafka: { diskGuard: null, storage: { max: null } } });
    await pollUntil("no quota or marker of the guard", 120, async () =>
      isDeepStrictEqual(await readClientQuotas(cluster), declared),
    );
    assert.deepEqual(
      await platform.pods.list(GUARD).then((all) => all.filter((one) => one.spec?.containers[0]?.name === "guard")),
      [],
    );
    assert.deepEqual(
      [(await platform.pods.get("kafka-0")).metadata?.uid, await restarts("kafka-0")],
      [metadata?.uid, 0],
    );
  });
});
