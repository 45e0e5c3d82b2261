/**
 * Asks Kafka whether it can spare a node right now. Readiness alone is not enough, because a pod stays Ready for up to
 * half a minute after its server has failed.
 */

import { UnsupportedApiError } from "@platformatic/kafka";
import {
  type ClusterState,
  formatTopicPartition,
  type LiveBroker,
  type PartitionState,
} from "../../../../kafka/admin/clusterState.ts";
import { readMinIsr } from "../../../../kafka/admin/fewReplicas.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeQuorum, findLaggingVoterIds } from "../../../../kafka/client/quorum.ts";
import { describeError, describeErrorCode, TransientError } from "../../../../kafka/client/retry.ts";
import { majoritySize } from "../../../../kafka/quorum.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";
import { brokerStopBlockers, MAX_QUORUM_LAG_MS, topicsNeedingMinIsrCheck } from "../../../brokers/job/sidecar/rules.ts";
import { formatBrokerIds } from "../reassign/remaining.ts";
import type { PartitionsByBroker } from "./batch.ts";

export interface ControllerState {
  /** The node id of the active controller. */
  readonly leader: number;
  /** The node ids of the voters. The list is empty if the brokers use ZooKeeper. */
  readonly voters: readonly number[];
  readonly lagging: readonly number[];
}

/** @throws TransientError if the cluster has no active controller, which a broker needs to hand over its partitions */
export async function readControllerState(cluster: KafkaClusterClient): Promise<ControllerState> {
  try {
    const { errorCode, errorMessage, quorum } = await describeQuorum(cluster);
    if (errorCode !== 0)
      throw new TransientError(`the quorum does not answer: ${describeErrorCode(errorCode, errorMessage)}`);
    if (!quorum || quorum.leaderId < 0) throw new TransientError("the quorum has no leader");
    const { leaderId: leader, currentVoters } = quorum;
    const lagging = findLaggingVoterIds(currentVoters, MAX_QUORUM_LAG_MS);
    return { leader, voters: currentVoters.map(({ replicaId }) => replicaId), lagging };
  } catch (error) {
    if (!(error instanceof UnsupportedApiError)) throw error;
    const { controllerId } = await cluster.call("any", "Metadata", [], false, false);
    if (controllerId < 0) throw new TransientError("no broker is the controller");
    return { leader: controllerId, voters: [], lagging: [] };
  }
}

/** A quorum of one or two voters can never spare a voter, so waiting would not help. */
export function findVoterBlockers(id: number, { voters, lagging }: ControllerState): string[] {
  const others = lagging.filter((voter) => voter !== id);
  const isSafe = voters.length - 1 - others.length >= majoritySize(voters.length);
  if (!voters.includes(id) || others.length === 0 || isSafe) return [];
  return [`the quorum would lose its majority, because controllers ${others.join(", ")} are lagging`];
}

/** Returns the ids of the brokers that are registered and not fenced. */
export const readLiveBrokerIds = async (cluster: KafkaClusterClient): Promise<number[]> =>
  (await cluster.call("any", "Metadata", [], false, false)).brokers.map(({ nodeId }) => nodeId);

/**
 * Returns the reasons why the partitions of a broker cannot spare it now. All their other replicas must be in sync.
 * @param declaredIds the brokers of the stack. Replicas on any other broker never catch up, so only
 * `min.insync.replicas` applies to their partitions.
 */
export function findLaggingReplicas(
  id: number,
  held: readonly PartitionState[],
  declaredIds: ReadonlySet<number>,
): string[] {
  const laggingIds = ({ replicas, isr }: PartitionState): number[] =>
    replicas.filter((replica) => replica !== id && declaredIds.has(replica) && !isr.includes(replica));
  const describe = (partitions: readonly PartitionState[], state: string): string[] => {
    if (partitions.length === 0) return [];
    const brokers = formatBrokerIds([...new Set(partitions.flatMap(laggingIds))].sort((a, b) => a - b));
    const names = summarizeList(partitions.map(({ topic, partition }) => formatTopicPartition(topic, partition)));
    return [`${pluralize(partitions.length, "partition")} ${state} ${brokers}: ${names}`];
  };
  const short = held.filter((partition) => laggingIds(partition).length > 0);
  const [moving, behind] = [short.filter(({ moving }) => moving), short.filter(({ moving }) => !moving)];
  return [...describe(behind, "out of sync on"), ...describe(moving, "being reassigned to")];
}

/**
 * Returns the reasons why brokers that share no partition must not stop now, although no replica is lagging.
 * @param declaredIds see {@link findLaggingReplicas}
 */
export async function findBatchBlockers(
  cluster: KafkaClusterClient,
  { brokers }: ClusterState,
  batch: PartitionsByBroker,
  declaredIds: ReadonlySet<number>,
): Promise<string[]> {
  const up = new Set(brokers.map(({ id }) => id));
  const missing = [...declaredIds].filter((id) => !batch.has(id) && !up.has(id));
  if (missing.length > 0) return [`Kafka does not list ${formatBrokerIds(missing)} as running`];
  const topics = [...batch].flatMap(([id, held]) => topicsNeedingMinIsrCheck(id, up, held));
  const minIsr = await readMinIsr(cluster, [...new Set(topics)]);
  const others = brokers.filter(({ id }) => declaredIds.has(id) && !batch.has(id));
  return [
    ...[...batch].flatMap(([id, held]) => brokerStopBlockers(id, up, held, minIsr)),
    ...(await findSilentBrokers(cluster, others)),
  ];
}

/**
 * Kafka lists a broker that was killed as in sync until its session expires. Connecting by name also shows that DNS no
 * longer returns the previous address of a restarted broker, which is about to become a leader.
 */
async function findSilentBrokers(cluster: KafkaClusterClient, brokers: readonly LiveBroker[]): Promise<string[]> {
  const answers = brokers.map(({ id, host, port }) =>
    cluster.call({ host, port }, "Metadata", [], false, false).then(
      () => [],
      (error: unknown) => [`broker ${id} does not answer: ${describeError(error)}`],
    ),
  );
  return (await Promise.all(answers)).flat();
}
