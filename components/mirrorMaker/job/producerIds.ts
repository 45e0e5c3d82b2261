/**
 * Prevents producer id collisions after a failover. A producer keeps its id when DNS sends it to another cluster, and
 * each cluster counts ids from 0. If two producers share an id in a partition, the broker mistakes one's batches for
 * the other's retries and silently drops them. Kafka cannot set the counter, so this module requests ids from the
 * target until it is ahead. The counter only grows, so an interrupted run does no harm.
 */
import type { BrokerTarget, KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { assertNoKafkaError, type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";

/** The margin covers ids that the source issues later, and the blocks of 1,000 ids that its brokers have reserved. */
export const PRODUCER_ID_MARGIN = 10_000;
const IDS_PER_BATCH = 500;
/**
 * Retries are quick, because a broker returns errors only for the milliseconds that it waits for its next block of ids.
 */
const RETRY_BACKOFF_MS = { first: 20, longest: 1_000 };
const PROGRESS_INTERVAL_MS = 10_000;

type Retry = () => RetryOptions;

/** Requests up to `count` producer ids from a broker and returns the highest. */
function allocateProducerIds(
  cluster: KafkaClusterClient,
  broker: BrokerTarget,
  count: number,
  retry: Retry,
): Promise<number> {
  const attempt = async () => {
    const responses = await Promise.all(
      Array.from({ length: count }, () => cluster.call(broker, "InitProducerId", null, 0, -1n, -1)),
    );
    const ids = responses.filter(({ errorCode }) => errorCode === 0).map(({ producerId }) => Number(producerId));
    if (ids.length === 0) assertNoKafkaError(responses[0]?.errorCode ?? 0, "no producer id");
    return Math.max(...ids);
  };
  return retryUntilDeadline("a producer id", retry(), attempt, RETRY_BACKOFF_MS);
}

async function mapBrokers<T>(
  cluster: KafkaClusterClient,
  retry: Retry,
  body: (broker: BrokerTarget) => Promise<T>,
): Promise<T[]> {
  const { brokers } = await retryUntilDeadline("brokers", retry(), () =>
    cluster.call("any", "Metadata", [], false, false),
  );
  return Promise.all(brokers.map(({ host, port }) => body({ host, port })));
}

/**
 * Makes every broker of `target` issue ids that are {@link PRODUCER_ID_MARGIN} above those of `source`.
 * @param source if the source is lost, pass the target itself, because its counter has followed the source's until then
 */
export async function raiseProducerIds(
  source: KafkaClusterClient,
  target: KafkaClusterClient,
  retry: Retry,
): Promise<void> {
  const highest = await mapBrokers(source, retry, (broker) => allocateProducerIds(source, broker, 1, retry));
  const goal = Math.max(...highest) + PRODUCER_ID_MARGIN;
  let reportedAt = Date.now();
  await mapBrokers(target, retry, async (broker) => {
    let id = await allocateProducerIds(target, broker, 1, retry);
    while (id < goal) {
      id = await allocateProducerIds(target, broker, Math.min(IDS_PER_BATCH, goal - id), retry);
      if (Date.now() < reportedAt + PROGRESS_INTERVAL_MS) continue;
      reportedAt = Date.now();
      retry().say(`skipping producer ids: at ${id} of ${goal}`);
    }
  });
}
