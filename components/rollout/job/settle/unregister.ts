/** Unregisters removed brokers from the KRaft quorum, which would otherwise count them as down forever. */
import { UnsupportedApiError } from "@platformatic/kafka";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import {
  describeErrorCode,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../../kafka/client/retry.ts";
import { firstNodeId } from "../../../../kafka/quorum.ts";
import { listRegisteredBrokers } from "../reassign/registered.ts";
import { type RemainingBrokers, remainingBrokerIds } from "../reassign/remaining.ts";

const NOT_REGISTERED = 102;
/** Without pools, broker ids follow pod ordinals, so the search can stop after a few unused ids. */
const MAX_UNUSED_IDS = 5;

/** @returns the ids that were unregistered */
export async function unregisterRemovedBrokers(
  cluster: KafkaClusterClient,
  remaining: RemainingBrokers,
  retry: RetryOptions,
): Promise<number[]> {
  const remainingIds = remainingBrokerIds(remaining);
  const isLeaving = (id: number) => !remainingIds.includes(id);
  return retryUntilDeadline("the removed brokers to stop", retry, async () => {
    const up = (await cluster.call("any", "Metadata", [], false, false)).brokers.filter(({ nodeId }) =>
      isLeaving(nodeId),
    );
    if (up.length > 0) throw new TransientError(`broker ${up[0]?.nodeId ?? ""} is still up`);
    const registered = await listRegisteredBrokers(cluster);
    if (registered) {
      const removed = registered.filter(isLeaving);
      for (const id of removed) await unregisterBroker(cluster, id);
      return removed;
    }
    const removed: number[] = [];
    const searchEnd = () =>
      typeof remaining === "number" ? remaining + removed.length + MAX_UNUSED_IDS : firstNodeId("controllers");
    for (let id = 0; id < searchEnd(); id += 1) {
      if (isLeaving(id) && (await unregisterBroker(cluster, id))) removed.push(id);
    }
    return removed;
  });
}

/** @returns whether the broker was registered. ZooKeeper does not keep registrations of brokers that are down. */
async function unregisterBroker(cluster: KafkaClusterClient, id: number): Promise<boolean> {
  let answer: Awaited<ReturnType<typeof cluster.call<"UnregisterBroker">>>;
  try {
    answer = await cluster.call("controller", "UnregisterBroker", id);
  } catch (error) {
    if (error instanceof UnsupportedApiError) return false;
    throw error;
  }
  const { errorCode, errorMessage } = answer;
  if (errorCode === NOT_REGISTERED) return false;
  if (errorCode !== 0) throw new TransientError(`broker ${id}: ${describeErrorCode(errorCode, errorMessage)}`);
  return true;
}
