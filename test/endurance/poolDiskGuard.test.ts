/** A volume fills in one of three pools. The disk guard expands that claim and no other, and applications lose nothing. */
import assert from "node:assert/strict";
import { rmSync, statfsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { DEFAULT_THROTTLE_PACING } from "../../components/balance/job/guard/pacing.ts";
import { balanceCommand } from "../../components/balance/job/index.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { amendCommandInput } from "../support/agent/commandInputs.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { sampleIsr } from "../support/clients/isrSamples.ts";
import { untilInSync } from "../support/clients/kafkaAdmin.ts";
import { loadRoles, type RunningLoad, startLoad } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SmallVolume } from "../support/cluster/smallVolume.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const MIB = 2 ** 20;
const TOPIC = "orders";
const CLASS = "pool-disk-guard";
const BROKER_PODS = ["kafka-0", "kafka-large-0", "kafka-small-0"];

/** The ids are 0, 1 and 30. Broker 1 is in a pool, although its id would also fit a second broker of the default pool. */
const SETTINGS: SettingsInput = {
  preset: "none",
  environment: "dev",
  deletionProtection: false,
  monitoring: { enabled: false },
  security: { mode: "scram-tls" },
  kafka: {
    replicas: 1,
    replicationFactor: 3,
    minInSyncReplicas: 2,
    heap: "256m",
    resources: { requests: { cpu: "50m", memory: "512Mi" }, limits: { memory: "768Mi" } },
    storage: { data: "1Gi", max: "4Gi" },
    config: { "offsets.topic.num.partitions": 3, "transaction.state.log.num.partitions": 3 },
    pools: {
      small: { firstId: 1, replicas: 1, storage: { class: CLASS, data: "400Mi", max: "500Mi" } },
      large: { firstId: 30, replicas: 1, storage: { data: "2Gi" } },
    },
  },
  controllers: { ...SELFMONITOR_STAGING.controllers, mode: "dedicated", replicas: 1 },
  topics: { items: { [TOPIC]: { partitions: 3 } } },
  users: { items: { app: { roles: loadRoles(TOPIC) } } },
};

describe("the disk guard with pools", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;
  let volume: SmallVolume;
  let load: RunningLoad | undefined;
  let isr: ReturnType<typeof sampleIsr> | undefined;

  const filler = () => join(volume.path, "filler");
  const fillUntilFree = (bytes: number) => {
    const { bavail, bsize } = statfsSync(volume.path);
    writeFileSync(filler(), Buffer.alloc(bavail * bsize - bytes, 1), { flag: "a" });
  };
  const untilGuardLogs = (pattern: RegExp) =>
    pollUntil(`the guard logs ${pattern}`, 120, async () => {
      const [pod] = await platform.pods.untilReady("kafka-disk-guard", 1);
      const { namespace } = platform.stack;
      const log = await platform.pods.core.readNamespacedPodLog({ name: pod?.metadata?.name ?? "", namespace });
      return pattern.test(log) ? log : undefined;
    });
  const requestedSizes = () =>
    Promise.all(
      BROKER_PODS.map(async (pod) => {
        const claim = { name: `data-${pod}`, namespace: platform.stack.namespace };
        const { spec } = await platform.pods.core.readNamespacedPersistentVolumeClaim(claim);
        return spec?.resources?.requests?.["storage"];
      }),
    );

  before(async () => {
    platform = await PlatformUnderTest.open("pool-disk-guard", SETTINGS);
    volume = await SmallVolume.create(platform.stack.kubeconfig, CLASS, "400Mi");
    await platform.up();
    const client = await platform.login("kafka-client-app");
    await untilInSync(client, [TOPIC]);
    load = await startLoad({ ...client, topic: TOPIC, ratePerSecond: 50 });
    isr = sampleIsr(client, TOPIC, 2);
  });
  after(async () => {
    await isr?.stop();
    await load?.stop();
    await platform.close();
    await volume.close();
  });

  it("watches the brokers of all pools, and leaves claims of different sizes alone", async () => {
    await untilGuardLogs(/watching the volumes of brokers 0, 1, 30$/m);
    // A new guard throttles only after the brokers' rate meters have dropped the samples from before it created its
    // marker quotas.
    await sleep(DEFAULT_THROTTLE_PACING.meterMs);
    assert.deepEqual(await requestedSizes(), ["1Gi", "2Gi", "400Mi"]);
  });

  it("expands the claim that fills up to its pool's maximum, and no other claim", async () => {
    fillUntilFree(40 * MIB);
    const log = await untilGuardLogs(/data-kafka-small-0 has .* free: requested an expansion/);
    assert.deepEqual(await requestedSizes(), ["1Gi", "2Gi", "500Mi"]);
    assert.doesNotMatch(log, /was not expanded/);
  });

  it("throttles producers while that volume stays full, and refers to its pool's settings", async () => {
    await untilGuardLogs(
      /producers are throttled .*: broker 1 has .* Raise kafka\.pools\.small\.storage\.data and kafka\.pools\.small\.storage\.max to 1Gi/,
    );
    await load?.more(100);
    rmSync(filler());
    await untilGuardLogs(/producers are no longer throttled/);
  });

  it("plans a rebalance with the size of each broker", async () => {
    const pod = await platform.pods.podOfCronJob("kafka-balance");
    amendCommandInput(balanceCommand, pod, { action: "plan" });
    const { log } = await platform.runPod("plan", pod);
    assert.deepEqual(log.match(/^\d+(?= +[\d.]+ %)/gm), ["0", "1", "30"], log);
  });

  it("has lost no record, restarted no broker, and kept every partition at min.insync.replicas", async () => {
    assert.ok(load && isr);
    await load.more(100);
    const [{ samples, mostBelowMinimum }, report] = [await isr.stop(), await load.stop()];
    load = undefined;
    assertIntactDelivery(report, 200, "A broker's volume fills up in one pool");
    assert.ok(samples > 0);
    assert.equal(mostBelowMinimum, 0);
    for (const pod of BROKER_PODS)
      assert.equal((await platform.pods.get(pod)).status?.containerStatuses?.[0]?.restartCount, 0, pod);
    assert.deepEqual(await requestedSizes(), ["1Gi", "2Gi", "500Mi"]);
  });
});
