/** Runs SelfMonitor's development environment on real pods, and checks that its only Kafka node recovers from failures. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { localhostListenerSettings } from "../../cli/start/localhost.ts";
import { cacheFolder } from "../../local/cache.ts";
import { findKubectl } from "../../local/embedded.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { brokerSettings, topicFacts, topicNames } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SELFMONITOR_TOPIC_NAMES, selfMonitorTopics } from "../support/settings/selfMonitor.ts";

/** `npm start` uses the ports below this one. */
const NODE_PORT = 30_080;

describe("one broker: SelfMonitor's development environment", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("one", { externalAccess: localhostListenerSettings(NODE_PORT) });
    await platform.up();
  });
  after(() => platform.close());

  it("R-ENV-03 R-BRK-01 R-LOC-02 R-VAL-29 has one Ready broker and no dedicated controller", async () => {
    const [pod] = await platform.pods.untilReady("kafka", 1);
    assert.equal(pod?.metadata?.name, "kafka-0");
    assert.deepEqual(await platform.pods.list("kafka-controller"), []);
  });

  it("R-TOP-03 R-TOP-05 has exactly the 11 topics, with exactly their configs", async () => {
    assert.deepEqual(await topicNames(platform.client), SELFMONITOR_TOPIC_NAMES.toSorted());
    assert.deepEqual(await topicFacts(platform.client, SELFMONITOR_TOPIC_NAMES), selfMonitorTopics(1));
  });

  it("R-BRK-11 R-BRK-12 R-BRK-15 R-BRK-29 the broker runs with the preset's settings, with replication limited to one broker", async () => {
    const wanted = {
      "auto.create.topics.enable": "false",
      "unclean.leader.election.enable": "false",
      "auto.leader.rebalance.enable": "true",
      "compression.type": "snappy",
      "default.replication.factor": "1",
      "min.insync.replicas": "1",
      "offsets.topic.replication.factor": "1",
      "transaction.state.log.replication.factor": "1",
      "transaction.state.log.min.isr": "1",
    };
    assert.deepEqual(await brokerSettings(platform.client, 0, Object.keys(wanted)), wanted);
  });

  it("a program on this machine writes and reads at localhost, through the port-forward that npm start prints", async () => {
    const target = ["--namespace", platform.stack.namespace, "port-forward", "kafka-0", `${NODE_PORT}:9094`];
    const env = { ...process.env, KUBECONFIG: embeddedClusterPaths(cacheFolder()).kubeconfig };
    const forward = spawn(findKubectl(cacheFolder()), target, { env, stdio: ["ignore", "pipe", "inherit"] });
    try {
      await once(forward.stdout, "data");
      assert.equal(platform.outputs["externalBrokers"], `localhost:${NODE_PORT}`);
      const load = await startLoad({ brokers: [`localhost:${NODE_PORT}`], topic: "user.events" });
      await load.more(100);
      assertIntactDelivery(await load.stop(), 100);
    } finally {
      forward.kill();
    }
  });

  it("R-BRK-27 a broker whose process is killed under load restarts and keeps every acknowledged record", async () => {
    const load = await startLoad({ ...platform.client, topic: "user.events" });
    await load.more(300);
    const before = (await platform.pods.get("kafka-0")).status?.containerStatuses?.[0]?.restartCount ?? 0;
    await platform.pods.killProcess("kafka-0");
    await pollUntil("the container has restarted", 60, async () => {
      const [container] = (await platform.pods.get("kafka-0")).status?.containerStatuses ?? [];
      return (container?.restartCount ?? 0) > before;
    });
    await load.more(300, 120);
    assertIntactDelivery(await load.stop(), 600, "The only broker's process is killed");
  });

  it("R-BRK-27 a broker pod that is lost under load is recreated on its volume and keeps every acknowledged record", async () => {
    const load = await startLoad({ ...platform.client, topic: "fraud.alerts" });
    await load.more(300);
    const before = (await platform.pods.get("kafka-0")).metadata?.uid;
    await platform.pods.kill("kafka-0");
    await pollUntil("a new pod is Ready", 120, async () => {
      const [pod] = await platform.pods.untilReady("kafka", 1);
      return pod?.metadata?.uid !== before;
    });
    await load.more(300, 120);
    assertIntactDelivery(await load.stop(), 600, "The only broker's pod is killed");
  });

  it("a node refuses a volume with the layout of Bitnami's chart or of Strimzi, and changes nothing on it", async () => {
    const { pods, stack } = platform;
    const claim = await pods.core.readNamespacedPersistentVolumeClaim({
      namespace: stack.namespace,
      name: "data-kafka-0",
    });
    const { spec } = await pods.core.readPersistentVolume({ name: claim.spec?.volumeName ?? "" });
    const volume = spec?.hostPath?.path ?? spec?.local?.path ?? assert.fail("the volume is not a local folder");
    const listVolume = () => readdirSync(volume, { recursive: true, encoding: "utf8" }).sort();
    const stopBroker = async () => {
      await pods.scale("kafka", 0);
      await pollUntil("the broker has stopped", 120, async () => (await pods.list("kafka")).length === 0);
    };

    // Both installations keep the partitions and the metadata log in one folder.
    await stopBroker();
    renameSync(join(volume, "kafka-metadata/__cluster_metadata-0"), join(volume, "kafka-log0/__cluster_metadata-0"));
    rmSync(join(volume, "kafka-metadata"), { recursive: true });
    let folder = "kafka-log0";
    for (const next of ["data", "kafka-log0"]) {
      renameSync(join(volume, folder), join(volume, next));
      folder = next;
      const before = listVolume();
      await pods.scale("kafka", 1);
      const refusal = new RegExp(`^refused: found \\S+/${folder}/\\S+, which belongs to another installation`);
      await pollUntil(`the node has refused the folder ${folder}`, 60, async () => {
        const status = (await pods.list("kafka"))[0]?.status;
        return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].some(
          ({ state, lastState }) => refusal.test((state?.terminated ?? lastState?.terminated)?.message ?? ""),
        );
      });
      await stopBroker();
      assert.deepEqual(listVolume(), before);
    }
  });
});
