/** Implements `benchmark`, which runs a pod that measures whether the brokers meet the stack's target. */
import { type BenchmarkFlags, planBenchmarkJob, runBenchmarkJob } from "./benchmarkRun.ts";
import { printStderr, printStdout } from "./output.ts";
import { resolveStackCluster, type StackInput } from "./target/cluster.ts";

export async function runBenchmark(input: StackInput & BenchmarkFlags): Promise<void> {
  const { settings, access } = await resolveStackCluster(input.stack, input);
  const plan = planBenchmarkJob(settings, input);
  printStderr(`A pod runs the benchmark for at most ${plan.seconds} s.`);
  const result = await runBenchmarkJob(access, settings, plan);
  printStdout(result.log);
  process.exitCode = result.succeeded ? 0 : (result.exitCode ?? 1);
}
