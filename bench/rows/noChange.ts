/**
 * Measures a reconcile of 10,000 topics that finds nothing to do, which is the cost of every drift check on a large
 * platform.
 */
import { join } from "node:path";
import { startLocalBrokers } from "../brokers.ts";
import { type BenchMeasurement, type BenchScenario, formatMsAsSeconds, median } from "../row.ts";
import {
  createReconcileRunner,
  ensureKafkaHome,
  SMALL_LOG_BROKER_CONFIG,
  withTemporaryFolder,
  writeTopicFiles,
} from "../tools.ts";

const TOPICS = 10_000;
const ROUNDS = 5;
const GOAL_MS = 3_000;

export const noOpReconcileBenchmark: BenchScenario = {
  name: "no-change",
  run: (log) => withTemporaryFolder((folder) => measure(folder, log)),
};

async function measure(folder: string, log: (line: string) => void): Promise<BenchMeasurement[]> {
  const home = await ensureKafkaHome(join(folder, "kafka"), log);
  const agent = await createReconcileRunner(folder);
  const topics = join(folder, "topics");
  writeTopicFiles(topics, "topic-", TOPICS, 1);
  const brokerOptions = { folder: join(folder, "broker"), libs: join(home, "libs"), heap: "2g" };
  const brokers = await startLocalBrokers({ ...brokerOptions, properties: SMALL_LOG_BROKER_CONFIG });
  const address = brokers.addresses[0] ?? "";
  try {
    log(`created ${TOPICS} topics: ${formatMsAsSeconds((await agent(topics, address)).own)}`);
    const figures: number[] = [];
    for (let round = 0; round < ROUNDS; round += 1) {
      const { milliseconds, own } = await agent(topics, address);
      log(`nothing to do: ${formatMsAsSeconds(milliseconds)}, ${formatMsAsSeconds(own)} without the start of Node`);
      figures.push(milliseconds);
    }
    return [
      {
        what: `The agent checks ${TOPICS.toLocaleString("en")} topics and finds nothing to change`,
        figure: formatMsAsSeconds(median(figures)),
        goal: `≤ ${GOAL_MS / 1000} s`,
        met: median(figures) <= GOAL_MS,
        how: `The result is the median of ${ROUNDS} runs of the agent, including its startup, against one KRaft broker with small segments.`,
      },
    ];
  } finally {
    await brokers.stop();
  }
}
