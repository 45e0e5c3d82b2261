/**
 * Measures draining a broker and filling it again. It compares `preflight` and `settle`, as a deployment runs them,
 * with Kafka's own tool executing the same plan.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { planDrain, planScaleUp } from "../../components/rollout/job/planner/plan.ts";
import { readClusterSizes } from "../../kafka/admin/clusterLoad.ts";
import { readClusterState } from "../../kafka/admin/clusterState.ts";
import { createKafkaClusterClient, type KafkaClusterClient } from "../../kafka/client/connection.ts";
import type * as commandInputs from "../../test/support/agent/commandInputs.ts";
import { withAdmin } from "../../test/support/clients/kafkaAdmin.ts";
import { startLocalBrokers } from "../brokers.ts";
import { type Checkout, importFromCheckout, THIS_CHECKOUT, withBaselineRelease } from "../release.ts";
import {
  type BenchMeasurement,
  type BenchScenario,
  compare,
  describeRounds,
  formatMsAsSeconds,
  readRounds,
  runContendersInTurns,
} from "../row.ts";
import type * as tools from "../tools.ts";
import {
  ensureKafkaHome,
  runKafkaJavaTool,
  runTimedProcess,
  SMALL_LOG_BROKER_CONFIG,
  withTemporaryFolder,
} from "../tools.ts";

const BROKERS = 3;
const TIMEOUT_MS = 600_000;
const PARTITIONS = 600;
const BYTES = 10_240;
const RECORDS = 6_000;
const GOAL = 1.1;
const TOPIC = "moved";
const TOOL = "org.apache.kafka.tools.reassign.ReassignPartitionsCommand";

export const reassignmentBenchmark: BenchScenario = {
  name: "reassign",
  run: (log) => withTemporaryFolder((folder) => withBaselineRelease((release) => measure(folder, release, log))),
};

/** The duration of each direction in milliseconds. */
interface Times {
  readonly drain: number;
  readonly spread: number;
}
type Mover = (address: string, brokers: number) => Promise<number>;

async function prepareAgent(checkout: Checkout, folder: string): Promise<Mover> {
  const { writeAgentBundle } = await importFromCheckout<typeof tools>(checkout, "bench/tools.ts");
  const { preflightArgs, settleArgs } = await importFromCheckout<typeof commandInputs>(
    checkout,
    "test/support/agent/commandInputs.ts",
  );
  const own = join(folder, checkout.name);
  mkdirSync(own);
  const agent = await writeAgentBundle(own);
  return async (address, brokers) => {
    const commandArgs =
      brokers < BROKERS ? preflightArgs(brokers, {}, TIMEOUT_MS) : settleArgs(brokers, {}, TIMEOUT_MS);
    const flags = ["--brokers", address, "--termination-log", join(own, "last-words")];
    return (await runTimedProcess(process.execPath, [agent, ...commandArgs, ...flags])).milliseconds;
  };
}

