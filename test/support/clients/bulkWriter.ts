/** A producer that writes as fast as brokers let it, up to a number of bytes. */
import { randomBytes } from "node:crypto";
import { Producer } from "@platformatic/kafka";
import type { KafkaTestClient } from "./topicReader.ts";

/** Of one request; each is another, so that brokers cannot compress them. */
const RECORDS = Array.from({ length: 8 }, () => randomBytes(64 * 1024));

export interface BulkWriter {
  /** Acknowledged so far. */
  readonly bytes: () => number;
  /** Resolves at the last byte, or when it is stopped. */
  readonly done: Promise<void>;
  stop(): void;
}

/** @param partitions it writes to them in turn */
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
      // A throttled connection would keep it waiting.
      void producer.close(true).catch(() => undefined);
    },
  };
}
