/**
 * The default producers of a load. There is one producer for each partition, with one batch in flight. With more,
 * @platformatic/kafka by default reorders and duplicates records when a leader dies, which would look like a fault of the cluster.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { ProduceAcks, Producer, stringSerializers } from "@platformatic/kafka";
import type { SentRecord } from "./deliveryCheck.ts";
import type { LoadPlan, LoadProducers } from "./load.ts";
import type { KafkaTestClient } from "./topicReader.ts";

const TICK_MS = 50;
const STOP_MS = 60_000;
const RETRY_DELAY_MS = 100;
/** A longer gap is printed with its errors, because the client retries silently and the test may still pass. */
const PRINTED_GAP_MS = 10_000;

export function startNodeProducers(plan: LoadPlan): LoadProducers {
  const { client, topic, run, partitions, ratePerSecond, keys, maxRecords, maxSeconds } = plan;
  const end = Date.now() + maxSeconds * 1000;
  const sent: SentRecord[] = [];
  const sendErrors: string[] = [];
  let [attempted, longestGapMs, producerResets, stopping] = [0, 0, 0, false];

  const producers = Array.from({ length: partitions }, (_, partition) => openProducer(client, `${run}-${partition}`));
  const lane = async ({ producer, retriedErrors }: PartitionProducer, partition: number): Promise<void> => {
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
        const gapMs = Date.now() - last;
        if (gapMs > PRINTED_GAP_MS) printGap(partition, gapMs, retriedErrors);
        retriedErrors.clear();
        longestGapMs = Math.max(longestGapMs, gapMs);
        last = Date.now();
      } catch (error) {
        const why = reasons(error);
        // A broker that has just started knows no topics yet. Java's clients retry, but this client drops the batch and gets a new producer id.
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
      await Promise.all(producers.map(({ producer }) => producer.close(true).catch(() => undefined)));
      return { unacknowledged: attempted - sent.length, longestGapMs, sendErrors, producerResets };
    },
  };
}

/** Returns the messages of an error and of its causes. */
function reasons(error: unknown): string[] {
  if (!(error instanceof Error)) return [String(error)];
  // The last attempt shows why the client stopped retrying.
  const last: unknown = error instanceof AggregateError ? error.errors.at(-1) : error.cause;
  return [error.message, ...(last === undefined ? [] : reasons(last))];
}

function printGap(partition: number, gapMs: number, errors: ReadonlySet<string>): void {
  const summary = `${new Date().toISOString()} partition ${partition} acknowledged nothing for ${gapMs} ms`;
  console.log([summary, ...errors].join("\n  "));
}

interface PartitionProducer {
  readonly producer: Producer<string, string, string, string>;
  /** The distinct errors after which the client has retried since the last acknowledgement. */
  readonly retriedErrors: Set<string>;
}

function openProducer({ brokers, ...access }: KafkaTestClient, clientId: string): PartitionProducer {
  const retriedErrors = new Set<string>();
  const producer = new Producer({
    clientId,
    bootstrapBrokers: [...brokers],
    idempotent: true,
    acks: ProduceAcks.ALL,
    serializers: stringSerializers,
    retryDelay: (_client, _operation, _attempt, _retries, error) => {
      retriedErrors.add(reasons(error).join(": "));
      return RETRY_DELAY_MS;
    },
    // This client keeps its cached leaders until they expire, whereas Java's clients refresh them after the first error.
    metadataMaxAge: 500,
    // This client asks the first broker for metadata even if its pod is gone, whereas Java's clients ask a connected broker.
    connectTimeout: 2_000,
    ...access,
  });
  return { producer, retriedErrors };
}
