/**
 * Asks Kafka whether it can spare a node right now. Readiness alone is not enough, because a pod stays Ready for up to
 * half a minute after its server has failed.
 */

import { UnsupportedApiError } from "@platformatic/kafka";
import { formatTopicPartition } from "../../../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient, KafkaResponse } from "../../../../kafka/client/connection.ts";
import { describeQuorum, findLaggingVoterIds } from "../../../../kafka/client/quorum.ts";
import { describeError, describeErrorCode, TransientError } from "../../../../kafka/client/retry.ts";
import { describeTopicConfigs } from "../../../../kafka/client/topicConfigs.ts";
import { MIN_ISR_KEY } from "../../../../kafka/properties.ts";
import { majoritySize } from "../../../../kafka/quorum.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";
import { brokerStopBlockers, MAX_QUORUM_LAG_MS, topicsNeedingMinIsrCheck } from "../../../brokers/job/sidecar/rules.ts";
import { formatBrokerIds } from "../reassign/remaining.ts";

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
 * Returns the reasons why a broker must not stop now. All other replicas of its partitions must be in sync.
 * @param declaredIds the brokers of the stack. Replicas on any other broker never catch up, so only
 * `min.insync.replicas` applies to their partitions.
 */
export async function findBrokerBlockers(
  cluster: KafkaClusterClient,
  id: number,
  declaredIds: readonly number[],
): Promise<string[]> {
  const { brokers, topics } = await cluster.call("any", "Metadata", null, false, false);
  const held = topics.flatMap(({ name, partitions }) =>
    partitions
      .filter(({ replicaNodes }) => replicaNodes.includes(id))
      .map(({ partitionIndex: partition, leaderId: leader, replicaNodes: replicas, isrNodes: isr }) => ({
        topic: name ?? "",
        partition,
        leader,
        replicas,
        isr,
      })),
  );
  const otherIds = declaredIds.filter((other) => other !== id);
  const laggingIds = ({ replicas, isr }: (typeof held)[number]): number[] =>
    replicas.filter((replica) => otherIds.includes(replica) && !isr.includes(replica));
  const short = held.filter((replica) => laggingIds(replica).length > 0);
  if (short.length > 0) {
    const behind = formatBrokerIds([...new Set(short.flatMap(laggingIds))].sort((a, b) => a - b));
    const names = summarizeList(short.map(({ topic, partition }) => formatTopicPartition(topic, partition)));
    return [`${pluralize(short.length, "partition")} out of sync on ${behind}: ${names}`];
  }
  const up = new Set(brokers.map(({ nodeId }) => nodeId));
  const missing = otherIds.filter((other) => !up.has(other));
  if (missing.length > 0) return [`Kafka does not list ${formatBrokerIds(missing)} as running`];
  const minIsr = await readMinIsr(cluster, topicsNeedingMinIsrCheck(id, up, held));
  const others = brokers.filter(({ nodeId }) => otherIds.includes(nodeId));
  return [...brokerStopBlockers(id, up, held, minIsr), ...(await findSilentBrokers(cluster, others))];
}

async function readMinIsr(cluster: KafkaClusterClient, topics: readonly string[]): Promise<Map<string, number>> {
  const described = topics.length === 0 ? [] : await describeTopicConfigs(cluster, topics, [MIN_ISR_KEY]);
  return new Map(described.map(({ resourceName, configs }) => [resourceName, Number(configs[0]?.value ?? 1)]));
}

/**
 * Kafka lists a broker that was killed as in sync until its session expires. Connecting by name also shows that DNS no
 * longer returns the previous address of a restarted broker, which is about to become a leader.
 */
async function findSilentBrokers(
  cluster: KafkaClusterClient,
  brokers: KafkaResponse<"Metadata">["brokers"],
): Promise<string[]> {
  const answers = brokers.map(({ nodeId, host, port }) =>
    cluster.call({ host, port }, "Metadata", [], false, false).then(
      () => [],
      (error: unknown) => [`broker ${nodeId} does not answer: ${describeError(error)}`],
    ),
  );
  return (await Promise.all(answers)).flat();
}
