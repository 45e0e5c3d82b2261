/**
 * A group consumer that keeps reading a topic while brokers fail or restart. It commits periodically, and resumes from
 * the committed offsets whenever its stream ends.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { Consumer, stringDeserializers } from "@platformatic/kafka";
import type { KafkaTestClient } from "./topicReader.ts";

export interface GroupReader {
  /** Returns whether the record at this offset was delivered at least once. */
  has(partition: number, offset: number): boolean;
  /** Counts the records that have been delivered so far. A redelivered record counts once. */
  delivered(): number;
  /** Returns how often the stream had to be recreated. */
  restarts(): number;
  stop(): Promise<void>;
}

/** Starts reading the topic from its beginning, and commits every `commitMs` milliseconds. */
export function startGroupReader(client: KafkaTestClient, topic: string, group: string, commitMs = 500): GroupReader {
  const seen = new Set<string>();
  let consumer: Consumer<string, string, string, string> | undefined;
  const end = new AbortController();
  let starts = 0;

  const once = async (): Promise<void> => {
    const { brokers, ...access } = client;
    consumer = new Consumer({
      clientId: group,
      groupId: group,
      bootstrapBrokers: [...brokers],
      deserializers: stringDeserializers,
      autocommit: commitMs,
      sessionTimeout: 10_000,
      heartbeatInterval: 1_000,
      retries: 10,
      retryDelay: 200,
      ...access,
    });
    try {
      const stream = await consumer.consume({ topics: [topic], mode: "committed", fallbackMode: "earliest" });
      for await (const message of stream) seen.add(`${message.partition}:${message.offset}`);
    } finally {
      await consumer.close(true).catch(() => undefined);
    }
  };

  const run = async (): Promise<void> => {
    while (!end.signal.aborted) {
      starts += 1;
      await once().catch(() => undefined);
      await sleep(200);
    }
  };
  const running = run();

  return {
    has: (partition, offset) => seen.has(`${partition}:${offset}`),
    delivered: () => seen.size,
    restarts: () => Math.max(0, starts - 1),
    stop: async () => {
      end.abort();
      await consumer?.close(true).catch(() => undefined);
      await Promise.race([running, sleep(10_000, undefined, { ref: false })]);
    },
  };
}
