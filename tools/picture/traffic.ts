/**
 * Simulates the applications of an example company. Producers write events of different sizes and rates, and consumer
 * groups read them.
 */
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Producer, stringSerializers } from "@platformatic/kafka";
import { startGroupReader } from "../../test/support/clients/groupReader.ts";
import type { KafkaTestClient } from "../../test/support/clients/topicReader.ts";

interface EventStream {
  readonly topic: string;
  /** The average number of records per second. */
  readonly rate: number;
  /** The size of one record. */
  readonly bytes: number;
  readonly groups: readonly string[];
}

const EVENT_STREAMS: readonly EventStream[] = [
  { topic: "user.events", rate: 240, bytes: 400, groups: ["analytics"] },
  { topic: "transaction.events", rate: 160, bytes: 900, groups: ["analytics", "fraud-detection"] },
  { topic: "ml.predictions", rate: 60, bytes: 600, groups: ["analytics"] },
];
/**
 * This is the commit interval of most applications. With a shorter interval, the offsets topic would be among the
 * busiest topics.
 */
const COMMIT_MS = 5000;
const TICK_MS = 250;
/** Each rate slowly rises and falls with this period. */
const WAVE_PERIOD_SECONDS = 600;

/** Produces and consumes records for the given number of seconds. */
export async function sendSampleTraffic(client: KafkaTestClient, seconds: number): Promise<void> {
  const { brokers, ...access } = client;
  const producer = new Producer({
    clientId: "events",
    bootstrapBrokers: [...brokers],
    serializers: stringSerializers,
    ...access,
  });
  const readers = EVENT_STREAMS.flatMap(({ topic, groups }) =>
    groups.map((group) => startGroupReader(client, topic, `${group}-${topic}`, COMMIT_MS)),
  );
  try {
    await Promise.all(
      EVENT_STREAMS.map((stream, index) => produce(producer, stream, index / EVENT_STREAMS.length, seconds)),
    );
  } finally {
    await Promise.all([producer.close(true), ...readers.map((reader) => reader.stop())]);
  }
}

/** @param phase the offset within the rate's rise and fall, from 0 to 1 */
async function produce(
  producer: Producer<string, string, string, string>,
  { topic, rate, bytes }: EventStream,
  phase: number,
  seconds: number,
): Promise<void> {
  const begin = Date.now();
  // If a busy machine falls behind, the missed ticks are skipped.
  for (let due = begin; due < begin + seconds * 1000; due = Math.max(due + TICK_MS, Date.now())) {
    await sleep(Math.max(0, due - Date.now()));
    const wave = 1 + Math.sin(2 * Math.PI * ((due - begin) / 1000 / WAVE_PERIOD_SECONDS + phase)) / 3;
    const messages = Array.from({ length: Math.round((rate * wave * TICK_MS) / 1000) }, () => ({
      topic,
      key: randomBytes(4).toString("hex"),
      value: randomBytes(bytes / 2).toString("hex"),
    }));
    await producer.send({ messages });
  }
}
