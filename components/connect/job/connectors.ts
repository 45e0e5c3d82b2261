/** The role that brings connectors in line: all of them are validated first, so that a wrong one leaves every other as it was. */
import { setTimeout as sleep } from "node:timers/promises";
import { type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import type { Connector } from "../config/connector.ts";
import { settingProblems } from "./check.ts";
import { hasReferences, hideSecrets } from "./hidden.ts";
import { type ConnectorChange, isSwitched, planConnectors } from "./plan.ts";
import type { ConnectApi, ConnectorInfo } from "./rest.ts";

const LOOK_EVERY_MS = 1_000;
/** A connector that finds nothing to copy yet has no tasks, for good; any other has them by then. */
const TASKS_COME_MS = 10_000;
/**
 * It knows which position there is which one here only of what is copied while it runs: it begins before the copy does, or a group
 * that is behind by then gets no position at the other cluster.
 */
const LEADS = /\.MirrorCheckpointConnector$/;
/** Once for what passes by itself, such as a target that was away for a moment. */
const RESTARTS = 2;

export async function reconcileConnectors(
  api: ConnectApi,
  declared: readonly Connector[],
  deadline: number,
  out: Output,
): Promise<ExitCode> {
  const retry: RetryOptions = { deadline, say: out.progress };
  const found = await retryUntil("the workers", retry, () => api.connectors());
  const { changes, left, others } = planConnectors(declared, found);

  let refused = 0;
  for (const change of changes) {
    if (change.kind !== "create" && change.kind !== "update") continue;
    const problems = await settingProblems(api, change.name, change.config, retry);
    for (const problem of problems) out.error(`refused: ${change.name}: ${problem}`);
    refused += problems.length;
  }
  if (refused > 0) return EXIT.refused;

  const leads = new Set(
    declared.flatMap(({ name, config }) => (LEADS.test(config["connector.class"] ?? "") ? [name] : [])),
  );
  for (const change of changes) {
    await retryUntil(`${change.kind} of ${change.name}`, retry, () => apply(api, change));
    out.line(`${PAST[change.kind]} ${change.name}`);
    const begins = change.kind === "resume" || (change.kind === "create" && change.state === "running");
    if (begins && leads.has(change.name)) await hasTasks(api, change.name, retry);
  }
  for (const name of left) out.line(`no longer declared, stopped: ${name}; state: absent deletes it`);
  for (const name of others) out.line(`not declared, left alone: ${name}`);

  const switched = declared.filter(({ name }) => isSwitched(found.get(name))).map(({ name }) => name);
  for (const name of switched)
    out.line(`left stopped after a switchover or failover: ${name}; \`dr back\` starts it again`);
  const running = declared
    .filter(({ name, state }) => state === "running" && !switched.includes(name))
    .map(({ name }) => name);
  const code = await allRun(api, running, retry, out);
  out.document({ outcome: code === EXIT.ok ? "done" : "failed", changes, left, others });
  if (code === EXIT.ok) out.line(`${running.length} connectors run`);
  return code;
}

const PAST: Readonly<Record<ConnectorChange["kind"], string>> = {
  create: "created",
  update: "updated",
  pause: "paused",
  resume: "resumed",
  stop: "stopped",
  delete: "deleted",
};

function apply(api: ConnectApi, change: ConnectorChange): Promise<void> {
  if (change.kind === "create") return api.create(change.name, change.config, change.state);
  if (change.kind === "update") return api.put(change.name, change.config);
  return change.kind === "delete" ? api.delete(change.name) : api.change(change.name, change.kind);
}

/** Waits until a connector has tasks that run; where it finds none to start, or they fail, only as long as that takes to see. */
async function hasTasks(api: ConnectApi, name: string, retry: RetryOptions): Promise<void> {
  const settled = Date.now() + TASKS_COME_MS;
  while (Date.now() < settled) {
    const found = await retryUntil("the workers", retry, () => api.connectors());
    if (isRunning(found.get(name), false)) return;
    await sleep(LOOK_EVERY_MS);
  }
}

/** Waits until each connector and its tasks run; what fails is started again, and named if that does not help. */
async function allRun(api: ConnectApi, names: readonly string[], retry: RetryOptions, out: Output): Promise<ExitCode> {
  const restarts = new Map<string, number>();
  const settled = Date.now() + TASKS_COME_MS;
  for (;;) {
    const found = await retryUntil("the workers", retry, () => api.connectors());
    const waiting = names.filter((name) => !isRunning(found.get(name), Date.now() > settled));
    if (waiting.length === 0) return EXIT.ok;
    for (const name of waiting) {
      const failure = failureOf(found.get(name));
      if (failure === undefined) continue;
      const reason = await withoutSecrets(api, found.get(name)?.config ?? {}, failure);
      const tried = restarts.get(name) ?? 0;
      if (tried === RESTARTS || Date.now() > retry.deadline) {
        out.error(`failed: ${name}: ${reason}`);
        return EXIT.failed;
      }
      restarts.set(name, tried + 1);
      out.progress(`starting ${name} again: ${reason}`);
      await retryUntil(`the restart of ${name}`, retry, () => api.restart(name));
    }
    if (Date.now() > retry.deadline) {
      out.error(`failed: not running in time: ${waiting.join(", ")}`);
      return EXIT.failed;
    }
    await sleep(LOOK_EVERY_MS);
  }
}

const WITHHELD =
  "the reason is not shown, because it may contain a secret; see the connector's status or the workers' log";

/** A task's own reason may hold what its settings refer to, and only the workers know that. */
async function withoutSecrets(api: ConnectApi, config: ConnectorInfo["config"], reason: string): Promise<string> {
  try {
    return hideSecrets(config, await api.validate(config))(reason);
  } catch {
    // Without the resolved settings the secrets cannot be recognized, and the error of the validation may repeat them too.
    return hasReferences(config) ? WITHHELD : reason;
  }
}

/** @param settled whether tasks would be there by now */
const isRunning = (found: ConnectorInfo | undefined, settled: boolean): boolean =>
  found?.state === "RUNNING" &&
  (settled || found.tasks.length > 0) &&
  found.tasks.every(({ state }) => state === "RUNNING");

/** The first line of a trace, and its last cause, which says more. */
function failureOf(found: ConnectorInfo | undefined): string | undefined {
  const traces = [found, ...(found?.tasks ?? [])]
    .filter((one) => one?.state === "FAILED")
    .map((one) => one?.trace ?? "");
  if (traces.length === 0) return undefined;
  const lines = (traces[0] ?? "").split("\n");
  const cause = lines.findLast((line) => line.startsWith("Caused by: "));
  return cause ?? lines[0] ?? "no reason is given";
}
