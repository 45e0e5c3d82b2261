/** Compares 100 brokers and 5,000 topics with a tenth of that size, on an API server without containers. */
import { ImitatedCloud } from "../../test/support/clouds/imitatedCloud.ts";
import { type CommandRun, runCommandsAtSize, TOPICS_PER_BROKER } from "../../test/support/clouds/largeCluster.ts";
import { simulateZonedBrokers } from "../../test/support/fakes/restarts/zonedBrokers.ts";
import { type BenchMeasurement, type BenchScenario, compare, formatMebibytes } from "../row.ts";

const [SMALL, LARGE] = [10, 100];
const GOAL = LARGE / SMALL;
const SIMULATIONS = 20;

const HOW =
  `Each measurement ran once, with ${LARGE} and with ${SMALL} brokers in three zones, and with ${TOPICS_PER_BROKER} topics for each ` +
  "broker. The stack uses TLS and SCRAM. The API server, the scheduler and cert-manager are real and share the cores with the command, " +
  "but no container runs, so the times contain no work of Kafka. Memory is the highest sum of the resident memory of the command's " +
  `processes. The restart loop runs ${SIMULATIONS} times against simulated pods and a simulated clock, and restarts a zone at a time.`;

async function timeRestartLoop(brokers: number): Promise<number> {
  const start = performance.now();
  for (let seed = 1; seed <= SIMULATIONS; seed++) {
    const nodes = simulateZonedBrokers(brokers, TOPICS_PER_BROKER * brokers, seed);
    const { problems } = await nodes.run({ batchSize: Math.floor(brokers / 2) });
    if (problems.length > 0) throw new Error(`the simulated restart failed: ${problems.join("; ")}`);
  }
  return (performance.now() - start) / SIMULATIONS;
}

function compareRuns(large: CommandRun, small: CommandRun | undefined): BenchMeasurement[] {
  const common = { baseline: "a tenth of the size", goal: GOAL, how: HOW };
  const samples = (key: "milliseconds" | "mebibytes") => ({ ours: [large[key]], theirs: [small?.[key] ?? 0] });
  return [
    compare({ ...common, what: `${large.title}: time`, ...samples("milliseconds") }),
    compare({ ...common, what: `${large.title}: memory`, ...samples("mebibytes"), format: formatMebibytes }),
  ];
}

export const clusterSizeBenchmark: BenchScenario = {
  name: "size",
  async run(log) {
    // The first run lets Node.js compile the loop.
    await timeRestartLoop(SMALL);
    const loop = { theirs: [await timeRestartLoop(SMALL)], ours: [await timeRestartLoop(LARGE)] };
    const cloud = await ImitatedCloud.start();
    try {
      log(`${SMALL} brokers`);
      const small = await runCommandsAtSize(cloud, SMALL);
      log(`${LARGE} brokers`);
      const large = await runCommandsAtSize(cloud, LARGE);
      const format = (milliseconds: number): string => `${milliseconds.toFixed(0)} ms`;
      return [
        ...large.flatMap((run, index) => compareRuns(run, small[index])),
        compare({
          what: "The simulated restart loop: time",
          baseline: "a tenth of the size",
          goal: GOAL,
          how: HOW,
          format,
          ...loop,
        }),
      ];
    } finally {
      await cloud.stop();
    }
  },
};
