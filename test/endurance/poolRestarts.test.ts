/** Three pools of one broker each restart in turn under load, and a restart that breaks in the second pool is undone. */

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { EventName } from "../../tools/docs/reliabilityEvents.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { untilInSync, watchIsr } from "../support/clients/kafkaAdmin.ts";
import { loadRoles, type RunningLoad, startLoad } from "../support/clients/load.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { isPodReady, pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { assertFailsAtPod, listRestartsInLog } from "../support/cluster/restarts.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const TOPIC = "orders";
const BROKER_IDS = [10, 20, 30];
const PODS = ["kafka-a-0", "kafka-b-0", "kafka-c-0"];
/** The stop gate lets a broker through after half of the termination grace period, whatever the others do. */
const GATE_MS = 15_000;

const THREE_POOLS = {
  ...SELFMONITOR_STAGING,
  preset: "none",
  environment: "dev",
  security: { mode: "scram-tls" },
  repair: { enabled: true },
  controllers: { ...SELFMONITOR_STAGING.controllers, replicas: 1 },
  kafka: {
    replicas: 0,
    terminationGrace: `${(2 * GATE_MS) / 1000}s`,
    pools: {
      a: { firstId: 10, replicas: 1 },
      b: { firstId: 20, replicas: 1, heap: "224m" },
      c: { firstId: 30, replicas: 1 },
    },
  },
  topics: { items: { [TOPIC]: { partitions: 6 } } },
  users: { items: { app: { roles: loadRoles(TOPIC) } } },
} as const;

describe("restarts of three pools", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;
  let client: KafkaTestClient;
  let load: RunningLoad | undefined;
  let isr: ReturnType<typeof watchIsr> | undefined;

  before(async () => {
    platform = await PlatformUnderTest.open("pool-restarts", THREE_POOLS);
    await platform.up();
    client = await platform.login("kafka-client-app");
    await untilInSync(client, [TOPIC]);
  });
  beforeEach(async () => {
    load = await startLoad({ ...client, topic: TOPIC, ratePerSecond: 60, maxSeconds: 1_200 });
    isr = watchIsr(client, TOPIC, BROKER_IDS);
    await load.more(200);
  });
  // A failed test leaves its clients running, which would keep the process alive.
  afterEach(async () => {
    await isr?.stop();
    await load?.stop();
  });
  after(() => platform.close());

  const uidsByPod = async () =>
    new Map((await platform.pods.list("kafka")).map(({ metadata }) => [metadata?.name, metadata?.uid]));
  /** Returns a function that lists the pods that have been replaced since this call. */
  const trackReplacedPods = async () => {
    const before = await uidsByPod();
    return async () => {
      const now = await uidsByPod();
      return PODS.filter((pod) => now.has(pod) && now.get(pod) !== before.get(pod));
    };
  };
  const restartOrder = async () => listRestartsInLog((await platform.pods.jobLog("kafka-restart-brokers")).log);
  const assertNothingLost = async (event: EventName) => {
    assert.ok(load && isr);
    await platform.pods.untilReady("kafka", PODS.length);
    await untilInSync(client, [TOPIC]);
    await load.more(200);
    assert.equal(await isr.stop(), 2, "the fewest in-sync replicas");
    const report = await load.stop();
    load = undefined;
    assertIntactDelivery(report, 400, event);
  };

  it("refuses to evict a broker while a broker of another pool is down", async () => {
    const replaced = await trackReplacedPods();
    assert.equal(await platform.pods.evict("kafka-a-0"), true);
    assert.equal(await platform.pods.evict("kafka-c-0"), false, "two evictions at once");
    await pollUntil("kafka-a-0 is replaced", 120, async () => (await replaced()).includes("kafka-a-0"));
    assert.equal(await platform.pods.evict("kafka-c-0"), false, "an eviction while the first broker starts");
    await assertNothingLost("A broker is evicted, and an eviction in another pool is refused");
  });

  it("starts with the pool of restartFirst, and waits for it longer than the stop gate would, even with restartTogether", async () => {
    const replaced = await trackReplacedPods();
    const delayPoolB = async () => {
      await pollUntil("kafka-b-0 is replaced", 400, async () => (await replaced()).includes("kafka-b-0"));
      const server = await pollUntil("kafka-b-0 runs", 120, () => platform.pods.mainProcess("kafka-b-0", "kafka"));
      process.kill(server, "SIGSTOP");
      try {
        await sleep(2 * GATE_MS);
        assert.deepEqual(await replaced(), ["kafka-b-0"]);
        for (const pod of ["kafka-a-0", "kafka-c-0"])
          assert.ok(isPodReady(await platform.pods.get(pod)), `${pod} has not been told to stop`);
      } finally {
        process.kill(server, "SIGCONT");
      }
    };
    platform.keep({ kafka: { jvmOptions: ["-Drestart=1"] } });
    await Promise.all([platform.up({ kafka: { restartFirst: "b", restartTogether: true } }), delayPoolB()]);
    assert.deepEqual(await replaced(), PODS);
    assert.deepEqual(await restartOrder(), ["kafka-b-0", "kafka-a-0", "kafka-c-0"]);
    await assertNothingLost("A deployment restarts three pools, and a broker of the second pool is slow to catch up");
  });

  it("rolls back the pool that a change breaks and the pool after it, and restarts only the first pool when the change is reverted", async () => {
    const replaced = await trackReplacedPods();
    // The JVM rejects a soft limit above the heap, and only the heap of pool b is that small.
    const broken = { kafka: { jvmOptions: ["-XX:SoftMaxHeapSize=240m"] } };
    await assertFailsAtPod(
      platform.up(broken),
      /kafka-b-0 keeps crashing.*StatefulSet kafka-b, kafka-c was rolled back .* all 3 pods are Ready/s,
    );
    assert.deepEqual(await replaced(), ["kafka-a-0", "kafka-b-0"]);

    await platform.up();
    assert.deepEqual(await restartOrder(), ["kafka-a-0"]);
    assert.deepEqual(await replaced(), ["kafka-a-0", "kafka-b-0"]);
    await assertNothingLost("A setting prevents the second pool from starting, and is reverted");
  });
});
