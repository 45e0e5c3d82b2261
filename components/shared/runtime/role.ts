/**
 * A role is one thing that the agent can run. A component declares its roles as the exports of its job.ts, where the agent finds them.
 * Every job.ts is loaded at each start, so a role imports the Kafka client, and whatever else is large, inside `run`.
 */
import type { Command } from "commander";
import type { Cluster, ClusterOptions } from "../../../kafka/client/connection.ts";
import type { RetryOptions } from "../../../kafka/client/retry.ts";
import type { ExitCode } from "./exit.ts";
import type { Output } from "./output.ts";

/** What the agent gives every role. */
export interface RoleContext {
  readonly out: Output;
  readonly env: NodeJS.ProcessEnv;
  /** `host:port` of each broker. */
  readonly brokers: string[];
  /** The stack's `cluster.id`, where the pod has `OWN_CLUSTER` among its variables. */
  readonly clusterId: string | undefined;
  /** Milliseconds for which the role keeps trying. */
  readonly timeout: number;
  /** That long after the start, in milliseconds since the epoch. */
  readonly deadline: number;
  /** Retries for `timeout` from now on. */
  readonly retry: () => RetryOptions;
  /** Connects to the brokers with the pod's login, and disconnects when `body` has ended. */
  readonly connected: <T>(body: (cluster: Cluster, options: ClusterOptions) => Promise<T>) => Promise<T>;
  /** The pod's client properties file; undefined where it does not log in. */
  readonly clientConfig: string | undefined;
  /** The text of that file now. It changes when the password is rotated. */
  readonly login: () => string;
  /** A signal that SIGTERM aborts. From this call on, SIGTERM no longer ends the process by itself. */
  readonly stopped: () => AbortSignal;
}

export interface Role<Input = never, Flags = never> {
  /** The agent's first argument, and the name of the container. */
  readonly name: string;
  readonly description: string;
  /** Default of `--timeout`, in milliseconds. Default a minute. */
  readonly timeout?: number;
  /** Declares flags beside those that every role has. */
  readonly flags?: (command: Command, env: NodeJS.ProcessEnv) => Command;
  /** @param input the order; for a role without one, the flags and arguments by their names */
  readonly run: (input: Input, context: RoleContext, flags: Flags) => Promise<ExitCode>;
}

/** What survives JSON: no function, and so no Map or Set. */
type Json<T> = T extends (...args: never[]) => unknown ? never : { readonly [Key in keyof T]: Json<T[Key]> };

export interface OrderedRole<Order, Flags = never> extends Role<Order, Flags> {
  /**
   * The role and arguments of a pod that carries out this order. Whoever may see the pod can read it, so it holds no secret.
   * @param timeout in milliseconds; default the role's
   */
  readonly order: (order: Json<Order>, timeout?: number) => { role: string; args: string[] };
}

/** A role that an `up` starts. Its input is one value, which travels as JSON in one argument. */
export const orderedRole = <Order, Flags = never>(role: Role<Order, Flags>): OrderedRole<Order, Flags> => ({
  ...role,
  order: (order, timeout) => ({
    role: role.name,
    args: [
      // In a command Kubernetes expands `$(NAME)` and turns `$$` into `$`.
      JSON.stringify(order).replaceAll("$", "\\u0024"),
      ...(timeout === undefined ? [] : ["--timeout", `${Math.ceil(timeout)}ms`]),
    ],
  }),
});

/** A role that people start through a command such as `npm run backup`. It has flags, which the agents of earlier releases take too. */
export const commandRole = <Flags>(role: Role<Flags>): Role<Flags> => role;
