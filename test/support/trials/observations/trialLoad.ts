/** A load that lasts for a whole trial. Like an application, it reads its Secret again whenever it cannot write. */
import { setTimeout as sleep } from "node:timers/promises";
import { ProduceAcks, Producer, stringSerializers } from "@platformatic/kafka";
import type { KafkaTestClient } from "../../clients/topicReader.ts";

const ROUND_MS = 250;
const MAX_PARTITIONS = 12;

export class TrialLoad {
  /** The number of partitions of each topic to write to. */
  topics: ReadonlyMap<string, number> = new Map();
  /** The keys of the acknowledged records by topic. No key occurs twice, so compaction removes no record. */
  readonly acknowledged = new Map<string, string[]>();
  /** When the last round began in which every topic acknowledged its records. */
  lastCompleteRound = 0;
  readonly #running: Promise<void>;
  #isStopping = false;
  #records = 0;

  constructor(readClient: () => Promise<KafkaTestClient | undefined>) {
    this.#running = this.#run(readClient);
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    await this.#running;
  }

  async #run(readClient: () => Promise<KafkaTestClient | undefined>): Promise<void> {
    while (!this.#isStopping) {
      const client = await readClient();
      if (client !== undefined) await this.#writeUntilFailure(client);
      await sleep(4 * ROUND_MS);
    }
  }

  async #writeUntilFailure({ brokers, ...access }: KafkaTestClient): Promise<void> {
    const producer = new Producer({
      clientId: "trial",
      bootstrapBrokers: [...brokers],
      serializers: stringSerializers,
      retries: 0,
      connectTimeout: 2000,
      timeout: 5000,
      requestTimeout: 8000,
      ...access,
    });
    const write = async ([topic, partitions]: [string, number]): Promise<void> => {
      const messages = Array.from({ length: Math.min(partitions, MAX_PARTITIONS) }, (_, partition) => ({
        topic,
        partition,
        key: String(this.#records++),
        value: "",
      }));
      // The list is taken before the write, so that a record of a deleted topic cannot be added to its successor's list.
      const keys = this.acknowledged.get(topic) ?? [];
      this.acknowledged.set(topic, keys);
      await producer.send({ messages, acks: ProduceAcks.ALL });
      keys.push(...messages.map(({ key }) => key));
    };
    while (!this.#isStopping) {
      const start = Date.now();
      const results = await Promise.allSettled([...this.topics].map(write));
      if (results.some(({ status }) => status === "rejected")) break;
      this.lastCompleteRound = start;
      await sleep(ROUND_MS);
    }
    await producer.close(true).catch(() => undefined);
  }
}
