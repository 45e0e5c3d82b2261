/**
 * Writes records to a topic in one transaction, and reads them back with read_committed directly from the partition
 * leaders. This tests what an exactly-once application needs, without joining a group and waiting for a rebalance.
 */
import { randomUUID } from "node:crypto";
import { Consumer, FetchIsolationLevels, type KafkaRecord, Producer, type RecordsBatch } from "@platformatic/kafka";
import { VERIFY_CONSUMER_GROUP } from "../../../kafka/access/platformUsers.ts";
import {
  ignoreRepeatedAuthErrors,
  type KafkaClusterClient,
  type KafkaClusterClientOptions,
  kafkaClientOptions,
} from "../../../kafka/client/connection.ts";
import { updateLeaders } from "../../../kafka/client/consumerLeaders.ts";
import {
  describeErrorCode,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../kafka/client/retry.ts";
import { TRANSACTION_API_VERSIONS } from "../../../kafka/client/transactions.ts";

export interface RoundTripResult {
  readonly wrote: number;
  readonly read: number;
  readonly partitions: number;
}

/** The header that distinguishes one run's records from all other records in the topic. */
const RUN_HEADER = "kafka-platform-run";
/**
 * The check uses a dedicated client id, because Kafka meters producers by user and client id. Without authentication
 * all Jobs are the same user, so while the disk guard throttles producers, these few records would otherwise wait
 * behind a restore or a benchmark.
 */
const CLIENT_ID = "kafka-platform-verify";
const IS_CONTROL = 0x20;
const FETCH_BYTES = 1 << 20;

/** Tracks the next offset to fetch from a partition, and the records of this run that have not been read yet. */
interface PartitionCursor {
  readonly partition: number;
  leader: number;
  next: bigint;
  readonly missing: number[];
}

/**
 * Writes the records and reads them back.
 * @param records the number of records, which are spread over the topic's partitions
 * @throws Error if a record is still missing at the deadline, is duplicated, or is out of order within its partition
 */
export async function produceAndReadBack(
  cluster: KafkaClusterClient,
  options: KafkaClusterClientOptions,
  topic: string,
  records: number,
  retry: RetryOptions,
): Promise<RoundTripResult> {
  const runId = randomUUID();
  const { topicId, leaders } = await retryUntilDeadline(`leaders of ${topic}`, retry, () =>
    findLeaders(cluster, topic),
  );
  const positions = await produce(options, topic, runId, distributeSequences(records, leaders.length), leaders);
  await readBack(options, { topic, topicId, run: runId }, positions, retry);
  return { wrote: records, read: records, partitions: positions.length };
}

/** Distributes the sequence numbers 0 to n-1 over the partitions, in ascending order within each partition. */
function distributeSequences(records: number, partitions: number): number[][] {
  const lists = Array.from({ length: Math.min(records, partitions) }, (): number[] => []);
  for (let sequence = 0; sequence < records; sequence += 1) lists[sequence % lists.length]?.push(sequence);
  return lists;
}

async function findLeaders(cluster: KafkaClusterClient, name: string): Promise<{ topicId: string; leaders: number[] }> {
  const [topic] = (await cluster.call("any", "Metadata", [name], false, false)).topics;
  if (!topic || topic.errorCode !== 0)
    throw new TransientError(`${name}: ${describeErrorCode(topic?.errorCode ?? 3, null)}`);
  const partitions = topic.partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex);
  const leaderless = partitions.find(({ leaderId }) => leaderId < 0);
  if (leaderless) throw new TransientError(`${name}: partition ${leaderless.partitionIndex} has no leader`);
  return { topicId: topic.topicId, leaders: partitions.map(({ leaderId }) => leaderId) };
}

