/** Measures `npm start` with warm caches, from having no cluster until the first records are read back. */
import { join } from "node:path";
import { cacheFolder } from "../../local/cache.ts";
import { readEmbeddedClusterStatus } from "../../local/cluster/status.ts";
import {
  type Checkout,
  executableOf,
  importFromCheckout,
  RELEASE_NAME,
  THIS_CHECKOUT,
  userEnvironment,
  withBaselineRelease,
} from "../release.ts";
import { type BenchMeasurement, type BenchScenario, compare, formatMsAsSeconds } from "../row.ts";
import type * as tools from "../tools.ts";
import { runTimedProcess, withTemporaryFolder } from "../tools.ts";

const GOAL = 2;

export const npmStartBenchmark: BenchScenario = {
  name: "start",
  run: (log) => withTemporaryFolder((folder) => measure(folder, log)),
};

async function measure(folder: string, log: (line: string) => void): Promise<BenchMeasurement[]> {
  const { parts } = await readEmbeddedClusterStatus(cacheFolder());
  if (parts.some(({ pid }) => pid !== undefined)) {
    throw new Error(
      "the benchmark `start` cannot run while the local cluster is up: run `npx kafka-platform local down`, which deletes its data",
    );
  }
  const run = (checkout: Checkout, ...args: string[]) =>
    runTimedProcess(process.execPath, [executableOf(checkout), ...args], {
      cwd: checkout.folder,
      env: userEnvironment(folder),
    });
  const timeFromScratch = async (checkout: Checkout, ...args: string[]): Promise<number> => {
    try {
      const { milliseconds: whole, stdout } = await run(checkout, ...args);
      // Use the time to the first records, because the components around the brokers are deployed after that.
      const first = /([\d.]+) s to the first records/.exec(stdout)?.[1];
      const milliseconds = first === undefined ? whole : Number(first) * 1000;
      log(`${args.join(" ")}, ${checkout.name}: ${formatMsAsSeconds(milliseconds)}`);
      return milliseconds;
    } finally {
      await run(checkout, "local", "down");
    }
  };
  const timeStart = async (checkout: Checkout): Promise<number> => {
    // Each checkout has its own images, agent and compiled code, which the measured run must find in the caches.
    const own = await importFromCheckout<typeof tools>(checkout, "bench/tools.ts");
    await own.extractKafkaFromImage(join(folder, checkout.name), own.BENCH_KAFKA_VERSION, log);
    await own.writeAgentBundle(folder);
    await run(checkout, "render", "dev", "--out", join(folder, `manifests of ${checkout.name}`));
    return await timeFromScratch(checkout, "start");
  };
  const ours = [await timeStart(THIS_CHECKOUT)];
  const theirs = [await timeFromScratch(THIS_CHECKOUT, "local", "up")];
  return [
    compare({
      what: "`start` until the first records are read back",
      baseline: "starting only Kubernetes",
      ours,
      theirs,
      previous: { ours: [await withBaselineRelease(timeStart)], theirs },
      goal: GOAL,
      how:
        `\`start\`, the \`start\` of ${RELEASE_NAME} and the baseline each run once, on a machine that has no local cluster. The programs ` +
        "and images are already in the cache. The control plane, Pulumi's state and the stack are recreated, and the images are loaded again.",
    }),
  ];
}
