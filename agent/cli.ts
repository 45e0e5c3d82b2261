/** The agent's command line: it finds the roles of all components, and runs the one that is named. */

import { Command, CommanderError, InvalidArgumentError, Option } from "commander";
import { EXIT, type ExitCode, writeTerminationMessage } from "../components/shared/runtime/exit.ts";
import { duration } from "../components/shared/runtime/flags.ts";
import { readText, securityOf, UsageError } from "../components/shared/runtime/input.ts";
import { type Output, openOutput, type Streams } from "../components/shared/runtime/output.ts";
import type { Role, RoleContext } from "../components/shared/runtime/role.ts";
import { parseBrokers } from "../kafka/client/clientConfig.ts";
import { messageOf } from "../kafka/values/words.ts";
import { componentsWithJobs } from "./components.ts";

const EXIT_CODES = `
Exit codes:
  ${EXIT.ok}   done, or nothing to do
  ${EXIT.failed}   failed; the broker's own message is printed
  ${EXIT.drift}   drift found by a run that only checks
  ${EXIT.refused}   refused: a change that would lose data or that Kafka cannot make; nothing was changed
  ${EXIT.usage}  wrong arguments or unreadable input`;

/** Flags that every role has. */
interface CommonFlags {
  readonly brokers: string[];
  readonly clientConfig?: string;
  readonly timeout: number;
  readonly json: boolean;
  readonly terminationLog: string;
}

export type AnyRole = Role<unknown, unknown>;

export async function allRoles(): Promise<AnyRole[]> {
  const jobs = componentsWithJobs().map((name) => import(`../components/${name}/job.ts`));
  return ((await Promise.all(jobs)) as Record<string, AnyRole>[]).flatMap((job) => Object.values(job));
}

/**
 * Runs one role.
 * @param args arguments after the program's name
 * @param roles default those of all components
 */
export async function run(
  args: readonly string[],
  env: NodeJS.ProcessEnv = process.env,
  streams: Streams = { out: process.stdout, err: process.stderr },
  roles?: readonly AnyRole[],
): Promise<ExitCode> {
  let code: ExitCode = EXIT.ok;
  const program = new Command("agent")
    .description("Keeps a Kafka cluster as it is declared, and checks it")
    .exitOverride()
    .configureOutput({ writeOut: (text) => streams.out.write(text), writeErr: (text) => streams.err.write(text) })
    .showHelpAfterError();

  for (const role of roles ?? (await allRoles())) {
    const command = declare(program, role, env);
    command.action(async (...values: unknown[]) => {
      const flags = command.opts<CommonFlags>();
      const named = Object.fromEntries(command.registeredArguments.map((one, index) => [one.name(), values[index]]));
      const input = "order" in role ? named["order"] : { ...flags, ...named };
      const out = openOutput(flags.json, streams);
      code = await role.run(input, contextOf(flags, env, out), flags).catch((error: unknown) => failure(error, out));
      if (code !== EXIT.ok) writeTerminationMessage(flags.terminationLog, out.terminationMessage);
    });
  }

  try {
    await program.parseAsync(args, { from: "user" });
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.ok : EXIT.usage;
    throw error;
  }
  return code;
}

function declare(program: Command, role: AnyRole, env: NodeJS.ProcessEnv): Command {
  const { name, description, timeout = 60_000 } = role;
  const brokers = env["KAFKA_BROKERS"];
  const command = program
    .command(name)
    .description(description)
    .requiredOption(
      "--brokers <list>",
      "host:port[,host:port…] to connect to first; default $KAFKA_BROKERS",
      brokerList,
      brokers === undefined ? undefined : brokerList(brokers),
    )
    .option("--client-config <file>", "client properties file (security.protocol …); default PLAINTEXT")
    .addOption(
      new Option("--timeout <duration>", "how long to keep trying, such as 300s or 5m")
        .argParser(duration)
        .default(timeout, `${timeout / 1000}s`),
    )
    .option("--json", "one JSON document on stdout; lines go to stderr", false)
    .option("--termination-log <file>", "where a failure is written for Kubernetes", "/dev/termination-log")
    .addHelpText("after", EXIT_CODES);
  if ("order" in role) command.argument("<order>", "a JSON object; its type is in the component's job.ts", parseOrder);
  return role.flags?.(command, env) ?? command;
}

function contextOf(flags: CommonFlags, env: NodeJS.ProcessEnv, out: Output): RoleContext {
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
    login: () => (clientConfig === undefined ? "" : readText(clientConfig)),
    connected: async (body) => {
      const { openCluster } = await import("../kafka/client/connection.ts");
      const options = { brokers, security: securityOf(clientConfig) };
      const cluster = openCluster(options);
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

async function failure(error: unknown, out: Output): Promise<ExitCode> {
  const { explain } = await import("../kafka/client/retry.ts");
  const message = error instanceof UsageError ? error.message : explain(error);
  out.error(`failed: ${message}`);
  out.document({ outcome: "failed", message });
  return error instanceof UsageError ? EXIT.usage : EXIT.failed;
}

function brokerList(text: string): string[] {
  try {
    return parseBrokers(text);
  } catch (error) {
    throw new InvalidArgumentError(messageOf(error));
  }
}

/** Its fields are not checked: a pod names its agent by digest, so the program that wrote the order also built the agent. */
function parseOrder(text: string): unknown {
  try {
    if (text.trimStart().startsWith("{")) return JSON.parse(text);
  } catch {
    // Refused below.
  }
  throw new InvalidArgumentError("expected a JSON object");
}
