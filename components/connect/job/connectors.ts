/**
 * Implements the command that reconciles connectors. All connectors are validated first, so that nothing changes if one
 * of them is invalid.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../kafka/client/retry.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import type { Reporter } from "../../shared/runtime/reporter.ts";
import type { ConnectorSpec } from "../config/connector.ts";
import { validateConnectorConfig } from "./check.ts";
import { describeFailureWithoutSecrets, findFailureReason } from "./failure.ts";
import { type ConnectorChange, isConnectorSwitchedOver, planConnectors } from "./plan.ts";
import { statusCommands } from "./reasonCommands.ts";
import { hasSecretReferences } from "./redact.ts";
import { type ConnectorInfo, type ConnectRestClient, hasStopped } from "./rest.ts";

const POLL_INTERVAL_MS = 1_000;
/** Most connectors have tasks by this time. A mirror connector that has nothing to mirror yet may never get any. */
const TASK_START_TIMEOUT_MS = 10_000;
/**
 * The checkpoint connector can only translate the offsets of records that are mirrored while it runs. It must start
 * before mirroring does, or a group that is lagging at that point gets no offset on the other cluster.
 */
const STARTS_FIRST_PATTERN = /\.MirrorCheckpointConnector$/;
/** Restarts cover transient failures, such as a target that was briefly unavailable. */
const MAX_RESTARTS = 2;

export async function reconcileConnectors(
  api: ConnectRestClient,
  declared: readonly ConnectorSpec[],
  deadline: number,
  out: Reporter,
): Promise<AgentExitCode> {
  const retry: RetryOptions = { deadline, say: out.progress };
  const found = await retryUntilDeadline("the workers", retry, () => api.connectors());
  const { changes, left, others } = planConnectors(declared, found);

  let refused = 0;
  for (const change of changes) {
    if (change.kind !== "create" && change.kind !== "update") continue;
    const problems = await validateConnectorConfig(api, change.name, change.config, retry);
    for (const problem of problems) out.error(`refused: ${change.name}: ${problem}`);
    refused += problems.length;
  }
  if (refused > 0) return AGENT_EXIT_CODES.refused;

  const startsFirst = new Set(
    declared.flatMap(({ name, config }) => (STARTS_FIRST_PATTERN.test(config["connector.class"] ?? "") ? [name] : [])),
  );
  for (const change of changes) {
    await retryUntilDeadline(`${change.kind} of ${change.name}`, retry, () => applyChange(api, change));
    out.line(`${PAST_TENSE[change.kind]} ${change.name}`);
    const starts = change.kind === "resume" || (change.kind === "create" && change.state === "running");
    if (starts && startsFirst.has(change.name)) await waitForTasks(api, change.name, retry);
  }
  for (const name of left) out.line(`no longer declared, stopped: ${name}; set state: absent to delete it`);
  for (const name of others) out.line(`not declared, left alone: ${name}`);

  const switched = declared.filter(({ name }) => isConnectorSwitchedOver(found.get(name))).map(({ name }) => name);
  for (const name of switched)
    out.line(
      `left stopped after a switchover or failover: ${name}; \`${commandLine("dr failback <stack>")}\` starts it again`,
    );
  const running = declared
    .filter(({ name, state }) => state === "running" && !switched.includes(name))
    .map(({ name }) => name);
  const stopped = declared.filter(({ state }) => state === "stopped").map(({ name }) => name);
  if (stopped.length > 0) await retryUntilDeadline("the stopped connectors", retry, () => assertStopped(api, stopped));
  const code = await waitUntilAllRunning(api, running, found, retry, out);
  out.document({ outcome: code === AGENT_EXIT_CODES.ok ? "done" : "failed", changes, left, others });
  if (code === AGENT_EXIT_CODES.ok) out.line(`${running.length} connectors run`);
  return code;
}

const PAST_TENSE: Readonly<Record<ConnectorChange["kind"], string>> = {
  create: "created",
  update: "updated",
  pause: "paused",
  resume: "resumed",
  stop: "stopped",
  delete: "deleted",
};

function applyChange(api: ConnectRestClient, change: ConnectorChange): Promise<void> {
  if (change.kind === "create") return api.create(change.name, change.config, change.state);
  if (change.kind === "update") return api.put(change.name, change.config);
  return change.kind === "delete" ? api.delete(change.name) : api.change(change.name, change.kind);
}

/** The workers confirm a stop before the tasks have ended, and the offsets can only be reset after that. */
async function assertStopped(api: ConnectRestClient, names: readonly string[]): Promise<void> {
  const found = await api.connectors();
  const active = names.filter((name) => !hasStopped(found.get(name)));
  if (active.length > 0) throw new TransientError(`not stopped yet: ${active.join(", ")}`);
}

/**
 * Waits until a connector has running tasks. It gives up after a short time, because the connector may have no tasks to
 * start or they may fail.
 */
async function waitForTasks(api: ConnectRestClient, name: string, retry: RetryOptions): Promise<void> {
  const settledAt = Date.now() + TASK_START_TIMEOUT_MS;
  while (Date.now() < settledAt) {
    const found = await retryUntilDeadline("the workers", retry, () => api.connectors());
    if (isRunning(found.get(name), false)) return;
    await sleep(POLL_INTERVAL_MS);
  }
}

/**
 * Waits until every connector and its tasks are running. It restarts whatever fails, and reports it if restarting does
 * not help.
 * @param before the connectors before this run changed them
 */
async function waitUntilAllRunning(
  api: ConnectRestClient,
  names: readonly string[],
  before: ReadonlyMap<string, ConnectorInfo>,
  retry: RetryOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const restarts = new Map<string, number>();
  const settledAt = Date.now() + TASK_START_TIMEOUT_MS;
  for (;;) {
    const found = await retryUntilDeadline("the workers", retry, () => api.connectors());
    const waiting = names.filter((name) => !isRunning(found.get(name), Date.now() > settledAt));
    if (waiting.length === 0) return AGENT_EXIT_CODES.ok;
    for (const name of waiting) {
      const connector = found.get(name);
      if (connector === undefined || findFailureReason(connector) === undefined) continue;
      // The status keeps the trace of a failure with the previous config until the task has restarted.
      const hasSecrets = [connector.config, before.get(name)?.config ?? {}].some(hasSecretReferences);
      const reason = describeFailureWithoutSecrets(connector, hasSecrets);
      const tried = restarts.get(name) ?? 0;
      if (tried === MAX_RESTARTS || Date.now() > retry.deadline) {
        out.error(`failed: ${name}: ${reason}${hasSecrets ? `; ${statusCommands(api, name)}` : ""}`);
        return AGENT_EXIT_CODES.failed;
      }
      restarts.set(name, tried + 1);
      out.progress(`restarting ${name}: ${reason}`);
      await retryUntilDeadline(`the restart of ${name}`, retry, () => api.restart(name));
    }
    if (Date.now() > retry.deadline) {
      out.error(`failed: did not start in time: ${waiting.join(", ")}`);
      return AGENT_EXIT_CODES.failed;
    }
    await sleep(POLL_INTERVAL_MS);
  }
}

/** @param settled whether enough time has passed for the tasks to exist */
const isRunning = (connector: ConnectorInfo | undefined, settled: boolean): boolean =>
  connector?.state === "RUNNING" &&
  (settled || connector.tasks.length > 0) &&
  connector.tasks.every(({ state }) => state === "RUNNING");
