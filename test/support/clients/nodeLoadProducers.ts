/**
 * The default producers of a load. There is one producer for each partition, with one batch in flight. With more,
 * @platformatic/kafka 2.12.1 reorders and duplicates records when a leader dies, which would look like a fault of the cluster.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { ProduceAcks, Producer, stringSerializers } from "@platformatic/kafka";
import type { SentRecord } from "./deliveryCheck.ts";
import type { LoadPlan, LoadProducers } from "./load.ts";
import type { KafkaTestClient } from "./topicReader.ts";

const TICK_MS = 50;
const STOP_MS = 60_000;

export function startNodeProducers(plan: LoadPlan): LoadProducers {
  const { client, topic, run, partitions, ratePerSecond, keys, maxRecords, maxSeconds } = plan;
  const end = Date.now() + maxSeconds * 1000;
  const sent: SentRecord[] = [];
  const sendErrors: string[] = [];
  let [attempted, longestGapMs, producerResets, stopping] = [0, 0, 0, false];

  const producers = Array.from({ length: partitions }, (_, partition) => openProducer(client, `${run}-${partition}`));
  const lane = async (producer: StringProducer, partition: number): Promise<void> => {
    const size = Math.max(1, Math.round((ratePerSecond / partitions / 1000) * TICK_MS));
    const pause = (size * partitions * 1000) / ratePerSecond;
    let [next, last, due] = [0, Date.now(), Date.now()];
    let producerId: bigint | undefined;
    while (!stopping && Date.now() < end && attempted < maxRecords) {
      const batch = Array.from({ length: size }, () => {
        const number = next++;
        return { topic, partition, key: `${run}-${partition}-${number % keys}`, value: String(number) };
      });
      attempted += size;
      try {
        await producer.send({ messages: batch });
        sent.push(...batch);
        longestGapMs = Math.max(longestGapMs, Date.now() - last);
        last = Date.now();
      } catch (error) {
        const why = reasons(error);
        // A broker that has just started knows no topic yet. Java's clients ask another time; this one drops the batch, and begins anew.
        if (why.some((reason) => reason.startsWith("Unknown topic"))) producerId = undefined;
        else sendErrors.push([`${new Date().toISOString()} partition ${partition}`, ...why].join(": "));
      }
      if (producerId !== undefined && producer.producerId !== producerId) producerResets += 1;
      producerId = producer.producerId;
      due = Math.max(due + pause, Date.now());
      await sleep(Math.max(0, due - Date.now()));
    }
    longestGapMs = Math.max(longestGapMs, Date.now() - last);
  };

  const lanes = Promise.all(producers.map(lane));

  return {
    sent,
    hasEnded: () => attempted >= maxRecords || Date.now() > end,
    stop: async () => {
      stopping = true;
      await Promise.race([lanes, sleep(STOP_MS, undefined, { ref: false })]);
      await Promise.all(producers.map((producer) => producer.close(true).catch(() => undefined)));
      return { unacknowledged: attempted - sent.length, longestGapMs, sendErrors, producerResets };
    },
  };
}

/** What an error says, and the errors that it came from. */
function reasons(error: unknown): string[] {
  if (!(error instanceof Error)) return [String(error)];
  // Of several tries the last one tells why there was no other.
  const last: unknown = error instanceof AggregateError ? error.errors.at(-1) : error.cause;
  return [error.message, ...(last === undefined ? [] : reasons(last))];
}

type StringProducer = Producer<string, string, string, string>;

function openProducer({ brokers, ...access }: KafkaTestClient, clientId: string): StringProducer {
  return new Producer({
    clientId,
    bootstrapBrokers: [...brokers],
    idempotent: true,
    acks: ProduceAcks.ALL,
    serializers: stringSerializers,
    retryDelay: 100,
    // It keeps the leaders that it knows for so long, whatever they answer; Java's clients ask at the first refusal.
    metadataMaxAge: 500,
    // It asks the first address for them even where no pod is; Java's clients ask a broker that they are connected to.
    connectTimeout: 2_000,
    ...access,
  });
}
