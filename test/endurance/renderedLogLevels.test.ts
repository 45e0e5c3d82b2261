/**
 * Checks that the oldest Kafka release, which uses log4j 1, starts with the rendered log levels and accepts new levels
 * from the sidecar.
 */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { localServerLoggers, watchLogLevels } from "../../components/brokers/job/sidecar/logLevels.ts";
import { parseLocalKafkaNode } from "../../components/brokers/job/sidecar/node.ts";
import { type LogLevels, resolveLogLevel } from "../../kafka/logLevels.ts";
import { NODE_CONFIG_FILES } from "../../kafka/paths.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { LoopbackCluster, type NodeSetName, renderedFiles } from "../support/processes/loopback.ts";

const VERSION = "3.9.2";
const AT_START: LogLevels = { root: "warn", "kafka.server": "debug", "state.change.logger": "info" };
const LATER: LogLevels = { root: "error", "kafka.network": "debug" };

for (const mode of ["zookeeper", "kraft"] as const)
  describe(`log levels of Kafka ${VERSION} on ${mode}`, function () {
    this.timeout(300_000);
    let pods: LoopbackCluster;

    before(async () => {
      pods = await LoopbackCluster.of(VERSION, "kafka");
      const files = await renderedFiles({
        preset: "none",
        environment: "dev",
        coordination: { mode },
        security: { mode: "plaintext" },
        monitoring: { enabled: false },
        kafka: { version: VERSION, replicas: 1, logLevels: AT_START },
        controllers: { mode: "dedicated", replicas: 1 },
        zookeeper: { replicas: 1 },
      });
      await pods.start(mode === "kraft" ? "kafka-controller" : "zookeeper", 0, files);
      await pods.start("kafka", 0, files);
    });
    after(() => pods.close());

    const sets: readonly NodeSetName[] = mode === "kraft" ? ["kafka", "kafka-controller"] : ["kafka"];
    for (const set of sets)
      it(`${set}-0 starts with the declared levels, and follows a change and a removal`, async () => {
        const { file, text } = pods.properties(set, 0);
        const server = localServerLoggers(parseLocalKafkaNode(file, text));
        const inPod = (name: string) => join(dirname(file), name);
        const files = {
          declared: inPod("declared"),
          applied: inPod("applied"),
          log4j: [inPod(NODE_CONFIG_FILES.log4j)],
        };
        const assertLevels = async (declared: LogLevels) => {
          const levels = [...(await pollUntil("the server answers", 60, () => server.read()))];
          assert.ok(levels.length > 50, `only ${levels.length} loggers`);
          const wrong = levels.filter(
            ([logger, level]) => (resolveLogLevel(logger, declared)?.toUpperCase() ?? level) !== level,
          );
          assert.deepEqual(wrong, []);
        };
        await assertLevels(AT_START);
        for (const declared of [LATER, {}]) {
          writeFileSync(files.declared, JSON.stringify(declared));
          await new Promise<void>((checked) => {
            // The pause never ends, so each sidecar makes one check.
            void watchLogLevels(
              files,
              server,
              console.log,
              () =>
                new Promise(() => {
                  checked();
                }),
            );
          });
          await assertLevels(declared);
        }
      });
  });
