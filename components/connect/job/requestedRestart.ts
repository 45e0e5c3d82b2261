/** Restarts one connector because a person has asked for it, and reports whether it runs afterwards. */

import { setTimeout as sleep } from "node:timers/promises";
import { type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { getErrorMessage, summarizeList } from "../../../kafka/values/messageText.ts";
import { PLAN_CHANGED_MESSAGE } from "../../shared/runtime/confirmedEffects.ts";
import { describeFailureWithoutSecrets } from "./failure.ts";
import { isConnectorSwitchedOver } from "./plan.ts";
import { type ConnectorInfo, ConnectRestClient } from "./rest.ts";

export interface WorkerGroupRef {
  /** The name of the workers' Deployment. */
  readonly name: string;
  readonly url: string;
}

export interface ConnectorRestartInput {
  /** `plan` changes nothing. */
  readonly action: "plan" | "restart";
  /** The worker groups, in the order in which they are asked for the connector. */
  readonly workers: readonly WorkerGroupRef[];
  readonly connector: string;
  readonly onlyFailed: boolean;
  /** The tasks whose restart the user has confirmed, with null for the connector itself. By default any may restart. */
  readonly confirmed?: readonly ConnectorInstance["task"][];
}

/** The connector itself or one of its tasks, before the restart. */
export interface ConnectorInstance {
  /** Null for the connector itself. */
  readonly task: number | null;
  readonly state: string;
  readonly restarts: boolean;
}

export interface FoundConnectorReport {
  /** `unhealthy` means that the connector was restarted, but is not running. */
  readonly outcome: "planned" | "unchanged" | "restarted" | "unhealthy";
  readonly workers: WorkerGroupRef;
  readonly instances: readonly ConnectorInstance[];
  /** Why the connector has failed or, if the outcome is `unhealthy`, why it is not running now. */
  readonly problem?: string | undefined;
}

export type ConnectorRestartReport =
  | FoundConnectorReport
  | { readonly outcome: "unknown"; readonly known: readonly string[] }
  | { readonly outcome: "refused"; readonly reason: string };

export interface ConnectorRestartOptions extends RetryOptions {
  /** How long the status must stay the same before it counts as the result, in milliseconds. */
  readonly steadyMs?: number;
}

/**
 * The status keeps its old value until a worker has stopped the instance, for which it waits up to five seconds by
 * default. A task is also reported as running for a moment before it fails on its first record.
 */
const STEADY_MS = 10_000;
const READS_PER_STEADY_PERIOD = 20;
/** Workers that are down must not use up the time of the next group. */
const LOOKUP_MS = 20_000;

export async function runConnectorRestart(
  input: ConnectorRestartInput,
  options: ConnectorRestartOptions,
): Promise<ConnectorRestartReport> {
  const known: string[] = [];
  const unreachable: string[] = [];
  for (const workers of input.workers) {
    const api = new ConnectRestClient(workers.url);
    const retry = { ...options, deadline: Math.min(options.deadline, Date.now() + LOOKUP_MS) };
    const connectors = await retryUntilDeadline(workers.name, retry, () => api.connectors()).catch((error: unknown) => {
      unreachable.push(`the workers ${workers.name} do not answer: ${getErrorMessage(error)}`);
      return new Map<string, ConnectorInfo>();
    });
    const found = connectors.get(input.connector);
    if (found) return restartConnector(api, workers, found, input, options);
    known.push(...connectors.keys());
  }
  if (unreachable.length > 0) throw new Error(unreachable.join("; "));
  return { outcome: "unknown", known: known.sort() };
}

/** A restart never changes whether a connector is paused or stopped, so it would not make these connectors run. */
function findRefusal(name: string, connector: ConnectorInfo): string | undefined {
  if (isConnectorSwitchedOver(connector))
    return `Connector ${name} was stopped by a switchover or failover. To start it again, run \`${commandLine("dr failback <stack>")}\`.`;
  if (connector.state !== "STOPPED") return undefined;
  return `Connector ${name} is stopped, and a restart would not start it. If the stack file stops it, set its state to running and run \`${commandLine("up <stack>")}\`. Otherwise send PUT /connectors/${name}/resume to the workers' REST API.`;
}

const listStates = (connector: ConnectorInfo): string[] => [connector, ...connector.tasks].map(({ state }) => state);

async function restartConnector(
  api: ConnectRestClient,
  workers: WorkerGroupRef,
  found: ConnectorInfo,
  { action, connector: name, onlyFailed, confirmed }: ConnectorRestartInput,
  options: ConnectorRestartOptions,
): Promise<ConnectorRestartReport> {
  const reason = findRefusal(name, found);
  if (reason !== undefined) return { outcome: "refused", reason };
  const instances = [{ id: null, state: found.state }, ...found.tasks].map(
    ({ id, state }): ConnectorInstance => ({ task: id, state, restarts: !onlyFailed || state === "FAILED" }),
  );
  if (!instances.some(({ restarts }) => restarts)) return { outcome: "unchanged", workers, instances };
  if (action === "plan") {
    const problem = listStates(found).includes("FAILED") ? describeFailureWithoutSecrets(found) : undefined;
    return { outcome: "planned", workers, instances, problem };
  }
  const added = instances.filter(({ task, restarts }) => restarts && confirmed?.includes(task) === false);
  if (added.length > 0) {
    const names = summarizeList(added.map(({ task }) => (task === null ? "the connector itself" : `task ${task}`)));
    return { outcome: "refused", reason: `The restart would now also include ${names}; ${PLAN_CHANGED_MESSAGE}.` };
  }
  await retryUntilDeadline(`the restart of ${name}`, options, () => api.restart(name, onlyFailed));
  const problem = await waitForResult(api, name, options);
  return { outcome: problem === undefined ? "restarted" : "unhealthy", workers, instances, problem };
}

/** @returns why the connector is not running, or undefined if it is */
async function waitForResult(
  api: ConnectRestClient,
  name: string,
  options: ConnectorRestartOptions,
): Promise<string | undefined> {
  const { deadline, steadyMs = STEADY_MS } = options;
  let seen = { states: "", since: 0 };
  for (;;) {
    const connector = (await retryUntilDeadline("the workers", options, () => api.connectors())).get(name);
    if (connector === undefined) return "it has been deleted";
    const states = listStates(connector);
    if (states.join(", ") !== seen.states) seen = { states: states.join(", "), since: Date.now() };
    const isSteady = Date.now() - seen.since >= steadyMs;
    const isLate = Date.now() > deadline;
    if (isSteady && states.every((state) => state === "RUNNING" || state === "PAUSED")) return undefined;
    if ((isSteady || isLate) && states.includes("FAILED")) return describeFailureWithoutSecrets(connector);
    if (isLate) return `the time limit has passed, and the connector and its tasks have the states ${seen.states}`;
    await sleep(steadyMs / READS_PER_STEADY_PERIOD);
  }
}
