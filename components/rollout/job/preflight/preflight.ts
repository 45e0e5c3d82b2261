/**
 * The `preflight` agent command, which runs before the brokers change. It checks that the cluster can tolerate a
 * rolling restart, or does not exist yet. It then drains the brokers that are being removed and verifies that they are
 * empty.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import {
  backoffDelayMs,
  describeError,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../../kafka/client/retry.ts";
import { removeQuorumVoters } from "../../../../kafka/client/voters.ts";
import type { MigrationPhase } from "../../../../kafka/coordination.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import { cordonBrokers, uncordonBrokers } from "../reassign/cordon.ts";
import { removeThrottlesWithRetry } from "../reassign/mover.ts";
import { drainBrokers, ImpossibleReassignmentError } from "../reassign/reassign.ts";
import { readClusterState } from "../reassign/state.ts";
import { throttleRunningMoves } from "../reassign/throttle.ts";
import { ThrottledReplicaLists } from "../reassign/throttledReplicas.ts";
import { createAbsentBrokerTracker } from "./absent.ts";
import { type ClusterIdentity, findClusterMismatch } from "./clusterIdentity.ts";
import { findMigrationPhaseBlocker, phaseNeedsLiveBrokers } from "./coordination.ts";
import { findClusterDomainMismatch, hostnameResolves, readResolvConf } from "./domain.ts";
import { findEnsembleGrowthBlocker, findEnsembleProblems, isEnsembleServing } from "./ensemble.ts";
import { type ClusterHealthOptions, checkClusterHealth, findProgressingMoves } from "./health.ts";
import type { KubernetesNodeChecks } from "./nodeChecks.ts";
import { probeBrokers } from "./reachability.ts";
import { findReleaseIncompatibility } from "./release.ts";
import { EMPTY_REPAIR_PLAN, type PodRepairPlan } from "./repairPlan.ts";

export interface PreflightOptions extends ClusterHealthOptions, ClusterIdentity {
  readonly brokers: readonly string[];
  /** The host name of the brokers' headless Service. It resolves only if broker pods exist. */
  readonly discovery: string | null;
  /** The host name of the first broker pod beyond the desired count. If it resolves, brokers are being removed. */
  readonly leaving: string | null;
  /**
   * The host name of the first controller pod beyond the desired count, for a dynamic quorum. If it resolves, voters
   * are being removed.
   */
  readonly leavingVoter?: string | null;
  /** The previous number of brokers for a scale-down, otherwise null. */
  readonly former: number | null;
  /** The target phase of the migration from ZooKeeper to KRaft, or null if the stack has no ZooKeeper. */
  readonly phase: MigrationPhase | null;
  /**
   * The newest metadata version that the target Kafka release supports, or null if the cluster has no metadata version.
   */
  readonly reads: string | null;
  /** The addresses of the ZooKeeper members, or an empty list if there is no ensemble. */
  readonly members: readonly string[];
  /**
   * If false, an unhealthy cluster passes and its problems are only reported. Brokers that are being removed are still
   * drained.
   */
  readonly checks: boolean;
  /** How long to wait for problems to resolve, in milliseconds. */
  readonly wait: number;
  /**
   * How long a broker may be without an address or unresponsive before the preflight stops waiting for it, in
   * milliseconds.
   */
  readonly absence?: number;
  /** How long to wait for any answer when pods exist, in milliseconds. */
  readonly grace: number;
  /** How far a broker's metadata may lag behind the controller, in milliseconds. Defaults to 5 s. */
  readonly lag?: number;
  /** The replication throttle in bytes per second per broker, or null for no limit. */
  readonly throttle: number | null;
  /** The fraction of each volume that a scale-down must leave free. Defaults to 0.1. */
  readonly keepFree?: number | undefined;
  readonly deadline: number;
  /** If this is omitted, images are not checked and no deployment counts as a repair. */
  readonly nodeChecks?: KubernetesNodeChecks | undefined;
}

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

