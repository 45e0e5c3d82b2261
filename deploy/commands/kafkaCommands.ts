/** `npm run deploy -- tool` and `who`: they ask a stack's Kafka by its own tools, and need no engine. */
import type { Command } from "commander";
import { type NodeChoice, runTool, toolHost } from "../cluster/kafkaTool.ts";
import { type TopicUse, toolOn, topicUse } from "../cluster/topicUse.ts";
import { table } from "./arguments.ts";
import { announce, type ClusterFlags, stackCluster, withClusterFlags } from "./clusterFlags.ts";
import { STOPPED } from "./exitCodes.ts";
import { whenOrphaned } from "./orphaned.ts";

export function addKafkaCommands(program: Command): void {
  const tool = withClusterFlags(program.command("tool"))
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
      async (stack: string | undefined, name: string | undefined, args: string[], flags: ClusterFlags & NodeChoice) => {
        if (stack === undefined || name === undefined || name.startsWith("-"))
          return tool.help({ error: !tool.args.some((arg) => arg === "--help" || arg === "-h") });
        await passThrough(stack, name, args, flags);
      },
    );

  withClusterFlags(program.command("who"))
    .description("Show who may write and read a topic, which consumer groups read it, and its team.")
    .argument("<stack>", "name of the stack")
    .argument("<topic>", "name of the topic")
    .option("--json", "print the result as JSON")
    .action(async (stack: string, topic: string, flags: ClusterFlags & { readonly json?: true }) => {
      const { access, settings } = await stackCluster(stack, flags);
      const use = await topicUse(topic, settings, toolOn(await toolHost(access, settings)));
      process.stdout.write(`${flags.json ? JSON.stringify(use, null, 2) : useText(use)}\n`);
    });
}

async function passThrough(
  stack: string,
  tool: string,
  args: readonly string[],
  flags: ClusterFlags & NodeChoice,
): Promise<void> {
  const { access, settings } = await stackCluster(stack, flags);
  const host = await toolHost(access, settings, flags);
  announce(access, host.namespace, host.pod);
  const stopped = new AbortController();
  const stop = (): void => {
    stopped.abort();
  };
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, stop);
  // As after `| head`.
  process.stdout.on("error", stop);
  whenOrphaned(stop);
  process.exitCode = await runTool(host, tool, args, {
    stdin: process.stdin,
    stdout: (chunk) => process.stdout.write(chunk),
    stderr: (chunk) => process.stderr.write(chunk),
    signal: stopped.signal,
  }).catch((error: unknown) => {
    if (!stopped.signal.aborted) throw error;
    return STOPPED;
  });
}

export function useText({ topic, team, contact, anonymous, users, groups }: TopicUse): string {
  const userRows = users.map((one) => [
    one.user === "*" ? "(every user)" : one.user,
    one.write ?? "-",
    one.read ?? "-",
    one.team ?? "-",
  ]);
  const groupRows = groups.map(({ group, members, lag }) => [group, String(members), String(lag ?? "-")]);
  return [
    `Topic ${topic} belongs to ${team === null ? "no team" : `team ${team}`}${contact === null ? "" : `; contact: ${contact}`}.`,
    "",
    ...(anonymous ? ["Every client that reaches the plaintext listener may write and read, without a login."] : []),
    ...(userRows.length > 0 ? table([["USER", "WRITE", "READ", "TEAM"], ...userRows]) : []),
    ...(userRows.length > 0 || anonymous ? [] : ["Nobody but the admin may write or read it."]),
    "",
    ...(groupRows.length > 0
      ? table([["CONSUMER GROUP", "MEMBERS", "LAG"], ...groupRows])
      : ["No consumer group reads it."]),
  ].join("\n");
}
