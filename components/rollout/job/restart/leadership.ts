/**
 * Gives a restarted broker back the partitions that it is the preferred leader of. A JVM that has just started handles
 * its first requests slowly, and the followers have to connect to it first. The broker therefore gets its partitions in
 * growing batches, and the smallest first, because these have the fewest writes that could be delayed.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { formatTopicPartition } from "../../../../kafka/admin/clusterState.ts";
import { readBrokerVolume } from "../../../../kafka/admin/logDirs.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeError, retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";
import { LeaseLostError } from "../../../shared/runtime/lease.ts";
import { electLeaders } from "../settle/leaders.ts";

const BATCH_PAUSE_MS = 1_000;
const GROWTH_FACTOR = 4;
/** Longer than the 30 s for which cluster DNS may return the broker's previous address. */
const TIMEOUT_MS = 60_000;

/**
 * A failure is only reported, because Kafka also elects the preferred leaders by itself, every five minutes.
 * @returns whether a partition has changed its leader
 */
export async function returnLeadership(
  cluster: KafkaClusterClient,
  id: number,
  say: (line: string) => void,
): Promise<boolean> {
  const retry = { deadline: Date.now() + TIMEOUT_MS, say };
  let hasElected = false;
  const attempt = async (): Promise<void> => {
    const { brokers, topics } = await cluster.call("any", "Metadata", null, false, false);
    const broker = brokers.find(({ nodeId }) => nodeId === id);
    if (broker === undefined) throw new TransientError(`Kafka does not list broker ${id} yet`);
    // This request also shows that the broker's name no longer resolves to its previous address.
    const volume = await readBrokerVolume(cluster, { id, host: broker.host, port: broker.port }, true);
    const pending = topics.flatMap(({ name, partitions }) =>
      partitions
        .filter(
          ({ replicaNodes, leaderId, isrNodes }) => replicaNodes[0] === id && leaderId !== id && isrNodes.includes(id),
        )
        .map(({ partitionIndex: partition }) => {
          const topic = name ?? "";
          return { topic, partition, bytes: volume?.sizes.get(formatTopicPartition(topic, partition)) ?? 0 };
        }),
    );
    pending.sort((a, b) => a.bytes - b.bytes);
    for (let size = 1; pending.length > 0; size *= GROWTH_FACTOR) {
      if (size > 1) await sleep(BATCH_PAUSE_MS);
      await electLeaders(cluster, pending.splice(0, size));
      hasElected = true;
    }
  };
  try {
    await retryUntilDeadline(`broker ${id} to lead its partitions`, retry, attempt, { first: 200, longest: 1_000 });
  } catch (error) {
    if (error instanceof LeaseLostError) throw error;
    say(`Broker ${id} does not lead all of its partitions yet: ${describeError(error)}`);
  }
  return hasElected;
}
