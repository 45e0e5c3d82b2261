/** A broker emptied and another filled: `preflight` and `settle`, as an `up` runs them, against Kafka's own tool with the very same plan. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { planDrain, planSpread } from "../../components/rollout/planner/plan.ts";
import { observeSizes } from "../../components/rollout/reassign/load.ts";
import { observeCluster } from "../../components/rollout/reassign/state.ts";
import { type Cluster, openCluster } from "../../kafka/client/connection.ts";
import { withAdmin } from "../../test/support/kafkaFacts.ts";
import { preflightArgs, settleArgs } from "../../test/support/orders.ts";
import { startBrokers } from "../brokers.ts";
import { inTurns, type Measurement, median, type Row, ratio, seconds } from "../row.ts";
import { inTemporaryFolder, java, kafkaHome, SMALL_LOGS, timed, writeAgent } from "../tools.ts";

const BROKERS = 3;
const TIMEOUT = 600_000;
const PARTITIONS = 600;
const BYTES = 10_240;
const RECORDS = 6_000;
const ROUNDS = 3;
const GOAL = 1.1;
const TOPIC = "moved";
const TOOL = "org.apache.kafka.tools.reassign.ReassignPartitionsCommand";

export const reassign: Row = {
  name: "reassign",
  run: (say) => inTemporaryFolder((folder) => measure(folder, say)),
};

/** Milliseconds of each direction. */
interface Times {
  readonly drain: number;
  readonly spread: number;
}
type Mover = (address: string, brokers: number) => Promise<number>;

async function measure(folder: string, say: (line: string) => void): Promise<Measurement[]> {
  const home = await kafkaHome(join(folder, "kafka"), say);
  const agent = await writeAgent(folder);

  const ours: Mover = async (address, brokers) => {
    const role = brokers < BROKERS ? preflightArgs(brokers, {}, TIMEOUT) : settleArgs(brokers, {}, TIMEOUT);
    const flags = ["--brokers", address, "--termination-log", join(folder, "last-words")];
    return (await timed(process.execPath, [agent, ...role, ...flags])).milliseconds;
  };
  const theirs: Mover = async (address, brokers) => {
    const load = await connected(address, async (cluster) => observeSizes(cluster, await observeCluster(cluster)));
    const stay = load.brokers.filter(({ id }) => id < brokers);
    const moves =
      brokers < BROKERS
        ? planDrain(stay, load.partitions, (id) => id >= brokers).moves
        : planSpread(stay, load.partitions, [BROKERS - 1]);
    const partitions = moves.map(({ topic, partition, replicas }) => ({ topic, partition, replicas }));
    const plan = join(folder, "plan.json");
    writeFileSync(plan, JSON.stringify({ version: 1, partitions }));
    const tool = [TOOL, "--bootstrap-server", address, "--reassignment-json-file", plan];
    const start = performance.now();
    await java(home, [...tool, "--execute"]);
    await untilNothingMoves(address);
    await java(home, [...tool, "--verify"]);
    return performance.now() - start;
  };

  const round = async (what: string, move: Mover): Promise<Times> => {
    const place = { folder: join(folder, "brokers"), libs: join(home, "libs"), count: BROKERS, heap: "512m" };
    const brokers = await startBrokers({ ...place, properties: SMALL_LOGS });
    try {
      const [address = ""] = brokers.addresses;
      await fill(home, address);
      const times = { drain: await move(address, 2), spread: await move(address, 3) };
      say(`${what}: drain ${seconds(times.drain)}, spread ${seconds(times.spread)}`);
      return times;
    } finally {
      await brokers.stop();
    }
  };
  const all: { readonly agent: Times[]; readonly tool: Times[] } = { agent: [], tool: [] };
  await inTurns(
    ROUNDS,
    async () => all.agent.push(await round("agent", ours)),
    async () => all.tool.push(await round("kafka-reassign-partitions.sh", theirs)),
  );
  const row = (direction: keyof Times, what: string): Measurement => {
    const [mine, bare] = [
      median(all.agent.map((one) => one[direction])),
      median(all.tool.map((one) => one[direction])),
    ];
    return {
      what,
      figure: ratio(mine, bare),
      goal: `≤ ${GOAL}×`,
      met: mine / bare <= GOAL,
      how:
        `Medians of ${ROUNDS} rounds, in turns, on three new KRaft brokers with ${PARTITIONS} partitions of two replicas ` +
        `and ${Math.round((BYTES * RECORDS) / 1e6)} MB, unthrottled. Whole processes: \`preflight\` with its checks, \`settle\` with its elections. The tool gets the agent's plan: ` +
        "`--execute`, a look five times a second until nothing moves, and one `--verify`.",
    };
  };
  return [
    row("drain", `One of three brokers emptied of ${PARTITIONS} partitions, against \`kafka-reassign-partitions.sh\``),
    row("spread", "The same broker filled again with its share"),
  ];
}

/** A topic whose every partition has a replica on broker 2, with some records in each. */
async function fill(home: string, address: string): Promise<void> {
  const assignments = Array.from({ length: PARTITIONS }, (_, partition) => ({
    partition,
    brokers: partition % 2 === 0 ? [2, partition % 4 === 0 ? 0 : 1] : [partition % 4 === 1 ? 0 : 1, 2],
  }));
  await withAdmin({ brokers: [address] }, (admin) =>
    admin.createTopics({ topics: [TOPIC], partitions: -1, replicas: -1, assignments }),
  );
  const size = ["--record-size", String(BYTES), "--num-records", String(RECORDS), "--throughput", "-1"];
  const producer = ["--command-property", `bootstrap.servers=${address}`, "acks=all"];
  await java(home, ["org.apache.kafka.tools.ProducerPerformance", "--topic", TOPIC, ...size, ...producer]);
}

const untilNothingMoves = (address: string): Promise<void> =>
  connected(address, async (cluster) => {
    while ((await observeCluster(cluster)).partitions.some(({ moving }) => moving)) await sleep(200);
  });

async function connected<T>(address: string, body: (cluster: Cluster) => Promise<T>): Promise<T> {
  const cluster = openCluster({ brokers: [address], security: { protocol: "PLAINTEXT" } });
  try {
    return await body(cluster);
  } finally {
    await cluster.close();
  }
}
