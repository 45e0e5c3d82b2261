/**
 * The released loop that restarts nodes with an old certificate through a client of the caller. That client can only read
 * and evict pods, which is not enough for the platform's restart loop.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { reportRenewalResult } from "../../../components/rollout/job/renewals/command.ts";
import {
  type CertificateRestartTiming,
  findStaleCertificates,
  type StaleCertificateNode,
  type StatefulSetCertificateRef,
} from "../../../components/rollout/job/renewals/nodes.ts";
import { formatTime } from "../../../components/rollout/job/renewals/selector.ts";
import type { AgentExitCode } from "../../../components/shared/runtime/exit.ts";
import type { Reporter } from "../../../components/shared/runtime/reporter.ts";
import { retryUntilDeadline } from "../../../kafka/client/retry.ts";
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
    const finish = (problem = "") => reportRenewalResult(found.older, found.nodes, [...restarted.keys()], problem, out);
    if (step.kind === "done") return finish();
    if (step.kind === "stuck") return finish(step.why);
    const reason = step.kind === "wait" ? step.why : await restart(step.node);
    if (reason !== undefined && reason !== lastReason) out.progress(`waiting: ${reason}`);
    lastReason = reason ?? "";
    if (Date.now() + period > deadline) return finish(`timed out: ${reason ?? "a restart is still in progress"}`);
    await sleep(period);
  }
}
