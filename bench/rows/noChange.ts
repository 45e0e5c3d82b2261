/**
 * Measures a reconcile of 10,000 topics that finds nothing to do, which is the cost of every drift check on a large
 * platform.
 */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { startLocalBrokers } from "../brokers.ts";
import { type Checkout, importFromCheckout, RELEASE_NAME, THIS_CHECKOUT, withBaselineRelease } from "../release.ts";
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
import { ensureKafkaHome, SMALL_LOG_BROKER_CONFIG, withTemporaryFolder } from "../tools.ts";

const TOPICS = 10_000;

export const noOpReconcileBenchmark: BenchScenario = {
  name: "no-change",
  run: (log) => withTemporaryFolder((folder) => withBaselineRelease((release) => measure(folder, release, log))),
};

async function measure(folder: string, release: Checkout, log: (line: string) => void): Promise<BenchMeasurement[]> {
  const rounds = readRounds(5);
  const home = await ensureKafkaHome(join(folder, "kafka"), log);
  const brokerOptions = { folder: join(folder, "broker"), libs: join(home, "libs"), heap: "2g" };
  const brokers = await startLocalBrokers({ ...brokerOptions, properties: SMALL_LOG_BROKER_CONFIG });
  const prepareAgent = async (checkout: Checkout): Promise<() => Promise<number>> => {
    const { createReconcileRunner, writeTopicFiles } = await importFromCheckout<typeof tools>(
      checkout,
      "bench/tools.ts",
    );
    const own = join(folder, checkout.name);
    mkdirSync(own);
    const [agent, topics] = [await createReconcileRunner(own), join(own, "topics")];
    writeTopicFiles(topics, "topic-", TOPICS, 1);
    return async () => {
      const { milliseconds, own: inside } = await agent(topics, brokers.addresses[0] ?? "");
      log(
        `${checkout.name}: ${formatMsAsSeconds(milliseconds)}, ${formatMsAsSeconds(inside)} without the start of Node`,
      );
      return milliseconds;
    };
  };
  try {
    const agents = [await prepareAgent(THIS_CHECKOUT), await prepareAgent(release)] as const;
    // The first run creates the topics, and the second gives the broker time to finish their logs.
    for (const agent of agents) await agent();
    const [ours, theirs] = await runContendersInTurns(rounds, ...agents);
    return [
      compare({
        what: `The agent checks ${TOPICS.toLocaleString("en")} topics and finds nothing to change`,
        baseline: RELEASE_NAME,
        ours,
        theirs,
        goal: 1.1,
        how: `${describeRounds(rounds)} A run includes the startup of the agent. Both agents use the same KRaft broker with small segments.`,
      }),
    ];
  } finally {
    await brokers.stop();
  }
}
