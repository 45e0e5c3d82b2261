/**
 * Measures draining a broker and filling it again. It compares `preflight` and `settle`, as a deployment runs them,
 * with Kafka's own tool executing the same plan.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { planDrain, planScaleUp } from "../../components/rollout/job/planner/plan.ts";
import { readClusterSizes } from "../../components/rollout/job/reassign/load.ts";
import { readClusterState } from "../../components/rollout/job/reassign/state.ts";
import { createKafkaClusterClient, type KafkaClusterClient } from "../../kafka/client/connection.ts";
import { preflightArgs, settleArgs } from "../../test/support/agent/commandInputs.ts";
import { withAdmin } from "../../test/support/clients/kafkaAdmin.ts";
import { startLocalBrokers } from "../brokers.ts";
import {
  type BenchMeasurement,
  type BenchScenario,
  formatMsAsSeconds,
  formatTimeRatio,
  median,
  runContendersInTurns,
} from "../row.ts";
import {
  ensureKafkaHome,
  runKafkaJavaTool,
  runTimedProcess,
  SMALL_LOG_BROKER_CONFIG,
  withTemporaryFolder,
  writeAgentBundle,
} from "../tools.ts";

const BROKERS = 3;
const TIMEOUT_MS = 600_000;
const PARTITIONS = 600;
const BYTES = 10_240;
const RECORDS = 6_000;
const ROUNDS = 3;
const GOAL = 1.1;
const TOPIC = "moved";
const TOOL = "org.apache.kafka.tools.reassign.ReassignPartitionsCommand";

export const reassignmentBenchmark: BenchScenario = {
  name: "reassign",
  run: (log) => withTemporaryFolder((folder) => measure(folder, log)),
};

/** The duration of each direction in milliseconds. */
interface Times {
  readonly drain: number;
  readonly spread: number;
}
type Mover = (address: string, brokers: number) => Promise<number>;

async function measure(folder: string, log: (line: string) => void): Promise<BenchMeasurement[]> {
  const home = await ensureKafkaHome(join(folder, "kafka"), log);
  const agent = await writeAgentBundle(folder);

  const moveWithAgent: Mover = async (address, brokers) => {
    const commandArgs =
      brokers < BROKERS ? preflightArgs(brokers, {}, TIMEOUT_MS) : settleArgs(brokers, {}, TIMEOUT_MS);
    const flags = ["--brokers", address, "--termination-log", join(folder, "last-words")];
    return (await runTimedProcess(process.execPath, [agent, ...commandArgs, ...flags])).milliseconds;
  };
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
  const all: { readonly agent: Times[]; readonly tool: Times[] } = { agent: [], tool: [] };
  await runContendersInTurns(
    ROUNDS,
    async () => all.agent.push(await round("agent", moveWithAgent)),
    async () => all.tool.push(await round("kafka-reassign-partitions.sh", moveWithKafkaTool)),
  );
  const row = (direction: keyof Times, what: string): BenchMeasurement => {
    const [agentMs, toolMs] = [
      median(all.agent.map((times) => times[direction])),
      median(all.tool.map((times) => times[direction])),
    ];
    return {
      what,
      figure: formatTimeRatio(agentMs, toolMs),
      goal: `≤ ${GOAL}×`,
      met: agentMs / toolMs <= GOAL,
      how:
        `Each result is the median of ${ROUNDS} alternating rounds on three new KRaft brokers, without a throttle. The ${PARTITIONS} partitions have ` +
        `two replicas each, and contain ${Math.round((BYTES * RECORDS) / 1e6)} MB in total. The times include the startup of each process, the checks of the preflight ` +
        "Job and the elections of the settle Job. Kafka's tool receives the same reassignment plan as the agent, and runs once with `--execute` and once with " +
        "`--verify`. Between the two runs, the benchmark checks five times a second whether the moves have finished.",
    };
  };
  return [
    row(
      "drain",
      `Moving ${PARTITIONS} replicas off one of three brokers, compared with \`kafka-reassign-partitions.sh\``,
    ),
    row("spread", "Moving a fair share back to that broker, compared with `kafka-reassign-partitions.sh`"),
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
