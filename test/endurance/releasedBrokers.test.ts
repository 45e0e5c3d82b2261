/** Updates three brokers of the last release whose StatefulSets restarted their own pods. */
import assert from "node:assert/strict";
import { AppsV1Api } from "@kubernetes/client-node";
import { EMBEDDED_VERSIONS } from "../../local/versions.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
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
});
