/**
 * Tests the readiness of three brokers with one dedicated controller. A broker that is cut off is taken out of service,
 * but no broker is taken out when the quorum has no leader.
 */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { DiscoveryV1Api, PolicyV1Api } from "@kubernetes/client-node";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { untilInSync } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { isPodReady, pollUntil } from "../support/cluster/kube.ts";
import { isolatePod } from "../support/cluster/networkPartition.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SELFMONITOR_TOPIC_NAMES } from "../support/settings/selfMonitor.ts";

const DEDICATED = {
  environment: "staging",
  deletionProtection: false,
  monitoring: { enabled: false },
  controllers: { mode: "dedicated", replicas: 1 },
} as const;
const CONTROLLERS = "kafka-controller";

describe("brokers beside dedicated controllers", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("cutoff", DEDICATED);
    await platform.up();
    await platform.pods.untilReady("kafka", 3);
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
  });
  after(() => platform.close());

  const unreadyPods = async () =>
    (await platform.pods.list("kafka")).filter((pod) => !isPodReady(pod)).map(({ metadata }) => metadata?.name);
  /** Returns the pods that are ready endpoints of the client Service. */
  const served = async () => {
    const api = platform.stack.kubeconfig.makeApiClient(DiscoveryV1Api);
    const labelSelector = "kubernetes.io/service-name=kafka";
    const { items } = await api.listNamespacedEndpointSlice({ namespace: platform.stack.namespace, labelSelector });
    const ready = items.flatMap(({ endpoints }) => endpoints ?? []).filter(({ conditions }) => conditions?.ready);
    return ready.map(({ targetRef }) => targetRef?.name ?? "").sort();
  };
  const disruptionsAllowed = async () => {
    const api = platform.stack.kubeconfig.makeApiClient(PolicyV1Api);
    const place = { name: "kafka", namespace: platform.stack.namespace };
    return (await api.readNamespacedPodDisruptionBudget(place)).status?.disruptionsAllowed;
  };

  it("R-BRK-22 one that is cut off leaves the Service and counts in the disruption budget, and is back once it is heard", async () => {
    assert.deepEqual([await served(), await disruptionsAllowed()], [["kafka-0", "kafka-1", "kafka-2"], 1]);
    const load = await startLoad({ ...platform.client, topic: "user.events" });
    await load.more(300);
    const heal = await isolatePod(platform.pods, "kafka-1", ["kafka-0", "kafka-2", `${CONTROLLERS}-0`]);
    try {
      await pollUntil("kafka-1 is out of the Service", 90, async () => !(await served()).includes("kafka-1"));
      assert.deepEqual([await served(), await unreadyPods()], [["kafka-0", "kafka-2"], ["kafka-1"]]);
      await pollUntil("the budget has heard of it", 10, async () => (await disruptionsAllowed()) === 0);
      assert.equal(await platform.pods.evict("kafka-0"), false, "another one may not go");
    } finally {
      heal();
    }
    await platform.pods.untilReady("kafka", 3, 120);
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
    await load.more(300);
    assertIntactDelivery(await load.stop(), 600, "A broker is cut off from the other Kafka nodes");
  });

  it("R-BRK-22 all stay in service while the quorum has no leader, for longer than a probe is patient", async () => {
    await platform.pods.scale(CONTROLLERS, 0);
    await pollUntil("no controller is left", 120, async () => (await platform.pods.list(CONTROLLERS)).length === 0);
    const end = Date.now() + 60_000;
    while (Date.now() < end) {
      assert.deepEqual(await unreadyPods(), []);
      await sleep(1_000);
    }
    assert.deepEqual(await served(), ["kafka-0", "kafka-1", "kafka-2"]);
    await platform.pods.scale(CONTROLLERS, 1);
    await platform.pods.untilReady(CONTROLLERS, 1);
    assert.deepEqual(await unreadyPods(), []);
  });
});
