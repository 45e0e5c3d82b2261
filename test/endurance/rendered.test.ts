/**
 * Runs ZooKeeper, a broker and a controller with the files of the generated ConfigMaps, through every phase of the migration to KRaft
 * under load. The servers are processes on loopback, which is minutes faster than pods and needs no cluster.
 */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { MigrationPhase } from "../../kafka/coordination.ts";
import { topicNames, untilBrokersKnown, untilInSync, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { LoopbackCluster, type RenderedFiles, renderedFiles } from "../support/processes/loopback.ts";

const VERSION = "3.9.2";
const filesOf = (phase: MigrationPhase | "done"): Promise<RenderedFiles> =>
  renderedFiles({
    kafka: { version: VERSION, replicas: 1 },
    controllers: { mode: "dedicated", replicas: 1 },
    zookeeper: { replicas: 1, chroot: "/kafka" },
    coordination: phase === "done" ? { mode: "kraft" } : { mode: "zookeeper", phase },
  });

describe("the generated files of a cluster that migrates from ZooKeeper to KRaft", function () {
  this.timeout(600_000);
  let pods: LoopbackCluster;
  const client = () => ({ brokers: pods.brokers(1) });

  before(async () => {
    pods = await LoopbackCluster.of(VERSION, "kafka");
    await pods.start("zookeeper", 0, await filesOf("zookeeper"), "128m");
    await pods.start("kafka", 0, await filesOf("zookeeper"));
    await untilBrokersKnown(client(), 1);
    await withAdmin(client(), (admin) => admin.createTopics({ topics: ["events"], partitions: 2, replicas: 1 }));
  });
  after(() => pods.close());

  const restart = async (set: "kafka" | "kafka-controller", phase: MigrationPhase | "done"): Promise<string> => {
    await pods.stop(set, 0);
    const prepared = await pods.start(set, 0, await filesOf(phase));
    await untilInSync(client(), ["events"]);
    return prepared;
  };
  const untilMetadataCopied = async (): Promise<void> => {
    for (let tries = 0; !/"kraft_metadata_offset":\d/.test(pods.zookeeper("get /kafka/migration")); tries++) {
      assert.ok(tries < 60, pods.log("kafka-controller", 0).slice(-2000));
      await sleep(1000);
    }
  };
  const createTopic = (name: string) =>
    withAdmin(client(), (admin) => admin.createTopics({ topics: [name], partitions: 1, replicas: 1 }));

  it("R-CRD-26 ZooKeeper gets the stack's cluster id from the first broker", () => {
    assert.match(pods.zookeeper("get /kafka/cluster/id"), /"id":"4L6g3nShT-eMCtK--X86sw"/);
  });

  it("R-CRD-30 R-CRD-33 migrates, rolls back and migrates completely, without lost or duplicate records", async () => {
    const load = await startLoad({ ...client(), topic: "events", ratePerSecond: 100 });
    await load.more(100);
    await pods.start("kafka-controller", 0, await filesOf("controllers"));
    await restart("kafka", "dual-write");
    await untilMetadataCopied();
    await restart("kafka", "brokers-kraft");
    await createTopic("made.on.kraft");
    await restart("kafka", "dual-write");
    await pods.stop("kafka-controller", 0);
    pods.zookeeper("deleteall /kafka/controller", "deleteall /kafka/migration");
    const rollbackLog = await restart("kafka", "rollback");
    assert.match(rollbackLog, /removed the metadata of a quorum that was given up/);
    await createTopic("made.on.zookeeper");

    const secondAttemptLog = await pods.start("kafka-controller", 0, await filesOf("controllers"));
    assert.match(secondAttemptLog, /removed the metadata of an attempt that was given up/);
    await restart("kafka", "dual-write");
    await untilMetadataCopied();
    await restart("kafka", "brokers-kraft");
    await restart("kafka-controller", "kraft");
    await pods.stop("zookeeper", 0);
    await restart("kafka", "done");
    await load.more(100);
    assert.deepEqual(await topicNames(client()), ["events", "made.on.kraft", "made.on.zookeeper"]);
    const { acknowledged, lost, duplicates, outOfOrder, missed } = await load.stop();
    // A producer may give up while the only broker restarts, so send errors are not checked.
    assert.deepEqual({ lost, duplicates, outOfOrder, missed }, { lost: [], duplicates: [], outOfOrder: [], missed: 0 });
    assert.ok(acknowledged >= 200, String(acknowledged));
  });
});
