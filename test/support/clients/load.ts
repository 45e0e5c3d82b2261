/**
 * A load that shows whether a cluster loses data during an event. An idempotent producer with acks=all and a consumer
 * run throughout the event. Afterwards the topic is read back, to check that every acknowledged record is in the log
 * exactly once and in order for its key.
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
  /** The records per second, summed over all partitions. Defaults to 300. */
  readonly ratePerSecond?: number;
  /** The number of keys per partition. Defaults to 5. */
  readonly keys?: number;
  /** The load stops after this many records. Defaults to 100,000. */
  readonly maxRecords?: number;
  /** The load stops after this many seconds. Defaults to 900. */
  readonly maxSeconds?: number;
  /** How many milliseconds the producers wait for a response, like `request.timeout.ms`; default 30,000. */
  readonly requestTimeout?: number;
}

export interface LoadReport extends DeliveryFindings {
  readonly acknowledged: number;
  /** The number of records that were sent but never acknowledged. They may or may not be in the log. */
  readonly unacknowledged: number;
  /** Records of this load in the log. */
  readonly readBack: number;
  /** The number of this load's records that are in the log but that the load's consumer never received. */
  readonly missed: number;
  readonly consumerRestarts: number;
  /** Longest time in which one partition acknowledged nothing. */
  readonly longestGapMs: number;
  /** The sends that failed after the client's retries. Each has a timestamp in the same format as the pod logs. */
  readonly sendErrors: readonly string[];
  /**
   * How often a broker no longer knew the producer's sequence number, which means that it had lost acknowledged
   * records. The Java producer does not report this.
   */
  readonly producerResets?: number;
}

export interface RunningLoad {
  acknowledged(): number;
  /** Resolves when this many more records have been acknowledged. Rejects after `seconds`, which defaults to 60. */
  more(records: number, seconds?: number): Promise<void>;
  /** Ends the load, reads the topic back and reports. */
  stop(): Promise<LoadReport>;
}

const STOP_MS = 60_000;

/** Returns the roles that a user needs to run a load, which writes to the topic and reads it in a `load-` group. */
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

/** The description of the records that a load writes. Every key starts with `run`, and its values increase. */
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
    // A leader that has just started serves records only up to its checkpointed high watermark. It serves the remaining
    // records a moment later.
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
