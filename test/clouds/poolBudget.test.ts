/** Tests the brokers' PodDisruptionBudget against the real disruption controller. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { V1PodDisruptionBudget } from "@kubernetes/client-node";
import { ignoreStatus } from "../support/clouds/apiClient.ts";
import { type ImitatedCloud, sharedCloud } from "../support/clouds/imitatedCloud.ts";
import { applyBrokerObjects } from "../support/clouds/nodeObjects.ts";

const NAMESPACE = "pool-budget";
const CORE = `/api/v1/namespaces/${NAMESPACE}`;
const POOLS = { a: { firstId: 10, replicas: 1 }, b: { firstId: 20, replicas: 1 }, c: { firstId: 30, replicas: 1 } };
/** The disruption controller gets this long to recalculate the budget without the pod that is gone. */
const RECALCULATION_MS = 3_000;

describe("the disruption budget of three pools with one broker each", function () {
  this.timeout(240_000);
  let cloud: ImitatedCloud;

  before(async () => {
    cloud = await sharedCloud();
    await cloud.createNamespace(NAMESPACE);
    await applyBrokerObjects(cloud, NAMESPACE, { replicas: 0, pools: POOLS });
  });
  after(() => cloud.deleteNamespace(NAMESPACE));

  /** @returns false if the budget refuses the eviction */
  async function evict(name: string): Promise<boolean> {
    const eviction = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name } };
    const answer = await cloud.api.send("POST", `${CORE}/pods/${name}/eviction`, eviction).catch(ignoreStatus(429));
    return answer !== undefined;
  }

  const untilHealthy = (count: number): Promise<void> =>
    cloud.waitUntil(`${count} healthy brokers`, async () => {
      const path = `/apis/policy/v1/namespaces/${NAMESPACE}/poddisruptionbudgets/kafka`;
      const { status } = await cloud.api.get<V1PodDisruptionBudget>(path);
      return status?.currentHealthy === count && (await cloud.pods(NAMESPACE)).length === count;
    });

  async function forbidNewPods(): Promise<void> {
    const metadata = { name: "no-pods", namespace: NAMESPACE };
    await cloud.api.apply({ apiVersion: "v1", kind: "ResourceQuota", metadata, spec: { hard: { pods: "0" } } });
    const probe = { metadata: { name: "probe" }, spec: { containers: [{ name: "probe", image: "probe" }] } };
    await cloud.waitUntil("the quota to reject pods", async () =>
      (await cloud.api.send("POST", `${CORE}/pods?dryRun=All`, probe).catch(String)).includes("exceeded quota"),
    );
  }

  it("refuses a second eviction while the only pod of a pool cannot be created, and allows it afterwards", async () => {
    await untilHealthy(3);
    await forbidNewPods();
    assert.equal(await evict("kafka-a-0"), true);
    await untilHealthy(2);
    await sleep(RECALCULATION_MS);
    assert.equal(await evict("kafka-b-0"), false);

    await cloud.api.delete(`${CORE}/resourcequotas/no-pods`);
    await untilHealthy(3);
    assert.equal(await evict("kafka-b-0"), true);
  });
});
