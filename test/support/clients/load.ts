/**
 * The acceptance instrument of whatever happens to a cluster: an idempotent producer with acks=all and a consumer run
 * through it, and afterwards the log itself says whether every acknowledged record is there once and in order per key.
 */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Base } from "@platformatic/kafka";
import { checkDelivery, type DeliveryFindings, type SentRecord } from "./deliveryCheck.ts";
import { startGroupReader } from "./groupReader.ts";
import { startNodeProducers } from "./nodeLoadProducers.ts";
import { type KafkaTestClient, readTopic } from "./topicReader.ts";

export interface LoadOptions extends KafkaTestClient {
  /** A topic that exists. */
  readonly topic: string;
  /** Records a second over all partitions; default 300. */
  readonly ratePerSecond?: number;
  /** Keys a partition; default 5. */
  readonly keys?: number;
  /** The load ends by itself after so many records; default 100,000. */
  readonly maxRecords?: number;
  /** The load ends by itself after so many seconds; default 900. */
  readonly maxSeconds?: number;
  /** How many milliseconds the producers wait for a response, like `request.timeout.ms`; default 30,000. */
  readonly requestTimeout?: number;
}

export interface LoadReport extends DeliveryFindings {
  readonly acknowledged: number;
  /** Records that were sent and given up: they may be in the log or not. */
  readonly unacknowledged: number;
  /** Records of this load in the log. */
  readonly readBack: number;
  /** Records of this load in the log that the consumer which ran through it never got. */
  readonly missed: number;
  readonly consumerRestarts: number;
  /** Longest time in which one partition acknowledged nothing. */
  readonly longestGapMs: number;
  /** Sends that ended in an error after the client's own retries, each with its time, as in the logs of pods. */
  readonly sendErrors: readonly string[];
  /** How often a broker no longer knew the producer's sequence: it lost what it had acknowledged. Java's producer does not report this. */
  readonly producerResets?: number;
}

export interface RunningLoad {
  acknowledged(): number;
  /** Resolves when so many more records were acknowledged; rejects after the given seconds (default 60). */
  more(records: number, seconds?: number): Promise<void>;
  /** Ends the load, reads the topic back and reports. */
  stop(): Promise<LoadReport>;
}

const STOP_MS = 60_000;

/** What a user needs who is to run a load on a topic: it writes, and reads in a group of the load's own. */
export const loadRoles = (topic: string) => [
  { role: "producer" as const, topics: [topic] },
  { role: "consumer" as const, topics: [topic], groupPrefixes: ["load-"] },
];

/** The producers of a load. */
export interface LoadProducers {
  /** The acknowledged records so far. */
  readonly sent: readonly SentRecord[];
  /** Whether the producers have reached their limit of records or time. */
  hasEnded(): boolean;
  stop(): Promise<Pick<LoadReport, "unacknowledged" | "longestGapMs" | "sendErrors" | "producerResets">>;
}

/** What the producers of a load write. Every key starts with `run`, and its values are growing numbers. */
export interface LoadPlan extends Required<Omit<LoadOptions, keyof KafkaTestClient | "requestTimeout">> {
  readonly client: KafkaTestClient & Pick<LoadOptions, "requestTimeout">;
  readonly run: string;
  readonly partitions: number;
}

/** Starts the load, and resolves when its first record is acknowledged. */
export async function startLoad(
  options: LoadOptions,
  startProducers: (plan: LoadPlan) => LoadProducers = startNodeProducers,
): Promise<RunningLoad> {
  const { topic, ratePerSecond = 300, keys = 5, maxRecords = 100_000, maxSeconds = 900, ...client } = options;
  const run = `load-${randomUUID().slice(0, 8)}`;
  const partitions = await partitionsOf(client, topic);
  const reader = startGroupReader(client, topic, run);
  const producers = startProducers({ client, topic, run, partitions, ratePerSecond, keys, maxRecords, maxSeconds });
  const { sent } = producers;

  const more = async (records: number, seconds = 60): Promise<void> => {
    const [goal, limit] = [sent.length + records, Date.now() + seconds * 1000];
    while (sent.length < goal) {
      const over = producers.hasEnded() ? ", as the load is over by its own limits" : "";
      if (Date.now() > limit)
        throw new Error(`${sent.length} of ${goal} records acknowledged after ${seconds} s${over}`);
      await sleep(20);
    }
  };

  const stop = async (): Promise<LoadReport> => {
    const produced = await producers.stop();
    const limit = Date.now() + STOP_MS;
    const read = async () => (await readTopic(client, topic)).filter((record) => record.key.startsWith(run));
    let log = await read();
    // A leader that has just started gives records up to the high watermark that it had written down, and a moment later all.
    while (checkDelivery(sent, log).lost.length > 0 && Date.now() < limit) {
      await sleep(500);
      log = await read();
    }
    const missed = () => log.filter((record) => !reader.has(record.partition, record.offset)).length;
    while (missed() > 0 && Date.now() < limit) await sleep(100);
    await reader.stop();
    return {
      ...checkDelivery(sent, log),
      acknowledged: sent.length,
      readBack: log.length,
      missed: missed(),
      consumerRestarts: reader.restarts(),
      ...produced,
    };
  };

  await more(1);
  return { acknowledged: () => sent.length, more, stop };
}

async function partitionsOf({ brokers, ...access }: KafkaTestClient, topic: string): Promise<number> {
  const base = new Base({ clientId: "load", bootstrapBrokers: [...brokers], ...access });
  try {
    return (await base.metadata({ topics: [topic] })).topics.get(topic)?.partitionsCount ?? 0;
  } finally {
    await base.close();
  }
}
