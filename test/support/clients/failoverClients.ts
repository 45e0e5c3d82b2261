/** A producer and group consumers that switch from one cluster to another when the test changes their target. */
import { setTimeout as sleep } from "node:timers/promises";
import { Consumer, ProduceAcks, Producer, stringDeserializers, stringSerializers } from "@platformatic/kafka";
import { pollUntil } from "../cluster/kube.ts";
import type { SentRecord } from "./deliveryCheck.ts";
import type { KafkaTestClient } from "./topicReader.ts";

/** The cluster to which the clients connect. A test changes `at` to make them switch. */
export interface FailoverClientTarget {
  at: KafkaTestClient;
}

export interface FailoverProducer {
  /** The acknowledged records of each partition. The records of a partition are numbered from 0. */
  readonly acknowledged: readonly (readonly number[])[];
  /** Counts the records whose send failed without an authorization error. They may or may not be in the log. */
  unsure(): number;
  /** Returns the longest time between two acknowledgements in one partition since the previous call. */
  pauseMs(): number;
  /** Resolves when each partition has acknowledged this many more records. */
  more(records: number): Promise<void>;
  /** Returns the keys and values of all acknowledged records. */
  sent(): SentRecord[];
  stop(): Promise<void>;
}

const keyOf = (partition: number, number: number): string => `${partition}-${number % 7}`;

const BATCH = 5;
const PAUSE_MS = 100;

const refuses = (error: unknown): boolean => {
  if (!(error instanceof Error)) return false;
  const inner = [...(error instanceof AggregateError ? (error.errors as unknown[]) : []), error.cause];
  return /authori[sz]/i.test(error.message) || inner.some(refuses);
};

/** Writes to each partition of a topic in small batches. A batch that gets an authorization error is sent again. */
export function startFailoverProducer(
  where: FailoverClientTarget,
  topic: string,
  partitions: number,
): FailoverProducer {
  const acknowledged: number[][] = Array.from({ length: partitions }, () => []);
  let [isStopped, longest, unsure] = [false, 0, 0];
  const lane = async (partition: number): Promise<void> => {
    let [next, last, at] = [0, Date.now(), where.at];
    let producer = open(at, `writer-${partition}`);
    while (!isStopped) {
      if (where.at !== at) {
        await producer.close(true).catch(() => undefined);
        at = where.at;
        producer = open(at, `writer-${partition}`);
      }
      const numbers = Array.from({ length: BATCH }, (_, index) => next + index);
      const messages = numbers.map((number) => ({
        topic,
        partition,
        key: keyOf(partition, number),
        value: String(number),
      }));
      try {
        await producer.send({ messages });
        acknowledged[partition]?.push(...numbers);
        next += BATCH;
        longest = Math.max(longest, Date.now() - last);
        last = Date.now();
      } catch (error) {
        if (!refuses(error)) {
          unsure += BATCH;
          next += BATCH;
        }
      }
      await sleep(PAUSE_MS);
    }
    await producer.close(true).catch(() => undefined);
  };
  const lanes = Promise.all(acknowledged.map((_, partition) => lane(partition)));
  return {
    acknowledged,
    unsure: () => unsure,
    pauseMs: () => {
      const since = longest;
      longest = 0;
      return since;
    },
    more: async (records) => {
      const goals = acknowledged.map(({ length }) => length + records);
      await pollUntil(`${records} more records in each partition of ${topic}`, 60, () =>
        Promise.resolve(acknowledged.every(({ length }, partition) => length >= (goals[partition] ?? 0))),
      );
    },
    sent: () =>
      acknowledged.flatMap((numbers, partition) =>
        numbers.map((number) => ({ key: keyOf(partition, number), value: String(number) })),
      ),
    stop: async () => {
      isStopped = true;
      await lanes;
    },
  };
}

const open = ({ brokers, ...access }: KafkaTestClient, clientId: string) =>
  new Producer({
    clientId,
    bootstrapBrokers: [...brokers],
    serializers: stringSerializers,
    acks: ProduceAcks.ALL,
    retries: 0,
    timeout: 3_000,
    connectTimeout: 1_000,
    metadataMaxAge: 1_000,
    ...access,
  });

export interface FailoverConsumer {
  /** The numbers that the consumer has received from each partition, in the order of arrival. */
  readonly seen: readonly (readonly number[])[];
  /** The pause after each record. */
  restMs: number;
  /** The number of records between two commits. */
  commitEvery: number;
  stop(): Promise<void>;
}

/** Reads a topic in a consumer group. By default, the consumer commits after each record. */
export function startFailoverConsumer(
  where: FailoverClientTarget,
  { topic, partitions, group, restMs = 0 }: { topic: string; partitions: number; group: string; restMs?: number },
): FailoverConsumer {
  const seen: number[][] = Array.from({ length: partitions }, () => []);
  let [isStopped, came] = [false, 0];
  let consumer: Consumer<string, string, string, string> | undefined;
  const once = async (): Promise<void> => {
    const at = where.at;
    const { brokers, ...access } = at;
    consumer = new Consumer({
      clientId: group,
      groupId: group,
      bootstrapBrokers: [...brokers],
      deserializers: stringDeserializers,
      sessionTimeout: 6_000,
      heartbeatInterval: 500,
      retries: 2,
      retryDelay: 200,
      connectTimeout: 1_000,
      ...access,
    });
    const watch = setInterval(() => {
      if (where.at !== at || isStopped) void consumer?.close(true).catch(() => undefined);
    }, 100);
    try {
      const how = { mode: "committed", fallbackMode: "earliest", autocommit: false } as const;
      const stream = await consumer.consume({ topics: [topic], ...how });
      for await (const message of stream) {
        if (where.at !== at || isStopped) break;
        seen[message.partition]?.push(Number(message.value));
        came += 1;
        if (came % reader.commitEvery === 0) await message.commit();
        if (reader.restMs > 0) await sleep(reader.restMs);
      }
    } finally {
      clearInterval(watch);
      await consumer.close(true).catch(() => undefined);
    }
  };
  const run = async (): Promise<void> => {
    while (!isStopped) {
      await once().catch(() => undefined);
      await sleep(200);
    }
  };
  const reader: FailoverConsumer = {
    seen,
    restMs,
    commitEvery: 1,
    stop: async () => {
      isStopped = true;
      await consumer?.close(true).catch(() => undefined);
      await Promise.race([running, sleep(10_000, undefined, { ref: false })]);
    },
  };
  const running = run();
  return reader;
}

/** Returns the records that a group skipped, and the records that it received more than once. */
export function findDeliveryErrors(seen: readonly number[]): { readonly missed: number[]; readonly twice: number[] } {
  const once = new Set(seen);
  const last = Math.max(-1, ...seen);
  const missed = Array.from({ length: last + 1 }, (_, number) => number).filter((number) => !once.has(number));
  const counts = new Map<number, number>();
  for (const number of seen) counts.set(number, (counts.get(number) ?? 0) + 1);
  return { missed, twice: [...counts].flatMap(([number, times]) => (times > 1 ? [number] : [])) };
}
