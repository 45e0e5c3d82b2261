/** A producer that writes as fast as the brokers allow, up to a limit of bytes. */
import { randomBytes } from "node:crypto";
import { Producer } from "@platformatic/kafka";
import type { KafkaTestClient } from "./topicReader.ts";

/** The records of one request. Each has different random bytes, so that the brokers cannot compress them. */
const RECORDS = Array.from({ length: 8 }, () => randomBytes(64 * 1024));

export interface BulkWriter {
  /** Returns the number of bytes that have been acknowledged so far. */
  readonly bytes: () => number;
  /** Resolves when the writer has reached its limit or has been stopped. */
  readonly done: Promise<void>;
  stop(): void;
}

/** @param partitions the number of partitions, to which the producer writes in turn */
export function startBulkWriter(
  { brokers, ...access }: KafkaTestClient,
  topic: string,
  partitions: number,
  most: number,
): BulkWriter {
  const producer = new Producer({
    clientId: "bulk",
    bootstrapBrokers: [...brokers],
    acks: -1,
    requestTimeout: 600_000,
    ...access,
  });
  let bytes = 0;
  const stopped = new AbortController();
  const write = async () => {
    for (let request = 0; bytes < most && !stopped.signal.aborted; request += 1) {
      await producer.send({ messages: RECORDS.map((value) => ({ topic, partition: request % partitions, value })) });
      bytes += RECORDS.reduce((all, { length }) => all + length, 0);
    }
    await producer.close();
  };
  const done = write().catch((error: unknown) => {
    if (!stopped.signal.aborted) throw error;
  });
  return {
    bytes: () => bytes,
    done,
    stop: () => {
      stopped.abort();
      // The close is forced, because a throttled connection would otherwise keep the producer waiting.
      void producer.close(true).catch(() => undefined);
    },
  };
}
