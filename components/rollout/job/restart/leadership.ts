/**
 * Gives the restarted brokers back the partitions that they are the preferred leaders of, before the next brokers stop. A
 * JVM that has just started handles its first requests slowly, and the followers have to connect to it first. Each broker
 * therefore gets its partitions in growing batches, and the smallest first, because these have the fewest writes that
 * could be delayed. Without this, the next stop would hand many busy partitions to that JVM at once.
 */
import { setTimeout as sleep } from "node:timers/promises";
import {
  formatTopicPartition,
  type LiveBroker,
  type PartitionState,
  readPlacement,
} from "../../../../kafka/admin/clusterState.ts";
import { readBrokerVolume } from "../../../../kafka/admin/logDirs.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeError, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { LeaseLostError } from "../../../shared/runtime/lease.ts";
import { electLeaders, needingPreferredElection } from "../settle/leaders.ts";

const BATCH_PAUSE_MS = 1_000;
const GROWTH_FACTOR = 4;
/** Longer than the 30 s for which cluster DNS may return the broker's previous address. */
const TIMEOUT_MS = 60_000;

/** The request for the sizes also shows that the broker's name no longer resolves to its previous address. */
async function sortBySize(
  cluster: KafkaClusterClient,
  broker: LiveBroker,
  partitions: readonly PartitionState[],
): Promise<PartitionState[]> {
  const volume = await readBrokerVolume(cluster, broker, true);
  const bytes = ({ topic, partition }: PartitionState): number =>
    volume?.sizes.get(formatTopicPartition(topic, partition)) ?? 0;
  return [...partitions].sort((a, b) => bytes(a) - bytes(b));
}

/**
 * A failure is only reported, because Kafka also elects the preferred leaders by itself, every five minutes.
 * @returns whether a partition has changed its leader
 */
export async function returnLeadership(cluster: KafkaClusterClient, say: (line: string) => void): Promise<boolean> {
  let hasElected = false;
  const attempt = async (): Promise<void> => {
    const { brokers, partitions } = await readPlacement(cluster);
    const byLeader = Map.groupBy(needingPreferredElection(partitions), ({ replicas: [preferred] }) => preferred);
    const queues: PartitionState[][] = [];
    // One broker at a time, because the answers of all brokers together may not fit into the Job's memory.
    for (const broker of brokers.filter(({ id }) => byLeader.has(id)))
      queues.push(await sortBySize(cluster, broker, byLeader.get(broker.id) ?? []));
    for (let size = 1; queues.some(({ length }) => length > 0); size *= GROWTH_FACTOR) {
      if (size > 1) await sleep(BATCH_PAUSE_MS);
      await electLeaders(
        cluster,
        queues.flatMap((queue) => queue.splice(0, size)),
      );
      hasElected = true;
    }
  };
  try {
    const retry = { deadline: Date.now() + TIMEOUT_MS, say };
    await retryUntilDeadline("the brokers to lead their partitions", retry, attempt, { first: 200, longest: 1_000 });
  } catch (error) {
    if (error instanceof LeaseLostError) throw error;
    say(`The brokers do not lead all of their partitions yet: ${describeError(error)}`);
  }
  return hasElected;
}
