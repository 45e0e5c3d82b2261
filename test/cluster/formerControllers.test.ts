/** A controller that has left the quorum, and the metadata version of a real cluster that is to be raised afterwards. */
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Brokers, startBrokers } from "../../bench/brokers.ts";
import { kafkaHome, SMALL_LOGS } from "../../bench/tools.ts";
import { openClusterView } from "../../components/brokers/sidecar/clusterView.ts";
import { watchFormerControllers } from "../../components/brokers/sidecar/formerControllers.ts";
import { readNode } from "../../components/brokers/sidecar/node.ts";
import { features, registerController } from "../../components/brokers/sidecar/protocol/featureRequests.ts";
import { changesOfFeatures, raiseFeatures } from "../../components/topics/job/features.ts";
import { type Cluster, openCluster } from "../../kafka/client/connection.ts";
import { finalisedFeatures, METADATA_VERSION } from "../../kafka/features.ts";

describe("a controller that has left the quorum", function () {
  this.timeout(120_000);
  const folder = mkdtempSync(join(tmpdir(), "former-controllers-"));
  const FORMER = 103;
  let brokers: Brokers;
  let cluster: Cluster;

  before(async () => {
    const libs = join(await kafkaHome(join(folder, "kafka"), console.log), "libs");
    const options = { folder: join(folder, "brokers"), libs, heap: "256m", properties: SMALL_LOGS };
    brokers = await startBrokers({ ...options, metadataVersion: "4.2-IV1" });
    cluster = openCluster({ brokers: brokers.addresses, security: { protocol: "PLAINTEXT" } });
  });
  after(async () => {
    await cluster.close();
    await brokers.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  it("keeps the metadata version down until the sidecar of the leader has registered it anew", async () => {
    const file = join(folder, "brokers", "0", "server.properties");
    const clusterView = openClusterView(readNode(file, readFileSync(file, "utf8")));
    await clusterView.quorum();
    // As a node of Kafka 4.2 registers.
    const former = finalisedFeatures("4.2-IV1")[METADATA_VERSION] ?? 0;
    await clusterView.askLeader(registerController(FORMER, new Map([[METADATA_VERSION, [7, former]]])));
    const raise = async (timeout: number) => {
      const retry = { deadline: Date.now() + timeout, say: () => undefined };
      return raiseFeatures(cluster, await changesOfFeatures(cluster, "4.3-IV0"), retry);
    };
    const [refusal] = (await raise(0)).failures;
    assert.match(refusal?.message ?? "", /Controller 103 only supports versions 7-29/);

    const log: string[] = [];
    await watchFormerControllers(
      clusterView,
      () => clusterView.askLeader(features()),
      (line) => log.push(line),
      () => sleep(100),
    );
    assert.deepEqual(
      log.map((line) => line.split(":")[0]),
      [`controller ${FORMER} is gone`],
    );
    assert.deepEqual((await raise(10_000)).failures, []);
    assert.deepEqual(await changesOfFeatures(cluster, "4.3-IV0"), []);
  });
});
