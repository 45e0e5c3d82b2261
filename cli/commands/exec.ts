/** Implements `exec`, which runs one of Kafka's tools in a broker's pod. */

import { resolveKafkaToolTarget, runKafkaTool, type ToolPodOptions } from "../../deploy/cluster/kafkaTool.ts";
import { onParentProcessExit } from "../../deploy/engine/orphaned.ts";
import { UsageError } from "../../deploy/usageError.ts";
import { EXIT_CODES } from "../parser/exitCodes.ts";
import { printStderr } from "./output.ts";
import { resolveStackCluster, type StackInput } from "./target/cluster.ts";

interface ExecInput extends StackInput, ToolPodOptions {
  readonly tool: string;
  readonly arguments: readonly string[];
}

export async function runExec(input: ExecInput): Promise<void> {
  const { stack, tool } = input;
  if (tool.startsWith("-")) throw new UsageError(`found '${tool}', expected a tool such as kafka-topics.sh.`);
  const { access, settings } = await resolveStackCluster(stack, input);
  const host = await resolveKafkaToolTarget(access, settings, input);
  printStderr(`Running ${tool} in pod ${host.pod}.`);
  const stopped = new AbortController();
  const stop = (): void => {
    stopped.abort();
  };
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, stop);
  // Standard output fails when the reader closes the pipe, as `| head` does. The tool must be stopped before this
  // process exits.
  process.stdout.removeAllListeners("error").on("error", stop);
  onParentProcessExit(stop);
  process.exitCode = await runKafkaTool(host, tool, input.arguments, {
    stdin: process.stdin,
    stdout: (chunk) => process.stdout.write(chunk),
    stderr: (chunk) => process.stderr.write(chunk),
    signal: stopped.signal,
  }).catch((error: unknown) => {
    if (!stopped.signal.aborted) throw error;
    return EXIT_CODES.interrupted;
  });
}
