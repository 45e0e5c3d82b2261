/** Rolling restarts under load while DNS answers are cached, so that a restarted broker's name leads to its old address. */

import assert from "node:assert/strict";
import { readJobPodSpec } from "../../deploy/cluster/cluster.ts";
import { cacheFolder } from "../../local/cache.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import type { EventName } from "../../tools/docs/reliabilityEvents.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { sampleIsr } from "../support/clients/isrSamples.ts";
import { untilInSync } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import {
  cacheDnsAnswersFor,
  dnsAnswerLifetime,
  LOCAL_DNS_SECONDS,
  resolveInCluster,
} from "../support/cluster/dnsCache.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";
const MIN_IN_SYNC_REPLICAS = 2;
/** This is longer than a restart on a busy machine, and shorter than the gate's time limit. */
const LONG_DNS_SECONDS = 150;

describe("a rolling restart of three brokers while DNS answers are cached", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;
  let restoreDns: (() => Promise<void>) | undefined;

  before(async () => {
    platform = await PlatformUnderTest.open("dns-cache", {
      ...SELFMONITOR_STAGING,
      controllers: { ...SELFMONITOR_STAGING.controllers, replicas: 1 },
      // Kafka's own election runs every five minutes and ignores DNS, so it would fail whichever test it falls into.
      kafka: { terminationGrace: "360s", config: { "auto.leader.rebalance.enable": false } },
    });
    await platform.up();
  });
  afterEach(async () => {
    await restoreDns?.();
    restoreDns = undefined;
  });
  after(() => platform.close());

  const startOf = async (pod: string): Promise<number> =>
    Number((await platform.pods.get(pod)).metadata?.creationTimestamp);

  /** Runs `event` under load, prints the measurements, and checks the delivery. */
  async function measure(title: EventName, event: () => Promise<string>): Promise<void> {
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
    const { namespace } = platform.stack;
    const service = await platform.pods.core.readNamespacedService({ namespace, name: "kafka" });
    const load = await startLoad({ ...platform.client, topic: TOPIC, ratePerSecond: 100 });
    const isr = sampleIsr({ brokers: [`${service.spec?.clusterIP}:9092`] }, TOPIC, MIN_IN_SYNC_REPLICAS);
    await load.more(300);
    const timing = await event();
    await load.more(300, 180);
    const [{ samples, mostBelowMinimum }, report] = [await isr.stop(), await load.stop()];
    console.log(
      `      ${title}: longest gap ${report.longestGapMs} ms, ${report.sendErrors.length} failed sends, ` +
        `${mostBelowMinimum} partitions below the minimum in ${samples} samples, ${timing}`,
    );
    assert.ok(samples > 50, `only ${samples} samples of the in-sync replicas`);
    assert.equal(mostBelowMinimum, 0, "partitions below min.insync.replicas");
    assertIntactDelivery(report, 600, title);
  }

  async function restartAllBrokers(dnsSeconds: 5 | 30, heap: string): Promise<void> {
    const addresses = async () => (await platform.pods.list("kafka")).map(({ status }) => status?.podIP);
    const oldAddresses = await addresses();
    await measure(`Three brokers restart while DNS answers are cached for ${dnsSeconds} s`, async () => {
      await platform.up({ kafka: { heap } });
      assert.equal(await dnsAnswerLifetime(), dnsSeconds, "the lifetime of DNS answers has changed during the test");
      return `${((await startOf("kafka-0")) - (await startOf("kafka-2"))) / 2_000} s for each broker`;
    });
    const unchanged = (await addresses()).filter((address, id) => address === oldAddresses[id]);
    assert.deepEqual(unchanged, [], "every broker has a new address");
  }

  /**
   * Restarts a broker just after its address has entered the cache, and returns when the broker is ready.
   * @returns the time at which its name will lead to the new pod
   */
  async function restartWithOutdatedName(pod: string): Promise<number> {
    const host = `${pod}.kafka-headless.${platform.stack.namespace}.svc.cluster.local`;
    const oldStart = await startOf(pod);
    restoreDns = await cacheDnsAnswersFor(LONG_DNS_SECONDS);
    const cached = await resolveInCluster(host);
    await platform.pods.remove(pod);
    await pollUntil(`${pod} is replaced`, 300, async () => (await startOf(pod)) > oldStart);
    await platform.pods.untilReady("kafka", 3, 300);
    const answer = await resolveInCluster(host);
    assert.equal(answer?.address, cached?.address, "the cache expired before the broker was ready");
    return Date.now() + (answer?.ttl ?? 0) * 1000;
  }

  it("keeps every partition writable with a cache of 5 seconds", () => restartAllBrokers(LOCAL_DNS_SECONDS, "264m"));

  it("keeps every partition writable with a cache of 30 seconds", async () => {
    restoreDns = await cacheDnsAnswersFor(30);
    await restartAllBrokers(30, "268m");
  });

  // On a slow machine a restart outlasts a cache of 30 seconds, which would hide the harm that a fast machine suffers.
  describe("if the cache outlasts the restart", () => {
    it("stops the next broker only once it can reach the restarted broker", async () => {
      await measure("A broker is asked to stop while DNS still returns the old address of another broker", async () => {
        const expiry = await restartWithOutdatedName("kafka-2");
        const [ready, oldStart] = [Date.now(), await startOf("kafka-1")];
        await platform.pods.remove("kafka-1");
        await pollUntil("kafka-1 is replaced", 300, async () => (await startOf("kafka-1")) > oldStart);
        const stopped = Date.now();
        await restoreDns?.();
        await platform.pods.untilReady("kafka", 3, 300);
        assert.ok(stopped > expiry - 2_000, `kafka-1 stopped ${expiry - stopped} ms before the cache expired`);
        return `name outdated for ${expiry - ready} ms after the restart, next broker stopped after ${stopped - ready} ms`;
      });
    });

    it("makes the restarted broker a leader only once its name is current", async () => {
      const { namespace } = platform.stack;
      const { kubeconfig } = embeddedClusterPaths(cacheFolder());
      const settle = await readJobPodSpec({ kubeconfig }, namespace, "kafka-settle");
      await measure("The settle Job runs while DNS still returns the old address of a broker", async () => {
        const expiry = await restartWithOutdatedName("kafka-2");
        const ready = Date.now();
        const { succeeded, log } = await platform.runPod("settle", settle, namespace, 400);
        assert.ok(succeeded, log);
        const elected = Date.now();
        assert.ok(elected > expiry - 2_000, `leaders were elected ${expiry - elected} ms before the cache expired`);
        return `name outdated for ${expiry - ready} ms after the restart, leaders elected after ${elected - ready} ms`;
      });
    });
  });
});
