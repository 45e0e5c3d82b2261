/**
 * The `preflight` agent command, which runs before the nodes change. It checks that the running cluster can accept the
 * change, or does not exist yet. It then drains the brokers that are being removed and verifies that they are empty.
 */
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { type RetryOptions, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { removeQuorumVoters } from "../../../../kafka/client/voters.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import { drainBrokers, ImpossibleReassignmentError } from "../reassign/reassign.ts";
import { describeLeavingBrokers, toRemainingBrokers } from "../reassign/remaining.ts";
import { RESTART_RUNBOOK } from "../restart/runbook.ts";
import { findClusterMismatch } from "./clusterIdentity.ts";
import { findMigrationPhaseBlocker, phaseNeedsLiveBrokers } from "./coordination.ts";
import { findClusterDomainMismatch, hostnameResolves, readResolvConf } from "./domain.ts";
import { findEnsembleGrowthBlocker } from "./ensemble.ts";
import {
  cordonLeavingBrokers,
  describeScaleDown,
  findLeavingHost,
  hasReplicasToDrain,
  uncordonLeavingBrokers,
} from "./leaving.ts";
import { findListenerBlocker } from "./listeners.ts";
import type { PreflightOptions } from "./options.ts";
import { findReleaseIncompatibility } from "./release.ts";
import { findReusedBrokerId } from "./reusedIds.ts";
import {
  findPersistentProblems,
  updateThrottle,
  waitForAnyBroker,
  waitForController,
  waitForEnsemble,
  waitForReassignments,
  withProblemDeadline,
} from "./waits.ts";

/** The report that `--json` prints. */
export interface PreflightReport {
  readonly outcome: "no cluster" | "not running" | "ready" | "refused";
  readonly problems: readonly string[];
  /** The number of partitions that were moved off the removed brokers. */
  readonly moved: number;
}

const HOW_TO_OVERRIDE = "skip this check with allowUnsafe: [{ rule: preflight, reason: …, until: … }]";
const FIX_OR_OVERRIDE = `fix this first, or ${HOW_TO_OVERRIDE}`;

export async function runPreflight(
  cluster: KafkaClusterClient,
  options: PreflightOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const { leavingVoter = null, hasRestartJobs = false } = options;
  const finish = (outcome: PreflightReport["outcome"], line: string, problems: readonly string[] = [], moved = 0) => {
    const refused = outcome === "refused";
    for (const problem of problems) (refused ? out.error : out.line)(`x ${problem}`);
    (refused ? out.error : out.line)(line);
    out.document({ outcome, problems, moved } satisfies PreflightReport);
    return refused ? AGENT_EXIT_CODES.refused : AGENT_EXIT_CODES.ok;
  };

  /**
   * Finishes when no broker can be asked. It fails if voters are being removed, because that needs a broker, and the
   * quorum would otherwise count them forever.
   */
  const finishWithoutBrokers = async (outcome: "no cluster" | "not running", line: string) =>
    leavingVoter !== null && (await hostnameResolves(leavingVoter))
      ? finish(
          "refused",
          `refused: ${leavingVoter} would be removed but is still a voter, and ${line}; bring the brokers up first`,
        )
      : finish(outcome, line);

  const domainMismatch =
    options.discovery === null ? undefined : findClusterDomainMismatch(options.discovery, await readResolvConf());
  if (domainMismatch !== undefined) return finish("refused", `refused: ${domainMismatch}`);
  const images = (await options.findImageProblems?.()) ?? [];
  if (images.length > 0) return finish("refused", "refused: the image check failed, and no node was stopped", images);
  if (options.discovery !== null && !(await hostnameResolves(options.discovery))) {
    const { discovery, checks } = options;
    const removed = describeScaleDown(options);
    if (removed !== undefined && checks) {
      const line = `refused: ${discovery} has no address, so the preflight cannot check whether ${removed} still ${options.leavingIds?.length === 1 ? "holds" : "hold"} replicas`;
      return finish(
        "refused",
        `${line}; bring the brokers up first, or, if you do not need their data, ${HOW_TO_OVERRIDE}`,
      );
    }
    return finishWithoutBrokers("no cluster", `no cluster yet: ${discovery} has no address`);
  }
  const retry: RetryOptions = { deadline: options.deadline, say: out.progress };
  if (!(await waitForAnyBroker(options, retry))) {
    const leavingHost = await findLeavingHost(options);
    if (leavingHost !== undefined) {
      const line = `refused: ${leavingHost} would be removed, but no broker responds, so the preflight cannot check whether it still holds replicas`;
      return finish("refused", `${line}; bring the brokers up first`);
    }
    if (phaseNeedsLiveBrokers(options.phase) && options.checks) {
      return finish(
        "refused",
        `refused: no broker responds, so the preflight cannot check whether the brokers are on ZooKeeper; ${FIX_OR_OVERRIDE}`,
      );
    }
    return finishWithoutBrokers("not running", "no broker is running, so the change cannot disrupt clients");
  }

  /**
   * Finishes when the cluster has no leader. Nothing can be drained or checked then, so the only question is whether
   * this deployment may fix the cluster.
   */
  const finishWithoutLeader = async (line: string, mayFix: boolean) => {
    const leavingHost = await findLeavingHost(options);
    const isScalingDown = leavingHost !== undefined;
    return isScalingDown || !(mayFix || hasRestartJobs)
      ? finish(
          "refused",
          `refused: ${line}; ${isScalingDown ? `${leavingHost} cannot be removed until that is fixed` : FIX_OR_OVERRIDE}`,
        )
      : finishWithoutBrokers("not running", `continuing despite this problem: ${line}`);
  };
  // Brokers on ZooKeeper read their configs from it, so config requests would hang while the ensemble is down.
  if (options.members.length > 0 && !(await waitForEnsemble(options, retry))) {
    return finishWithoutLeader("no member of the ZooKeeper ensemble is serving", !options.checks);
  }
  // A rollback to ZooKeeper includes a period without a controller, and a previous deployment may have stopped during
  // that period.
  const mayFix = !options.checks || options.phase === "rollback";
  const controllerProblem = await waitForController(
    cluster,
    mayFix || hasRestartJobs ? options.grace : options.wait,
    retry,
  );

  const findBlocker = () =>
    retryUntilDeadline(
      "a response from the brokers",
      withProblemDeadline(options, retry),
      async () =>
        (await findClusterMismatch(cluster, controllerProblem === undefined ? options : { ...options, voters: [] })) ??
        (await findReusedBrokerId(cluster, options)) ??
        (await findMigrationPhaseBlocker(cluster, options.phase)) ??
        (await findReleaseIncompatibility(cluster, options.reads)) ??
        (await findListenerBlocker(cluster, options.listeners ?? {})) ??
        (await findEnsembleGrowthBlocker(options.members)),
    );
  const first = await findBlocker();
  if (first !== undefined) return finish("refused", `refused: ${first}`);
  if (controllerProblem !== undefined)
    return finishWithoutLeader(`the brokers have no active controller: ${controllerProblem}`, mayFix);
  const voters = { stay: options.voters, sameSet: true };
  // Remove the voters that have stopped permanently, because they would otherwise fail the health check forever.
  if (options.dynamicQuorum)
    await removeQuorumVoters(cluster, { ...voters, stopped: true }, withProblemDeadline(options, retry));
  const remaining = toRemainingBrokers(options);
  const needsHealth =
    !hasRestartJobs || (await hasReplicasToDrain(cluster, remaining, withProblemDeadline(options, retry)));
  if (options.checks) await updateThrottle(cluster, options, retry);
  if (options.checks && needsHealth) await waitForReassignments(cluster, options, retry);
  const problems = needsHealth ? await findPersistentProblems(cluster, options, retry) : [];
  if (problems.length > 0 && options.checks) {
    const action = hasRestartJobs ? "removing brokers" : "a rolling restart";
    return finish(
      "refused",
      `refused: ${action} is not safe now; ${FIX_OR_OVERRIDE}; see ${RESTART_RUNBOOK}`,
      problems,
    );
  }
  // Check again, because Kubernetes may have continued the rolling restart of an interrupted deployment during the wait.
  const second = needsHealth ? await findBlocker() : undefined;
  if (second !== undefined) return finish("refused", `refused: ${second}`);
  try {
    await cordonLeavingBrokers(cluster, remaining, out);
    const { throttle, keepFree, checks, lag } = options;
    const moved = await drainBrokers(cluster, remaining, { retry, throttle, keepFree, asTheyAre: !checks, lag });
    const removedVoters = options.dynamicQuorum
      ? await removeQuorumVoters(cluster, voters, withProblemDeadline(options, retry))
      : [];
    if (removedVoters.length > 0) out.line(`controllers ${removedVoters.join(", ")} are no longer voters`);
    const empty = `no replicas on ${describeLeavingBrokers(remaining)}${moved > 0 ? `, ${pluralize(moved, "partition")} moved` : ""}`;
    return finish(
      "ready",
      `${problems.length > 0 ? "continuing despite these problems" : "ready for a rolling restart"}: ${empty}`,
      problems,
      moved,
    );
  } catch (error) {
    if (!(error instanceof ImpossibleReassignmentError)) throw error;
    await uncordonLeavingBrokers(cluster, remaining, out);
    return finish("refused", `refused: ${error.message}`, problems);
  }
}
