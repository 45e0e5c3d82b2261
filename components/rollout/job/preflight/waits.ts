/** The steps in which the preflight waits for the cluster to answer and to become healthy. */
import { setTimeout as sleep } from "node:timers/promises";
import { readClusterState } from "../../../../kafka/admin/clusterState.ts";
import { throttleRunningMoves } from "../../../../kafka/admin/throttle.ts";
import { ThrottledReplicaLists } from "../../../../kafka/admin/throttledReplicas.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import {
  backoffDelayMs,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../../kafka/client/retry.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";
import { removeThrottlesWithRetry } from "../reassign/mover.ts";
import { createAbsentBrokerTracker } from "./absent.ts";
import { findEnsembleProblems, isEnsembleServing } from "./ensemble.ts";
import { checkClusterHealth, findProgressingMoves } from "./health.ts";
import type { PreflightOptions } from "./options.ts";
import { probeBrokers } from "./reachability.ts";

/**
 * Returns whether the ensemble serves requests within the grace period. It waits because the ensemble may be electing a
 * leader.
 */
export async function waitForEnsemble(
  { members, grace }: PreflightOptions,
  { deadline }: RetryOptions,
): Promise<boolean> {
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
export async function waitForController(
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
export function withProblemDeadline({ wait }: PreflightOptions, retry: RetryOptions): RetryOptions {
  return { ...retry, deadline: Math.min(retry.deadline, Date.now() + wait) };
}

/** Applies the stack's throttle to the running reassignments, which an interrupted deployment may have started. */
export async function updateThrottle(
  cluster: KafkaClusterClient,
  { throttle }: PreflightOptions,
  retry: RetryOptions,
): Promise<void> {
  await retryUntilDeadline("the list of running reassignments", retry, async () =>
    throttleRunningMoves(cluster, await readClusterState(cluster), throttle, retry.say),
  );
}

/** Waits until the running reassignments have finished. */
export async function waitForReassignments(
  cluster: KafkaClusterClient,
  options: PreflightOptions,
  retry: RetryOptions,
): Promise<void> {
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
export async function findPersistentProblems(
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
  const poolAddresses =
    options.declaredBrokers && Object.fromEntries(options.declaredBrokers.map(({ id, address }) => [id, address]));
  const absent = createAbsentBrokerTracker(poolAddresses ?? options.brokers, options.absence);
  try {
    await retryUntilDeadline("a cluster that can be restarted safely", limit, async () => {
      const health = await checkClusterHealth(cluster, options);
      problems = [...health.problems, ...(await findEnsembleProblems(options.members))];
      // A rolling restart that is still running stops the next broker as soon as the previous broker is back.
      if (health.up !== up) fewestOutOfSync = Number.POSITIVE_INFINITY;
      if (options.checks && health.missing < fewestOutOfSync)
        limit.deadline = withProblemDeadline(options, retry).deadline;
      [fewestOutOfSync, up] = [Math.min(fewestOutOfSync, health.missing), health.up];
      const gone =
        problems.length > 0 ? [...(await absent(health.away)), ...((await options.findStuckBrokers?.()) ?? [])] : [];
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
export async function waitForAnyBroker(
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
