/** Reads the inputs of agent commands from pod specs, and builds such inputs for tests. */
import assert from "node:assert/strict";
import { postRolloutCommand, preflightCommand } from "../../../components/rollout/job/index.ts";
import type { PostRolloutInput, PreflightInput } from "../../../components/rollout/job/inputs.ts";
import type { JsonAgentCommand } from "../../../components/shared/runtime/agentCommand.ts";

interface Container {
  command?: string[];
}

/** Returns every container that runs the agent, at any depth of an object or of a recorded resource's inputs. */
export function agentContainers(value: unknown): Required<Container>[] {
  if (typeof value !== "object" || value === null) return [];
  const { command } = value as Container;
  if (Array.isArray(command) && command[1]?.endsWith("/agent.mjs")) return [value as Required<Container>];
  return Object.values(value).flatMap(agentContainers);
}

function commandOf(name: string, holder: unknown): string[] {
  const [container, ...others] = agentContainers(holder).filter(({ command }) => command[2] === name);
  assert.ok(container && others.length === 0, `expected one container that runs ${name}`);
  return container.command;
}

/** Returns the input that a resource passes to an agent command. Exactly one container must run the command. */
export const readCommandInput = <Order, Flags>(
  role: JsonAgentCommand<Order, Flags>,
  { inputs }: { inputs: unknown },
): Order => JSON.parse(commandOf(role.name, inputs)[3] ?? "") as Order;

/** Changes the input of an agent command in a pod spec, in place. */
export function amendCommandInput<Order>(role: JsonAgentCommand<Order>, pod: unknown, change: Partial<Order>): void {
  const command = commandOf(role.name, pod);
  command[3] = JSON.stringify({ ...readCommandInput(role, { inputs: pod }), ...change });
}

/** Returns the agent's arguments for the result of a command's `withInput()`. */
export const agentArgv = ({ role, args }: { role: string; args: string[] }): [string, ...string[]] => [role, ...args];

/** Returns the arguments of a preflight for brokers on loopback, which have no Service and no DNS names. */
export const preflightArgs = (replicas: number, change: Partial<PreflightInput> = {}, timeout?: number) =>
  agentArgv(
    preflightCommand.withInput(
      {
        replicas,
        discovery: null,
        leaving: null,
        former: null,
        phase: null,
        reads: null,
        voters: [],
        members: [],
        throttle: null,
        checks: true,
        wait: 300_000,
        grace: 20_000,
        ...change,
      },
      timeout,
    ),
  );

export const settleArgs = (replicas: number, change: Partial<PostRolloutInput> = {}, timeout?: number) =>
  agentArgv(postRolloutCommand.withInput({ replicas, spread: true, throttle: null, ...change }, timeout));
