/**
 * Replaces the volumes of each broker. It deletes the broker's claims and evicts its pod, the StatefulSet recreates
 * both, and Kafka replicates the data to the new volumes. Each round decides from the current cluster state, so a run
 * can be interrupted at any point and the next run continues.
 */
import { setTimeout } from "node:timers/promises";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeError, isTransientError } from "../../../kafka/client/retry.ts";
import { MAX_QUORUM_LAG_MS } from "../../brokers/job/sidecar/rules.ts";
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
  readonly clock?: { now(): number; sleep(ms: number): Promise<void> };
}

const ROUND_MS = 1_000;
/**
 * The cluster must be free of blockers for this long before a claim is deleted, because a voter that has lost its
 * volume still looks caught up until the allowed quorum lag has passed.
 */
const STEADY_MS = MAX_QUORUM_LAG_MS + 2 * ROUND_MS;

/** A report ends the run. A list of messages says what the run is waiting for. */
type RoundResult = VolumeReplacementReport | readonly string[];

/** Strips the partition names from a message, because they change in every round. */
const withoutPartitionNames = (line: string): string => line.replace(/^\d+ partitions? ([^:]*).*/, "$1");

export async function runVolumeReplacementJob(
  context: VolumeReplacementJobContext,
  input: VolumeReplacementInput,
): Promise<VolumeReplacementReport> {
  const { clock = { now: Date.now, sleep: (ms: number) => setTimeout(ms) } } = context;
  let [steadySince, lastLine] = [Number.POSITIVE_INFINITY, ""];
  for (;;) {
    const isSteady = clock.now() - steadySince >= STEADY_MS;
    const round = await (input.action === "check"
      ? checkRound(context, input)
      : replaceRound(context, input, isSteady)
    ).catch((error: unknown) => {
      if (!isTransientError(error)) throw error;
      return [describeError(error)];
    });
    if ("outcome" in round) return round;
    steadySince = round.length > 0 ? Number.POSITIVE_INFINITY : Math.min(steadySince, clock.now());
    if (round.length > 0 && clock.now() > context.deadline) return { outcome: "refused", reasons: round };
    const [line = lastLine] = round;
    if (withoutPartitionNames(line) !== withoutPartitionNames(lastLine)) context.say(`waiting: ${line}`);
    lastLine = line;
    await clock.sleep(ROUND_MS);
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
  { cluster, clusterId }: VolumeReplacementJobContext,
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
  return { ...assessment, refusals: [...foreign, ...assessment.refusals] };
}

async function checkRound(context: VolumeReplacementJobContext, input: VolumeReplacementInput): Promise<RoundResult> {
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

async function replaceRound(
  context: VolumeReplacementJobContext,
  input: VolumeReplacementInput,
  isSteady: boolean,
): Promise<RoundResult> {
  const { problem, brokers } = await context.brokers.look();
  const queue = replacementQueue(brokers);
  const [next] = queue;
  if (next !== undefined && problem !== undefined) return [problem];
  const claims = next ? claimsToReplace(next).filter(({ isDeleted }) => !isDeleted) : [];
  if (next !== undefined && next.podUid === undefined && claims.length === 0)
    return [`the old pod and claims of ${next.name} still exist`];
  // This slower check comes first, so that the check of the replicas is still fresh when a claim is deleted.
  const { refusals = [] } = next && isSteady ? await assessQueue(context, input, queue) : {};
  if (refusals.length > 0) return { outcome: "refused", reasons: refusals };
  const waiting = await findBlockers(context, input, brokers, next);
  if (waiting.length > 0 || !isSteady) return waiting;
  if (next === undefined) return { outcome: "done" };

  // Deleting a claim cannot be undone, so first check that the pod can be evicted.
  const { name, podUid } = next;
  const evict = async (dryRun: boolean) =>
    podUid === undefined ? undefined : context.brokers.evict(name, podUid, dryRun);
  const evictionProblem = await evict(true);
  if (evictionProblem !== undefined) return [evictionProblem];
  for (const claim of claims) {
    await context.brokers.deleteClaim(claim);
    context.say(`- claim ${claim.name} (${claim.size}, class ${claim.class ?? "none"})`);
  }
  return [(await evict(false)) ?? `pod ${name} is stopping`];
}
