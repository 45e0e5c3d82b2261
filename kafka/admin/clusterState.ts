/** Reads where the replicas are, and where running reassignments are moving them. */
import { ADMIN_OPERATION_TIMEOUT_MS, type KafkaClusterClient, type KafkaResponse } from "../client/connection.ts";
import { describeErrorCode, TransientError } from "../client/retry.ts";
import type { BrokerLocation, PartitionPlacement } from "./placement.ts";

export interface LiveBroker extends BrokerLocation {
  readonly host: string;
  readonly port: number;
}

export interface PartitionState extends PartitionPlacement {
  /**
   * Distinguishes the topic from an earlier topic with the same name. It is all zeros if the cluster does not report
   * topic ids.
   */
  readonly topicId: string;
  /** The id of the leader, or -1 if the partition has no leader. */
  readonly leader: number;
  readonly isr: readonly number[];
  /** The replicas after the running reassignment finishes. It equals `replicas` if no reassignment is running. */
  readonly target: readonly number[];
  /** Whether the partition is being reassigned. */
  readonly moving: boolean;
}

export interface ClusterState {
  /** The brokers that are up. */
  readonly brokers: readonly LiveBroker[];
  readonly controllerId: number;
  readonly partitions: readonly PartitionState[];
}

/**
 * Reads the live brokers and the partitions of the given topics, or of all topics by default. Topics that do not exist
 * are left out.
 */
export async function readClusterState(cluster: KafkaClusterClient, topics?: readonly string[]): Promise<ClusterState> {
  // List the reassignments first, so that a move that finishes between the two requests counts as running rather than
  // as never started.
  const running = await cluster.call("controller", "ListPartitionReassignments", ADMIN_OPERATION_TIMEOUT_MS, null);
  if (running.errorCode !== 0) throw new TransientError(describeErrorCode(running.errorCode, running.errorMessage));
  return readPlacement(cluster, topics, running.topics);
}

/** Like {@link readClusterState}, but needs no controller. By default no partition counts as being reassigned. */
export async function readPlacement(
  cluster: KafkaClusterClient,
  topics?: readonly string[],
  reassignments: KafkaResponse<"ListPartitionReassignments">["topics"] = [],
): Promise<ClusterState> {
  const metadata = await cluster.call("any", "Metadata", topics ? [...topics] : null, false, false);
  const moving = new Map(
    reassignments.flatMap(({ name, partitions }) =>
      partitions.map((partition) => [formatTopicPartition(name, partition.partitionIndex), partition] as const),
    ),
  );
  const partitions = metadata.topics.flatMap(({ name, topicId, partitions: topicPartitions }) =>
    topicPartitions.map((partition): PartitionState => {
      const topic = name ?? "";
      const move = moving.get(formatTopicPartition(topic, partition.partitionIndex));
      const replicas = move?.replicas ?? partition.replicaNodes;
      return {
        topic,
        topicId,
        partition: partition.partitionIndex,
        replicas,
        leader: partition.leaderId,
        isr: partition.isrNodes,
        target: move ? replicas.filter((id) => !move.removingReplicas.includes(id)) : replicas,
        moving: move !== undefined,
      };
    }),
  );
  const brokers = metadata.brokers.map(({ nodeId, host, port, rack }) => ({
    id: nodeId,
    host,
    port,
    rack: rack ?? null,
  }));
  return { brokers, controllerId: metadata.controllerId, partitions };
}

/** Returns `topic-partition`, the format that Kafka's own tools use. */
export const formatTopicPartition = (topic: string, partition: number): string => `${topic}-${partition}`;
