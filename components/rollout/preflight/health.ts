/**
 * Whether a cluster can stand a roll: a quorum that can spare a voter, every partition writable, nothing behind, nothing moving. A
 * roll begins with the last node and goes on once that one is well. So where that one alone is down, the roll may begin: it can be
 * what mends it, as after a change with which no node starts.
 */
import { UnsupportedApiError } from "@platformatic/kafka";
import { type Cluster } from "../../../kafka/client/connection.ts";
import { describeQuorum, lateVoters } from "../../../kafka/client/quorum.ts";
import { explainCode } from "../../../kafka/client/retry.ts";
import { describeTopics } from "../../../kafka/client/topicConfigs.ts";
import { majority } from "../../../kafka/quorum.ts";
import { count, some } from "../../../kafka/values/words.ts";
import { QUORUM_LAG } from "../../brokers/sidecar/rules.ts";
import { type ClusterState, observeCluster, type PartitionState, partitionName } from "../reassign/state.ts";

export interface HealthOptions {
  /** Brokers with this id or a higher one are about to go: what they lack is no problem. */
  readonly replicas: number;
}

const MIN_ISR = "min.insync.replicas";
const list = (ids: readonly number[]) => `[${ids.join(", ")}]`;

export interface Health {
  /** Problems that may pass by themselves, each in a line; empty where a roll may begin. */
  readonly problems: readonly string[];
  /** Brokers that are to stay and are not up, but for the last one where it alone is down. */
  readonly away: readonly number[];
  /** Replicas that are not in sync. */
  readonly missing: number;
  /** Brokers that are up, as text. */
  readonly up: string;
}

/**
 * @param repaired ids of the nodes that the deployment replaces before it stops any other node, see repairPlan.ts
 * @throws the library's errors where the cluster gives no answer
 */
export async function healthOf(
  cluster: Cluster,
  options: HealthOptions,
  repaired: readonly number[] = [],
): Promise<Health> {
  const state = await observeCluster(cluster);
  const others = withoutFirstToRestart(state, options, repaired);
  const problems = [
    ...(await quorumProblems(cluster, state, repaired)),
    ...offline(others),
    ...(await belowMinimum(cluster, others)),
    ...behind(others, options),
    ...moving(others, options),
  ];
  const there = new Set(state.brokers.map(({ id }) => id));
  const held = new Set(others.partitions.flatMap(({ target }) => target));
  return {
    problems,
    away: [...held].filter((id) => id < options.replicas && !there.has(id)).sort((a, b) => a - b),
    up: state.brokers
      .map(({ id }) => id)
      .sort((a, b) => a - b)
      .join(),
    missing: state.partitions.reduce((sum, { replicas, isr }) => sum + replicas.length - isr.length, 0),
  };
}

/**
 * Leaves out partitions that lack only brokers which restart first: the repaired brokers, and the last broker if it is down and no
 * broker after it has to be drained.
 */
function withoutFirstToRestart(
  state: ClusterState,
  { replicas }: HealthOptions,
  repaired: readonly number[],
): ClusterState {
  const last = replicas - 1;
  const first = state.brokers.some(({ id }) => id >= last) ? repaired : [...repaired, last];
  const lacksNoOther = ({ target, isr }: PartitionState) =>
    target.some((id) => first.includes(id)) && target.every((id) => first.includes(id) || isr.includes(id));
  return { ...state, partitions: state.partitions.filter((one) => !lacksNoOther(one)) };
}

/**
 * Partitions that move and will get there: from a leader, to brokers that are up and stay. An `up` may have begun them before it was
 * cut short.
 */
export async function underWay(cluster: Cluster, { replicas: stay }: HealthOptions): Promise<string[]> {
  const { brokers, partitions } = await observeCluster(cluster);
  const there = new Set(brokers.map(({ id }) => id).filter((id) => id < stay));
  return partitions
    .filter(({ moving, leader, target }) => moving && leader >= 0 && target.every((id) => there.has(id)))
    .map(({ topic, partition }) => partitionName(topic, partition));
}

async function quorumProblems(cluster: Cluster, state: ClusterState, repaired: readonly number[]): Promise<string[]> {
  try {
    const { errorCode, errorMessage, quorum } = await describeQuorum(cluster);
    if (errorCode !== 0) return [`the quorum does not answer: ${explainCode(errorCode, errorMessage)}`];
    if (!quorum || quorum.leaderId < 0) return ["the quorum has no leader"];
    const ids = quorum.currentVoters.map(({ replicaId }) => replicaId);
    const late = lateVoters(quorum.currentVoters, QUORUM_LAG);
    const canSpareOne = ids.length - late.length > majority(ids.length);
    const areRepaired = late.every((id) => repaired.includes(id));
    if (areRepaired || canSpareOne || late.join() === String(Math.max(...ids))) return [];
    return [`controllers ${list(late)} of ${list(ids)} lag behind, and without one more there is no majority`];
  } catch (error) {
    // With ZooKeeper there is no such request. What runs counts, not what it is about to become.
    if (!(error instanceof UnsupportedApiError)) throw error;
    return state.controllerId < 0 ? ["no broker is the controller"] : [];
  }
}

function offline({ partitions }: ClusterState): string[] {
  const without = partitions.filter(({ leader }) => leader < 0);
  return line("without a leader", without, ({ replicas }) => `replicas ${list(replicas)}`);
}

async function belowMinimum(cluster: Cluster, state: ClusterState): Promise<string[]> {
  const short = state.partitions.filter(({ isr, replicas }) => isr.length < replicas.length);
  const described = await describeTopics(cluster, [...new Set(short.map(({ topic }) => topic))], [MIN_ISR]);
  const minimum = new Map(described.map(({ resourceName, configs }) => [resourceName, Number(configs[0]?.value ?? 1)]));
  const below = short.filter(({ topic, isr }) => isr.length < (minimum.get(topic) ?? 1));
  return line(
    `below ${MIN_ISR}`,
    below,
    ({ isr, topic }) => `in sync ${list(isr)}, asked for ${minimum.get(topic) ?? 1}`,
  );
}

function behind({ partitions }: ClusterState, { replicas: stay }: HealthOptions): string[] {
  const late = ({ target, isr }: PartitionState) => target.filter((id) => id < stay && !isr.includes(id));
  const short = partitions.filter((one) => !one.moving && late(one).length > 0);
  return line("under-replicated", short, (one) => `brokers ${list(late(one))} behind`);
}

function moving({ partitions }: ClusterState, { replicas: stay }: HealthOptions): string[] {
  // A drain that an earlier run began is taken up again, not waited for.
  const foreign = partitions.filter((one) => one.moving && one.replicas.every((id) => id < stay));
  return line("being reassigned", foreign, ({ target }) => `to ${list(target)}`);
}

function line(what: string, found: readonly PartitionState[], detail: (one: PartitionState) => string): string[] {
  if (found.length === 0) return [];
  const names = found.map((one) => `${partitionName(one.topic, one.partition)} (${detail(one)})`);
  return [`${count(found.length, "partition")} ${what}: ${some(names)}`];
}