const readRepairPlan = async ({ nodeChecks }: PreflightOptions): Promise<PodRepairPlan> =>
  (await nodeChecks?.repairPlan()) ?? EMPTY_REPAIR_PLAN;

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
    const { discovery, former, replicas, checks } = options;
    if (former !== null && checks) {
      const line = `refused: ${discovery} has no address, so the preflight cannot check whether brokers ${replicas} to ${former - 1} still hold replicas`;
      return finish(
        "refused",
        `${line}; bring the brokers up first, or, if you do not need their data, ${HOW_TO_OVERRIDE}`,
      );
    }
    return finishWithoutBrokers("no cluster", `no cluster yet: ${discovery} has no address`);
  }
  const retry: RetryOptions = { deadline: options.deadline, say: out.progress };
  if (!(await waitForAnyBroker(options, retry))) {
    if (options.leaving !== null && (await hostnameResolves(options.leaving))) {
      const line = `refused: ${options.leaving} would be removed, but no broker responds, so the preflight cannot check whether it still holds replicas`;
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
    const isScalingDown = options.leaving !== null && (await hostnameResolves(options.leaving));
    const { restoresQuorum, obstacles } = await readRepairPlan(options);
    return isScalingDown || !(mayFix || restoresQuorum)
      ? finish(
          "refused",
          `refused: ${line}; ${isScalingDown ? `${options.leaving} cannot be removed until that is fixed` : FIX_OR_OVERRIDE}`,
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
  try {
    await cordonLeavingBrokers(cluster, options.replicas, out);
    const moved = await drainBrokers(cluster, options.replicas, {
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
    const empty = `no replicas on brokers ${options.replicas} and higher${moved > 0 ? `, ${pluralize(moved, "partition")} moved` : ""}`;
    return finish(
      "ready",
      `${problems.length > 0 ? "continuing despite these problems" : "ready for a rolling restart"}: ${empty}`,
      problems,
      moved,
    );
  } catch (error) {
    if (!(error instanceof ImpossibleReassignmentError)) throw error;
    await uncordonLeavingBrokers(cluster, options.replicas, out);
    return finish("refused", `refused: ${error.message}`, problems);
  }
}

/**
 * Cordons the brokers that are being removed, if they support it. Any replica that still lands on them is found and
 * moved after the change.
 */
async function cordonLeavingBrokers(cluster: KafkaClusterClient, replicas: number, out: Reporter): Promise<void> {
  try {
    const { brokers } = await readClusterState(cluster);
    // An interrupted scale-down may have cordoned brokers that now remain.
    await uncordonBrokers(
      cluster,
      brokers.filter(({ id }) => id < replicas),
      { say: out.line },
    );
    const closed = await cordonBrokers(
      cluster,
      brokers.filter(({ id }) => id >= replicas),
    );
    if (closed > 0) out.progress(`cordoned ${pluralize(closed, "broker")}, so that no new replicas are placed there`);
  } catch (error) {
    out.progress(
      `could not cordon brokers ${replicas} and higher, so they may still get new replicas: ${describeError(error)}`,
    );
  }
}

/** Removes the cordons again, because the brokers cannot be removed after all. */
async function uncordonLeavingBrokers(cluster: KafkaClusterClient, replicas: number, out: Reporter): Promise<void> {
  try {
    await uncordonBrokers(
      cluster,
      (await readClusterState(cluster)).brokers.filter(({ id }) => id >= replicas),
      { say: out.progress },
    );
  } catch (error) {
    out.progress(
      `could not uncordon brokers ${replicas} and higher, so they may still reject new replicas: ${describeError(error)}`,
    );
  }
}

/**
 * Returns whether the ensemble serves requests within the grace period. It waits because the ensemble may be electing a
 * leader.
 */
async function waitForEnsemble({ members, grace }: PreflightOptions, { deadline }: RetryOptions): Promise<boolean> {
  const limit = Math.min(deadline, Date.now() + grace);
  for (let round = 0; !(await isEnsembleServing(members)); round += 1) {
    if (Date.now() > limit) return false;
    await sleep(backoffDelayMs(round));
  }
  return true;
}

/**
 * Waits for the controller to answer.
 * @param wait the timeout in milliseconds
 * @returns the last error, or undefined if the controller answered
 */
async function waitForController(
  cluster: KafkaClusterClient,
  wait: number,
  retry: RetryOptions,
): Promise<string | undefined> {
  const deadline = Math.min(retry.deadline, Date.now() + wait);
  try {
    await retryUntilDeadline("the controller", { ...retry, deadline }, () => readClusterState(cluster));
    return undefined;
  } catch (error) {
    if (error instanceof TransientError) return error.message;
    throw error;
  }
}

/** Limits the retry deadline to the time that the preflight waits for problems to resolve. */
function withProblemDeadline({ wait }: PreflightOptions, retry: RetryOptions): RetryOptions {
  return { ...retry, deadline: Math.min(retry.deadline, Date.now() + wait) };
}

/** Waits until the running reassignments have finished. */
async function waitForReassignments(
  cluster: KafkaClusterClient,
  options: PreflightOptions,
  retry: RetryOptions,
): Promise<void> {
  await retryUntilDeadline("the list of running reassignments", retry, async () =>
    throttleRunningMoves(cluster, await readClusterState(cluster), options.throttle, retry.say),
  );
  const throttled = new ThrottledReplicaLists(retry.say);
  await retryUntilDeadline("running reassignments to finish", retry, async () => {
    const names = await findProgressingMoves(cluster, options);
    if (names.length > 0 && options.throttle !== null)
      await throttled.releaseFinished(cluster, await readClusterState(cluster));
    if (names.length > 0)
      throw new TransientError(`${pluralize(names.length, "partition")} still to move: ${summarizeList(names)}`);
  });
  // Throttles left by an interrupted run would slow down the replicas that have to catch up now.
  await removeThrottlesWithRetry(cluster, withProblemDeadline(options, retry));
}

/**
 * Returns the problems that remain after the wait, or an empty list as soon as the cluster is healthy. The wait
 * restarts whenever a replica catches up.
 */
async function findPersistentProblems(
  cluster: KafkaClusterClient,
  options: PreflightOptions,
  retry: RetryOptions,
): Promise<string[]> {
  const limit = {
    say: retry.say,
    deadline: options.checks ? withProblemDeadline(options, retry).deadline : Date.now(),
  };
  let problems: string[] = [];
  let [fewestOutOfSync, up] = [Number.POSITIVE_INFINITY, ""];
  const absent = createAbsentBrokerTracker(options.brokers, options.absence);
  try {
    await retryUntilDeadline("a cluster that can be restarted safely", limit, async () => {
      const repair = await readRepairPlan(options);
      const health = await checkClusterHealth(cluster, options, repair.nodeIds);
      problems = [...health.problems, ...(repair.restoresEnsemble ? [] : await findEnsembleProblems(options.members))];
      if (problems.length > 0) problems.push(...repair.obstacles);
      // A rolling restart that is still running stops the next broker as soon as the previous broker is back.
      if (health.up !== up) fewestOutOfSync = Number.POSITIVE_INFINITY;
      if (options.checks && health.missing < fewestOutOfSync)
        limit.deadline = withProblemDeadline(options, retry).deadline;
      [fewestOutOfSync, up] = [Math.min(fewestOutOfSync, health.missing), health.up];
      const gone = problems.length > 0 ? await absent(health.away) : [];
      problems.push(...gone);
      if (gone.length > 0) throw new Error(gone.join("; "));
      if (problems.length > 0) throw new TransientError(problems.join("; "));
    });
    return [];
  } catch (error) {
    if (problems.length === 0) throw error;
    return problems;
  }
}

/**
 * Returns whether any broker accepts connections. It returns false if every broker refuses or has no address until the
 * grace period ends.
 */
async function waitForAnyBroker(
  { brokers, grace }: PreflightOptions,
  { deadline, say }: RetryOptions,
): Promise<boolean> {
  const limit = Math.min(deadline, Date.now() + grace);
  for (let round = 0; ; round += 1) {
    const reach = await probeBrokers(brokers);
    if (reach === "up") return true;
    if (Date.now() > limit) {
      if (reach === "down") return false;
      throw new Error(
        "no broker accepts connections, and some connection attempts get no response: a network policy may block them, or a Kubernetes node may be down",
      );
    }
    if (round % 5 === 1) say(`waiting for a broker to accept connections: ${brokers.join(",")}`);
    await sleep(backoffDelayMs(round));
  }
}
