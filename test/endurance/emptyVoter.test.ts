/** Tests voters that have lost their volumes. Two empty voters out of three could otherwise elect a leader with an empty log. */
import assert from "node:assert/strict";
import { BatchV1Api } from "@kubernetes/client-node";
import { untilInSync } from "../support/clients/kafkaAdmin.ts";
import { readVoterIds } from "../support/clients/metadataWrites.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES } from "../support/settings/selfMonitor.ts";

describe("a controller of a static quorum that has lost its volume", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;

  before(async () => {
    // A new stack gets a dynamic quorum, which replaces such a voter automatically (quorum.test.ts).
    platform = await PlatformUnderTest.open("voter", { ...SELFMONITOR_STAGING, coordination: { quorum: "static" } });
    await platform.up();
  });
  after(() => platform.close());

  it("R-CRD-26 R-CRD-34 refuses to start with an empty volume until emptyVoters lists it", async () => {
    const lost = "kafka-controller-2";
    await platform.pods.core.deleteNamespacedPersistentVolumeClaim({
      namespace: platform.stack.namespace,
      name: `data-${lost}`,
    });
    await platform.pods.remove(lost);
    await pollUntil("the controller refuses its empty volume", 180, async () => {
      const pod = await platform.pods.get(lost).catch(() => undefined);
      const server = pod?.status?.containerStatuses?.find(({ name }) => name === "kafka");
      return /has voted before/.test([server?.state, server?.lastState].map((one) => one?.terminated?.message).join());
    });
    await platform.up({ coordination: { emptyVoters: [lost] } });
    await platform.pods.remove(lost);
    await platform.pods.untilReady("kafka-controller", 3, 240);
    await platform.up();
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
  });
});

describe("a dynamic quorum that has lost all volumes", function () {
  this.timeout(1_800_000);
  const nodes = ["kafka-0", "kafka-1", "kafka-2"];
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("anew", {
      ...SELFMONITOR_STAGING,
      controllers: { ...SELFMONITOR_STAGING.controllers, mode: "combined" },
    });
    await platform.up();
  });
  after(() => platform.close());

  it("waits, and starts a new quorum with its first voter if emptyVoters lists all voters", async () => {
    const { namespace } = platform.stack;
    const { core } = platform.pods;
    const uids = async () => (await platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid);
    const former = await uids();
    for (const node of nodes) await core.deleteNamespacedPersistentVolumeClaim({ namespace, name: `data-${node}` });
    await Promise.all(nodes.map((node) => platform.pods.kill(node)));
    await pollUntil("all nodes wait for one that has the metadata", 240, async () => {
      const now = await uids();
      const read = async (name: string) => core.readNamespacedPodLog({ namespace, name, container: "kafka" });
      const logs = now.some((uid) => former.includes(uid)) ? [] : await Promise.all(nodes.map(read));
      return logs.length === 3 && logs.every((log) => log.includes("waits for voters that have"));
    });
    await platform.up({
      ...allowUntilTomorrow("all volumes are lost", "empty-voters-elect"),
      coordination: { emptyVoters: nodes },
    });
    await platform.pods.remove("kafka-0");
    await platform.pods.untilReady("kafka", 3, 600);
    // The Jobs must run again because their results are lost, although their inputs have not changed.
    const batch = platform.stack.kubeconfig.makeApiClient(BatchV1Api);
    const jobs = { labelSelector: "app=kafka-agent", propagationPolicy: "Background" };
    await batch.deleteCollectionNamespacedJob({ namespace, ...jobs });
    await platform.up({}, { refresh: true });
    assert.deepEqual(await readVoterIds(platform.client), [0, 1, 2]);
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
  });
});
