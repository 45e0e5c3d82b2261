/**
 * Gives a restarted broker back the partitions that it is the preferred leader of. The broker gets them in growing
 * batches, because a JVM that has just started handles its first requests slowly.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeError, retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";
import { LeaseLostError } from "../../../shared/runtime/lease.ts";
import { electLeaders } from "../settle/leaders.ts";

const BATCH_PAUSE_MS = 200;
const GROWTH_FACTOR = 4;
/** Longer than the 30 s for which cluster DNS may return the broker's previous address. */
const TIMEOUT_MS = 60_000;

/** A failure is only reported, because Kafka also elects the preferred leaders by itself, every five minutes. */
export async function returnLeadership(
  cluster: KafkaClusterClient,
  id: number,
  say: (line: string) => void,
): Promise<void> {
  const retry = { deadline: Date.now() + TIMEOUT_MS, say };
  const attempt = async (): Promise<void> => {
    const { brokers, topics } = await cluster.call("any", "Metadata", null, false, false);
    const broker = brokers.find(({ nodeId }) => nodeId === id);
    if (broker === undefined) throw new TransientError(`Kafka does not list broker ${id} yet`);
    // Clients could not reach a leader whose name still resolves to its previous address.
    await cluster.call(broker, "Metadata", [], false, false);
    const pending = topics.flatMap(({ name, partitions }) =>
      partitions
        .filter(
          ({ replicaNodes, leaderId, isrNodes }) => replicaNodes[0] === id && leaderId !== id && isrNodes.includes(id),
        )
        .map(({ partitionIndex }) => ({ topic: name ?? "", partition: partitionIndex })),
    );
    for (let size = 1; pending.length > 0; size *= GROWTH_FACTOR) {
      await electLeaders(cluster, pending.splice(0, size));
      await sleep(BATCH_PAUSE_MS);
    }
  };
  try {
    await retryUntilDeadline(`broker ${id} to lead its partitions`, retry, attempt, { first: 200, longest: 1_000 });
  } catch (error) {
    if (error instanceof LeaseLostError) throw error;
    say(`Broker ${id} does not lead all of its partitions yet: ${describeError(error)}`);
  }
}
