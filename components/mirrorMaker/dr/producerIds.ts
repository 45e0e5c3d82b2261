/**
 * A producer keeps its id when DNS leads it to another cluster, and each cluster counts ids from 0. Two producers with one id in a
 * partition lose records without an error: the broker takes the batches of one for retries of the other. Kafka can't set the counter,
 * so the cluster that takes over is asked for ids until it is ahead. The counter only grows: an interrupted run loses nothing.
 */
import type { Cluster, Target } from "../../../kafka/client/connection.ts";
import { checkCode, type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";

/** Covers ids that the source gives out later, and blocks of 1,000 that its brokers hold. */
export const ID_MARGIN = 10_000;
const IDS_AT_A_TIME = 500;
/** A broker answers with an error while it waits for its next block, which takes milliseconds. */
const PACE = { first: 20, longest: 1_000 };
const SAY_MS = 10_000;

type Retry = () => RetryOptions;

/** Takes up to `count` ids from a broker. @returns the highest */
function takeIds(cluster: Cluster, broker: Target, count: number, retry: Retry): Promise<number> {
  const attempt = async () => {
    const answers = await Promise.all(
      Array.from({ length: count }, () => cluster.call(broker, "InitProducerId", null, 0, -1n, -1)),
    );
    const ids = answers.filter(({ errorCode }) => errorCode === 0).map(({ producerId }) => Number(producerId));
    if (ids.length === 0) checkCode(answers[0]?.errorCode ?? 0, "no producer id");
    return Math.max(...ids);
  };
  return retryUntil("a producer id", retry(), attempt, PACE);
}

async function eachBroker<T>(cluster: Cluster, retry: Retry, body: (broker: Target) => Promise<T>): Promise<T[]> {
  const { brokers } = await retryUntil("brokers", retry(), () => cluster.call("any", "Metadata", [], false, false));
  return Promise.all(brokers.map(({ host, port }) => body({ host, port })));
}

/**
 * Makes every broker of `target` give out ids that are {@link ID_MARGIN} above those of `source`.
 * @param source the target itself where the source is lost: its counter has followed the source's until then
 */
export async function raiseProducerIds(source: Cluster, target: Cluster, retry: Retry): Promise<void> {
  const highest = await eachBroker(source, retry, (broker) => takeIds(source, broker, 1, retry));
  const goal = Math.max(...highest) + ID_MARGIN;
  let said = Date.now();
  await eachBroker(target, retry, async (broker) => {
    let id = await takeIds(target, broker, 1, retry);
    while (id < goal) {
      id = await takeIds(target, broker, Math.min(IDS_AT_A_TIME, goal - id), retry);
      if (Date.now() < said + SAY_MS) continue;
      said = Date.now();
      retry().say(`skipping producer ids: at ${id} of ${goal}`);
    }
  });
}
