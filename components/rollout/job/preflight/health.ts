/**
 * Checks that a cluster is healthy enough to give up a broker. The quorum must be able to lose a voter, and every
 * partition must be writable, fully replicated and not being reassigned.
 */

import { UnsupportedApiError } from "@platformatic/kafka";
import {
  type ClusterState,
  formatTopicPartition,
  type PartitionState,
  readClusterState,
} from "../../../../kafka/admin/clusterState.ts";
import { readMinIsr } from "../../../../kafka/admin/fewReplicas.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeQuorum, findLaggingVoterIds } from "../../../../kafka/client/quorum.ts";
import { describeErrorCode } from "../../../../kafka/client/retry.ts";
import { MIN_ISR_KEY } from "../../../../kafka/properties.ts";
import { majoritySize } from "../../../../kafka/quorum.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";
import { MAX_QUORUM_LAG_MS } from "../../../brokers/job/sidecar/rules.ts";
import { type RemainingBrokerOptions, remainingBrokerIds, toRemainingBrokers } from "../reassign/remaining.ts";

/** Lagging replicas on brokers that are being removed are ignored. */
export type ClusterHealthOptions = RemainingBrokerOptions;

const formatIds = (ids: readonly number[]) => `[${ids.join(", ")}]`;

export interface ClusterHealth {
  /**
   * One message per problem, or an empty list if a rolling restart can begin. These problems may resolve by themselves.
   */
  readonly problems: readonly string[];
  /** The remaining brokers that are down. The last broker is left out if it is the only broker that is down. */
  readonly away: readonly number[];
  /** The number of replicas that are out of sync. */
  readonly missing: number;
  /** The ids of the brokers that are up, separated by commas. */
  readonly up: string;
}

/**
 * Checks the quorum and all partitions.
 * @throws the Kafka client's errors if the cluster does not answer
 */
export async function checkClusterHealth(
  cluster: KafkaClusterClient,
  options: ClusterHealthOptions,
): Promise<ClusterHealth> {
  const state = await readClusterState(cluster);
  const remainingIds = remainingBrokerIds(toRemainingBrokers(options));
  const others = options.declaredBrokers ? state : withoutLastBroker(state, remainingIds);
  const problems = [
    ...(await quorumProblems(cluster, state)),
    ...offlineProblems(others),
    ...(await minIsrProblems(cluster, others)),
    ...underReplicationProblems(others, remainingIds),
    ...reassignmentProblems(others, remainingIds),
  ];
  const liveIds = new Set(state.brokers.map(({ id }) => id));
  const assignedIds = new Set(others.partitions.flatMap(({ target }) => target));
  return {
    problems,
    away: [...assignedIds].filter((id) => remainingIds.includes(id) && !liveIds.has(id)).sort((a, b) => a - b),
    up: state.brokers
      .map(({ id }) => id)
      .sort((a, b) => a - b)
      .join(),
    missing: state.partitions.reduce((sum, { replicas, isr }) => sum + replicas.length - isr.length, 0),
  };
}

/**
 * Leaves out the partitions that lack only the last broker, if it is down and no running broker has to be drained. The
 * StatefulSet of standalone brokers restarts that broker first, which may be what fixes it.
 */
function withoutLastBroker(state: ClusterState, remainingIds: readonly number[]): ClusterState {
  const liveIds = state.brokers.map(({ id }) => id);
  const last = remainingIds.at(-1) ?? -1;
  if (liveIds.includes(last) || liveIds.some((id) => !remainingIds.includes(id))) return state;
  const lacksNoOther = ({ target, isr }: PartitionState) =>
    target.includes(last) && target.every((id) => id === last || isr.includes(id));
  return { ...state, partitions: state.partitions.filter((partition) => !lacksNoOther(partition)) };
}

/**
 * Returns the partitions whose reassignment can finish, because they have a leader and all target brokers are up and
 * will remain. An interrupted deployment may have started these reassignments.
 */
