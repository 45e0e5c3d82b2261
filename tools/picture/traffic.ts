/** Applications of an imagined company: some write events of their own size and number, and groups read them. */
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Producer, stringSerializers } from "@platformatic/kafka";
import { startGroupReader } from "../../test/support/groupReader.ts";
import type { Client } from "../../test/support/topicReader.ts";

interface Events {
  readonly topic: string;
  /** Records a second, on average. */
  readonly rate: number;
  /** Of a record. */
  readonly bytes: number;
  readonly groups: readonly string[];
}

const EVENTS: readonly Events[] = [
  { topic: "user.events", rate: 240, bytes: 400, groups: ["analytics"] },
  { topic: "transaction.events", rate: 160, bytes: 900, groups: ["analytics", "fraud-detection"] },
  { topic: "ml.predictions", rate: 60, bytes: 600, groups: ["analytics"] },
];
/** As most applications do: more often, the commits would be among the busiest topics. */
const COMMIT_MS = 5000;
const TICK_MS = 250;
/** Of the slow rise and fall of each rate, in seconds. */
const PERIOD = 600;

/** Writes and reads for so many seconds, and then ends by itself. */
export async function sendTraffic(client: Client, seconds: number): Promise<void> {
  const { brokers, ...access } = client;
  const producer = new Producer({
    clientId: "events",
    bootstrapBrokers: [...brokers],
    serializers: stringSerializers,
    ...access,
  });
  const readers = EVENTS.flatMap(({ topic, groups }) =>
    groups.map((group) => startGroupReader(client, topic, `${group}-${topic}`, COMMIT_MS)),
  );
  try {
    await Promise.all(EVENTS.map((events, index) => write(producer, events, index / EVENTS.length, seconds)));
  } finally {
    await Promise.all([producer.close(true), ...readers.map((reader) => reader.stop())]);
  }
}

/** @param phase of the rise and fall, from 0 to 1 */
async function write(
  producer: Producer<string, string, string, string>,
  { topic, rate, bytes }: Events,
  phase: number,
  seconds: number,
): Promise<void> {
  const begin = Date.now();
  // What a busy machine does not write in time is left out.
  for (let due = begin; due < begin + seconds * 1000; due = Math.max(due + TICK_MS, Date.now())) {
    await sleep(Math.max(0, due - Date.now()));
    const wave = 1 + Math.sin(2 * Math.PI * ((due - begin) / 1000 / PERIOD + phase)) / 3;
    const messages = Array.from({ length: Math.round((rate * wave * TICK_MS) / 1000) }, () => ({
      topic,
      key: randomBytes(4).toString("hex"),
      value: randomBytes(bytes / 2).toString("hex"),
    }));
    await producer.send({ messages });
  }
}
