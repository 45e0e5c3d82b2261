/**
 * Implements `npm run deploy -- tool` and `who`, which query a stack with Kafka's own tools. They do not need the
 * Pulumi engine.
 */

import type { Command } from "commander";
import { alignTableRows } from "../../kafka/values/messageText.ts";
import { resolveKafkaToolTarget, runKafkaTool, type ToolPodOptions } from "../cluster/kafkaTool.ts";
import { createKafkaToolRunner, readTopicUsage, type TopicUsage } from "../cluster/topicUsage.ts";
import { addClusterFlags, type ClusterFlags, printClusterTarget, resolveStackCluster } from "./clusterFlags.ts";
import { EXIT_INTERRUPTED } from "./exitCodes.ts";
import { onParentProcessExit } from "./orphaned.ts";

export function addKafkaToolCommands(program: Command): void {
  const tool = addClusterFlags(program.command("tool"))
    .description("Run one of Kafka's tools in a broker's pod, with the bootstrap server and the admin's login added.")
    .usage("[options] <stack> <tool> [arguments...]")
    .argument("[stack]", "name of the stack")
    .argument("[tool]", "such as kafka-topics.sh; it gets standard input, and its exit code is the command's")
    .argument("[arguments...]", "all but the options below go to the tool, --help too")
    .option("--pod <name>", "run it in this pod; default: the first ready broker")
    .option("--controller", "ask a KRaft controller (--bootstrap-controller), which works while brokers are down")
    .helpOption(false)
    .allowUnknownOption()
    .action(
      async (
        stack: string | undefined,
        name: string | undefined,
        args: string[],
        flags: ClusterFlags & ToolPodOptions,
      ) => {
        if (stack === undefined || name === undefined || name.startsWith("-"))
          return tool.help({ error: !tool.args.some((arg) => arg === "--help" || arg === "-h") });
        await runToolInteractively(stack, name, args, flags);
      },
    );

  addClusterFlags(program.command("who"))
    .description("Show who may write and read a topic, which consumer groups read it, and its team.")
    .argument("<stack>", "name of the stack")
    .argument("<topic>", "name of the topic")
    .option("--json", "print the result as JSON")
    .action(async (stack: string, topic: string, flags: ClusterFlags & { readonly json?: true }) => {
      const { access, settings } = await resolveStackCluster(stack, flags);
      const usage = await readTopicUsage(
        topic,
        settings,
        createKafkaToolRunner(await resolveKafkaToolTarget(access, settings)),
      );
      process.stdout.write(`${flags.json ? JSON.stringify(usage, null, 2) : formatTopicUsage(usage)}\n`);
    });
}

async function runToolInteractively(
  stack: string,
  tool: string,
  args: readonly string[],
  flags: ClusterFlags & ToolPodOptions,
): Promise<void> {
  const { access, settings } = await resolveStackCluster(stack, flags);
  const host = await resolveKafkaToolTarget(access, settings, flags);
  printClusterTarget(access, host.namespace, host.pod);
  const stopped = new AbortController();
  const stop = (): void => {
    stopped.abort();
  };
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, stop);
  // Standard output fails when the reader closes the pipe, as `| head` does.
  process.stdout.on("error", stop);
  onParentProcessExit(stop);
  process.exitCode = await runKafkaTool(host, tool, args, {
    stdin: process.stdin,
    stdout: (chunk) => process.stdout.write(chunk),
    stderr: (chunk) => process.stderr.write(chunk),
    signal: stopped.signal,
  }).catch((error: unknown) => {
    if (!stopped.signal.aborted) throw error;
    return EXIT_INTERRUPTED;
  });
}

export function formatTopicUsage({ topic, team, contact, anonymous, users, groups }: TopicUsage): string {
  const userRows = users.map((access) => [
    access.user === "*" ? "(every user)" : access.user,
    access.write ?? "-",
    access.read ?? "-",
    access.team ?? "-",
  ]);
  const groupRows = groups.map(({ group, members, lag }) => [group, String(members), String(lag ?? "-")]);
  return [
    `Topic ${topic} belongs to ${team === null ? "no team" : `team ${team}`}${contact === null ? "" : `; contact: ${contact}`}.`,
    "",
    ...(anonymous ? ["Every client that reaches the plaintext listener may write and read, without a login."] : []),
    ...(userRows.length > 0 ? alignTableRows([["USER", "WRITE", "READ", "TEAM"], ...userRows]) : []),
    ...(userRows.length > 0 || anonymous ? [] : ["Nobody but the admin may write or read it."]),
    "",
    ...(groupRows.length > 0
      ? alignTableRows([["CONSUMER GROUP", "MEMBERS", "LAG"], ...groupRows])
      : ["No consumer group reads it."]),
  ].join("\n");
}
