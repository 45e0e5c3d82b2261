#!/usr/bin/env node
/** `npm run benchmark`: a pod in the cluster measures whether the brokers keep up with what the stack's settings promise. */
import { Command, InvalidArgumentError, Option } from "commander";
import { count, duration, runProgram, say } from "./arguments.ts";
import { type BenchmarkFlags, benchmarkRun, runBenchmark } from "./benchmarkRun.ts";
import { type ClusterFlags, stackCluster, withClusterFlags } from "./clusterFlags.ts";

async function run(stack: string, flags: BenchmarkFlags & ClusterFlags): Promise<void> {
  const { settings, access } = await stackCluster(stack, flags);
  const wanted = benchmarkRun(settings, flags);
  say(`A pod in ${settings.namespace.name} runs the benchmark, for ${wanted.seconds} s at most.`);
  const done = await runBenchmark(access, settings, wanted);
  process.stdout.write(`${done.log}\n`);
  process.exitCode = done.succeeded ? 0 : (done.exitCode ?? 1);
}

function rate(text: string): number {
  const value = Number(text);
  if (!(value > 0)) throw new InvalidArgumentError("Expected a number above 0.");
  return value;
}

const program = withClusterFlags(
  new Command("benchmark")
    .description("Measure whether a stack's brokers keep up with its target, and say so: met, missed, or inconclusive.")
    .argument("<stack>", "name of the stack, whose settings say what is measured")
    .option("--rate <n>", "records a second; default the target's", rate)
    .option("--records <n>", "how many; default as many as --duration takes", count)
    .option("--duration <duration>", "how long to write, such as 60s", duration)
    .option("--size <bytes>", "of each record", count)
    .option("--threads <n>", "threads that write; as many read", count)
    .addOption(new Option("--acks <acks>", "what a record waits for").choices(["all", "1", "0"]))
    .option("--compression <names>", "some of none,gzip,snappy,lz4,zstd, a run each")
    .option("--like <topic>", "topic whose settings the benchmark's gets; default the one with the most partitions"),
)
  .showHelpAfterError()
  .exitOverride()
  .addHelpText("after", "\nExit codes: 0 met, 2 missed, 3 inconclusive, 1 failed.")
  .action(run);

await runProgram(program);
