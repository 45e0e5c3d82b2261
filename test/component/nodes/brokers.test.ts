import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import type { KafkaBrokersArgs } from "../../../compat/adapters/nodeArgs.ts";
import { KafkaBrokers } from "../../../compat/classes/brokers.ts";
import { adminConfigPath } from "../../../components/brokers/config/adminProperties.ts";
import { brokerNodeSetArgs } from "../../../components/brokers/roles.ts";
import { kafkaStatefulSetSpec } from "../../../components/brokers/statefulSet.ts";
import { containerResources } from "../../../components/shared/pod.ts";
import { brokersArgs, testCluster, testResources } from "../../support/mocks/fixtures.ts";
import { kafkaContainers, nodePodSpec, serverContainer, serverPropertyLines } from "../../support/mocks/nodePods.ts";
import { expectPlain, inputAt, type RecordedResource, runWithMocks } from "../../support/mocks/world.ts";

const make = (change: Partial<KafkaBrokersArgs> = {}) =>
  runWithMocks(() => new KafkaBrokers("brokers", brokersArgs(change)));

describe("KafkaBrokers", () => {
  it("formats storage with --release-version only if the metadata version is not the release's default", async () => {
    const script = async (metadataVersion: string) =>
      String(
        inputAt(
          (await make({ cluster: testCluster({ kafka: { metadataVersion } }) })).one("ConfigMap"),
          "data[init.sh]",
        ),
      );
    assert.ok(!(await script("4.3-IV0")).includes("--release-version"));
    assert.match(await script("4.2-IV1"), /--release-version=4.2-IV1/);
  });

  it("R-BRK-33 creates exactly the expected children, each named after its parent", async () => {
    const { inventory } = await make();
    assert.deepEqual(inventory(), [
      "ConfigMap brokers-config",
      "KafkaBrokers brokers",
      "PodDisruptionBudget brokers-budget",
      "Service brokers-bootstrap",
      "Service brokers-broker-0",
      "Service brokers-broker-1",
      "Service brokers-broker-2",
      "Service brokers-headless",
      "ServiceAccount brokers-account",
      "StatefulSet brokers-nodes",
    ]);
  });

  it("R-BRK-01 R-CRD-21 runs the configured number of combined nodes under the configured name", async () => {
    const named = testCluster({ names: { brokers: "kafka-kraft", headless: "kafka-kraft-headless" } });
    const { one } = await make({ cluster: named });
    const set = one("StatefulSet");
    assert.equal(inputAt(set, "metadata.name"), "kafka-kraft");
    assert.equal(inputAt(set, "spec.replicas"), 3);
    assert.ok(serverPropertyLines(one("ConfigMap")).includes("process.roles=broker,controller"));
  });

  it("R-CRD-22 R-CRD-23 lists every node as a voter, with its pod's DNS name in the headless Service", async () => {
    const { one } = await make({ cluster: testCluster({ kafka: { replicas: 3 } }) });
    const host = (n: number) => `${n}@kafka-${n}.kafka-headless.kafka.svc.cluster.local:9093`;
    assert.ok(
      serverPropertyLines(one("ConfigMap")).includes(`controller.quorum.voters=${host(0)},${host(1)},${host(2)}`),
    );
  });

  it("R-CRD-26 gives the cluster id to the init script, which formats the storage", async () => {
    const { one } = await make({ clusterId: pulumi.output("MkU3OEVBNTcwNTJENDM2Qk") });
    assert.deepEqual(
      serverContainer(one("StatefulSet")).env.find(({ name }) => name === "CLUSTER_ID"),
      {
        name: "CLUSTER_ID",
        value: "MkU3OEVBNTcwNTJENDM2Qk",
      },
    );
    assert.match(String(inputAt(one("ConfigMap"), "data[init.sh]")), /format --ignore-formatted/);
  });

  it("R-BRK-02 R-PRG-04 runs the configured image", async () => {
    const { one } = await make({ cluster: testCluster({ kafka: { image: "registry.example/kafka@sha256:0123" } }) });
    for (const container of kafkaContainers(one("StatefulSet"))) {
      assert.equal(container["image"], "registry.example/kafka@sha256:0123", container.name);
    }
  });

  it("R-BRK-03 R-BRK-04 R-NS-09 gives every Kafka container the configured requests and limits", async () => {
    const stated = containerResources({ requests: { cpu: "2", memory: "16Gi" }, limits: { cpu: "4", memory: "16Gi" } });
    const { one } = await make({ resources: stated });
    for (const container of kafkaContainers(one("StatefulSet"))) assert.deepEqual(container["resources"], stated);
  });

  it("R-BRK-05 R-BRK-06 passes the heap and G1 flags to the JVM", async () => {
    const { one } = await make({
      cluster: testCluster({ kafka: { heap: "8g", jvmOptions: ["-XX:+AlwaysPreTouch"] } }),
    });
    const { command } = serverContainer(one("StatefulSet"));
    assert.equal(command[0], "env");
    assert.ok(command.includes("KAFKA_HEAP_OPTS=-Xms8g -Xmx8g"));
    const flags = command.find((word) => word.startsWith("KAFKA_JVM_PERFORMANCE_OPTS="));
    assert.match(flags ?? "", /-XX:\+UseG1GC .*-XX:\+AlwaysPreTouch$/);
    assert.match(command.at(-2) ?? "", /kafka-server-start\.sh$/);
  });

  it("R-LSN-10 leaves the server's heap out of the environment that admin tools in its container inherit", async () => {
    const { env } = serverContainer((await make()).one("StatefulSet"));
    assert.deepEqual(
      env.map(({ name }) => name),
      ["CLUSTER_ID", "REVISION", "LOG_DIR"],
    );
  });

  it("R-LSN-10 mounts a file for --command-config in every mode, and restarts nothing when it changes", async () => {
    for (const mode of ["plaintext", "scram", "scram-tls"] as const) {
      const { one } = await make({ cluster: testCluster({ security: { mode } }) });
      assert.match(String(inputAt(one("ConfigMap"), "data[admin.properties]")), /^security\.protocol=/m, mode);
      const mounts = serverContainer(one("StatefulSet"))["volumeMounts"] as { name: string; mountPath: string }[];
      assert.ok(
        mounts.some((mount) => mount.name === "config" && adminConfigPath("CLIENT").startsWith(`${mount.mountPath}/`)),
      );
    }
    const nodes = brokerNodeSetArgs(brokersArgs());
    const admin = { "admin.properties": [{ why: "another", entries: [["security.protocol", "SSL"]] }] } as const;
    assert.deepEqual(kafkaStatefulSetSpec({ ...nodes, admin }), kafkaStatefulSetSpec(nodes));
  });

  it("restarts no broker for the default controller timeout, but does for the same value in kafka.config", () => {
    const key = "controller.socket.timeout.ms";
    const nodes = brokerNodeSetArgs(brokersArgs());
    const properties = nodes.properties.filter(({ entries }) => !entries.some(([name]) => name === key));
    assert.equal(properties.length, nodes.properties.length - 1);
    assert.deepEqual(kafkaStatefulSetSpec({ ...nodes, properties }), kafkaStatefulSetSpec(nodes));
    const cluster = testCluster({ kafka: { config: { [key]: "10000" } } });
    assert.notDeepEqual(kafkaStatefulSetSpec(brokerNodeSetArgs(brokersArgs({ cluster }))), kafkaStatefulSetSpec(nodes));
  });

  describe("volumes", () => {
    const claims = (set: RecordedResource) =>
      (
        inputAt(set, "spec.volumeClaimTemplates") as { metadata: { name: string }; spec: Record<string, unknown> }[]
      ).map(({ metadata, spec }) => [metadata.name, spec]);

    it("R-BRK-07 R-BRK-08 R-BRK-31 are claimed for data and optionally for logs, with the configured StorageClass", async () => {
      const storage = { class: "fast-ssd", data: "500Gi", logs: "100Gi" };
      const { one } = await make({ cluster: testCluster({ kafka: { storage } }) });
      const spec = (size: string) => ({
        accessModes: ["ReadWriteOnce"],
        storageClassName: "fast-ssd",
        resources: { requests: { storage: size } },
      });
      assert.deepEqual(claims(one("StatefulSet")), [
        ["data", spec("500Gi")],
        ["logs", spec("100Gi")],
      ]);
      const mounts = serverContainer(one("StatefulSet"))["volumeMounts"] as { name: string; mountPath: string }[];
      const path = (volume: string) => mounts.find(({ name }) => name === volume)?.mountPath ?? "";
      assert.notEqual(path("data"), "");
      assert.ok(!path("logs").startsWith(path("data")), "logs are not inside the data volume");
    });

    it("use the default StorageClass, and an emptyDir for logs, unless configured otherwise", async () => {
      const { one } = await make({
        cluster: testCluster({ kafka: { storage: { class: null, data: "10Gi", logs: null } } }),
      });
      assert.deepEqual(claims(one("StatefulSet")), [
        ["data", { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "10Gi" } } }],
      ]);
      const volumes = nodePodSpec(one("StatefulSet"))["volumes"] as { name: string; emptyDir?: object }[];
      assert.ok(volumes.find(({ name }) => name === "logs")?.emptyDir);
    });

    it("have their sizes in an annotation of the StatefulSet, so that a resize shows in the preview", async () => {
      const sizes = async (storage: KafkaBrokersArgs["cluster"]["kafka"]["storage"]) => {
        const { one } = await make({ cluster: testCluster({ kafka: { storage } }) });
        return inputAt(one("StatefulSet"), "metadata.annotations[kafka-platform/volumes]");
      };
      assert.equal(await sizes({ class: null, data: "10Gi", logs: null }), "data=10Gi");
      assert.equal(await sizes({ class: null, data: "20Gi", logs: "5Gi" }), "data=20Gi,logs=5Gi");
    });

    it("are retained when the StatefulSet is deleted or scaled, and changes to their templates are ignored", async () => {
      const set = (await make()).one("StatefulSet");
      assert.deepEqual(inputAt(set, "spec.persistentVolumeClaimRetentionPolicy"), {
        whenDeleted: "Retain",
        whenScaled: "Retain",
      });
      assert.deepEqual(set.options.ignoreChanges, ["spec.volumeClaimTemplates"]);
    });
  });

  describe("Services", () => {
    it("R-LSN-04 R-LSN-11 include a headless Service that publishes unready pods too, whose DNS names brokers advertise", async () => {
      const { one } = await make();
      const headless = one("Service", "brokers-headless");
      assert.equal(inputAt(headless, "metadata.name"), "kafka-headless");
      assert.equal(inputAt(headless, "spec.clusterIP"), "None");
      assert.equal(inputAt(headless, "spec.publishNotReadyAddresses"), true);
      assert.equal(inputAt(one("StatefulSet"), "spec.serviceName"), "kafka-headless");
      const advertised = serverPropertyLines(one("ConfigMap")).find((line) => line.startsWith("advertised.listeners="));
      assert.match(advertised ?? "", /CLIENT:\/\/@POD@\.kafka-headless\.kafka\.svc\.cluster\.local:9092/);
    });

    it("R-LSN-01 R-LSN-05 include one bootstrap Service on port 9092 that routes only to ready brokers", async () => {
      const { one } = await make({ cluster: testCluster({ names: { bootstrap: "kafka" } }) });
      const bootstrap = one("Service", "brokers-bootstrap");
      assert.equal(inputAt(bootstrap, "metadata.name"), "kafka");
      assert.deepEqual(inputAt(bootstrap, "spec.ports"), [
        { name: "tcp-client", port: 9092, targetPort: 9092, protocol: "TCP" },
      ]);
      assert.equal(inputAt(bootstrap, "spec.publishNotReadyAddresses"), undefined);
      assert.deepEqual(inputAt(bootstrap, "spec.selector"), {
        app: "kafka",
        "app.kubernetes.io/part-of": "kafka-platform",
      });
    });

    it("include one per broker, which is named after the pod and routes to it before it is ready", async () => {
      const { all } = await make();
      const own = all("Service").filter(({ name }) => name.startsWith("brokers-broker-"));
      assert.deepEqual(own.map((service) => inputAt(service, "metadata.name")).sort(), [
        "kafka-0",
        "kafka-1",
        "kafka-2",
      ]);
      for (const service of own) {
        const name = inputAt(service, "metadata.name");
        assert.deepEqual(inputAt(service, "spec.selector"), { "statefulset.kubernetes.io/pod-name": name });
        assert.equal(inputAt(service, "spec.publishNotReadyAddresses"), true);
      }
    });

    it("include the configured aliases of the bootstrap Service", async () => {
      const { one } = await make({ cluster: testCluster({ names: { aliases: ["kafka-service"] } }) });
      const alias = one("Service", "brokers-alias-kafka-service");
      assert.equal(inputAt(alias, "metadata.name"), "kafka-service");
      assert.deepEqual(inputAt(alias, "spec"), inputAt(one("Service", "brokers-bootstrap"), "spec"));
    });

    it("R-CRD-24 R-LSN-13 expose the controller port only on the headless Service, and no port twice", async () => {
      const { all } = await make();
      const ports = (service: RecordedResource) =>
        (inputAt(service, "spec.ports") as { port: number }[]).map(({ port }) => port);
      for (const service of all("Service")) {
        const expected = service.name === "brokers-headless" ? [9092, 9091, 9093] : [9092];
        assert.deepEqual(ports(service), expected, service.name);
        assert.equal(inputAt(service, "spec.type") ?? "ClusterIP", "ClusterIP");
      }
    });

    it("do not make Pulumi wait for pods that are created after them", async () => {
      for (const service of (await make()).all("Service")) {
        if (inputAt(service, "spec.clusterIP") === "None") continue;
        assert.equal(inputAt(service, "metadata.annotations[pulumi.com/skipAwait]"), "true", service.name);
      }
    });

    it("R-LSN-12 are returned both as the full broker list and as a single bootstrap address", async () => {
      const { result } = await make({ cluster: testCluster({ names: { bootstrap: "kafka" } }) });
      assert.equal(
        result.brokers,
        [0, 1, 2].map((n) => `kafka-${n}.kafka-headless.kafka.svc.cluster.local:9092`).join(","),
      );
      assert.equal(result.bootstrap, "kafka.kafka.svc.cluster.local:9092");
    });

    it("R-LSN-03 have a dedicated listener for inter-broker traffic", async () => {
      const lines = serverPropertyLines((await make()).one("ConfigMap"));
      assert.ok(lines.includes("inter.broker.listener.name=REPLICATION"));
      assert.ok(lines.includes("listeners=CLIENT://:9092,REPLICATION://:9091,CONTROLLER://:9093"));
    });
  });

  it("keeps secrets out of its ConfigMap", async () => {
    expectPlain((await make()).one("ConfigMap"));
  });

  it("R-USR-12 logs the authorizer's decisions in the modes with authentication", async () => {
    const log = async (mode: "plaintext" | "scram" | "scram-tls") =>
      String(
        inputAt(
          (await make({ cluster: testCluster({ security: { mode } }) })).one("ConfigMap"),
          "data[log4j2.properties]",
        ),
      );
    assert.doesNotMatch(await log("plaintext"), /authorizer/);
    for (const mode of ["scram", "scram-tls"] as const) assert.match(await log(mode), /=kafka\.authorizer\.logger$/m);
  });

  it("has no controller role and no controller port if the stack has dedicated controllers", async () => {
    const { one } = await make({ cluster: testCluster({ controllers: { mode: "dedicated" } }) });
    const lines = serverPropertyLines(one("ConfigMap"));
    assert.ok(lines.includes("process.roles=broker"));
    assert.ok(lines.some((line) => line.startsWith("controller.quorum.voters=100@kafka-controller-0.")));
    assert.deepEqual(
      (inputAt(one("Service", "brokers-headless"), "spec.ports") as { port: number }[]).map(({ port }) => port),
      [9092, 9091],
    );
  });

  it("registers the same resources in a preview as in an update", async () => {
    const preview = await runWithMocks(() => new KafkaBrokers("brokers", brokersArgs({ resources: testResources })), {
      preview: true,
    });
    assert.deepEqual(preview.inventory(), (await make()).inventory());
  });
});
