/** Runs the benchmark with the agent's bundle, as its Job does, against a real broker on loopback. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { ConfigResourceTypes, IncrementalAlterConfigOperationTypes } from "@platformatic/kafka";
import type { BenchmarkReport } from "../../components/benchmark/job/benchmark.ts";
import { readActualAccess } from "../../components/users/job/observe.ts";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { type AgentCluster, startAgentCluster } from "../support/processes/agentCluster.ts";
import { ADMIN_CREDENTIALS, SecuredBroker } from "../support/processes/securedBroker.ts";

describe("benchmark on a real broker", function () {
  this.timeout(240_000);
  let kafka: AgentCluster;
  const run = (...args: string[]) =>
    kafka.agent<{ runs: readonly BenchmarkReport[] }>("benchmark", "--like", "orders", ...args);

  /** Returns the number of records that the running benchmark has written. */
  const written = async (): Promise<number> => {
    const cluster = createKafkaClusterClient({ brokers: kafka.client.brokers, security: { protocol: "PLAINTEXT" } });
    try {
      const { topics } = await cluster.call("any", "Metadata", null, false, false);
      const name = topics.find((topic) => topic.name?.startsWith("_kafka-platform-benchmark-"))?.name;
      if (!name) return 0;
      const partitions = [0, 1].map((partitionIndex) => ({ partitionIndex, currentLeaderEpoch: -1, timestamp: -1n }));
      const found = await cluster.call("any", "ListOffsets", -1, 0, [{ name, partitions }]);
      return found.topics.flatMap((topic) => topic.partitions).reduce((sum, { offset }) => sum + Number(offset), 0);
    } finally {
      await cluster.close();
    }
  };

  before(async () => {
    kafka = await startAgentCluster(1);
    await kafka.create("orders", [[0], [0]]);
  });
  after(() => kafka.close());

  it("R-PRF-05 writes and reads back the planned records with each codec, and deletes its topic", async () => {
    const { code, report, lines } = await run(
      ...["--rate", "200", "--records", "1000", "--threads", "2", "--compression", "none,lz4,snappy"],
      ...["--target-p99", "30s"],
    );
    assert.equal(code, 0, lines.join("\n"));
    assert.deepEqual(
      report.runs.map(({ compression }) => compression),
      ["none", "lz4", "snappy"],
    );
    for (const { answer, failed, unread, writing, reading } of report.runs) {
      assert.deepEqual([answer, failed, unread], ["met", 0, 0], lines.join("\n"));
      // The records of the warm-up are not counted.
      assert.ok(writing.records > 700 && writing.records <= 1000, String(writing.records));
      assert.equal(reading.records, writing.records);
    }
    assert.deepEqual(await withAdmin(kafka.client, (admin) => admin.listTopics()), ["orders"]);
  });

  it("R-PRF-06 counts the records that were due while the broker was frozen for two seconds as late", async () => {
    const [broker] = kafka.brokers.processes;
    assert.ok(broker);
    const running = run("--rate", "100", "--records", "1500", "--target-p99", "1s");
    // Wait until the warm-up is over, which takes 300 records.
    await pollUntil("records of the benchmark", 120, async () => (await written()) > 500);
    broker.kill("SIGSTOP");
    await sleep(2_000);
    broker.kill("SIGCONT");
    const { report, lines } = await running;
    const [{ answer, writing, reading } = { answer: "", writing: undefined, reading: undefined }] = report.runs;
    assert.ok(writing && reading, lines.join("\n"));
    assert.equal(answer, "missed", lines.join("\n"));
    for (const { max, late } of [writing, reading]) {
      assert.ok(max >= 1_900, lines.join("\n"));
      // The records that were due in the first of the two seconds waited for more than one second.
      assert.ok(late >= 90, lines.join("\n"));
    }
  });

  it("sends the acks setting that it is asked for, and `all` by default", async () => {
    const setRequestLogger = (value: string) =>
      withAdmin(kafka.client, (admin) => {
        const configs = [
          { name: "kafka.request.logger", value, configOperation: IncrementalAlterConfigOperationTypes.SET },
        ];
        return admin.incrementalAlterConfigs({
          resources: [{ resourceType: ConfigResourceTypes.BROKER_LOGGER, resourceName: "0", configs }],
        });
      });
    const readLog = () => readFileSync(join(kafka.folder, "brokers", "0", "log"), "utf8");
    const listAcks = async (...flags: string[]) => {
      const start = readLog().length;
      const { code, lines } = await run("--rate", "100", "--records", "100", "--target-p99", "30s", ...flags);
      assert.equal(code, 0, lines.join("\n"));
      return [
        ...new Set(
          [
            ...readLog()
              .slice(start)
              .matchAll(/"acks":(-?\d)/g),
          ].map(([, acks]) => acks),
        ),
      ];
    };
    await setRequestLogger("DEBUG");
    try {
      assert.deepEqual(
        [await listAcks(), await listAcks("--acks", "1"), await listAcks("--acks", "0")],
        [["-1"], ["1"], ["0"]],
      );
    } finally {
      await setRequestLogger("WARN");
    }
  });

  it("deletes its topic on SIGTERM, for example at the deadline of its Job", async () => {
    const brokers = ["--brokers", kafka.client.brokers.join(",")];
    const child = spawn(process.execPath, ["agent.mjs", "benchmark", "--like", "orders", ...brokers], {
      cwd: kafka.folder,
      stdio: ["ignore", "ignore", "pipe"],
    });
    await pollUntil("records of the benchmark", 120, async () => (await written()) > 0);
    child.kill("SIGTERM");
    const [said] = await Promise.all([text(child.stderr), once(child, "exit")]);
    assert.equal(child.exitCode, 1, said);
    assert.deepEqual(await withAdmin(kafka.client, (admin) => admin.listTopics()), ["orders"]);
  });
});

describe("benchmark on a broker that requires authentication", function () {
  this.timeout(240_000);
  let broker: SecuredBroker;
  before(async () => {
    broker = await SecuredBroker.start();
    const { code, lines } = await broker.reconcile([]);
    assert.equal(code, 0, lines);
  });
  after(() => broker.stop());

  it("R-PRF-06 uses a temporary user, and deletes that user and its ACLs afterwards", async () => {
    const { report, lines } = await broker.agent<{ runs: readonly BenchmarkReport[] }>(
      "benchmark",
      ...["--like", "orders", "--rate", "50", "--records", "100", "--target-p99", "30s"],
    );
    assert.equal(report.runs[0]?.answer, "met", lines);
    const { acls, credentials } = await readActualAccess(broker.admin, [], () => Promise.resolve(false));
    assert.deepEqual([[...acls], [...credentials.keys()]], [[], [ADMIN_CREDENTIALS.username]]);
  });
});
