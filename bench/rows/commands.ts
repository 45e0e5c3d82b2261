/** Measures the commands that need no engine, because users wait for them after every edit of a stack file. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { largeStackSettings } from "../large.ts";
import { FULL_PRODUCTION_CLI_ARGS } from "../production.ts";
import { type BenchMeasurement, type BenchScenario, median } from "../row.ts";
import { runTimedProcess, withTemporaryFolder } from "../tools.ts";

const ROUNDS = 9;
const TOPICS = 10_000;
/** A module that makes a process print its CPU time when it exits. */
const PRINT_CPU_TIME_MODULE = `data:text/javascript,process.on("exit",()=>console.log("cpu",Object.values(process.cpuUsage()).reduce((a,b)=>a+b)/1e6))`;

export const cliCommandsBenchmark: BenchScenario = {
  name: "commands",
  run: (log) =>
    withTemporaryFolder(async (folder) => {
      const large = join(folder, "Pulumi.large.yaml");
      const settings = Object.entries(largeStackSettings(TOPICS)).map(
        ([key, value]) => [`kafka-platform:${key}`, value] as const,
      );
      writeFileSync(large, stringify({ config: Object.fromEntries(settings) }));
      const out = ["--out", join(folder, "rendered")];
      const [fullStackLabel, largeStackLabel] = [
        "a production stack with all components",
        "a stack with 10,000 topics and 1,000 users",
      ];
      return [
        await measure("check", fullStackLabel, 0.5, FULL_PRODUCTION_CLI_ARGS, log),
        await measure("render", fullStackLabel, 2, [...FULL_PRODUCTION_CLI_ARGS, ...out], log),
        await measure("check", largeStackLabel, 4.3, ["--stack", large], log),
        await measure("render", largeStackLabel, 7, ["--stack", large, ...out], log),
      ];
    }),
};

async function measure(
  name: string,
  stack: string,
  goal: number,
  args: readonly string[],
  log: (line: string) => void,
): Promise<BenchMeasurement> {
  const runOnce = async (): Promise<number> => {
    const command = ["--import", PRINT_CPU_TIME_MODULE, "deploy/command.mjs", name, ...args];
    const { stdout } = await runTimedProcess(process.execPath, command, { cwd: PROJECT_ROOT, env: process.env });
    return Number(/^cpu ([\d.]+)/m.exec(stdout)?.[1]);
  };
  // The first run is not measured, because it fills the compile cache.
  await runOnce();
  const times: number[] = [];
  for (let round = 0; round < ROUNDS; round += 1) times.push(await runOnce());
  const seconds = median(times);
  log(`${name}, ${stack}: ${seconds.toFixed(2)} s`);
  return {
    what: `CPU time of \`${name}\` for ${stack}`,
    figure: `${seconds.toFixed(2)} s`,
    goal: `≤ ${goal} s`,
    met: seconds <= goal,
    how: `Each result is the median of ${ROUNDS} runs of the whole process, after one run that fills the compile cache of Node.js.`,
  };
}
