/** In-memory topics that store record batches as brokers do, and an in-memory bucket. */
import { crc32c } from "@platformatic/kafka";
import { RecordBatchWriter } from "../../../components/backup/job/archive/batchWriter.ts";
import type { S3BucketClient } from "../../../components/backup/job/metadata/bucket.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import type { LogRecord } from "../../../kafka/client/recordBatch.ts";
import { BATCH_FIELD_OFFSETS } from "../../../kafka/client/recordBatch.ts";

interface FakeTopic {
  /** The topic id, which differs if the topic is recreated. */
  readonly id: string;
  /** The complete batches with their assigned offsets, by partition. */
  readonly partitions: Buffer[][];
  /** The log start offset of every partition. */
  start: number;
  /** Whether the topic uses LogAppendTime. */
  appendTime?: boolean;
  /** The topic-level configs. The fake enforces the limits on the size and the age of a batch. */
  configs?: Record<string, string>;
  /** The sequence numbers of each producer's last batch, by partition and producer id, as a broker keeps them. */
  readonly sequences: Map<string, readonly [first: number, last: number]>;
}

export interface FakeLog {
  readonly cluster: KafkaClusterClient;
  readonly topics: Map<string, FakeTopic>;
  /** How many more batches the brokers accept. {@link FakeLog.append} is exempt from this limit. */
  room: number;
  make(topic: string, id: string, partitions: number): void;
  /** Appends records without a key and with these values. */
  append(topic: string, partition: number, records: readonly { readonly time: number; readonly value: string }[]): void;
}

/** Returns the offset that follows a batch. */
const nextAfter = (batch: Buffer): number =>
  Number(batch.readBigInt64BE(BATCH_FIELD_OFFSETS.first)) + batch.readInt32BE(BATCH_FIELD_OFFSETS.lastDelta) + 1;

/** Error codes of the Kafka protocol. */
const [OUT_OF_RANGE, UNKNOWN, TOO_LARGE, WRONG_TIME, EXISTS, OUT_OF_ORDER] = [1, 3, 10, 32, 36, 45];

