/**
 * The `renew` agent command, which restarts nodes that still use an old certificate. restarts.ts explains which nodes
 * cannot load a renewed certificate while they run.
 */
import { pluralize } from "../../../../kafka/values/messageText.ts";
import type { AgentCommandContext } from "../../../shared/runtime/agentCommand.ts";
import { createInClusterApiClient } from "../../../shared/runtime/apiServer.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import { guardedByLease, LeaseLostError, openLease, runWithLease } from "../../../shared/runtime/lease.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import type { CertificateRestartInput } from "../inputs.ts";
import { RESTART_REQUEST_TIMEOUT_MS, restartGroups } from "../restart/restart.ts";
import type { NodeGroup, RestartContext } from "../restart/target.ts";
import type { StaleCertificateNode } from "./nodes.ts";
import { formatTime, StaleCertificateSelector } from "./selector.ts";

/** The report that `--json` prints. */
export interface CertificateRestartReport {
  readonly outcome: "restarted" | "unchanged" | "failed";
  /** The nodes that were restarted, in restart order. */
  readonly restarted: readonly string[];
  /** The nodes that still use an old certificate, whether or not their restart is due. */
  readonly older: readonly string[];
  /** The reason why the run stopped early. */
  readonly problem?: string;
}

export async function runRenewCommand(
  input: CertificateRestartInput,
  { env, deadline, connected, stopped, out }: AgentCommandContext,
): Promise<AgentExitCode> {
  const api = createInClusterApiClient(env);
  const lease = openLease(api, env);
  try {
    return await runWithLease(lease, stopped(), () =>
      connected((client) => {
        const context = { api, cluster: guardedByLease(client, lease), lease, checks: true, say: out.progress };
        return restartForRenewals(context, input, deadline, out);
      }, RESTART_REQUEST_TIMEOUT_MS),
    );
  } catch (error) {
    if (!(error instanceof LeaseLostError)) throw error;
    out.line(`${error.message}; the next run restarts the nodes that still use an old certificate`);
    return AGENT_EXIT_CODES.ok;
  }
}

export async function restartForRenewals(
  context: RestartContext,
  { sets, groups, maintenance, ...timing }: CertificateRestartInput,
  deadline: number,
  out: Reporter,
): Promise<AgentExitCode> {
  const selector = new StaleCertificateSelector(context.api, sets, timing, maintenance);
  const asOneGroup: NodeGroup = { role: "brokers", sets, startTimeout: deadline - Date.now() };
  const { restarted, problems, ignored } = await restartGroups(
    context,
    groups ?? [asOneGroup],
    () => selector.select,
    deadline,
  );
  if (selector.awaitedWindow !== undefined)
    context.say(`the restarts wait for the maintenance window on ${selector.awaitedWindow}`);
  const nodes = sets.reduce((total, { replicas }) => total + replicas, 0);
  // A pod that was replaced because it was down, and that is still down, has not loaded its certificate.
  const failed = ignored.filter((line) => restarted.some((name) => line.startsWith(`${name} `)));
  return reportRenewalResult(selector.older, nodes, restarted, [...problems, ...failed].join("; "), out);
}

/** @param problem is empty if the run succeeded */
export function reportRenewalResult(
  older: readonly StaleCertificateNode[],
  nodes: number,
  restarted: readonly string[],
  problem: string,
  out: Reporter,
): AgentExitCode {
  const outcome = problem !== "" ? "failed" : restarted.length > 0 ? "restarted" : "unchanged";
  const report = { outcome, restarted, older: older.map(({ name }) => name) } as const;
  out.document({ ...report, ...(problem !== "" && { problem }) } satisfies CertificateRestartReport);
  if (problem !== "") {
    const due = older.filter((node) => node.due <= Date.now());
    for (const { name, certificate } of due) out.error(`x ${name} is not using the newest ${certificate}`);
    out.error(`failed: ${restarted.length} of ${pluralize(nodes, "node")} restarted; ${problem}`);
    return AGENT_EXIT_CODES.failed;
  }
  const done =
    restarted.length > 0 ? `${pluralize(restarted.length, "node")} of ${nodes} restarted` : "nothing to restart";
  const [first] = older.map(({ due }) => due).sort((a, b) => a - b);
  const rest =
    first === undefined
      ? `all ${nodes} have their newest certificate`
      : `${older.length} of ${nodes} use an older certificate; restarts are due from ${formatTime(first)}`;
  out.line(`${done}: ${rest}`);
  return AGENT_EXIT_CODES.ok;
}
