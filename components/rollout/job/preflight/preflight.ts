/**
 * The `preflight` agent command, which runs before the brokers change. It checks that the cluster can tolerate a
 * rolling restart, or does not exist yet. It then drains the brokers that are being removed and verifies that they are
 * empty.
 */
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { type RetryOptions, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { removeQuorumVoters } from "../../../../kafka/client/voters.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import { drainBrokers, ImpossibleReassignmentError } from "../reassign/reassign.ts";
import { describeLeavingBrokers, toRemainingBrokers } from "../reassign/remaining.ts";
import { findClusterMismatch } from "./clusterIdentity.ts";
import { findMigrationPhaseBlocker, phaseNeedsLiveBrokers } from "./coordination.ts";
import { findClusterDomainMismatch, hostnameResolves, readResolvConf } from "./domain.ts";
import { findEnsembleGrowthBlocker } from "./ensemble.ts";
import { cordonLeavingBrokers, describeScaleDown, findLeavingHost, uncordonLeavingBrokers } from "./leaving.ts";
import type { PreflightOptions } from "./options.ts";
import { findReleaseIncompatibility } from "./release.ts";
import { findReusedBrokerId } from "./reusedIds.ts";
import {
  findPersistentProblems,
  readRepairPlan,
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

/** A pod that keeps failing rarely recovers by itself, so the preflight gives up on it sooner. */
const FAILING_POD_WAIT_MS = 60_000;

export async function runPreflight(
  cluster: KafkaClusterClient,
  requested: PreflightOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const repair = await readRepairPlan(requested);
  const wait = repair.obstacles.length > 0 ? Math.min(requested.wait, FAILING_POD_WAIT_MS) : requested.wait;
  const options = { ...requested, wait };
  const { leavingVoter = null } = options;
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
  const images = (await options.nodeChecks?.imageProblems()) ?? [];
  if (images.length > 0) return finish("refused", "refused: the image check failed, and no node was stopped", images);
  if (repair.pods.length > 0) out.line(`This deployment replaces pods that are down: ${repair.pods.join(", ")}.`);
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
    const { restoresQuorum, obstacles } = await readRepairPlan(options);
    return isScalingDown || !(mayFix || restoresQuorum)
      ? finish(
          "refused",
          `refused: ${line}; ${isScalingDown ? `${leavingHost} cannot be removed until that is fixed` : FIX_OR_OVERRIDE}`,
          obstacles,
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
    mayFix || repair.restoresQuorum ? options.grace : options.wait,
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
  if (options.checks) await waitForReassignments(cluster, options, retry);
  const problems = await findPersistentProblems(cluster, options, retry);
  if (problems.length > 0 && options.checks) {
    return finish("refused", `refused: a rolling restart is not safe now; ${FIX_OR_OVERRIDE}`, problems);
  }
  // Check again, because an interrupted deployment may have left a rolling restart running, which has changed the
  // cluster during the wait.
  const second = await findBlocker();
  if (second !== undefined) return finish("refused", `refused: ${second}`);
  const remaining = toRemainingBrokers(options);
  try {
    await cordonLeavingBrokers(cluster, remaining, out);
    const moved = await drainBrokers(cluster, remaining, {
      retry,
      throttle: options.throttle,
      keepFree: options.keepFree,
      asTheyAre: !options.checks,
      lag: options.lag,
    });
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
