/**
 * Tests the switch from the update strategy of earlier releases to `OnDelete`. The API server rejects `OnDelete` if any
 * field of `rollingUpdate` remains, and the imitated cloud adds a default there that no field manager owns.
 */
import assert from "node:assert/strict";
import type { V1StatefulSet } from "@kubernetes/client-node";
import { type ImitatedCloud, sharedCloud } from "../support/clouds/imitatedCloud.ts";
import { applyBrokerObjects } from "../support/clouds/nodeObjects.ts";

const NAMESPACE = "update-strategy";
const BROKERS = { replicas: 3 };
const RELEASED_STRATEGY = { type: "RollingUpdate", rollingUpdate: { partition: 0 } };

describe("a StatefulSet with the update strategy of earlier releases", function () {
  this.timeout(240_000);
  let cloud: ImitatedCloud;

  before(async () => {
    cloud = await sharedCloud();
    await cloud.createNamespace(NAMESPACE);
  });
  after(() => cloud.deleteNamespace(NAMESPACE));

  async function readOnceReady() {
    const read = () => cloud.api.get<V1StatefulSet>(`/apis/apps/v1/namespaces/${NAMESPACE}/statefulsets/kafka`);
    await cloud.waitUntil("the brokers to be Ready", async () => {
      const { metadata, status } = await read();
      return status?.readyReplicas === BROKERS.replicas && status.observedGeneration === metadata?.generation;
    });
    const { spec, status } = await read();
    const uids = (await cloud.pods(NAMESPACE)).map(({ metadata }) => metadata.uid);
    return { strategy: spec?.updateStrategy, revision: status?.updateRevision, uids };
  }

  it("switches to OnDelete with server-side apply, and keeps its revision and its pods", async () => {
    await applyBrokerObjects(cloud, NAMESPACE, BROKERS, { updateStrategy: RELEASED_STRATEGY });
    const released = await readOnceReady();
    assert.deepEqual(released.strategy?.rollingUpdate, { partition: 0, maxUnavailable: 1 });

    await applyBrokerObjects(cloud, NAMESPACE, BROKERS);
    assert.deepEqual(await readOnceReady(), { ...released, strategy: { type: "OnDelete" } });
  });
});