async function measure(folder: string, release: Checkout, log: (line: string) => void): Promise<BenchMeasurement[]> {
  const rounds = readRounds(3);
  const home = await ensureKafkaHome(join(folder, "kafka"), log);
  const [moveWithAgent, moveWithRelease] = [
    await prepareAgent(THIS_CHECKOUT, folder),
    await prepareAgent(release, folder),
  ];
  const moveWithKafkaTool: Mover = async (address, brokers) => {
    const load = await withCluster(address, async (cluster) =>
      readClusterSizes(cluster, await readClusterState(cluster)),
    );
    const remainingBrokers = load.brokers.filter(({ id }) => id < brokers);
    const moves =
      brokers < BROKERS
        ? planDrain(remainingBrokers, load.partitions, (id) => id >= brokers).moves
        : planScaleUp(remainingBrokers, load.partitions, [BROKERS - 1]);
    const partitions = moves.map(({ topic, partition, replicas }) => ({ topic, partition, replicas }));
    const plan = join(folder, "plan.json");
    writeFileSync(plan, JSON.stringify({ version: 1, partitions }));
    const tool = [TOOL, "--bootstrap-server", address, "--reassignment-json-file", plan];
    const start = performance.now();
    await runKafkaJavaTool(home, [...tool, "--execute"]);
    await waitForReassignments(address);
    await runKafkaJavaTool(home, [...tool, "--verify"]);
    return performance.now() - start;
  };

  const round = async (what: string, move: Mover): Promise<Times> => {
    const brokerOptions = { folder: join(folder, "brokers"), libs: join(home, "libs"), count: BROKERS, heap: "512m" };
    const brokers = await startLocalBrokers({ ...brokerOptions, properties: SMALL_LOG_BROKER_CONFIG });
    try {
      const [address = ""] = brokers.addresses;
      await createAndFillTopic(home, address);
      const times = { drain: await move(address, 2), spread: await move(address, 3) };
      log(`${what}: drain ${formatMsAsSeconds(times.drain)}, spread ${formatMsAsSeconds(times.spread)}`);
      return times;
    } finally {
      await brokers.stop();
    }
  };
  const [agent, tool, old] = await runContendersInTurns(
    rounds,
    () => round(THIS_CHECKOUT.name, moveWithAgent),
    () => round("kafka-reassign-partitions.sh", moveWithKafkaTool),
    () => round(release.name, moveWithRelease),
  );
  const row = (direction: keyof Times, what: string): BenchMeasurement => {
    const read = (all: readonly Times[]): number[] => all.map((times) => times[direction]);
    return compare({
      what,
      baseline: "`kafka-reassign-partitions.sh`",
      ours: read(agent),
      theirs: read(tool),
      previous: { ours: read(old), theirs: read(tool) },
      goal: GOAL,
      how:
        `${describeRounds(rounds)} Each run has three new KRaft brokers, and no throttle. The ${PARTITIONS} partitions have ` +
        `two replicas each, and contain ${Math.round((BYTES * RECORDS) / 1e6)} MB in total. The times include the startup of each process, the checks of the preflight ` +
        "Job and the elections of the settle Job. Kafka's tool receives the same reassignment plan as the agent, and runs once with `--execute` and once with " +
        "`--verify`. Between the two runs, the benchmark checks five times a second whether the moves have finished.",
    });
  };
  return [
    row("drain", `Moving ${PARTITIONS} replicas off one of three brokers`),
    row("spread", "Moving a fair share back to that broker"),
  ];
}

/** Creates a topic in which every partition has a replica on broker 2, and writes some records to it. */
async function createAndFillTopic(home: string, address: string): Promise<void> {
  const assignments = Array.from({ length: PARTITIONS }, (_, partition) => ({
    partition,
    brokers: partition % 2 === 0 ? [2, partition % 4 === 0 ? 0 : 1] : [partition % 4 === 1 ? 0 : 1, 2],
  }));
  await withAdmin({ brokers: [address] }, (admin) =>
    admin.createTopics({ topics: [TOPIC], partitions: -1, replicas: -1, assignments }),
  );
  const size = ["--record-size", String(BYTES), "--num-records", String(RECORDS), "--throughput", "-1"];
  const producer = ["--command-property", `bootstrap.servers=${address}`, "acks=all"];
  await runKafkaJavaTool(home, ["org.apache.kafka.tools.ProducerPerformance", "--topic", TOPIC, ...size, ...producer]);
}

const waitForReassignments = (address: string): Promise<void> =>
  withCluster(address, async (cluster) => {
    while ((await readClusterState(cluster)).partitions.some(({ moving }) => moving)) await sleep(200);
  });

async function withCluster<T>(address: string, body: (cluster: KafkaClusterClient) => Promise<T>): Promise<T> {
  const cluster = createKafkaClusterClient({ brokers: [address], security: { protocol: "PLAINTEXT" } });
  try {
    return await body(cluster);
  } finally {
    await cluster.close();
  }
}
