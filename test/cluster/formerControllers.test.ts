/** Raises the metadata version of a real cluster after a controller has left the quorum. */
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type LocalBrokers, startLocalBrokers } from "../../bench/brokers.ts";
import { ensureKafkaHome, SMALL_LOG_BROKER_CONFIG } from "../../bench/tools.ts";
import { createSidecarClusterReader } from "../../components/brokers/job/sidecar/clusterView.ts";
import { parseLocalKafkaNode } from "../../components/brokers/job/sidecar/node.ts";
import {
  featureLevelsRequest,
  registerControllerRequest,
} from "../../components/brokers/job/sidecar/protocol/featureRequests.ts";
import { watchRemovedControllers } from "../../components/brokers/job/sidecar/removedControllers.ts";
import { applyFeatureUpgrades, findFeatureUpgrades } from "../../components/topics/job/features.ts";
import { createKafkaClusterClient, type KafkaClusterClient } from "../../kafka/client/connection.ts";
import { finalisedFeatureLevels, METADATA_VERSION_FEATURE } from "../../kafka/features.ts";

describe("a controller that has left the quorum", function () {
  this.timeout(120_000);
  const folder = mkdtempSync(join(tmpdir(), "former-controllers-"));
  const FORMER = 103;
  let brokers: LocalBrokers;
  let cluster: KafkaClusterClient;

  before(async () => {
    const libs = join(await ensureKafkaHome(join(folder, "kafka"), console.log), "libs");
    const options = { folder: join(folder, "brokers"), libs, heap: "256m", properties: SMALL_LOG_BROKER_CONFIG };
    brokers = await startLocalBrokers({ ...options, metadataVersion: "4.2-IV1" });
    cluster = createKafkaClusterClient({ brokers: brokers.addresses, security: { protocol: "PLAINTEXT" } });
  });
  after(async () => {
    await cluster.close();
    await brokers.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  it("blocks a metadata version upgrade until the leader's sidecar has registered it again", async () => {
    const file = join(folder, "brokers", "0", "server.properties");
    const clusterView = createSidecarClusterReader(parseLocalKafkaNode(file, readFileSync(file, "utf8")));
    await clusterView.quorum();
    // Register the controller with the feature range of Kafka 4.2.
    const former = finalisedFeatureLevels("4.2-IV1")[METADATA_VERSION_FEATURE] ?? 0;
    await clusterView.askLeader(registerControllerRequest(FORMER, new Map([[METADATA_VERSION_FEATURE, [7, former]]])));
    const raise = async (timeout: number) => {
      const retry = { deadline: Date.now() + timeout, say: () => undefined };
      return applyFeatureUpgrades(cluster, await findFeatureUpgrades(cluster, "4.3-IV0"), retry);
    };
    const [refusal] = (await raise(0)).failures;
    assert.match(refusal?.message ?? "", /Controller 103 only supports versions 7-29/);

    const log: string[] = [];
    await watchRemovedControllers(
      clusterView,
      () => clusterView.askLeader(featureLevelsRequest()),
      (line) => log.push(line),
      () => sleep(100),
    );
    assert.deepEqual(
      log.map((line) => line.split(",")[0]),
      [`controller ${FORMER} was removed`],
    );
    assert.deepEqual((await raise(10_000)).failures, []);
    assert.deepEqual(await findFeatureUpgrades(cluster, "4.3-IV0"), []);
  });
});
