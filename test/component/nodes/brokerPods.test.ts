import assert from "node:assert/strict";
import type { KafkaBrokersArgs } from "../../../compat/adapters/nodeArgs.ts";
import { KafkaBrokers } from "../../../compat/classes/brokers.ts";
import { stopGateScript } from "../../../components/brokers/start/probes.ts";
import { platformPodSelector } from "../../../components/shared/labels.ts";
import { brokersArgs, testCluster, testSidecarRuntime } from "../../support/mocks/fixtures.ts";
import { findSidecarContainer, nodeContainers, nodePodSpec, serverContainer } from "../../support/mocks/nodePods.ts";
import { inputAt, type RecordedResource, runWithMocks } from "../../support/mocks/world.ts";

const make = (change: Partial<KafkaBrokersArgs> = {}) =>
  runWithMocks(() => new KafkaBrokers("brokers", brokersArgs(change)));
const checksum = (set: RecordedResource) => inputAt(set, "spec.template.metadata.annotations[kafka-platform/config]");

describe("KafkaBrokers", () => {
  describe("pods", () => {
    it("R-BRK-21 run as non-root, without capabilities and with a read-only root filesystem", async () => {
      const set = (await make()).one("StatefulSet");
      const spec = nodePodSpec(set);
      assert.deepEqual(spec["securityContext"], {
        runAsNonRoot: true,
        runAsUser: 1000,
        runAsGroup: 1000,
        fsGroup: 1000,
        fsGroupChangePolicy: "OnRootMismatch",
        seccompProfile: { type: "RuntimeDefault" },
      });
      assert.equal(spec["automountServiceAccountToken"], false);
      assert.equal(spec["enableServiceLinks"], false);
      for (const container of nodeContainers(set)) {
        assert.deepEqual(container["securityContext"], {
          allowPrivilegeEscalation: false,
          readOnlyRootFilesystem: true,
          capabilities: { drop: ["ALL"] },
        });
      }
    });

    it("use a ServiceAccount that does not automount a token", async () => {
      const { one } = await make();
      assert.equal(inputAt(one("ServiceAccount"), "automountServiceAccountToken"), false);
      assert.equal(
        nodePodSpec(one("StatefulSet"))["serviceAccountName"],
        inputAt(one("ServiceAccount"), "metadata.name"),
      );
    });

    it("R-BRK-19 are spread across Kubernetes nodes and zones according to the scheduling settings", async () => {
      const soft = await make({
        scheduling: {
          antiAffinity: "preferred",
          zoneSpread: "preferred",
          nodeSelector: {},
          tolerations: [],
          priorityClass: null,
        },
      });
      const hard = await make({
        scheduling: {
          antiAffinity: "required",
          zoneSpread: "required",
          nodeSelector: { pool: "kafka" },
          tolerations: [{ key: "kafka", operator: "Exists", effect: undefined }],
          priorityClass: "platform",
        },
      });
      const term = { labelSelector: { matchLabels: { app: "kafka" } }, topologyKey: "kubernetes.io/hostname" };
      const [softPod, hardPod] = [nodePodSpec(soft.one("StatefulSet")), nodePodSpec(hard.one("StatefulSet"))];
      assert.deepEqual(hardPod["affinity"], {
        podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] },
      });
      assert.deepEqual(softPod["affinity"], {
        podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: term }] },
      });
      const spread = (spec: Record<string, unknown>) =>
        (spec["topologySpreadConstraints"] as { whenUnsatisfiable: string; topologyKey: string }[])[0];
      assert.equal(spread(hardPod)?.whenUnsatisfiable, "DoNotSchedule");
      assert.equal(spread(softPod)?.whenUnsatisfiable, "ScheduleAnyway");
      assert.equal(spread(softPod)?.topologyKey, "topology.kubernetes.io/zone");
      assert.deepEqual(hardPod["tolerations"], [{ key: "kafka", operator: "Exists" }]);
      assert.deepEqual(hardPod["nodeSelector"], { pool: "kafka" });
      assert.equal(hardPod["priorityClassName"], "platform");
      assert.equal(nodePodSpec((await make()).one("StatefulSet"))["affinity"], undefined);
    });

    it("R-BRK-22 use a TCP probe for liveness and the sidecar for readiness, so that no probe starts a JVM", async () => {
      const kafka = serverContainer(
        (await make({ cluster: testCluster({ kafka: { startupBudget: 600_000 } }) })).one("StatefulSet"),
      );
      const probe = (name: string) => kafka[`${name}Probe`] as Record<string, number> & { tcpSocket?: object };
      for (const name of ["startup", "liveness"]) {
        assert.deepEqual(probe(name).tcpSocket, { port: "tcp-replication" }, name);
        assert.equal(probe(name)["exec"], undefined);
      }
      const start = probe("startup");
      assert.equal(
        (start["periodSeconds"] ?? 0) * (start["failureThreshold"] ?? 0),
        600,
        "a start has its whole budget",
      );
      const ready = probe("readiness");
      assert.deepEqual(ready["httpGet"], { path: "/readyz", port: 9080 });
      assert.equal((ready["periodSeconds"] ?? 0) * (ready["failureThreshold"] ?? 0), 20);
    });

    it("R-BRK-28 get the configured grace period, and may spend half of it waiting until it is safe to stop", async () => {
      const { one } = await make({ cluster: testCluster({ kafka: { terminationGrace: 900_000 } }) });
      const set = one("StatefulSet");
      assert.equal(nodePodSpec(set)["terminationGracePeriodSeconds"], 900);
      const command = ["bash", "-c", stopGateScript(9081, 455)];
      assert.deepEqual(serverContainer(set)["lifecycle"], { preStop: { exec: { command } } });
      assert.deepEqual(findSidecarContainer(set).env, [{ name: "GATE_SECONDS", value: "450" }]);
    });

    it("have a sidecar container that reads the broker's server.properties", async () => {
      const set = (await make()).one("StatefulSet");
      assert.deepEqual(
        nodeContainers(set).map(({ name }) => name),
        ["kafka", "sidecar"],
      );
      const { command, image, volumeMounts, ports } = findSidecarContainer(set);
      assert.equal(image, testSidecarRuntime.image);
      assert.deepEqual(command.slice(-2), ["/opt/sidecar/sidecar.mjs", "/run/kafka-platform/server.properties"]);
      assert.deepEqual(volumeMounts, [
        { name: "sidecar", mountPath: "/opt/sidecar", readOnly: true },
        { name: "rendered", mountPath: "/run/kafka-platform", readOnly: true },
      ]);
      assert.deepEqual(ports, [{ name: "http-sidecar", containerPort: 9080 }]);
      const volumes = nodePodSpec(set)["volumes"] as { name: string; configMap?: object }[];
      assert.deepEqual(volumes.find(({ name }) => name === "sidecar")?.configMap, { name: "kafka-sidecar" });
    });

    it("R-NS-05 exclude the sidecar's port from the mesh, whose proxy may exit while peers still call it", async () => {
      const set = (await make()).one("StatefulSet");
      for (const way of ["Inbound", "Outbound"]) {
        const annotation = `traffic.sidecar.istio.io/exclude${way}Ports`;
        assert.equal(inputAt(set, `spec.template.metadata.annotations[${annotation}]`), "9080");
      }
    });

    it("R-NS-05 name their ports by protocol for the mesh", async () => {
      const ports = serverContainer((await make()).one("StatefulSet"))["ports"] as { name: string }[];
      assert.deepEqual(
        ports.map(({ name }) => name),
        ["tcp-client", "tcp-replication", "tcp-controller"],
      );
    });
  });

  describe("changes", () => {
    it("start pods in parallel and roll them one at a time", async () => {
      const set = (await make()).one("StatefulSet");
      assert.equal(inputAt(set, "spec.podManagementPolicy"), "Parallel");
      assert.deepEqual(inputAt(set, "spec.updateStrategy"), { type: "RollingUpdate", rollingUpdate: { partition: 0 } });
      assert.equal(inputAt(set, "spec.minReadySeconds"), undefined);
    });

    it("R-BRK-23 roll the pods for a static property, but not for a dynamic property or unchanged settings", async () => {
      const before = checksum((await make()).one("StatefulSet"));
      assert.match(String(before), /^[0-9a-f]{8}$/);
      assert.equal(checksum((await make()).one("StatefulSet")), before);
      const after = async (kafka: { ioThreads?: number; config?: Record<string, string> }) =>
        checksum((await make({ cluster: testCluster({ kafka }) })).one("StatefulSet"));
      assert.notEqual(await after({ config: { "queued.max.requests": "600" } }), before);
      assert.equal(await after({ ioThreads: 16 }), before);
    });

    it("R-BRK-20 are limited to one unavailable node by a PodDisruptionBudget", async () => {
      const budget = (await make()).one("PodDisruptionBudget");
      assert.equal(inputAt(budget, "spec.maxUnavailable"), 1);
      assert.deepEqual(inputAt(budget, "spec.selector"), { matchLabels: platformPodSelector({ app: "kafka" }) });
    });

    it("R-PRG-08 are awaited for as long as a roll of every node may take", async () => {
      const { customTimeouts } = (await make()).one("StatefulSet").options;
      assert.deepEqual(customTimeouts, { create: "1200s", update: "4500s", delete: "900s" });
    });

    it("protect the StatefulSet and orphan its pods on replacement only with deletionProtection", async () => {
      const kept = (await make({ deletionProtection: true })).one("StatefulSet");
      const free = (await make()).one("StatefulSet");
      const policy = "metadata.annotations[pulumi.com/deletionPropagationPolicy]";
      assert.deepEqual([kept.options.protect, inputAt(kept, policy)], [true, "orphan"]);
      assert.deepEqual([free.options.protect, inputAt(free, policy)], [false, "background"]);
    });

    it("start pods only after their ConfigMap, ServiceAccount and Services exist", async () => {
      const { one, resources: registered } = await make();
      const before = one("StatefulSet").options.dependsOn.join();
      for (const { type, name } of registered) {
        if (/ConfigMap|Service/.test(type)) assert.ok(before.includes(`::${name}`), name);
      }
    });
  });
});
