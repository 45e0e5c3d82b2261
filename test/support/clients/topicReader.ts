/**
 * Reads a whole topic with Fetch requests and without a consumer group, so that tests check the log itself. It filters
 * aborted transactions in the same way as Kafka's Java client. The library's stream lets some aborted records through
 * if one response contains two transactions of the same producer.
 */
import { setTimeout as sleep } from "node:timers/promises";
import {
  type API,
  Base,
  type Connection,
  type ConnectionOptions,
  kGetApi,
  kGetConnection,
  type RecordsBatch,
} from "@platformatic/kafka";
import type { fetchV17 } from "@platformatic/kafka/apis";

/** The addresses of a cluster's brokers, and the credentials and TLS options with which to connect. */
export type KafkaTestClient = Pick<ConnectionOptions, "sasl" | "tls" | "tlsServerName"> & {
  readonly brokers: readonly string[];
};

export interface LogRecord {
  readonly partition: number;
  readonly offset: number;
  readonly key: string;
  readonly value: string;
}

export type Isolation = "read_uncommitted" | "read_committed";

type Fetched = fetchV17.FetchResponsePartition;
type FetchApi = API<fetchV17.FetchRequest, fetchV17.FetchResponse>;

const CONTROL = 0b100000;
const SESSIONLESS = -1;

/**
 * Returns all records of a topic up to its current end, in offset order within each partition.
 * @param seconds the timeout. Defaults to 60.
 * @param start the first offset to read in each partition, for a topic whose earlier records have been deleted
 * @throws the last error if the brokers do not respond in time
 */
export async function readTopic(
  client: KafkaTestClient,
  topic: string,
  isolation: Isolation = "read_uncommitted",
  seconds = 60,
  start = 0n,
): Promise<LogRecord[]> {
  const deadline = Date.now() + seconds * 1000;
  const { brokers, ...access } = client;
  const base = new Base({ clientId: "topic-reader", bootstrapBrokers: [...brokers], retries: 0, ...access });
  try {
    const metadata = await retried(deadline, () => base.metadata({ topics: [topic], forceUpdate: true }));
    const partitions = metadata.topics.get(topic)?.partitions ?? [];
    const read = partitions.map((_, partition) => readPartition(base, topic, partition, isolation, deadline, start));
    return (await Promise.all(read)).flat();
  } finally {
    await base.close();
  }
}

export interface FetchSource {
  readonly leader: number;
  /** The broker that served the records. */
  readonly broker: number;
  readonly records: number;
}

/**
 * Fetches a partition's first records like a consumer whose `client.rack` is `zone`. If the leader returns a preferred
 * read replica, the records are fetched from that replica (KIP-392).
 */
export async function fetchAsRack(
  zone: string,
  client: KafkaTestClient,
  topic: string,
  partition: number,
): Promise<FetchSource> {
  const { brokers, ...access } = client;
  const base = new Base({ clientId: "zone-reader", bootstrapBrokers: [...brokers], retries: 0, ...access });
  try {
    const asked = await fetch(base, topic, partition, 0n, "read_uncommitted", { zone });
    const nearest = asked.answer.preferredReadReplica;
    const { broker, answer } =
      nearest < 0 ? asked : await fetch(base, topic, partition, 0n, "read_uncommitted", { zone, broker: nearest });
    const records = (answer.records ?? []).reduce((sum, batch) => sum + batch.records.length, 0);
    return { leader: asked.broker, broker, records };
  } finally {
    await base.close();
  }
}

async function readPartition(
  base: Base,
  topic: string,
  partition: number,
  isolation: Isolation,
  deadline: number,
  start: bigint,
): Promise<LogRecord[]> {
  const records: LogRecord[] = [];
  let next = start;
  let end: bigint | undefined;
  while (end === undefined || next < end) {
    const { answer } = await retried(deadline, () => fetch(base, topic, partition, next, isolation));
    end ??= isolation === "read_committed" ? answer.lastStableOffset : answer.highWatermark;
    for (const { batch, visible } of visibleBatches(answer.records ?? [], answer.abortedTransactions ?? [])) {
      for (const { offsetDelta, key, value } of visible ? batch.records : []) {
        const offset = batch.firstOffset + BigInt(offsetDelta);
        if (offset < next || offset >= end) continue;
        records.push({ partition, offset: Number(offset), key: String(key), value: String(value) });
      }
      const after = batch.firstOffset + BigInt(batch.lastOffsetDelta) + 1n;
      if (after > next) next = after;
    }
    if (Date.now() > deadline) throw new Error(`${topic}-${partition}: read to offset ${next} of ${end} in time`);
  }
  return records;
}

/** Marks the batches that a consumer sees, which excludes control batches and batches of aborted transactions. */
function visibleBatches(
  batches: readonly RecordsBatch[],
  aborted: NonNullable<Fetched["abortedTransactions"]>,
): { batch: RecordsBatch; visible: boolean }[] {
  const starts = aborted.toSorted((a, b) => Number(a.firstOffset - b.firstOffset));
  const aborting = new Set<bigint>();
  return batches.map((batch) => {
    while (starts[0] !== undefined && starts[0].firstOffset <= batch.firstOffset) {
      aborting.add(starts[0].producerId);
      starts.shift();
    }
    const control = (batch.attributes & CONTROL) !== 0;
    if (control) aborting.delete(batch.producerId);
    return { batch, visible: !control && !aborting.has(batch.producerId) };
  });
}

async function fetch(
  base: Base,
  topic: string,
  partition: number,
  offset: bigint,
  isolation: Isolation,
  from: { readonly zone?: string; readonly broker?: number } = {},
): Promise<{ broker: number; answer: Fetched }> {
  const { brokers, topics } = await base.metadata({ topics: [topic], forceUpdate: true });
  const found = topics.get(topic);
  const broker = from.broker ?? found?.partitions[partition]?.leader ?? -1;
  const address = brokers.get(broker);
  if (!found || !address) throw new Error(`${topic}-${partition} has no leader`);
  const connection = await promised<Connection>((done) => {
    base[kGetConnection](address, done);
  });
  const api = await promised<FetchApi>((done) => {
    base[kGetApi]("Fetch", done);
  });
  const position = {
    partition,
    fetchOffset: offset,
    currentLeaderEpoch: -1,
    lastFetchedEpoch: -1,
    partitionMaxBytes: 1 << 20,
  };
  const level = isolation === "read_committed" ? 1 : 0;
  const wanted = [{ topicId: found.id, partitions: [position] }];
  const answer = await api.async(connection, 500, 0, 1 << 22, level, 0, SESSIONLESS, wanted, [], from.zone ?? "");
  const [part] = answer.responses[0]?.partitions ?? [];
  if (!part) throw new Error(`${topic}-${partition}: broker ${broker} leaves the partition out of its answer`);
  return { broker, answer: part };
}

async function retried<T>(deadline: number, call: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await sleep(200);
    }
  }
}

function promised<T>(start: (done: (error: Error | null, value?: T) => void) => void): Promise<T> {
  return new Promise((resolve, reject) => {
    start((error, value) => {
      if (error) reject(error);
      else resolve(value as T);
    });
  });
}
