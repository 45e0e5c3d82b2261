/**
 * Tests real controllers of a dynamic quorum that have all lost their volumes. Their storage is prepared by the start
 * scripts of their pods.
 */
import assert from "node:assert/strict";
import { createSidecarClusterReader } from "../../components/brokers/job/sidecar/clusterView.ts";
import { parseLocalKafkaNode } from "../../components/brokers/job/sidecar/node.ts";
import { addVoterRequest } from "../../components/brokers/job/sidecar/protocol/quorumRequests.ts";
import { defaultKafkaVersion } from "../../kafka/versions.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { NEWEST_KAFKA_VERSION } from "../support/cluster/upgrade.ts";
import { LoopbackCluster, type RenderedFiles, renderedFiles } from "../support/processes/loopback.ts";

const SET = "kafka-controller";

for (const version of new Set([defaultKafkaVersion("kraft"), NEWEST_KAFKA_VERSION]))
  describe(`a dynamic quorum of Kafka ${version} that has lost all volumes`, function () {
    this.timeout(240_000);
    const pods = [0, 1, 2].map((ordinal) => `${SET}-${ordinal}`);
    let loopback: LoopbackCluster;
    let files: RenderedFiles;

    before(async () => {
      loopback = await LoopbackCluster.of(version, "kafka");
      files = await renderedFiles({
        kafka: { replicas: 3, version },
        controllers: { mode: "dedicated", replicas: 3 },
        coordination: { quorum: "dynamic" },
      });
    });
    after(() => loopback.close());

    /**
     * Starts all controllers, with the given list of previous voters in their ConfigMap.
     * @returns the output of their start scripts
     */
    const start = (voted: readonly string[]) => {
      const known = { ...files, [SET]: { ...files[SET], voted: voted.map((line) => `${line}\n`).join("") } };
      return Promise.all(pods.map((_, ordinal) => loopback.start(SET, ordinal, known)));
    };
    const view = () => {
      const { file, text } = loopback.properties(SET, 0);
      return createSidecarClusterReader(parseLocalKafkaNode(file, text));
    };

    it("elects no leader, and its pods log a hint about coordination.emptyVoters", async () => {
      for (const said of await start(pods))
        assert.match(said, /waits for voters that have.*coordination\.emptyVoters/s);
      assert.equal(await view().quorum(), undefined);
      await Promise.all(pods.map((_, ordinal) => loopback.stop(SET, ordinal)));
    });

    it("starts again with its first voter once all voters may be empty, and the other controllers can join", async () => {
      await start(pods.map((pod) => `${pod} may-be-empty`));
      const quorum = view();
      await pollUntil("the first one leads", 60, async () => (await quorum.quorum())?.leader === 100);
      for (const id of [101, 102]) {
        const endpoint = { name: "CONTROLLER", host: loopback.host(SET, id - 100), port: 9093 };
        await pollUntil(`${id} votes once it has the log`, 60, async () => {
          const replica = (await quorum.quorum())?.replicas.find((one) => one.id === id);
          if (replica) await quorum.askLeader(addVoterRequest(replica, [endpoint]));
          return replica !== undefined;
        });
      }
      assert.deepEqual([...((await quorum.quorum())?.lag.keys() ?? [])], [100, 101, 102]);
    });
  });
