/**
 * Gives each broker new volumes: deletes its claims and evicts its pod, whereupon the StatefulSet makes both anew and Kafka replicates
 * to them. Each round decides from what it finds in the cluster: so a run may be cut off anywhere, and the next one goes on.
 */
import { setTimeout } from "node:timers/promises";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { explain, isTransient } from "../../../kafka/client/retry.ts";
import { QUORUM_LAG } from "../../brokers/sidecar/rules.ts";
import type { VolumesOrder, VolumesReport } from "../order.ts";
import { holdings, kafkaBlockers } from "./kafka.ts";
import type { Broker, Brokers } from "./kubernetes.ts";

export interface Run {
  readonly cluster: Cluster;
  readonly brokers: Brokers;
  /** The stack's `cluster.id`. */
  readonly clusterId: string | undefined;
  /** Milliseconds since the epoch. */
  readonly deadline: number;
  readonly say: (line: string) => void;
  readonly clock?: { now(): number; sleep(ms: number): Promise<void> };
}

const ROUND_MS = 1_000;
/** Nothing blocks for so long before a claim is deleted: a voter that has lost its volume looks caught up for QUORUM_LAG. */
const STEADY_MS = QUORUM_LAG + 2 * ROUND_MS;

/** A report ends the run; lines say what it waits for. */
type Round = VolumesReport | readonly string[];

/** Without the partitions, which are others in every round. */
const gist = (line: string): string => line.replace(/^\d+ partitions? ([^:]*).*/, "$1");

export async function newVolumes(run: Run, order: VolumesOrder): Promise<VolumesReport> {
  const { clock = { now: Date.now, sleep: (ms: number) => setTimeout(ms) } } = run;
  let [steadySince, said] = [Number.POSITIVE_INFINITY, ""];
  for (;;) {
    const isSteady = clock.now() - steadySince >= STEADY_MS;
    const round = await (order.action === "check" ? check(run, order) : replace(run, order, isSteady)).catch(
      (error: unknown) => {
        if (!isTransient(error)) throw error;
        return [explain(error)];
      },
    );
    if ("outcome" in round) return round;
    steadySince = round.length > 0 ? Number.POSITIVE_INFINITY : Math.min(steadySince, clock.now());
    if (round.length > 0 && clock.now() > run.deadline) return { outcome: "refused", reasons: round };
    const [line = said] = round;
    if (gist(line) !== gist(said)) run.say(`waiting: ${line}`);
    said = line;
    await clock.sleep(ROUND_MS);
  }
}

const isBegun = ({ claims }: Broker): boolean => claims.some(({ isDeleted }) => isDeleted);
const goingClaims = ({ claims }: Broker) => claims.filter(({ isOutdated, isDeleted }) => isOutdated || isDeleted);

/** One whose claim is deleted loses it at its next restart, so it comes first. Then as in a rolling restart, the highest ordinal first. */
const queueOf = (brokers: readonly Broker[]): Broker[] =>
  brokers
    .filter((broker) => goingClaims(broker).length > 0)
    .sort((a, b) => Number(isBegun(b)) - Number(isBegun(a)) || b.id - a.id);

async function blockers({ cluster }: Run, order: VolumesOrder, brokers: readonly Broker[], next: Broker | undefined) {
  const unready = brokers.filter(({ id, isReady }) => id !== next?.id && !isReady);
  if (unready.length > 0) return unready.map(({ name }) => `pod ${name} is not Ready`);
  return kafkaBlockers(cluster, next?.id, order);
}

/** Of all brokers that are still to come, so that a run doesn't begin what it can't finish. */
async function judged({ cluster, clusterId }: Run, order: VolumesOrder, queue: readonly Broker[]) {
  const { clusterId: found } = await cluster.call("any", "Metadata", [], false, false);
  const held = await holdings(
    cluster,
    queue.map(({ id }) => id),
    order,
  );
  const foreign = found === clusterId ? [] : [`found cluster ${String(found)}, expected ${String(clusterId)}`];
  return { ...held, refusals: [...foreign, ...held.refusals] };
}

async function check(run: Run, order: VolumesOrder): Promise<Round> {
  const { brokers } = await run.brokers.look();
  const queue = queueOf(brokers);
  const { refusals, ...held } = await judged(run, order, queue);
  if (refusals.length > 0) return { outcome: "refused", reasons: refusals };
  const waiting = await blockers(run, order, brokers, queue[0]);
  if (waiting.length > 0) return waiting;
  const claims = queue
    .flatMap(goingClaims)
    .map((claim) => ({ name: claim.name, class: claim.class, size: claim.size }));
  return { outcome: "planned", claims, ...held };
}

async function replace(run: Run, order: VolumesOrder, isSteady: boolean): Promise<Round> {
  const { problem, brokers } = await run.brokers.look();
  const queue = queueOf(brokers);
  const [next] = queue;
  if (next !== undefined && problem !== undefined) return [problem];
  const claims = next ? goingClaims(next).filter(({ isDeleted }) => !isDeleted) : [];
  if (next !== undefined && next.podUid === undefined && claims.length === 0)
    return [`the old pod and claims of ${next.name} are still there`];
  // Before the look at the replicas, as it takes longer: that look is to be fresh when a claim is deleted.
  const { refusals = [] } = next && isSteady ? await judged(run, order, queue) : {};
  if (refusals.length > 0) return { outcome: "refused", reasons: refusals };
  const waiting = await blockers(run, order, brokers, next);
  if (waiting.length > 0 || !isSteady) return waiting;
  if (next === undefined) return { outcome: "done" };

  // A deleted claim can't be taken back, so its pod has to be free to go first.
  const { name, podUid } = next;
  const evict = async (dryRun: boolean) => (podUid === undefined ? undefined : run.brokers.evict(name, podUid, dryRun));
  const held = await evict(true);
  if (held !== undefined) return [held];
  for (const claim of claims) {
    await run.brokers.deleteClaim(claim);
    run.say(`- claim ${claim.name} (${claim.size}, class ${claim.class ?? "none"})`);
  }
  return [(await evict(false)) ?? `pod ${name} stops`];
}
