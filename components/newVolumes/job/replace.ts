/**
 * Replaces the volumes of each broker. It deletes the broker's claims and evicts its pod, the StatefulSet recreates
 * both, and Kafka replicates the data to the new volumes. Each round decides from the current cluster state, so a run
 * can be interrupted at any point and the next run continues.
 */
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeError, isTransientError, TransientError } from "../../../kafka/client/retry.ts";
import { MAX_QUORUM_LAG_MS } from "../../brokers/job/sidecar/rules.ts";
import { type Clock, type RestartTarget, runRestartLoop, SYSTEM_CLOCK } from "../../rollout/job/restart/loop.ts";
import type { NodePod } from "../../rollout/job/restart/nodePod.ts";
import type { OperationsLease } from "../../shared/runtime/lease.ts";
import type { VolumeReplacementInput, VolumeReplacementReport } from "./input.ts";
import { checkBrokerDataRedundancy, findVolumeReplacementBlockers } from "./kafka.ts";
import type { BrokerVolumeClient, BrokerWithClaims } from "./kubernetes.ts";

export interface VolumeReplacementJobContext {
  readonly cluster: KafkaClusterClient;
  readonly brokers: BrokerVolumeClient;
  /** The stack's `cluster.id`. */
  readonly clusterId: string | undefined;
  /** The deadline, in milliseconds since the epoch. */
  readonly deadline: number;
  readonly say: (line: string) => void;
  readonly clock?: Clock;
  /** By default the run takes no part in the Lease. */
  readonly lease?: OperationsLease;
  /** Returns why brokers must keep running for the sake of a listener's certificate, by pod name. Defaults to none. */
  readonly findRefusals?: () => Promise<ReadonlyMap<string, string>>;
}

const ROUND_MS = 1_000;
/**
 * The cluster must be free of blockers for this long before a claim is deleted, because a voter that has lost its
 * volume still looks caught up until the allowed quorum lag has passed.
 */
const STEADY_MS = MAX_QUORUM_LAG_MS + 2 * ROUND_MS;

/** Ends a run with problems that waiting will not fix. */
class Refusal extends Error {
  readonly reasons: readonly string[];

  constructor(reasons: readonly string[]) {
    super(reasons.join("; "));
    this.reasons = reasons;
  }
}

export async function runVolumeReplacementJob(
  context: VolumeReplacementJobContext,
  input: VolumeReplacementInput,
): Promise<VolumeReplacementReport> {
  if (input.action === "check") return checkUntilDeadline(context, input);
  const { deadline, say, clock } = context;
  try {
    const options = { deadline, say, clock, period: ROUND_MS, startTimeout: Number.POSITIVE_INFINITY };
    const { problems } = await runRestartLoop(volumeReplacementTarget(context, input), options);
    return problems.length > 0 ? { outcome: "refused", reasons: problems } : { outcome: "done" };
  } catch (error) {
    if (error instanceof Refusal) return { outcome: "refused", reasons: error.reasons };
    throw error;
  }
}

const hasDeletedClaim = ({ claims }: BrokerWithClaims): boolean => claims.some(({ isDeleted }) => isDeleted);
const claimsToReplace = ({ claims }: BrokerWithClaims) =>
  claims.filter(({ isOutdated, isDeleted }) => isOutdated || isDeleted);

/**
 * Returns the brokers in replacement order. A broker whose claim is already deleted comes first, because it loses that
 * claim at its next restart. The others follow from the highest ordinal down, as in a rolling restart.
 */
const replacementQueue = (brokers: readonly BrokerWithClaims[]): BrokerWithClaims[] =>
  brokers
    .filter((broker) => claimsToReplace(broker).length > 0)
    .sort((a, b) => Number(hasDeletedClaim(b)) - Number(hasDeletedClaim(a)) || b.id - a.id);

async function findBlockers(
  { cluster }: VolumeReplacementJobContext,
  input: VolumeReplacementInput,
  brokers: readonly BrokerWithClaims[],
  next: BrokerWithClaims | undefined,
) {
  const unready = brokers.filter(({ id, isReady }) => id !== next?.id && !isReady);
  if (unready.length > 0) return unready.map(({ name }) => `pod ${name} is not Ready`);
  return findVolumeReplacementBlockers(cluster, next?.id, input);
}

/** Assesses all remaining brokers, so that a run does not start what it cannot finish. */
async function assessQueue(
  { cluster, clusterId, findRefusals }: VolumeReplacementJobContext,
  input: VolumeReplacementInput,
  queue: readonly BrokerWithClaims[],
) {
  const { clusterId: found } = await cluster.call("any", "Metadata", [], false, false);
  const assessment = await checkBrokerDataRedundancy(
    cluster,
    queue.map(({ id }) => id),
    input,
  );
  const foreign = found === clusterId ? [] : [`found cluster ${String(found)}, expected ${String(clusterId)}`];
  // A broker that is down is replaced first, because it has no certificate to lose.
  const protectedPods = queue[0]?.isReady ? await findRefusals?.() : undefined;
  const certificates = queue.flatMap(({ name }) => protectedPods?.get(name) ?? []).slice(0, 1);
  return { ...assessment, refusals: [...foreign, ...assessment.refusals, ...certificates] };
}

