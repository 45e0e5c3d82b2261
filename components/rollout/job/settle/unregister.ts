/** Unregisters removed brokers from the KRaft quorum, which would otherwise count them as down forever. */
import { UnsupportedApiError } from "@platformatic/kafka";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import {
  describeErrorCode,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../../kafka/client/retry.ts";
import { listRegisteredBrokers } from "../reassign/registered.ts";

const NOT_REGISTERED = 102;
/** Broker ids follow pod ordinals, so the search can stop after a few unused ids. */
const MAX_UNUSED_IDS = 5;

/** @returns the ids that were unregistered, all of which are `replicas` or higher */
export async function unregisterRemovedBrokers(
  cluster: KafkaClusterClient,
  replicas: number,
  retry: RetryOptions,
): Promise<number[]> {
  return retryUntilDeadline("the removed brokers to stop", retry, async () => {
    const up = (await cluster.call("any", "Metadata", [], false, false)).brokers.filter(
      ({ nodeId }) => nodeId >= replicas,
    );
    if (up.length > 0) throw new TransientError(`broker ${up[0]?.nodeId ?? ""} is still up`);
    const registered = await listRegisteredBrokers(cluster);
    if (registered) {
      const removed = registered.filter((id) => id >= replicas);
      for (const id of removed) await unregisterBroker(cluster, id);
      return removed;
    }
    const removed: number[] = [];
    for (let id = replicas; id < replicas + removed.length + MAX_UNUSED_IDS; id += 1) {
      if (await unregisterBroker(cluster, id)) removed.push(id);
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
