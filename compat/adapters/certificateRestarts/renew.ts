/**
 * The released loop that restarts nodes with an old certificate through a client of the caller. That client can only read
 * and evict pods, which is not enough for the platform's restart loop.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { CertificateRestartReport } from "../../../components/rollout/job/renewals/command.ts";
import {
  type CertificateFindings,
  type CertificateRestartTiming,
  findStaleCertificates,
  type StaleCertificateNode,
  type StatefulSetCertificateRef,
} from "../../../components/rollout/job/renewals/nodes.ts";
import { formatTime } from "../../../components/rollout/job/renewals/selector.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../components/shared/runtime/exit.ts";
import type { Reporter } from "../../../components/shared/runtime/reporter.ts";
import { retryUntilDeadline } from "../../../kafka/client/retry.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import type { NodePodClient } from "./kubernetes.ts";
import { nextCertificateRestartStep } from "./nextStep.ts";

export interface CertificateRestartOptions extends CertificateRestartTiming {
  /** The deadline, in milliseconds since the epoch. */
  readonly deadline: number;
  /** The polling interval in milliseconds. */
  readonly period?: number;
}

const POLL_INTERVAL_MS = 2_000;

export async function restartForNewCertificates(
  nodes: NodePodClient,
  sets: readonly StatefulSetCertificateRef[],
  options: CertificateRestartOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const { deadline, period = POLL_INTERVAL_MS } = options;
  /** The nodes that this run has evicted, by name, with the uid of the evicted pod and the time of the eviction. */
  const restarted = new Map<string, { readonly uid: string; readonly at: number }>();
  const readyAgain = new Set<string>();
  let lastReason = "";

  const restart = async ({ name, uid, started, certificate }: StaleCertificateNode): Promise<string | undefined> => {
    const evictionProblem = await nodes.evict(name, uid);
    if (evictionProblem !== undefined) return evictionProblem;
    restarted.set(name, { uid, at: Date.now() });
    out.line(
      `~ restart ${name}  ${certificate} was renewed, and the server has been running since ${formatTime(started)}`,
    );
    return undefined;
  };

  for (;;) {
    const observed = await retryUntilDeadline("the API server", { deadline, say: out.progress }, () =>
      nodes.look(sets),
    );
    const found = findStaleCertificates(observed, options, new Set([...restarted.values()].map(({ uid }) => uid)));
    for (const [name, { at }] of restarted) {
      if (readyAgain.has(name) || found.away.has(name)) continue;
      readyAgain.add(name);
      out.line(`  ${name} is Ready again after ${Math.round((Date.now() - at) / 1000)} s`);
    }
    const step = nextCertificateRestartStep(found, Date.now(), new Set(restarted.keys()));
    const finish = (problem?: string) => reportResult(found, [...restarted.keys()], problem, out);
    if (step.kind === "done") return finish();
    if (step.kind === "stuck") return finish(step.why);
    const reason = step.kind === "wait" ? step.why : await restart(step.node);
    if (reason !== undefined && reason !== lastReason) out.progress(`waiting: ${reason}`);
    lastReason = reason ?? "";
    if (Date.now() + period > deadline) return finish(`timed out: ${reason ?? "a restart is still in progress"}`);
    await sleep(period);
  }
}

function reportResult(
  { older, nodes }: CertificateFindings,
  restarted: readonly string[],
  problem: string | undefined,
  out: Reporter,
): AgentExitCode {
  const outcome = problem !== undefined ? "failed" : restarted.length > 0 ? "restarted" : "unchanged";
  const report = { outcome, restarted, older: older.map(({ name }) => name) } as const;
  out.document({ ...report, ...(problem === undefined ? {} : { problem }) } satisfies CertificateRestartReport);
  if (problem !== undefined) {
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
