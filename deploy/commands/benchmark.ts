#!/usr/bin/env node
import { Command, InvalidArgumentError, Option } from "commander";
/**
 * Implements `npm run benchmark`, which runs a pod that measures whether the brokers meet the target in the stack's
 * settings.
 */
import { parseDurationFlag } from "../../components/shared/runtime/flags.ts";
import { parsePositiveIntOption, printStderr, runCliProgram } from "./arguments.ts";
import { type BenchmarkFlags, planBenchmarkJob, runBenchmarkJob } from "./benchmarkRun.ts";
import { addClusterFlags, type ClusterFlags, resolveStackCluster } from "./clusterFlags.ts";

async function run(stack: string, flags: BenchmarkFlags & ClusterFlags): Promise<void> {
  const { settings, access } = await resolveStackCluster(stack, flags);
  const plan = planBenchmarkJob(settings, flags);
  printStderr(`A pod in ${settings.namespace.name} runs the benchmark, for ${plan.seconds} s at most.`);
  const result = await runBenchmarkJob(access, settings, plan);
  process.stdout.write(`${result.log}\n`);
  process.exitCode = result.succeeded ? 0 : (result.exitCode ?? 1);
}

function parseRateOption(text: string): number {
  const value = Number(text);
  if (!(value > 0)) throw new InvalidArgumentError("Expected a number above 0.");
  return value;
}

const program = addClusterFlags(
  new Command("benchmark")
    .description("Measure whether a stack's brokers keep up with its target, and say so: met, missed, or inconclusive.")
    .argument("<stack>", "name of the stack, whose settings say what is measured")
    .option("--rate <n>", "records a second; default the target's", parseRateOption)
    .option("--records <n>", "how many; default as many as --duration takes", parsePositiveIntOption)
    .option("--duration <duration>", "how long to write, such as 60s", parseDurationFlag)
    .option("--size <bytes>", "of each record", parsePositiveIntOption)
    .option("--threads <n>", "threads that write; as many read", parsePositiveIntOption)
    .addOption(new Option("--acks <acks>", "what a record waits for").choices(["all", "1", "0"]))
    .option("--compression <names>", "some of none,gzip,snappy,lz4,zstd, a run each")
    .option("--like <topic>", "topic whose settings the benchmark's gets; default the one with the most partitions"),
)
  .showHelpAfterError()
  .exitOverride()
  .addHelpText("after", "\nExit codes: 0 met, 2 missed, 3 inconclusive, 1 failed.")
  .action(run);

await runCliProgram(program);
