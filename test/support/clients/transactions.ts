/** Exercises exactly-once features as a client, with a committed and an aborted transaction and a manual commit. */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Consumer, ProduceAcks, Producer, stringDeserializers, stringSerializers } from "@platformatic/kafka";
import { TRANSACTION_API_VERSIONS } from "../../../kafka/client/transactions.ts";
import { type KafkaTestClient, readTopic } from "./topicReader.ts";

export interface TransactionReport {
  /** Values of this run that a read_committed reader sees, sorted. */
  readonly committed: readonly string[];
  /** Values of this run that are in the log, aborted ones too, sorted. */
  readonly written: readonly string[];
}

/** Commits one transaction over three partitions, aborts a second one, and reads the topic at both isolation levels. */
export async function runTransactions(client: KafkaTestClient, topic: string): Promise<TransactionReport> {
  const run = `transaction-${randomUUID().slice(0, 8)}`;
  const { brokers, ...access } = client;
  const producer = new Producer({
    clientId: run,
    transactionalId: run,
    bootstrapBrokers: [...brokers],
    apiVersions: TRANSACTION_API_VERSIONS,
    idempotent: true,
    acks: ProduceAcks.ALL,
    serializers: stringSerializers,
    retries: 50,
    retryDelay: 200,
    ...access,
  });
  try {
    for (const outcome of ["committed", "aborted"] as const) {
      const transaction = await producer.beginTransaction();
      const messages = [0, 1, 2].map((partition) => ({ topic, partition, key: run, value: `${outcome} ${partition}` }));
      await transaction.send({ messages });
      await (outcome === "committed" ? transaction.commit() : transaction.abort());
    }
  } finally {
    await producer.close(true).catch(() => undefined);
  }
  const values = async (isolation: "read_committed" | "read_uncommitted") =>
    (await readTopic(client, topic, isolation))
      .filter((record) => record.key === run)
      .map((record) => record.value)
      .sort();
  // The coordinator writes the transaction markers to the partitions after it has responded to the producer.
  const limit = Date.now() + 20_000;
  let committed = await values("read_committed");
  while (committed.length < 3 && Date.now() < limit) {
    await sleep(200);
    committed = await values("read_committed");
  }
  return { committed, written: await values("read_uncommitted") };
}

/**
 * Reads a topic with a new group, manually commits the first record of partition 0, and reads again with the same
 * group.
 * @param topic a topic whose partition 0 contains at least two committed records
 * @returns the offset of the committed record, and the first offset that the second consumer received from partition 0
 */
export async function resumeAfterCommit(
  client: KafkaTestClient,
  topic: string,
  group: string,
): Promise<{ first: bigint; second: bigint }> {
  const read = async (commit: boolean): Promise<{ partition: number; offset: bigint }> => {
    const { brokers, ...access } = client;
    const consumer = new Consumer({
      clientId: group,
      groupId: group,
      bootstrapBrokers: [...brokers],
      deserializers: stringDeserializers,
      retries: 20,
      retryDelay: 200,
      ...access,
    });
    try {
      const stream = await consumer.consume({
        topics: [topic],
        mode: "committed",
        fallbackMode: "earliest",
        autocommit: false,
      });
      for await (const message of stream) {
        if (message.partition !== 0) continue;
        if (commit) await message.commit();
        return message;
      }
      throw new Error(`the stream on ${topic} ended without a record of partition 0`);
    } finally {
      await consumer.close(true).catch(() => undefined);
    }
  };
  const first = await read(true);
  const second = await read(false);
  return { first: first.offset, second: second.offset };
}
