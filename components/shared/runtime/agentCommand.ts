/**
 * Defines the commands that the agent can run. A component exports its commands from its job/index.ts, and the agent
 * loads all of those files at startup. A command must therefore import the Kafka client and other large modules inside
 * `run`, or every other command would load them too.
 */
import type { Command } from "commander";
import type { KafkaClusterClient, KafkaClusterClientOptions } from "../../../kafka/client/connection.ts";
import type { RetryOptions } from "../../../kafka/client/retry.ts";
import type { AgentExitCode } from "./exit.ts";
import type { Reporter } from "./reporter.ts";

/** The context that the agent passes to every command. */
export interface AgentCommandContext {
  readonly out: Reporter;
  readonly env: NodeJS.ProcessEnv;
  /** The `host:port` of each broker. */
  readonly brokers: string[];
  /** The stack's `cluster.id`, if the pod's variables include `CLUSTER_ID_ENV`. */
  readonly clusterId: string | undefined;
  /** How long the command keeps trying, in milliseconds. */
  readonly timeout: number;
  /** The start time plus `timeout`, in milliseconds since the epoch. */
  readonly deadline: number;
  /** Returns retry options whose deadline is `timeout` from now. */
  readonly retry: () => RetryOptions;
  /**
   * Connects to the brokers with the pod's credentials, runs `body`, and then disconnects.
   * @param requestTimeout how long to wait for each response, in milliseconds; defaults to one minute
   */
  readonly connected: <T>(
    body: (cluster: KafkaClusterClient, options: KafkaClusterClientOptions) => Promise<T>,
    requestTimeout?: number,
  ) => Promise<T>;
  /** The path of the pod's client properties file, or undefined if the pod does not authenticate. */
  readonly clientConfig: string | undefined;
  /** Returns the current content of the client properties file, which changes when the password is rotated. */
  readonly login: () => string;
  /**
   * Returns a signal that is aborted on SIGTERM. After this call, SIGTERM no longer terminates the process by itself.
   */
  readonly stopped: () => AbortSignal;
}

export interface AgentCommand<Input = never, Flags = never> {
  /** The agent's first argument, which is also the name of the container. */
  readonly name: string;
  readonly description: string;
  /** The default for `--timeout`, in milliseconds. It is one minute if omitted. */
  readonly timeout?: number;
  /** Declares flags in addition to those that every command has. */
  readonly flags?: (command: Command, env: NodeJS.ProcessEnv) => Command;
  /**
   * Runs the command.
   * @param input the parsed JSON argument or, for a CLI command, the flags and arguments by name
   */
  readonly run: (input: Input, context: AgentCommandContext, flags: Flags) => Promise<AgentExitCode>;
}

/** Restricts a type to what JSON can represent. That excludes functions, and therefore also Map and Set. */
type Json<T> = T extends (...args: never[]) => unknown ? never : { readonly [Key in keyof T]: Json<T[Key]> };

export interface JsonAgentCommand<Input, Flags = never> extends AgentCommand<Input, Flags> {
  /**
   * Returns the command name and arguments for a pod that runs with this input. The input must not contain secrets,
   * because anyone who can see the pod can read it.
   * @param timeout in milliseconds; defaults to the command's timeout
   */
  readonly withInput: (input: Json<Input>, timeout?: number) => { role: string; args: string[] };
}

/** Defines a command that a deployment starts. Its input is a single value, passed as one JSON argument. */
export const defineJsonCommand = <Input, Flags = never>(
  command: AgentCommand<Input, Flags>,
): JsonAgentCommand<Input, Flags> => ({
  ...command,
  withInput: (input, timeout) => ({
    role: command.name,
    args: [
      // Escape `$`, because Kubernetes expands `$(NAME)` and turns `$$` into `$` in a container's command.
      JSON.stringify(input).replaceAll("$", "\\u0024"),
      ...(timeout === undefined ? [] : ["--timeout", `${Math.ceil(timeout)}ms`]),
    ],
  }),
});

/**
 * Defines a command that people start from the command line, such as `backup list`. Its input is flags rather than one
 * JSON argument, because the agents of earlier releases accept those flags too.
 */
export const defineCliCommand = <Flags>(command: AgentCommand<Flags>): AgentCommand<Flags> => command;
