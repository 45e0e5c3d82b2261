/** Measures `npm start` with warm caches, from having no cluster until the first records are read back. */
import { join } from "node:path";
import { cacheFolder } from "../../local/cache.ts";
import { readEmbeddedClusterStatus } from "../../local/cluster/status.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { type BenchMeasurement, type BenchScenario, formatMsAsSeconds, formatRatio } from "../row.ts";
import { runTimedProcess } from "../tools.ts";

const COMMAND = join("deploy", "command.mjs");
const GOAL = 2;

export const npmStartBenchmark: BenchScenario = { name: "start", run: measure };

async function measure(log: (line: string) => void): Promise<BenchMeasurement[]> {
  const { parts } = await readEmbeddedClusterStatus(cacheFolder());
  if (parts.some(({ pid }) => pid !== undefined)) {
    throw new Error(
      "the benchmark `start` cannot run while the local cluster is up: run `npx kafka-platform local down`, which deletes its data",
    );
  }
  const node = (...args: string[]) => runTimedProcess(process.execPath, args, { cwd: PROJECT_ROOT });
  const timeFromScratch =
    (what: string, ...args: string[]) =>
    async () => {
      try {
        const { milliseconds: whole, stdout } = await node(...args);
        // Use the time to the first records, because the components around the brokers are deployed after that.
        const first = /([\d.]+) s to the first records/.exec(stdout)?.[1];
        const milliseconds = first === undefined ? whole : Number(first) * 1000;
        log(`${what}: ${formatMsAsSeconds(milliseconds)}`);
        return milliseconds;
      } finally {
        await node(COMMAND, "local", "down");
      }
    };
  const whole = timeFromScratch("npm start", COMMAND, "start");
  const bare = timeFromScratch("the node alone", COMMAND, "local", "up");
  const [toRecords, toNode] = [await whole(), await bare()];
  return [
    {
      what: "`start` until the first records are read back, compared with starting only Kubernetes",
      figure: formatRatio(toRecords, toNode),
      goal: `≤ ${GOAL}×`,
      met: toRecords <= GOAL * toNode,
      how:
        "`start` and the baseline each run once, on a machine that has no local cluster. The programs and images are already in the cache. The control plane, " +
        "Pulumi's state and the stack are recreated, and the images are loaded again.",
    },
  ];
}