export function fakeLog(): FakeLog {
  const topics = new Map<string, FakeTopic>();
  const batchesIn = (topic: string, partition: number) => topics.get(topic)?.partitions[partition] ?? [];
  const endOf = (topic: string, partition: number): number => {
    const last = batchesIn(topic, partition).at(-1);
    return last === undefined ? 0 : nextAfter(last);
  };
  const add = (topic: string, partition: number, batch: Buffer) => {
    batch.writeBigInt64BE(BigInt(endOf(topic, partition)), BATCH_FIELD_OFFSETS.first);
    batchesIn(topic, partition).push(batch);
  };
  const answers: Record<string, (...args: never[]) => unknown> = {
    Metadata: (names: string[] | null) => {
      const told = (names ?? [...topics.keys()]).map((name) => {
        const found = topics.get(name);
        const partitions = (found?.partitions ?? []).map((_, partitionIndex) => ({ partitionIndex, leaderId: 0 }));
        return { name, topicId: found?.id, errorCode: found ? 0 : UNKNOWN, partitions };
      });
      return { brokers: [{ nodeId: 0, host: "kafka-0", port: 9092 }], topics: told };
    },
    ListOffsets: (
      _replica: number,
      _level: number,
      asked: { name: string; partitions: { partitionIndex: number; timestamp: bigint }[] }[],
    ) => ({
      topics: asked.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, timestamp }) => {
          const end = endOf(name, partitionIndex);
          const offset = timestamp === -1n ? end : Math.min(end, topics.get(name)?.start ?? 0);
          return { partitionIndex, errorCode: 0, offset };
        }),
      })),
    }),
    FetchLog: ({ topicId, partition, offset }: { topicId: string; partition: number; offset: number }) => {
      const [name, topic] = [...topics].find(([, { id }]) => id === topicId) ?? [""];
      if (offset < (topic?.start ?? 0)) return { errorCode: OUT_OF_RANGE, aborted: [], bytes: Buffer.alloc(0) };
      const bytes = batchesIn(name, partition).find((batch) => nextAfter(batch) > offset);
      return { errorCode: 0, aborted: [], bytes: bytes ?? Buffer.alloc(0) };
    },
    CreateTopics: ([{ name, numPartitions, configs }]: [
      { name: string; numPartitions: number; configs: { name: string; value: string }[] },
    ]) => {
      if (topics.has(name)) return { topics: [{ errorCode: EXISTS }] };
      log.make(name, `id of ${name}`, numPartitions);
      const made = topics.get(name);
      if (made) made.configs = Object.fromEntries(configs.map((one) => [one.name, one.value]));
      return { topics: [{ errorCode: 0 }] };
    },
    DeleteTopics: (asked: { name: string }[]) => ({
      responses: asked.map(({ name }) => ({ name, errorCode: topics.delete(name) ? 0 : UNKNOWN })),
    }),
    DescribeConfigs: ([{ resourceName }]: [{ resourceName: string }]) => {
      const found = topics.get(resourceName);
      const own = { "message.timestamp.type": found?.appendTime ? "LogAppendTime" : "CreateTime", ...found?.configs };
      const configs = Object.entries(own).map(([name, value]) => ({ name, value, configSource: 1 }));
      return { results: [{ resourceName, errorCode: found ? 0 : UNKNOWN, configs }] };
    },
    IncrementalAlterConfigs: ([{ resourceName, configs }]: [
      { resourceName: string; configs: { name: string; value: string }[] },
    ]) => {
      const found = topics.get(resourceName);
      const changed = Object.fromEntries(configs.map(({ name, value }) => [name, value]));
      if (found) found.configs = { ...found.configs, ...changed };
      return { responses: [{ resourceName, errorCode: 0 }] };
    },
    AppendBatch: ({ topic, partition, batch }: { topic: string; partition: number; batch: Buffer }) => {
      if (log.room === 0) return { errorCode: TOO_LARGE };
      log.room -= 1;
      const found = topics.get(topic);
      const { "max.message.bytes": most = Infinity, "message.timestamp.before.max.ms": age = Infinity } =
        found?.configs ?? {};
      if (batch.length > Number(most)) return { errorCode: TOO_LARGE };
      if (Date.now() - Number(batch.readBigInt64BE(BATCH_FIELD_OFFSETS.firstTime)) > Number(age))
        return { errorCode: WRONG_TIME };
      const writer = `${partition}/${batch.readBigInt64BE(BATCH_FIELD_OFFSETS.producer)}`;
      const first = batch.readInt32BE(BATCH_FIELD_OFFSETS.sequence);
      const last = first + batch.readInt32BE(BATCH_FIELD_OFFSETS.lastDelta);
      const before = found?.sequences.get(writer) ?? [0, first - 1];
      if (before[0] === first && before[1] === last) return { errorCode: 0 };
      if (first !== before[1] + 1) return { errorCode: OUT_OF_ORDER };
      found?.sequences.set(writer, [first, last]);
      if (found?.appendTime) {
        batch.writeInt16BE(
          batch.readInt16BE(BATCH_FIELD_OFFSETS.attributes) | (1 << 3),
          BATCH_FIELD_OFFSETS.attributes,
        );
        batch.writeBigInt64BE(BigInt(Date.now()), BATCH_FIELD_OFFSETS.latestTime);
        batch.writeUInt32BE(crc32c(batch.subarray(BATCH_FIELD_OFFSETS.attributes)), BATCH_FIELD_OFFSETS.crc);
      }
      add(topic, partition, batch);
      return { errorCode: 0 };
    },
  };
  const log: FakeLog = {
    topics,
    room: Infinity,
    cluster: {
      call: ((_target: unknown, name: string, ...args: never[]) =>
        Promise.resolve(answers[name]?.(...args))) as KafkaClusterClient["call"],
      close: () => Promise.resolve(),
    },
    make: (topic, id, partitions) => {
      topics.set(topic, {
        id,
        partitions: Array.from({ length: partitions }, () => []),
        start: 0,
        sequences: new Map(),
      });
    },
    append: (topic, partition, records) => {
      const batch = new RecordBatchWriter();
      for (const { time, value } of records) batch.add({ offset: 0, time, content: contentOf(value) }, 0);
      add(topic, partition, batch.take({ producer: -1n, epoch: -1 }, -1));
    },
  };
  return log;
}

/** Encodes a record without a key or headers. The value must be shorter than 64 bytes. */
const contentOf = (value: string): Buffer =>
  Buffer.concat([Buffer.from([1, 2 * value.length]), Buffer.from(value), Buffer.from([0])]);
export const recordValue = ({ content }: LogRecord): string => content.subarray(2, -1).toString();

/** @param objects the content of the bucket, by key */
export function memoryBucket(objects: Map<string, Buffer>): S3BucketClient {
  async function* find(prefix: string, after = "") {
    await Promise.resolve();
    const keys = [...objects.keys()].filter((key) => key.startsWith(prefix) && key > after);
    for (const key of keys.sort()) yield { key, size: objects.get(key)?.length ?? 0 };
  }
  const read = (key: string) => Promise.resolve(objects.get(key));
  return {
    name: "s3://memory",
    find,
    read,
    get: async (key) => (await read(key))?.toString(),
    put: (key, content) => {
      objects.set(key, Buffer.from(content));
      return Promise.resolve();
    },
    remove: (key) => {
      objects.delete(key);
      return Promise.resolve();
    },
    list: async (prefix) => {
      const keys: string[] = [];
      for await (const { key } of find(prefix)) keys.push(key);
      return keys;
    },
  };
}
