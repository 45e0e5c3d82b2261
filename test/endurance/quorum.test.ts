/** Grows, shrinks and repairs a dynamic quorum on real pods, while clients write records and change metadata. */

import assert from "node:assert/strict";
import { registerControllerRequest } from "../../components/brokers/job/sidecar/protocol/featureRequests.ts";
import { sendSidecarRequest } from "../../components/brokers/job/sidecar/sendRequest.ts";
import { defaultMetadataVersion, METADATA_VERSION_FEATURE, metadataVersionLevel } from "../../kafka/features.ts";
import { defaultKafkaVersion } from "../../kafka/versions.ts";
import type { EventName } from "../../tools/docs/reliabilityEvents.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { topicFacts } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { readVoterIds, startMetadataWrites } from "../support/clients/metadataWrites.ts";
import { kafkaTool } from "../support/cluster/kafkaTool.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";
/** How long a metadata change may take while a majority of the voters runs. */
const METADATA_LIMIT_MS = 5_000;
/** The limit while every controller restarts, because brokers learn of a new leader only after a fetch has timed out. */
const METADATA_LIMIT_WITH_ELECTIONS_MS = 10_000;
const CONTROLLERS = [100, 101, 102, 103, 104];
const controllers = (replicas: number) => ({ controllers: { ...SELFMONITOR_STAGING.controllers, replicas } });

/**
 * Runs `work` under load, and asserts that no records were lost and that metadata changes stayed fast.
 * @param limitMs the limit for a metadata change, or infinity if no other Kafka node can serve in the meantime
 */
async function underLoad(
  platform: PlatformUnderTest,
  event: EventName,
  work: () => Promise<unknown>,
  limitMs = METADATA_LIMIT_MS,
): Promise<void> {
  const load = await startLoad({ ...platform.client, topic: TOPIC, ratePerSecond: 60, maxSeconds: 1_500 });
  const metadata = await startMetadataWrites(platform.client);
  await load.more(200);
  await work();
  await load.more(200, 120);
  const { longestMs, attempts, errors } = await metadata.stop();
  assertIntactDelivery(await load.stop(), 400, event);
  if (!Number.isFinite(limitMs)) return;
  assert.deepEqual(errors, []);
  assert.ok(longestMs < limitMs, `a change of metadata took ${longestMs} ms: ${attempts.join("; ")}`);
}

describe("a dynamic quorum", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;
  const assertVoters = async (count: number) => {
    assert.deepEqual(await readVoterIds(platform.client), CONTROLLERS.slice(0, count));
  };

  before(async () => {
    platform = await PlatformUnderTest.open("quorum", {
      ...SELFMONITOR_STAGING,
      ...controllers(1),
    });
    await platform.up();
  });
  after(() => platform.close());

  it("starts with the stack's controllers as its voters", () => assertVoters(1));

  it("R-CRD-28 grows from one controller to three, and no broker restarts", async () => {
    const brokerUids = () => platform.pods.list("kafka").then((pods) => pods.map(({ metadata }) => metadata?.uid));
    const before = await brokerUids();
    platform.keep(controllers(3));
    await underLoad(platform, "The quorum grows from one controller to three", () => platform.up());
    await assertVoters(3);
    assert.deepEqual(await brokerUids(), before);
  });

  it("R-CRD-34 readmits a controller that has lost its volume, without a deployment", async () => {
    const lost = "kafka-controller-1";
    await underLoad(platform, "A controller loses its volume", async () => {
      const { namespace } = platform.stack;
      await platform.pods.core.deleteNamespacedPersistentVolumeClaim({ namespace, name: `data-${lost}` });
      await platform.pods.remove(lost);
      await platform.pods.untilReady("kafka-controller", 3, 300);
    });
    await assertVoters(3);
  });

  it("grows to five controllers and shrinks to three, whichever controller is the leader", async () => {
    await underLoad(platform, "The quorum grows from three controllers to five", () => platform.up(controllers(5)));
    await assertVoters(5);
    await underLoad(platform, "The quorum shrinks from five controllers to three", () => platform.up());
    await assertVoters(3);
    await pollUntil("the removed controllers are gone", 120, async () => {
      return (await platform.pods.list("kafka-controller")).length === 3;
    });
    await platform.preview({}, { expectNoChanges: true });
  });
});

