/**
 * Implements the agent's command line. It finds the commands of all components and runs the one that the first argument
 * names.
 */

import { Command, CommanderError, InvalidArgumentError, Option } from "commander";
import type { AgentCommand, AgentCommandContext } from "../components/shared/runtime/agentCommand.ts";
import { AGENT_EXIT_CODES, type AgentExitCode, writeTerminationMessage } from "../components/shared/runtime/exit.ts";
import { parseDurationFlag } from "../components/shared/runtime/flags.ts";
import { AgentUsageError, readClientSecurity, readTextFile } from "../components/shared/runtime/input.ts";
import { createReporter, type OutputStreams, type Reporter } from "../components/shared/runtime/reporter.ts";
import { parseBrokerList } from "../kafka/client/clientConfig.ts";
import { getErrorMessage } from "../kafka/values/messageText.ts";
import { componentsWithJobs } from "./components.ts";

const EXIT_CODES_HELP = `
Exit codes:
  ${AGENT_EXIT_CODES.ok}   done, or nothing to do
  ${AGENT_EXIT_CODES.failed}   failed; the broker's own message is printed
  ${AGENT_EXIT_CODES.drift}   drift found by a run that only checks
  ${AGENT_EXIT_CODES.refused}   refused: a change that would lose data or that Kafka cannot make; nothing was changed
  ${AGENT_EXIT_CODES.usage}  wrong arguments or unreadable input`;

/** The flags that every command has. */
interface CommonFlags {
  readonly brokers: string[];
  readonly clientConfig?: string;
  readonly timeout: number;
  readonly json: boolean;
  readonly terminationLog: string;
}

export type AnyAgentCommand = AgentCommand<unknown, unknown>;

export async function loadAgentCommands(): Promise<AnyAgentCommand[]> {
  const jobs = componentsWithJobs().map((name) => import(`../components/${name}/job/index.ts`));
  return ((await Promise.all(jobs)) as Record<string, AnyAgentCommand>[]).flatMap((job) => Object.values(job));
}

/**
 * Runs one agent command and returns its exit code.
 * @param args the arguments after the program name
 * @param agentCommands defaults to the commands of all components
 */
export async function runAgentCli(
  args: readonly string[],
  env: NodeJS.ProcessEnv = process.env,
  streams: OutputStreams = { out: process.stdout, err: process.stderr },
  agentCommands?: readonly AnyAgentCommand[],
): Promise<AgentExitCode> {
  let code: AgentExitCode = AGENT_EXIT_CODES.ok;
  const program = new Command("agent")
    .description("Runs the platform's Jobs, which configure and check a Kafka cluster")
    .exitOverride()
    .configureOutput({
      writeOut: (text) => streams.out.write(text),
      writeErr: (text) => (streams.failures ?? streams.err).write(text),
    })
    .showHelpAfterError();

  for (const agentCommand of agentCommands ?? (await loadAgentCommands())) {
    const command = declareCommand(program, agentCommand, env);
    command.action(async (...values: unknown[]) => {
      const flags = command.opts<CommonFlags>();
      const named = Object.fromEntries(
        command.registeredArguments.map((argument, index) => [argument.name(), values[index]]),
      );
      const input = "withInput" in agentCommand ? named["input"] : { ...flags, ...named };
      const out = createReporter(flags.json, streams);
      code = await agentCommand
        .run(input, createCommandContext(flags, env, out), flags)
        .catch((error: unknown) => reportFailure(error, out));
      if (code !== AGENT_EXIT_CODES.ok) writeTerminationMessage(flags.terminationLog, out.terminationMessage);
    });
  }

  try {
    await program.parseAsync(args, { from: "user" });
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? AGENT_EXIT_CODES.ok : AGENT_EXIT_CODES.usage;
    throw error;
  }
  return code;
}

function declareCommand(program: Command, agentCommand: AnyAgentCommand, env: NodeJS.ProcessEnv): Command {
  const { name, description, timeout = 60_000 } = agentCommand;
  const brokers = env["KAFKA_BROKERS"];
  const command = program
    .command(name)
    .description(description)
    .requiredOption(
      "--brokers <list>",
      "bootstrap brokers, as host:port[,host:port…]; default $KAFKA_BROKERS",
      parseBrokersFlag,
      brokers === undefined ? undefined : parseBrokersFlag(brokers),
    )
    .option("--client-config <file>", "client properties file (security.protocol …); default PLAINTEXT")
    .addOption(
      new Option("--timeout <duration>", "how long to keep trying, such as 300s or 5m")
        .argParser(parseDurationFlag)
        .default(timeout, `${timeout / 1000}s`),
    )
    .option("--json", "print one JSON document to stdout, and all other output to stderr", false)
    .option(
      "--termination-log <file>",
      "file for the termination message that Kubernetes shows",
      "/dev/termination-log",
    )
    .addHelpText("after", EXIT_CODES_HELP);
  if ("withInput" in agentCommand)
    command.argument("<input>", "a JSON object; its type is in the component's job/index.ts", parseJsonInput);
  return agentCommand.flags?.(command, env) ?? command;
}

function createCommandContext(flags: CommonFlags, env: NodeJS.ProcessEnv, out: Reporter): AgentCommandContext {
  const { brokers, clientConfig, timeout } = flags;
  return {
    out,
    env,
    brokers,
    clientConfig,
    timeout,
    clusterId: env["CLUSTER_ID"],
    deadline: Date.now() + timeout,
    retry: () => ({ deadline: Date.now() + timeout, say: out.progress }),
    login: () => (clientConfig === undefined ? "" : readTextFile(clientConfig)),
    connected: async (body, requestTimeout) => {
      const { createKafkaClusterClient } = await import("../kafka/client/connection.ts");
      const options = {
        brokers,
        security: readClientSecurity(clientConfig),
        ...(requestTimeout === undefined ? {} : { requestTimeout }),
      };
      const cluster = createKafkaClusterClient(options);
      try {
        return await body(cluster, options);
      } finally {
        await cluster.close();
      }
    },
    stopped: () => {
      const stop = new AbortController();
      process.once("SIGTERM", () => {
        stop.abort();
      });
      return stop.signal;
    },
  };
}

async function reportFailure(error: unknown, out: Reporter): Promise<AgentExitCode> {
  const { describeError } = await import("../kafka/client/retry.ts");
  const message = error instanceof AgentUsageError ? error.message : describeError(error);
  out.error(`failed: ${message}`);
  out.document({ outcome: "failed", message });
  return error instanceof AgentUsageError ? AGENT_EXIT_CODES.usage : AGENT_EXIT_CODES.failed;
}

export function parseBrokersFlag(text: string): string[] {
  try {
    return parseBrokerList(text);
  } catch (error) {
    throw new InvalidArgumentError(getErrorMessage(error));
  }
}

/**
 * Parses a command's JSON input. The fields are not validated, because a pod refers to its agent by digest, so the same
 * program wrote the input and built the agent.
 */
export function parseJsonInput(text: string): unknown {
  try {
    if (text.trimStart().startsWith("{")) return JSON.parse(text);
  } catch {
    // Invalid JSON is rejected below.
  }
  throw new InvalidArgumentError("expected a JSON object");
}
