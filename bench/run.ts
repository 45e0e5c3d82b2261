/** `npm run bench [-- row …]` runs the benchmarks, prints the results and writes them to bench/results.md. */

import { Command } from "commander";
import { RELEASE_NAME } from "./release.ts";
import { describeConditions, writeBenchResults } from "./report.ts";
import type { BenchMeasurement, BenchScenario } from "./row.ts";
import { cliCommandsBenchmark } from "./rows/commands.ts";
import { createTopicsBenchmark } from "./rows/createTopics.ts";
import { stackEditBenchmark } from "./rows/edit.ts";
import { noOpReconcileBenchmark } from "./rows/noChange.ts";
import { previewBenchmark } from "./rows/preview.ts";
import { reassignmentBenchmark } from "./rows/reassign.ts";
import { rollingRestartBenchmark } from "./rows/roll.ts";
import { securityOverheadBenchmark } from "./rows/security.ts";
import { sidecarBenchmark } from "./rows/sidecar.ts";
import { clusterSizeBenchmark } from "./rows/size.ts";
import { npmStartBenchmark } from "./rows/start.ts";
import { teamRequestBenchmark } from "./rows/teamRequest.ts";
import { zoneRestartBenchmark } from "./rows/zones.ts";

const rows: readonly BenchScenario[] = [
  npmStartBenchmark,
  previewBenchmark,
  cliCommandsBenchmark,
  createTopicsBenchmark,
  noOpReconcileBenchmark,
  sidecarBenchmark,
  securityOverheadBenchmark,
  reassignmentBenchmark,
  rollingRestartBenchmark,
  zoneRestartBenchmark,
  clusterSizeBenchmark,
  stackEditBenchmark,
  teamRequestBenchmark,
];

const program = new Command("bench")
  .description("Runs the benchmarks on this machine, and writes the results to bench/results.md")
  .argument("[rows...]", `the benchmarks to run: ${rows.map((row) => row.name).join(", ")} (default: all)`)
  .option("--no-write", "print the results, and leave bench/results.md unchanged")
  .parse();

// The page must not attribute the results of another checkout to this commit.
const write = program.opts<{ write: boolean }>().write && process.env["BENCH_CHECKOUT"] === undefined;
const unknown = program.args.filter((name) => !rows.some((row) => row.name === name));
if (unknown.length > 0)
  program.error(`error: no row ${unknown.join(", ")}; expected ${rows.map((row) => row.name).join(", ")}`);

const conditions = describeConditions();
const measured: BenchMeasurement[] = [];
try {
  for (const row of rows.filter(({ name }) => program.args.length === 0 || program.args.includes(name))) {
    console.log(`${row.name} …`);
    const results = await row.run((line) => {
      console.log(`  ${line}`);
    });
    measured.push(...results);
    if (write) writeBenchResults(row.name, results, conditions);
  }
} finally {
  // A failure must not hide the results of the benchmarks before it.
  for (const { what, figure, previous, goal, met } of measured) {
    const result = goal === undefined ? `  ${what}: ${figure}` : `${met ? "✓" : "✗"} ${what}: ${figure}, goal ${goal}`;
    console.log(previous === undefined ? result : `${result}; ${RELEASE_NAME}: ${previous}`);
  }
}
