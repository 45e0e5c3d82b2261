/**
 * The role `preflight`, before brokers are changed: finds that there is no cluster yet, or that the cluster can stand a
 * roll; moves everything away from brokers that are about to go, and proves that nothing is left there.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { backOff, explain, type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { removeVoters } from "../../../kafka/client/voters.ts";
import type { Phase } from "../../../kafka/coordination.ts";
import { count, some } from "../../../kafka/values/words.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { cordon, uncordon } from "../reassign/cordon.ts";
import { removeThrottles } from "../reassign/mover.ts";
import { drain, ImpossibleError } from "../reassign/reassign.ts";
import { observeCluster } from "../reassign/state.ts";
import { throttleRunning } from "../reassign/throttle.ts";
import { ThrottledReplicas } from "../reassign/throttledReplicas.ts";
import { absentBrokers } from "./absent.ts";
import { type ClusterIdentity, clusterMismatch } from "./clusterIdentity.ts";
import { needsAnswer, wrongStart } from "./coordination.ts";
import { exists, foreignName, resolverConfig } from "./domain.ts";
import { ensembleProblems, growthBlocker, isServed } from "./ensemble.ts";
import { type HealthOptions, healthOf, underWay } from "./health.ts";
import type { NodeChecks } from "./nodeChecks.ts";
import { reachable } from "./reach.ts";
import { unreadable } from "./release.ts";
import { NO_REPAIR, type RepairPlan } from "./repairPlan.ts";

export interface PreflightOptions extends HealthOptions, ClusterIdentity {
  readonly brokers: readonly string[];
  /** A name that has addresses where, and only where, pods of brokers exist; their headless Service. */
  readonly discovery: string | null;
  /** Name of the pod after the last one that stays: where it has an address, brokers are about to go. */
  readonly leaving: string | null;
  /** Name of the controller's pod after the last one that stays, where the voters can change; its address tells that some are to go. */
  readonly leavingVoter?: string | null;
  /** Brokers that there were, where the change leaves fewer; else null. */
  readonly former: number | null;
  /** The phase on the way from ZooKeeper to KRaft that the change leads to; null where there is no ZooKeeper. */
  readonly phase: Phase | null;
  /** Newest metadata version that the release reads which is to run; null where the cluster has none. */
  readonly reads: string | null;
  /** Members of the ZooKeeper ensemble, see ensemble.ts; none where there is none. */
  readonly members: readonly string[];
  /** False lets an ill cluster pass, with its problems said; what brokers hold is moved away all the same. */
  readonly checks: boolean;
  /** How long problems may last, in milliseconds. */
  readonly wait: number;
  /** How long a broker may have no address, or be silent, before it is waited for no more, in milliseconds; see absent.ts. */
  readonly absence?: number;
  /** How long nobody may answer where pods exist, in milliseconds. */
  readonly grace: number;
  /** How late a broker may hear what the controller has done, in milliseconds; default 5 s. */
  readonly lag?: number;
  /** Bytes a second and broker; null for no limit. */
  readonly throttle: number | null;
  /** The share of each volume that a scale-down must leave free; default 0.1. */
  readonly keepFree?: number | undefined;
  readonly deadline: number;
  /** Without them, images are not checked and no deployment counts as a repair. */
  readonly nodeChecks?: NodeChecks | undefined;
}

/** The document of `--json`. */
export interface PreflightReport {
  readonly outcome: "no cluster" | "not running" | "ready" | "refused";
  readonly problems: readonly string[];
  /** Partitions that were moved away. */
  readonly moved: number;
}

const LET_PASS = "let it pass by allowUnsafe: [{ rule: preflight, reason: …, until: … }]";
const OVERRIDE = `mend this first, or ${LET_PASS}`;

/** A pod that keeps failing rarely recovers by itself, so its refusal comes sooner. In milliseconds. */
const WAIT_FOR_FAILING_PODS = 60_000;

const repairPlanOf = async ({ nodeChecks }: PreflightOptions): Promise<RepairPlan> =>
  (await nodeChecks?.repairPlan()) ?? NO_REPAIR;