async function checkUntilDeadline(
  context: VolumeReplacementJobContext,
  input: VolumeReplacementInput,
): Promise<VolumeReplacementReport> {
  const { clock = SYSTEM_CLOCK, deadline } = context;
  for (;;) {
    const result = await check(context, input).catch((error: unknown) => {
      if (!isTransientError(error)) throw error;
      return [describeError(error)];
    });
    if ("outcome" in result) return result;
    if (clock.now() > deadline) return { outcome: "refused", reasons: result };
    await clock.sleep(ROUND_MS);
  }
}

/** @returns the report, or the problems that may resolve by themselves */
async function check(
  context: VolumeReplacementJobContext,
  input: VolumeReplacementInput,
): Promise<VolumeReplacementReport | readonly string[]> {
  const { brokers } = await context.brokers.look();
  const queue = replacementQueue(brokers);
  const { refusals, ...assessment } = await assessQueue(context, input, queue);
  if (refusals.length > 0) return { outcome: "refused", reasons: refusals };
  const waiting = await findBlockers(context, input, brokers, queue[0]);
  if (waiting.length > 0) return waiting;
  const claims = queue
    .flatMap(claimsToReplace)
    .map((claim) => ({ name: claim.name, class: claim.class, size: claim.size }));
  return { outcome: "planned", claims, ...assessment };
}

/** A pod that is not scheduled has no uid here, but its claims can still be replaced. */
function toNodePod(broker: BrokerWithClaims): NodePod {
  const { name, podUid, isReady } = broker;
  const claims = claimsToReplace(broker);
  const uid = podUid ?? claims.find(({ isDeleted }) => !isDeleted)?.uid;
  const isGone = uid === undefined && claims.length > 0;
  return {
    name,
    uid,
    isReady,
    isServing: false,
    mayStopUnready: true,
    required: "changed",
    condition: isGone ? "still has its old pod and claims" : "is not Ready",
    restartReason: claims.length > 0 ? "it gets new volumes" : undefined,
  };
}

function volumeReplacementTarget(context: VolumeReplacementJobContext, input: VolumeReplacementInput): RestartTarget {
  const { clock = SYSTEM_CLOCK, lease, say } = context;
  let brokers: readonly BrokerWithClaims[] = [];
  let rounds = 0;
  /** Since when the cluster has been free of blockers, and the last round in which it was. */
  let steady = { since: 0, lastCheck: Number.NEGATIVE_INFINITY };
  const findUnsteadiness = async (next: BrokerWithClaims | undefined): Promise<string[]> => {
    const since = steady.lastCheck === rounds - 1 ? steady.since : clock.now();
    const isSteady = clock.now() - since >= STEADY_MS;
    // This slower check comes first, so that the check of the replicas is still fresh when a claim is deleted.
    const { refusals = [] } = next && isSteady ? await assessQueue(context, input, replacementQueue(brokers)) : {};
    if (refusals.length > 0) throw new Refusal(refusals);
    const blockers = await findBlockers(context, input, brokers, next);
    if (blockers.length > 0) return blockers;
    steady = { since, lastCheck: rounds };
    return isSteady ? [] : ["the cluster must stay in sync for a few seconds"];
  };
  return {
    async readPods() {
      rounds += 1;
      await lease?.confirm();
      const found = await context.brokers.look();
      brokers = found.brokers;
      const queue = replacementQueue(brokers);
      const isFinished = queue.length === 0 && brokers.every(({ isReady }) => isReady);
      // The last broker must be in sync, and a voter again, before the run may end.
      const waiting = isFinished
        ? await findUnsteadiness(undefined)
        : queue.length > 0 && found.problem
          ? [found.problem]
          : [];
      if (waiting.length > 0) throw new TransientError(waiting.join("; "));
      return brokers.map(toNodePod);
    },
    async choose(_candidates, pods) {
      const [next] = replacementQueue(brokers);
      const waiting = await findUnsteadiness(next);
      return waiting.length > 0 ? { waiting } : { batch: pods.filter(({ name }) => name === next?.name) };
    },
    async stop({ name }) {
      const broker = brokers.find((each) => each.name === name);
      const podUid = broker?.podUid;
      const evict = async (dryRun: boolean) =>
        podUid === undefined ? undefined : context.brokers.evict(name, podUid, dryRun);
      // Deleting a claim cannot be undone, so first check that the pod can be evicted.
      const refusal = await evict(true);
      if (refusal !== undefined) return refusal;
      await lease?.confirm();
      for (const claim of broker ? claimsToReplace(broker).filter(({ isDeleted }) => !isDeleted) : []) {
        await context.brokers.deleteClaim(claim);
        say(`- claim ${claim.name} (${claim.size}, class ${claim.class ?? "none"})`);
      }
      steady = { since: 0, lastCheck: Number.NEGATIVE_INFINITY };
      return evict(false);
    },
  };
}