export async function findProgressingMoves(
  cluster: KafkaClusterClient,
  options: ClusterHealthOptions,
): Promise<string[]> {
  const remainingIds = remainingBrokerIds(toRemainingBrokers(options));
  const { brokers, partitions } = await readClusterState(cluster);
  const liveIds = new Set(brokers.map(({ id }) => id).filter((id) => remainingIds.includes(id)));
  return partitions
    .filter(({ moving, leader, target }) => moving && leader >= 0 && target.every((id) => liveIds.has(id)))
    .map(({ topic, partition }) => formatTopicPartition(topic, partition));
}

async function quorumProblems(cluster: KafkaClusterClient, state: ClusterState): Promise<string[]> {
  try {
    const { errorCode, errorMessage, quorum } = await describeQuorum(cluster);
    if (errorCode !== 0) return [`the quorum does not answer: ${describeErrorCode(errorCode, errorMessage)}`];
    if (!quorum || quorum.leaderId < 0) return ["the quorum has no leader"];
    const ids = quorum.currentVoters.map(({ replicaId }) => replicaId);
    const late = findLaggingVoterIds(quorum.currentVoters, MAX_QUORUM_LAG_MS);
    const canSpareOne = ids.length - late.length > majoritySize(ids.length);
    if (late.length === 0 || canSpareOne || late.join() === String(Math.max(...ids))) return [];
    return [
      `controllers ${formatIds(late)} of ${formatIds(ids)} are lagging, so the quorum would lose its majority if one more stopped`,
    ];
  } catch (error) {
    // Brokers on ZooKeeper do not support this request. The check depends on the mode that is running now, not on the
    // desired mode.
    if (!(error instanceof UnsupportedApiError)) throw error;
    return state.controllerId < 0 ? ["no broker is the controller"] : [];
  }
}

function offlineProblems({ partitions }: ClusterState): string[] {
  const without = partitions.filter(({ leader }) => leader < 0);
  return describePartitions("without a leader", without, ({ replicas }) => `replicas ${formatIds(replicas)}`);
}

async function minIsrProblems(cluster: KafkaClusterClient, state: ClusterState): Promise<string[]> {
  const short = state.partitions.filter(({ isr, replicas }) => isr.length < replicas.length);
  const minimum = await readMinIsr(cluster, [...new Set(short.map(({ topic }) => topic))]);
  const below = short.filter(({ topic, isr }) => isr.length < (minimum.get(topic) ?? 1));
  return describePartitions(
    `below ${MIN_ISR_KEY}`,
    below,
    ({ isr, topic }) => `in sync ${formatIds(isr)}, required ${minimum.get(topic) ?? 1}`,
  );
}

function underReplicationProblems({ partitions }: ClusterState, remainingIds: readonly number[]): string[] {
  const laggingReplicas = ({ target, isr }: PartitionState) =>
    target.filter((id) => remainingIds.includes(id) && !isr.includes(id));
  const short = partitions.filter((partition) => !partition.moving && laggingReplicas(partition).length > 0);
  return describePartitions(
    "under-replicated",
    short,
    (partition) => `brokers ${formatIds(laggingReplicas(partition))} behind`,
  );
}

function reassignmentProblems({ partitions }: ClusterState, remainingIds: readonly number[]): string[] {
  // The preflight resumes a drain that an earlier run started, so it does not wait for those moves.
  const foreign = partitions.filter(
    (partition) => partition.moving && partition.replicas.every((id) => remainingIds.includes(id)),
  );
  return describePartitions("being reassigned", foreign, ({ target }) => `to ${formatIds(target)}`);
}

function describePartitions(
  problem: string,
  found: readonly PartitionState[],
  detail: (partition: PartitionState) => string,
): string[] {
  if (found.length === 0) return [];
  const names = found.map(
    (partition) => `${formatTopicPartition(partition.topic, partition.partition)} (${detail(partition)})`,
  );
  return [`${pluralize(found.length, "partition")} ${problem}: ${summarizeList(names)}`];
}
