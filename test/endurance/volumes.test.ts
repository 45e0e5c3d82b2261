/** Moves brokers to smaller volumes under load, with the steps in docs/runbooks/volumes.md. */
import assert from "node:assert/strict";
import { AppsV1Api, type V1PersistentVolumeClaim } from "@kubernetes/client-node";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { untilInSync } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES } from "../support/settings/selfMonitor.ts";

const requested = ({ spec }: V1PersistentVolumeClaim) => spec?.resources?.requests?.["storage"];

describe("three brokers that move to smaller volumes", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;

  before(async () => {
    // The default StorageClass does not allow expansion.
    const kafka = { storage: { class: "gp3", data: "2Gi" } };
    platform = await PlatformUnderTest.open("volumes", { ...SELFMONITOR_STAGING, kafka });
    await platform.up();
  });
  after(() => platform.close());

  it("replace their volumes one at a time without losing records, and do not restart when the StatefulSet is recreated", async () => {
    const { core } = platform.pods;
    const { kubeconfig, namespace } = platform.stack;
    const smaller = { kafka: { storage: { data: "1Gi" } } };
    await assert.rejects(platform.up(smaller), /volume-shrunk/);
    const load = await startLoad({ ...platform.client, topic: "user.events", ratePerSecond: 60, maxSeconds: 1_500 });
    await load.more(300);
    const uids = async () => (await platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid);
    const before = await uids();
    const sets = kubeconfig.makeApiClient(AppsV1Api);
    await sets.deleteNamespacedStatefulSet({ name: "kafka", namespace, propagationPolicy: "Orphan" });
    await platform.up(
      { ...smaller, ...allowUntilTomorrow("data are copied over", "volume-shrunk") },
      { refresh: true },
    );
    assert.deepEqual(await uids(), before);
    for (const ordinal of [2, 1, 0]) {
      const [pod, name] = [`kafka-${ordinal}`, `data-kafka-${ordinal}`];
      const old = (await platform.pods.get(pod)).metadata?.uid;
      await core.deleteNamespacedPersistentVolumeClaim({ name, namespace });
      await platform.pods.remove(pod);
      await pollUntil(`${pod} is another one`, 300, async () =>
        (await platform.pods.list("kafka")).some(
          ({ metadata }) => metadata?.name === pod && metadata.uid !== undefined && metadata.uid !== old,
        ),
      );
      await platform.pods.untilReady("kafka", 3, 600);
      await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
      const claim = await core.readNamespacedPersistentVolumeClaim({ name, namespace });
      assert.equal(claim.spec?.resources?.requests?.["storage"], "1Gi");
    }
    await load.more(300, 120);
    assertIntactDelivery(await load.stop(), 600, "The brokers move to smaller volumes");
  });

  it("get the current size for a replaced volume, not that of the StatefulSet's claim template", async () => {
    const { core } = platform.pods;
    const claim = { name: "data-kafka-2", namespace: platform.stack.namespace };
    // The local cluster's storage does not resize, so the test reports the capacity that the deployment waits for.
    const resize = async (name: string) => {
      const own = { ...claim, name };
      await pollUntil(
        `${name} requests 3Gi`,
        300,
        async () => requested(await core.readNamespacedPersistentVolumeClaim(own)) === "3Gi",
      );
      const body = [{ op: "replace", path: "/status/capacity/storage", value: "3Gi" }];
      await core.patchNamespacedPersistentVolumeClaimStatus({ ...own, body });
    };
    const resizing = [0, 1, 2].map((ordinal) => resize(`data-kafka-${ordinal}`));
    await Promise.all([platform.up({ kafka: { storage: { data: "3Gi" } } }), ...resizing]);
    const old = (await core.readNamespacedPersistentVolumeClaim(claim)).metadata?.uid;
    await core.deleteNamespacedPersistentVolumeClaim(claim);
    await platform.pods.remove("kafka-2");
    await pollUntil("the new claim requests 3Gi", 300, async () => {
      const found = await core.readNamespacedPersistentVolumeClaim(claim);
      return found.metadata?.uid !== old && requested(found) === "3Gi";
    });
  });
});