async function produce(
  options: KafkaClusterClientOptions,
  topic: string,
  runId: string,
  sequences: readonly number[][],
  leaders: readonly number[],
): Promise<PartitionCursor[]> {
  const producer = new Producer({
    ...kafkaClientOptions(options),
    clientId: CLIENT_ID,
    apiVersions: TRANSACTION_API_VERSIONS,
    idempotent: true,
    transactionalId: `${VERIFY_CONSUMER_GROUP}-${runId}`,
    retries: 10,
    retryDelay: 500,
  });
  ignoreRepeatedAuthErrors(producer);
  try {
    const transaction = await producer.beginTransaction();
    const messages = sequences.flatMap((partitionSequences, partition) =>
      partitionSequences.map((sequence) => ({
        topic,
        partition,
        key: Buffer.from(`${runId}/${partition}`),
        value: Buffer.from(String(sequence)),
        headers: new Map([[Buffer.from(RUN_HEADER), Buffer.from(runId)]]),
      })),
    );
    const { offsets = [] } = await transaction.send({ messages });
    await transaction.commit();
    return offsets.map(({ partition, offset }) => ({
      partition,
      leader: leaders[partition] ?? -1,
      next: offset,
      missing: [...(sequences[partition] ?? [])],
    }));
  } finally {
    await producer.close(true);
  }
}

async function readBack(
  options: KafkaClusterClientOptions,
  { topic, topicId, run: runId }: { topic: string; topicId: string; run: string },
  positions: PartitionCursor[],
  retry: RetryOptions,
): Promise<void> {
  const consumer = new Consumer({ ...kafkaClientOptions(options), groupId: `${VERIFY_CONSUMER_GROUP}-${runId}` });
  ignoreRepeatedAuthErrors(consumer);
  consumer.topics.trackAll(topic);
  try {
    await retryUntilDeadline(`records on ${topic}`, retry, async () => {
      await updateLeaders(consumer, topic, positions);
      const waiting = positions.filter((position) => position.missing.length > 0);
      for (const leader of new Set(waiting.map((position) => position.leader))) {
        const cursors = waiting.filter((position) => position.leader === leader);
        const { responses } = await consumer.fetch({
          node: leader,
          topics: [{ topicId, partitions: cursors.map(fetchPosition) }],
          isolationLevel: FetchIsolationLevels.READ_COMMITTED,
          minBytes: 1,
          maxBytes: 10 * FETCH_BYTES,
          maxWaitTime: 500,
        });
        for (const { partitionIndex, records } of responses.flatMap((response) => response.partitions)) {
          const position = cursors.find(({ partition }) => partition === partitionIndex);
          if (position) for (const batch of records ?? []) consumeBatch(position, batch, runId);
        }
      }
      const missing = positions.reduce((sum, position) => sum + position.missing.length, 0);
      if (missing > 0) throw new TransientError(`${missing} records of this run are not readable yet`);
    });
  } finally {
    await consumer.close(true);
  }
}

function fetchPosition({ partition, next }: PartitionCursor) {
  return { partition, fetchOffset: next, currentLeaderEpoch: -1, lastFetchedEpoch: -1, partitionMaxBytes: FETCH_BYTES };
}

/** Marks the records of a batch as read. Each record of this run must be the first record that is still missing. */
function consumeBatch(position: PartitionCursor, batch: RecordsBatch, runId: string): void {
  const runRecords =
    (batch.attributes & IS_CONTROL) === 0 ? batch.records.filter((record) => belongsToRun(record, runId)) : [];
  for (const record of runRecords) {
    if (batch.firstOffset + BigInt(record.offsetDelta) < position.next) continue;
    const [expected] = position.missing;
    const found = Number(record.value?.toString());
    if (found !== expected) {
      throw new Error(`partition ${position.partition}: found record ${found}, expected ${expected ?? "no more"}`);
    }
    position.missing.shift();
  }
  position.next = batch.firstOffset + BigInt(batch.lastOffsetDelta) + 1n;
}

function belongsToRun(record: KafkaRecord, runId: string): boolean {
  return record.headers.some(([key, value]) => key?.toString() === RUN_HEADER && value?.toString() === runId);
}
