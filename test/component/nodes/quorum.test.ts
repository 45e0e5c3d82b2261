import assert from "node:assert/strict";
import type { KafkaControllersArgs } from "../../../compat/adapters/nodeArgs.ts";
import { KafkaClusterId, KafkaControllers } from "../../../compat/classes/brokers.ts";
import { stopGateLifecycle } from "../../../components/brokers/start/probes.ts";
import { platformLabels, platformPodSelector } from "../../../components/shared/labels.ts";
import {
  testCluster,
  testIdentity,
  testResources,
  testScheduling,
  testSidecarRuntime,
} from "../../support/mocks/fixtures.ts";
import { findSidecarContainer, nodePodSpec, serverContainer } from "../../support/mocks/nodePods.ts";
import { hasKnownValue, inputAt, resolveOutput, runWithMocks } from "../../support/mocks/world.ts";

const make = (change: Partial<KafkaControllersArgs> = {}) =>
  runWithMocks(
    () =>
      new KafkaControllers("controllers", {
        namespace: "kafka",
        labels: platformLabels("kafka-controller", testIdentity),
        clusterId: "MkU3OEVBNTcwNTJENDM2Qk",
        cluster: testCluster({ controllers: { mode: "dedicated" } }),
        resources: testResources,
        scheduling: testScheduling,
        sidecar: testSidecarRuntime,
        deletionProtection: false,
        ...change,
      }),
  );

describe("KafkaControllers", () => {
  it("R-CRD-28 runs dedicated voters with a separate id range, and no Service for clients", async () => {
    const { inventory, one } = await make();
    assert.deepEqual(inventory(), [
      "ConfigMap controllers-config",
      "KafkaControllers controllers",
      "PodDisruptionBudget controllers-budget",
      "Service controllers-headless",
      "ServiceAccount controllers-account",
      "StatefulSet controllers-nodes",
    ]);
    const set = one("StatefulSet");
    assert.equal(inputAt(set, "metadata.name"), "kafka-controller");
    assert.equal(inputAt(set, "spec.replicas"), 3);
    assert.deepEqual(inputAt(set, "spec.selector.matchLabels"), { app: "kafka-controller" });
    assert.equal(inputAt(set, "spec.serviceName"), "kafka-controller-headless");
    const properties = String(inputAt(one("ConfigMap"), "data[server.properties]")).split("\n");
    assert.ok(properties.includes("process.roles=controller"));
    assert.ok(properties.some((line) => line.startsWith("controller.quorum.voters=100@kafka-controller-0.")));
    assert.match(String(inputAt(one("ConfigMap"), "data[init.sh]")), /node_id=\$\(\(100 \+ ordinal\)\)/);
  });

  it("R-CRD-24 exposes only the controller port, on a headless Service that publishes unready pods too", async () => {
    const headless = (await make()).one("Service");
    assert.deepEqual(inputAt(headless, "spec.ports"), [
      { name: "tcp-controller", port: 9093, targetPort: 9093, protocol: "TCP" },
    ]);
    assert.equal(inputAt(headless, "spec.publishNotReadyAddresses"), true);
    assert.equal(inputAt(headless, "spec.clusterIP"), "None");
  });

  it("has a separate PodDisruptionBudget from the brokers, so that neither role blocks the other", async () => {
    assert.deepEqual(inputAt((await make()).one("PodDisruptionBudget"), "spec"), {
      maxUnavailable: 1,
      unhealthyPodEvictionPolicy: "IfHealthyBudget",
      selector: { matchLabels: platformPodSelector({ app: "kafka-controller" }) },
    });
  });

  it("has a preStop hook that may spend half of the grace period waiting until it is safe to stop", async () => {
    const set = (await make()).one("StatefulSet");
    assert.deepEqual(serverContainer(set)["lifecycle"], stopGateLifecycle(120_000));
    assert.deepEqual(findSidecarContainer(set).env, [{ name: "GATE_SECONDS", value: "60" }]);
    assert.equal(nodePodSpec(set)["terminationGracePeriodSeconds"], 120);
  });

  it("is protected only with deletionProtection", async () => {
    assert.equal((await make({ deletionProtection: true })).one("StatefulSet").options.protect, true);
    assert.equal((await make()).one("StatefulSet").options.protect, false);
  });
});

describe("KafkaClusterId", () => {
  const id = (preview = false, deletionProtection = true) =>
    runWithMocks(() => new KafkaClusterId("cluster", { deletionProtection }), { preview });

  it("R-CRD-26 generates 16 random bytes once, encodes them as Kafka expects, and protects them", async () => {
    const { one, result } = await id();
    assert.equal(one("RandomId").options.protect, true);
    assert.equal(inputAt(one("RandomId"), "byteLength"), 16);
    assert.equal(inputAt(one("RandomId"), "keepers"), undefined, "nothing may draw it anew");
    assert.match(await resolveOutput(result.clusterId, "clusterId"), /^[\w-]{22}$/);
    assert.equal((await id(false, false)).one("RandomId").options.protect, false);
  });

  it("is unknown in the first preview", async () => {
    assert.equal(await hasKnownValue((await id(true)).result.clusterId), false);
  });
});
