/** Waits until a change has taken effect, as a Kafka client sees it. */
import { setTimeout as sleep } from "node:timers/promises";
import { ProduceAcks, Producer } from "@platformatic/kafka";
import {
  ignoreRepeatedAuthErrors,
  type KafkaClusterClient,
  type KafkaClusterClientOptions,
  kafkaClientOptions,
} from "../../kafka/client/connection.ts";
import { assertNoKafkaError } from "../../kafka/client/retry.ts";

const POLL_INTERVAL_MS = 100;

export interface Effect {
  /** The state that the benchmark waits for, such as `the topic is usable`. */
  readonly description: string;
  /** @throws the reason, as long as that state has not been reached */
  readonly check: () => Promise<void>;
  readonly intervalMs?: number;
}

/**
 * Returns the time at which the effect was first seen.
 * @throws Error with the last reason, if the signal is aborted before that
 */
export async function waitForEffect(effect: Effect, giveUp: AbortSignal): Promise<number> {
  for (;;) {
    try {
      await effect.check();
      return Date.now();
    } catch (error) {
      if (giveUp.aborted) throw new Error(`gave up waiting until ${effect.description}`, { cause: error });
    }
    await sleep(effect.intervalMs ?? POLL_INTERVAL_MS);
  }
}

/** Metadata is not enough, because it lists a leader before that leader has created the partition's log. */
export const topicIsUsable = (cluster: KafkaClusterClient, name: string): Effect => ({
  description: `the topic ${name} is usable`,
  async check() {
    const { brokers, topics } = await cluster.call("any", "Metadata", [name], false, false);
    const [topic] = topics;
    assertNoKafkaError(topic?.errorCode ?? -1, name);
    for (const { partitionIndex, leaderId, isrNodes, replicaNodes } of topic?.partitions ?? []) {
      const leader = brokers.find(({ nodeId }) => nodeId === leaderId);
      if (leader === undefined || isrNodes.length < replicaNodes.length)
        throw new Error(`partition ${partitionIndex} has no leader, or a replica that is not in sync`);
      const partitions = [{ partitionIndex, currentLeaderEpoch: -1, timestamp: -1n }];
      const offsets = await cluster.call(leader, "ListOffsets", -1, 0, [{ name, partitions }]);
      assertNoKafkaError(offsets.topics[0]?.partitions[0]?.errorCode ?? -1, `partition ${partitionIndex}`);
    }
  },
});

/** @param readClient throws as long as the user's Secret does not exist */
export const recordIsAcknowledged = (readClient: () => Promise<KafkaClusterClientOptions>, topic: string): Effect => ({
  description: "the first record is acknowledged",
  // Each attempt logs in again, which takes CPU time from the brokers.
  intervalMs: 250,
  async check() {
    const producer = new Producer({ ...kafkaClientOptions(await readClient()), retries: 0 });
    ignoreRepeatedAuthErrors(producer);
    try {
      await producer.send({ acks: ProduceAcks.ALL, messages: [{ topic, value: Buffer.from("first") }] });
    } finally {
      await producer.close(true);
    }
  },
});
