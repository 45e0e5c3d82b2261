/** A dynamic quorum on real pods, with records and metadata written all along: it grows, shrinks and replaces a lost voter by itself. */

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
/** Milliseconds that a change of metadata may take while a majority of voters runs. */
const PROMPT = 5_000;
/** The same while each controller restarts: brokers learn of another leader once a fetch has timed out. */
const ELECTIONS = 10_000;
const CONTROLLERS = [100, 101, 102, 103, 104];
const controllers = (replicas: number) => ({ controllers: { ...SELFMONITOR_STAGING.controllers, replicas } });

/**
 * Something that happens while clients write, and then is over.
 * @param longest for a change of metadata; endless where no other node is there to serve meanwhile
 */
async function under(
  platform: PlatformUnderTest,
  event: EventName,
  work: () => Promise<unknown>,
  longest = PROMPT,
): Promise<void> {
  const load = await startLoad({ ...platform.client, topic: TOPIC, ratePerSecond: 60, maxSeconds: 900 });
  const metadata = await startMetadataWrites(platform.client);
  await load.more(200);
  await work();
  await load.more(200, 120);
  const { longestMs, attempts, errors } = await metadata.stop();
  assertIntactDelivery(await load.stop(), 400, event);
  if (!Number.isFinite(longest)) return;
  assert.deepEqual(errors, []);
  assert.ok(longestMs < longest, `a change of metadata took ${longestMs} ms: ${attempts.join("; ")}`);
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

  it("begins with the controllers of the stack", () => assertVoters(1));

  it("R-CRD-28 grows from one controller to three, and no broker restarts", async () => {
    const restarts = () => platform.pods.list("kafka").then((pods) => pods.map(({ metadata }) => metadata?.uid));
    const before = await restarts();
    platform.keep(controllers(3));
    await under(platform, "The quorum grows from one controller to three", () => platform.up());
    await assertVoters(3);
    assert.deepEqual(await restarts(), before);
  });

  it("R-CRD-34 has a controller back that has lost its volume, without an up", async () => {
    const lost = "kafka-controller-1";
    await under(platform, "A controller loses its volume", async () => {
      const { namespace } = platform.stack;
      await platform.pods.core.deleteNamespacedPersistentVolumeClaim({ namespace, name: `data-${lost}` });
      await platform.pods.remove(lost);
      await platform.pods.untilReady("kafka-controller", 3, 300);
    });
    await assertVoters(3);
  });

  it("grows to five and shrinks to three, the leader among those that go or not", async () => {
    await under(platform, "The quorum grows from three controllers to five", () => platform.up(controllers(5)));
    await assertVoters(5);
    await under(platform, "The quorum shrinks from five controllers to three", () => platform.up());
    await assertVoters(3);
    await pollUntil("the controllers that left are gone", 120, async () => {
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

  it("becomes dynamic in two steps, each of them refused where it comes too early, and grows", async () => {
    await assert.rejects(platform.preview({ coordination: { quorum: "dynamic" } }), /quorum-kind-changed/);
    await platform.preview();
    const bothSteps = async () => {
      await platform.next("quorum");
      await platform.next("quorum");
    };
    await under(platform, "A static quorum becomes dynamic", bothSteps, ELECTIONS);
    platform.keep({ coordination: { quorum: "dynamic" } });
    await under(platform, "A quorum that used to be static grows", () => platform.up(controllers(5)));
    assert.deepEqual(await readVoterIds(platform.client), CONTROLLERS);
  });
});

describe("a node that is broker and controller", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;
  const FORMER = "4.2-IV1";
  const nodes = (replicas: number) => ({ kafka: { replicas, replicationFactor: replicas, heap: "256m" } });

  before(async () => {
    platform = await PlatformUnderTest.open("combined", {
      ...SELFMONITOR_STAGING,
      controllers: { ...SELFMONITOR_STAGING.controllers, mode: "combined" },
      ...nodes(1),
    });
    platform.keep({ kafka: { metadataVersion: FORMER } });
    await platform.up();
  });
  after(() => platform.close());

  it("gets two more, and its partitions replicas on them, by one up", async () => {
    const change = {
      ...nodes(3),
      ...allowUntilTomorrow("two more nodes hold them, too", "replication-factor-changed"),
    };
    await under(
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
    await under(platform, "Dedicated controllers take over from combined nodes", async () => {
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

  it("raises its metadata version afterwards, though Kafka knows the brokers as controllers of an older release", async () => {
    const pods = await platform.pods.list("kafka-controller");
    // As that release registered them. The controller that leads takes it, and the others refuse.
    const asBefore = new Map([[METADATA_VERSION_FEATURE, [7, metadataVersionLevel(FORMER) ?? 0]]] as const);
    const registered = pods.flatMap(({ status }) =>
      [0, 1, 2].map((id) =>
        sendSidecarRequest({ host: status?.podIP ?? "", port: 9093 }, registerControllerRequest(id, asBefore)),
      ),
    );
    const answers = await Promise.allSettled(registered);
    assert.equal(answers.filter(({ status }) => status === "fulfilled").length, 3);
    // A new release restarts them all.
    for (const { metadata } of pods) {
      await platform.pods.remove(metadata?.name ?? "");
      await pollUntil("another pod", 120, async () => {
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
