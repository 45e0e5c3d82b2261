/**
 * Looks up partition offsets by timestamp. It takes only a few requests per leader, however many partitions there are.
 */
import { protocolErrorsCodesById } from "@platformatic/kafka";
import { chunkBySize } from "./chunks.ts";
import type { KafkaClusterClient, KafkaResponse } from "./connection.ts";
import { assertNoKafkaError, TransientError } from "./retry.ts";

/** The special timestamps that request the offset after the last record, and the offset of the first record. */
export const [LATEST_TIMESTAMP, EARLIEST_TIMESTAMP] = [-1, -2];
const [ANY_REPLICA, ANY_EPOCH] = [-1, -1];
/** With this replica id, a follower answers too, and the answer includes the records above the high watermark. */
const DEBUGGING_REPLICA = -2;
const ISOLATION = { uncommitted: 0, committed: 1 } as const;
/** A lookup by time reads each partition's index, so this limit keeps a request within its timeout. */
const PARTITIONS_PER_REQUEST = 2_000;

type Leader = Readonly<Pick<KafkaResponse<"Metadata">["brokers"][number], "host" | "port">>;

export interface PartitionWithLeader {
  readonly topic: string;
  readonly partition: number;
  /** The leader's address, or undefined while the partition has no leader. */
  readonly leader: Leader | undefined;
}

const formatPartition = ({ topic, partition }: PartitionWithLeader): string => `${topic}/${partition}`;

/** Returns all partitions in a metadata response, sorted by index within each topic. */
export function partitionsFromMetadata({ brokers, topics }: KafkaResponse<"Metadata">): PartitionWithLeader[] {
  const byId = new Map(brokers.map((broker) => [broker.nodeId, broker]));
  return topics.flatMap(({ name, partitions }) =>
    partitions
      .map((entry) => ({ topic: name ?? "", partition: entry.partitionIndex, leader: byId.get(entry.leaderId) }))
      .sort((a, b) => a.partition - b.partition),
  );
}

/** Fetches metadata for the given topics, and leaves out the topics that do not exist. */
export async function fetchExistingTopicMetadata(
  cluster: KafkaClusterClient,
  names: readonly string[],
): Promise<KafkaResponse<"Metadata">> {
  const metadata = await cluster.call("any", "Metadata", [...names], false, false);
  const topics = metadata.topics.filter(
    ({ errorCode }) => protocolErrorsCodesById[errorCode] !== "UNKNOWN_TOPIC_OR_PARTITION",
  );
  for (const { name, errorCode } of topics) assertNoKafkaError(errorCode, `topic ${name ?? ""}`);
  return { ...metadata, topics };
}

/**
 * Returns the partition's leader.
 * @throws TransientError while the partition has no leader
 */
export function requirePartitionLeader(partition: PartitionWithLeader): Leader {
  if (!partition.leader) throw new TransientError(`${formatPartition(partition)} has no leader`);
  return partition.leader;
}

/**
 * Fetches the first offset at or after a time for each partition.
 * @param time milliseconds since the epoch, {@link LATEST_TIMESTAMP} or {@link EARLIEST_TIMESTAMP}
 * @returns the offset of each partition, or -1 if it has no record that new
 * @throws TransientError if a partition has no leader or its leader has changed
 */
export async function fetchOffsetsAtTime<P extends PartitionWithLeader>(
  cluster: KafkaClusterClient,
  partitions: readonly P[],
  time: number,
  isolation: keyof typeof ISOLATION = "uncommitted",
): Promise<Map<P, number>> {
  for (const partition of partitions) requirePartitionLeader(partition);
  const results = await listOffsets(cluster, partitions, time, isolation);
  for (const { asked: requested, errorCode } of results)
    assertNoKafkaError(errorCode, `offsets of ${formatPartition(requested)}`);
  const offsets = new Map(results.map(({ asked: requested, offset }) => [requested, offset]));
  const missing = partitions.find((partition) => !offsets.has(partition));
  if (missing) throw new TransientError(`offsets of ${formatPartition(missing)}: the leader returned none`);
  return offsets;
}

/**
 * Like {@link fetchOffsetsAtTime}, but omits a partition if its leader returns no offset or it has no record that new.
 */
export async function fetchAvailableOffsetsAtTime<P extends PartitionWithLeader>(
  cluster: KafkaClusterClient,
  partitions: readonly P[],
  time: number,
): Promise<Map<P, number>> {
  const results = await listOffsets(cluster, partitions, time, "uncommitted");
  const known = results.filter(({ errorCode, offset }) => errorCode === 0 && offset >= 0);
  return new Map(known.map(({ asked: requested, offset }) => [requested, offset]));
}

/**
 * Fetches the end of the log of individual replicas, whether they lead or follow. A replica is omitted if its broker does
 * not answer, or has not created it yet.
 */
export async function fetchLogEndOffsets<R extends Omit<PartitionWithLeader, "leader">>(
  cluster: KafkaClusterClient,
  replicas: readonly R[],
  brokerOf: (replica: R) => Leader | undefined,
): Promise<Map<R, number>> {
  const requests = replicas.map((replica) => ({
    topic: replica.topic,
    partition: replica.partition,
    leader: brokerOf(replica),
    replica,
  }));
  const results = await Promise.allSettled(
    [...Map.groupBy(requests, ({ leader }) => leader).values()].map((ofBroker) =>
      listOffsets(cluster, ofBroker, LATEST_TIMESTAMP, "uncommitted", DEBUGGING_REPLICA),
    ),
  );
  const answers = results.flatMap((result) => (result.status === "fulfilled" ? result.value : []));
  return new Map(
    answers.filter(({ errorCode }) => errorCode === 0).map(({ asked, offset }) => [asked.replica, offset]),
  );
}

async function listOffsets<P extends PartitionWithLeader>(
  cluster: KafkaClusterClient,
  partitions: readonly P[],
  time: number,
  isolation: keyof typeof ISOLATION,
  replicaId = ANY_REPLICA,
) {
  const results: { asked: P; errorCode: number; offset: number }[] = [];
  const wanted = { currentLeaderEpoch: ANY_EPOCH, timestamp: BigInt(time) };
  const queryLeader = async (leaderPartitions: readonly P[]) => {
    const leader = leaderPartitions[0]?.leader;
    if (!leader) return;
    for (const batch of chunkBySize(leaderPartitions, PARTITIONS_PER_REQUEST)) {
      const request = [...Map.groupBy(batch, ({ topic }) => topic)].map(([name, topicPartitions]) => ({
        name,
        partitions: topicPartitions.map(({ partition }) => ({ partitionIndex: partition, ...wanted })),
      }));
      const { topics } = await cluster.call(leader, "ListOffsets", replicaId, ISOLATION[isolation], request);
      const byName = new Map(batch.map((entry) => [formatPartition(entry), entry]));
      for (const { name, partitions: responses } of topics)
        for (const { partitionIndex, errorCode, offset } of responses) {
          const requested = byName.get(formatPartition({ topic: name, partition: partitionIndex, leader }));
          if (requested) results.push({ asked: requested, errorCode, offset: Number(offset) });
        }
    }
  };
  const byLeader = Map.groupBy(partitions, ({ leader }) => leader && `${leader.host}:${leader.port}`);
  await Promise.all([...byLeader.values()].map(queryLeader));
  return results;
}