export async function preflight(cluster: Cluster, stated: PreflightOptions, out: Output): Promise<ExitCode> {
  const repair = await repairPlanOf(stated);
  const wait = repair.obstacles.length > 0 ? Math.min(stated.wait, WAIT_FOR_FAILING_PODS) : stated.wait;
  const options = { ...stated, wait };
  const { leavingVoter = null } = options;
  const end = (outcome: PreflightReport["outcome"], line: string, problems: readonly string[] = [], moved = 0) => {
    const refused = outcome === "refused";
    for (const problem of problems) (refused ? out.error : out.line)(`x ${problem}`);
    (refused ? out.error : out.line)(line);
    out.document({ outcome, problems, moved } satisfies PreflightReport);
    return refused ? EXIT.refused : EXIT.ok;
  };

  /** Without brokers nobody takes controllers out of the quorum, which would count on them for ever. */
  const endUnasked = async (outcome: "no cluster" | "not running", line: string) =>
    leavingVoter !== null && (await exists(leavingVoter))
      ? end(
          "refused",
          `refused: ${leavingVoter} is about to go and still votes, and ${line}; bring the brokers up first`,
        )
      : end(outcome, line);

  const foreign = options.discovery === null ? undefined : foreignName(options.discovery, await resolverConfig());
  if (foreign !== undefined) return end("refused", `refused: ${foreign}`);
  const images = (await options.nodeChecks?.imageProblems()) ?? [];
  if (images.length > 0) return end("refused", "refused: the image check failed, and no node was stopped", images);
  if (repair.pods.length > 0) out.line(`This deployment replaces pods that are down: ${repair.pods.join(", ")}.`);
  if (options.discovery !== null && !(await exists(options.discovery))) {
    const { discovery, former, replicas, checks } = options;
    if (former !== null && checks) {
      const line = `refused: ${discovery} has no address, so that no broker tells what those from ${replicas} to ${former - 1} hold`;
      return end("refused", `${line}; bring the brokers up first, or, where nothing is to be kept, ${LET_PASS}`);
    }
    return endUnasked("no cluster", `no cluster yet: ${discovery} has no address`);
  }
  const retry: RetryOptions = { deadline: options.deadline, say: out.progress };
  if (!(await answers(options, retry))) {
    if (options.leaving !== null && (await exists(options.leaving))) {
      const line = `refused: ${options.leaving} is about to go, and no broker answers that could say what it holds`;
      return end("refused", `${line}; bring the brokers up first`);
    }
    if (needsAnswer(options.phase) && options.checks) {
      return end("refused", `refused: no broker answers that could say whether it is on ZooKeeper; ${OVERRIDE}`);
    }
    return endUnasked("not running", "no broker runs, so that a change takes nothing away from clients");
  }

  /** Without anybody who leads nothing moves away, and nothing can be asked but whether this very change mends it. */
  const leaderless = async (line: string, mends: boolean) => {
    const goes = options.leaving !== null && (await exists(options.leaving));
    const { restoresQuorum, obstacles } = await repairPlanOf(options);
    return goes || !(mends || restoresQuorum)
      ? end(
          "refused",
          `refused: ${line}; ${goes ? `${options.leaving} can't go before that is mended` : OVERRIDE}`,
          obstacles,
        )
      : endUnasked("not running", `let pass: ${line}`);
  };
  // Brokers on ZooKeeper ask it for configs, and would keep whoever wants to know them waiting.
  if (options.members.length > 0 && !(await served(options, retry))) {
    return leaderless("no member of the ZooKeeper ensemble serves", !options.checks);
  }
  // The way back to ZooKeeper goes through a time without a controller, which an `up` may have left it in.
  const mends = !options.checks || options.phase === "rollback";
  const unled = await withoutController(cluster, mends || repair.restoresQuorum ? options.grace : options.wait, retry);

  const blocker = () =>
    retryUntil(
      "an answer of the brokers",
      briefly(options, retry),
      async () =>
        (await clusterMismatch(cluster, unled === undefined ? options : { ...options, voters: [] })) ??
        (await wrongStart(cluster, options.phase)) ??
        (await unreadable(cluster, options.reads)) ??
        (await growthBlocker(options.members)),
    );
  const first = await blocker();
  if (first !== undefined) return end("refused", `refused: ${first}`);
  if (unled !== undefined) return leaderless(`no controller leads the brokers: ${unled}`, mends);
  const voters = { stay: options.voters, sameSet: true };
  // What stopped for good would be a problem for ever.
  if (options.dynamicQuorum) await removeVoters(cluster, { ...voters, stopped: true }, briefly(options, retry));
  if (options.checks) await arrivals(cluster, options, retry);
  const problems = await lasting(cluster, options, retry);
  if (problems.length > 0 && options.checks) {
    return end("refused", `refused: a rolling restart is not safe now; ${OVERRIDE}`, problems);
  }
  // What it waited for may have been a roll that an interrupted `up` left behind, and that has led further meanwhile.
  const second = await blocker();
  if (second !== undefined) return end("refused", `refused: ${second}`);
  try {
    await closeForNewReplicas(cluster, options.replicas, out);
    const moved = await drain(cluster, options.replicas, {
      retry,
      throttle: options.throttle,
      keepFree: options.keepFree,
      asTheyAre: !options.checks,
      lag: options.lag,
    });
    const left = options.dynamicQuorum ? await removeVoters(cluster, voters, briefly(options, retry)) : [];
    if (left.length > 0) out.line(`controllers ${left.join(", ")} vote no more`);
    const empty = `nothing on brokers from ${options.replicas} up${moved > 0 ? `, ${count(moved, "partition")} moved` : ""}`;
    return end("ready", `${problems.length > 0 ? "let pass" : "ready for a roll"}: ${empty}`, problems, moved);
  } catch (error) {
    if (!(error instanceof ImpossibleError)) throw error;
    await openForNewReplicas(cluster, options.replicas, out);
    return end("refused", `refused: ${error.message}`, problems);
  }
}

