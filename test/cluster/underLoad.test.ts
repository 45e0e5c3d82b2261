/** The everyday operations that stop brokers, under load. CI always runs this file, so keep it short. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { readClusterState } from "../../kafka/admin/clusterState.ts";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import type { EventName } from "../../tools/docs/reliabilityEvents.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { untilInSync, watchIsr } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";
const SETTINGS = {
  ...SELFMONITOR_STAGING,
  kafka: {
    heap: "224m",
    resources: { requests: { cpu: "50m", memory: "512Mi" }, limits: { memory: "704Mi" } },
    // A stopping broker waits for the other brokers for at most half of this time.
    terminationGrace: "300s",
  },
} as const;

describe("operations on three brokers under load", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("under-load", SETTINGS);
    await platform.up();
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
  });
  after(() => platform.close());

  const uids = async () => (await platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid ?? "");

  /** Runs an operation while a producer writes and a consumer reads, and checks that every record arrives once. */
  async function underLoad(operation: () => Promise<void>, event?: EventName) {
    const load = await startLoad({ ...platform.client, topic: TOPIC });
    try {
      await load.more(300);
      await operation();
      await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
      await load.more(300);
    } catch (error) {
      await load.stop().catch(() => undefined);
      throw error;
    }
    assertIntactDelivery(await load.stop(), 600, event);
  }

  /** Checks that `stop` replaces these brokers, and that only one of them is out of sync at a time. */
  async function assertReplacedInTurn(ordinals: readonly number[], stop: () => Promise<unknown>) {
    const old = (await uids()).filter((_, ordinal) => ordinals.includes(ordinal));
    const isr = watchIsr(platform.client, TOPIC);
    try {
      await stop();
      await pollUntil("the pods are replaced", 300, async () => !(await uids()).some((uid) => old.includes(uid)));
      await platform.pods.untilReady("kafka", 3);
    } finally {
      await isr.stop();
    }
    assert.equal(await isr.stop(), 2, "the fewest in-sync replicas");
  }

  /** Returns the number of replicas that are assigned to a broker, whether or not it is running. */
  async function countReplicasOn(broker: number) {
    const cluster = createKafkaClusterClient({ ...platform.client, security: { protocol: "PLAINTEXT" } });
    try {
      return (await readClusterState(cluster)).partitions.filter(({ replicas }) => replicas.includes(broker)).length;
    } finally {
      await cluster.close();
    }
  }

  it("R-BRK-27 R-OPS-12 a larger heap restarts one broker at a time", () =>
    underLoad(async () => {
      platform.keep({ kafka: { heap: "232m" } });
      await assertReplacedInTurn([0, 1, 2], () => platform.up());
    }, "A deployment restarts three brokers"));

  it("R-OPS-02 a fourth broker gets replicas, and is drained before it is removed again", () =>
    underLoad(async () => {
      const before = await uids();
      await platform.up({ kafka: { replicas: 4 } });
      assert.ok((await countReplicasOn(3)) > 0, "the new broker has no replicas");

      const [cancel, finished] = [new AbortController(), new AbortController()];
      const deployment = platform.up({}, { signal: cancel.signal }).finally(() => {
        finished.abort();
      });
      const outcome = Promise.allSettled([deployment]);
      const isRunning = async () =>
        (await platform.pods.list("kafka")).some(
          ({ metadata }) => metadata?.name === "kafka-3" && metadata.deletionTimestamp === undefined,
        );
      while (!finished.signal.aborted && (await isRunning())) await sleep(200);
      if (finished.signal.aborted) await deployment;
      const left = await countReplicasOn(3);
      // The deployment would wait for the replicas of the stopped broker until it times out.
      if (left > 0) cancel.abort();
      await outcome;
      assert.equal(left, 0, "the replicas on broker 3 when its pod was deleted");
      await deployment;
      assert.deepEqual(await uids(), before);
    }));

  it("R-BRK-28 a second eviction has to wait until the first broker is back", () =>
    underLoad(() =>
      assertReplacedInTurn([1, 2], async () => {
        await pollUntil("the first eviction is allowed", 60, () => platform.pods.evict("kafka-1"));
        assert.equal(await platform.pods.evict("kafka-2"), false, "two evictions at once");
        await pollUntil("the second eviction is allowed", 300, () => platform.pods.evict("kafka-2"));
      }),
    ));

  it("R-BRK-28 two brokers that are deleted at once stop one after the other", () =>
    underLoad(() =>
      assertReplacedInTurn([0, 1], () => Promise.all(["kafka-0", "kafka-1"].map((pod) => platform.pods.remove(pod)))),
    ));
});
