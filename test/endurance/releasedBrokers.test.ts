/** Updates three brokers of the last release whose StatefulSets restarted their own pods. */
import assert from "node:assert/strict";
import { AppsV1Api, BatchV1Api } from "@kubernetes/client-node";
import { REPAIR_NAME } from "../../components/repair/names.ts";
import { EMBEDDED_VERSIONS } from "../../local/versions.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { runRepair } from "../support/cluster/repair.ts";
import { trackStoppedPods } from "../support/cluster/restarts.ts";
import { runUnderLoad, THREE_BROKERS } from "../support/cluster/threeBrokers.ts";
import { checkOutRelease } from "../support/engine/released.ts";

const RELEASE = "68ae1e10";

describe(`three brokers and a controller of the released commit ${RELEASE}`, function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("released-brokers", THREE_BROKERS);
    platform.keep({ kafka: { version: EMBEDDED_VERSIONS.kafka.at(-1) } });
    const release = await checkOutRelease(RELEASE);
    try {
      await platform.up({}, {}, release.deploy);
    } finally {
      release.remove();
    }
  });
  after(() => platform.close());

  /** Returns the update strategy of each StatefulSet, and how many of its pods have the current template. */
  async function describeSets(): Promise<string[]> {
    const { kubeconfig, namespace } = platform.stack;
    const { items } = await kubeconfig.makeApiClient(AppsV1Api).listNamespacedStatefulSet({ namespace });
    return items.map(({ metadata, spec, status }) =>
      [metadata?.name, spec?.updateStrategy?.type, status?.updatedReplicas].join(" "),
    );
  }

  it("switch to OnDelete under load, and no pod restarts or becomes outdated", async () => {
    assert.deepEqual(await describeSets(), ["kafka RollingUpdate 3", "kafka-controller RollingUpdate 1"]);
    const stopped = await trackStoppedPods(platform.pods);
    await runUnderLoad(platform, {}, async () => {
      await platform.up();
    });
    assert.deepEqual(await stopped(), []);
    assert.deepEqual(await describeSets(), ["kafka OnDelete 3", "kafka-controller OnDelete 1"]);
  });

  it("get the repair only when it is enabled, and then keep their pods, objects and field managers", async () => {
    const { kubeconfig, namespace } = platform.stack;
    const { core } = platform.pods;
    const describeServices = async (): Promise<string[]> =>
      (await core.listNamespacedService({ namespace })).items.map(({ metadata }) =>
        [metadata?.name, metadata?.uid, ...(metadata?.managedFields ?? []).map(({ manager }) => manager)].join(" "),
      );
    const cronJob = { namespace, name: REPAIR_NAME };
    await assert.rejects(kubeconfig.makeApiClient(BatchV1Api).readNamespacedCronJob(cronJob), { code: 404 });

    const [services, stopped] = [await describeServices(), await trackStoppedPods(platform.pods)];
    await platform.up({ repair: { enabled: true } });
    assert.deepEqual(await describeServices(), services);
    await core.deleteNamespacedService({ namespace, name: "kafka" });
    const { succeeded, log } = await runRepair(platform);
    assert.ok(succeeded, log);
    await core.readNamespacedService({ namespace, name: "kafka" });
    assert.deepEqual(await stopped(), []);
  });
});
