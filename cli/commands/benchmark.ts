/** Implements `benchmark`, which runs a pod that measures whether the brokers meet the stack's target. */
import { JOB_RESULT_SHAPES } from "../../deploy/cluster/jobResults/shapes.ts";
import { type BenchmarkFlags, planBenchmarkJob, runBenchmarkJob } from "./benchmarkRun.ts";
import { type JobOutputOptions, type JobRunner, runAndPrintJob, runJobCommand } from "./jobs/output.ts";
import { printStderr } from "./output.ts";
import { resolveStackCluster, type StackInput } from "./target/cluster.ts";

export function runBenchmark(input: StackInput & BenchmarkFlags & JobOutputOptions): Promise<void> {
  return runJobCommand(input, async () => {
    const { settings, access } = await resolveStackCluster(input.stack, input);
    const plan = planBenchmarkJob(settings, input);
    printStderr(`A pod runs the benchmark for at most ${plan.seconds} s.`);
    const run: JobRunner = (args, onLog) =>
      runBenchmarkJob(access, settings, { ...plan, args: [...plan.args, ...args] }, onLog);
    return runAndPrintJob(run, JOB_RESULT_SHAPES.benchmark, input);
  });
}