/** As far as the brokers know how: what lands on them all the same is found after the change, and moved away then. */
async function closeForNewReplicas(cluster: Cluster, replicas: number, out: Output): Promise<void> {
  try {
    const { brokers } = await observeCluster(cluster);
    // Some that stay may have been about to go in an `up` that was cut short.
    await uncordon(
      cluster,
      brokers.filter(({ id }) => id < replicas),
      { say: out.line },
    );
    const closed = await cordon(
      cluster,
      brokers.filter(({ id }) => id >= replicas),
    );
    if (closed > 0) out.progress(`no new replicas go to ${count(closed, "broker")} from now on`);
  } catch (error) {
    out.progress(`new replicas may still go to brokers from ${replicas} up: ${explain(error)}`);
  }
}

/** Those that cannot go after all. */
async function openForNewReplicas(cluster: Cluster, replicas: number, out: Output): Promise<void> {
  try {
    await uncordon(
      cluster,
      (await observeCluster(cluster)).brokers.filter(({ id }) => id >= replicas),
      { say: out.progress },
    );
  } catch (error) {
    out.progress(`brokers from ${replicas} up may still take no new replicas: ${explain(error)}`);
  }
}

/** Whether the ensemble serves, or does after a while: it may be electing a leader. */
async function served({ members, grace }: PreflightOptions, { deadline }: RetryOptions): Promise<boolean> {
  const limit = Math.min(deadline, Date.now() + grace);
  for (let round = 0; !(await isServed(members)); round += 1) {
    if (Date.now() > limit) return false;
    await sleep(backOff(round));
  }
  return true;
}

/** What stands in the way of asking the controller, if that lasts. @param wait milliseconds */
async function withoutController(cluster: Cluster, wait: number, retry: RetryOptions): Promise<string | undefined> {
  const deadline = Math.min(retry.deadline, Date.now() + wait);
  try {
    await retryUntil("the controller", { ...retry, deadline }, () => observeCluster(cluster));
    return undefined;
  } catch (error) {
    if (error instanceof TransientError) return error.message;
    throw error;
  }
}

/** As long as problems may last. */
function briefly({ wait }: PreflightOptions, retry: RetryOptions): RetryOptions {
  return { ...retry, deadline: Math.min(retry.deadline, Date.now() + wait) };
}

/** Waits for partitions that move, for as long as that takes. */
async function arrivals(cluster: Cluster, options: PreflightOptions, retry: RetryOptions): Promise<void> {
  await retryUntil("an answer about reassignments", retry, async () =>
    throttleRunning(cluster, await observeCluster(cluster), options.throttle, retry.say),
  );
  const throttled = new ThrottledReplicas(retry.say);
  await retryUntil("partitions that move", retry, async () => {
    const names = await underWay(cluster, options);
    if (names.length > 0 && options.throttle !== null)
      await throttled.releaseFinished(cluster, await observeCluster(cluster));
    if (names.length > 0) throw new TransientError(`${count(names.length, "partition")} still to move: ${some(names)}`);
  });
  // Left by a run that was cut short, they would hold up replicas that have to catch up now.
  await removeThrottles(cluster, briefly(options, retry));
}

/** The problems that are still there after the wait, which begins anew with each replica that is back; none as soon as there are none. */
async function lasting(cluster: Cluster, options: PreflightOptions, retry: RetryOptions): Promise<string[]> {
  const limit = { say: retry.say, deadline: options.checks ? briefly(options, retry).deadline : Date.now() };
  let problems: string[] = [];
  let [least, up] = [Number.POSITIVE_INFINITY, ""];
  const absent = absentBrokers(options.brokers, options.absence);
  try {
    await retryUntil("a cluster that can be restarted safely", limit, async () => {
      const repair = await repairPlanOf(options);
      const health = await healthOf(cluster, options, repair.nodeIds);
      problems = [...health.problems, ...(repair.restoresEnsemble ? [] : await ensembleProblems(options.members))];
      if (problems.length > 0) problems.push(...repair.obstacles);
      // A roll that goes on by itself takes the next broker down once one is back.
      if (health.up !== up) least = Number.POSITIVE_INFINITY;
      if (options.checks && health.missing < least) limit.deadline = briefly(options, retry).deadline;
      [least, up] = [Math.min(least, health.missing), health.up];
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

/** Whether any broker accepts connections; false where each one refuses, or has no address, to the end of the grace. */
async function answers({ brokers, grace }: PreflightOptions, { deadline, say }: RetryOptions): Promise<boolean> {
  const limit = Math.min(deadline, Date.now() + grace);
  for (let round = 0; ; round += 1) {
    const reach = await reachable(brokers);
    if (reach === "up") return true;
    if (Date.now() > limit) {
      if (reach === "down") return false;
      throw new Error(
        "no broker accepts connections, nor do all refuse them: a network policy, or a node that is gone, may stand in between",
      );
    }
    if (round % 5 === 1) say(`waiting for a broker to accept connections: ${brokers.join(",")}`);
    await sleep(backOff(round));
  }
}