describe("a static quorum", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("static", {
      ...SELFMONITOR_STAGING,
      ...controllers(3),
      coordination: { quorum: "static" },
    });
    await platform.up();
  });
  after(() => platform.close());

  it("becomes dynamic in two steps that cannot be skipped, and then grows", async () => {
    await assert.rejects(platform.preview({ coordination: { quorum: "dynamic" } }), /quorum-kind-changed/);
    await platform.preview();
    const bothSteps = async () => {
      await platform.next("quorum");
      await platform.next("quorum");
    };
    await underLoad(platform, "A static quorum becomes dynamic", bothSteps, METADATA_LIMIT_WITH_ELECTIONS_MS);
    platform.keep({ coordination: { quorum: "dynamic" } });
    await underLoad(platform, "A quorum that used to be static grows", () => platform.up(controllers(5)));
    assert.deepEqual(await readVoterIds(platform.client), CONTROLLERS);
  });
});

describe("a combined broker and controller", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;
  const OLD_METADATA_VERSION = "4.2-IV1";
  const nodes = (replicas: number) => ({ kafka: { replicas, replicationFactor: replicas, heap: "256m" } });

  before(async () => {
    platform = await PlatformUnderTest.open("combined", {
      ...SELFMONITOR_STAGING,
      controllers: { ...SELFMONITOR_STAGING.controllers, mode: "combined" },
      ...nodes(1),
    });
    platform.keep({ kafka: { metadataVersion: OLD_METADATA_VERSION } });
    await platform.up();
  });
  after(() => platform.close());

  it("grows to three Kafka nodes and three replicas per partition in one deployment", async () => {
    const change = {
      ...nodes(3),
      ...allowUntilTomorrow("the new nodes get replicas too", "replication-factor-changed"),
    };
    await underLoad(
      platform,
      "The cluster grows from one combined node to three",
      () => platform.up(change),
      Number.POSITIVE_INFINITY,
    );
    assert.deepEqual(await readVoterIds(platform.client), [0, 1, 2]);
    const { [TOPIC]: topic } = await topicFacts(platform.client, [TOPIC]);
    assert.equal(topic?.replicationFactor, 3);
    platform.keep(change);
  });

  it("hands the quorum over to dedicated controllers, in two steps", async () => {
    await underLoad(platform, "Dedicated controllers take over from combined nodes", async () => {
      await platform.next("controllers");
      assert.deepEqual(await readVoterIds(platform.client), CONTROLLERS.slice(0, 3));
      await platform.next("controllers");
    });
    const { output } = await platform.pods.exec("kafka-0", [
      "grep",
      "process.roles",
      "/run/kafka-platform/server.properties",
    ]);
    assert.match(output, /^process\.roles=broker$/m);
    assert.deepEqual(await readVoterIds(platform.client), CONTROLLERS.slice(0, 3));
  });

  it("raises its metadata version afterwards, although Kafka still lists the brokers as controllers of an older release", async () => {
    const pods = await platform.pods.list("kafka-controller");
    // Register the brokers as the older release did. Only the active controller accepts these requests.
    const oldFeatures = new Map([
      [METADATA_VERSION_FEATURE, [7, metadataVersionLevel(OLD_METADATA_VERSION) ?? 0]],
    ] as const);
    const registered = pods.flatMap(({ status }) =>
      [0, 1, 2].map((id) =>
        sendSidecarRequest({ host: status?.podIP ?? "", port: 9093 }, registerControllerRequest(id, oldFeatures)),
      ),
    );
    const answers = await Promise.allSettled(registered);
    assert.equal(answers.filter(({ status }) => status === "fulfilled").length, 3);
    // An upgrade would restart all controllers.
    for (const { metadata } of pods) {
      await platform.pods.remove(metadata?.name ?? "");
      await pollUntil("the pod is replaced", 120, async () => {
        const pod = await platform.pods.get(metadata?.name ?? "");
        return pod.metadata?.uid !== metadata?.uid;
      });
      await platform.pods.untilReady("kafka-controller", 3, 240);
    }
    await platform.next("upgrade");
    const features = await kafkaTool(platform, "kafka-features.sh", "describe");
    assert.match(
      features,
      new RegExp(`metadata\\.version.*FinalizedVersionLevel: ${defaultMetadataVersion(defaultKafkaVersion("kraft"))}`),
    );
  });
});
