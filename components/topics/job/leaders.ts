/** Waits until new topics are usable, which means that every broker knows them and every partition has a leader. */
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../kafka/client/retry.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { unlessBrokerIsDown } from "./departedBrokers.ts";
import type { ObservedTopics } from "./observe.ts";
import type { ReconcilePlan } from "./plan.ts";

/** Polling is cheap, and the wait is usually short. */
const BACKOFF_MS = { first: 50, longest: 1_000 };

/**
 * Waits until a broker lists a new topic. A controller creates thousands of topics in seconds, but a broker then needs
 * minutes to create their logs, and learns of no new leaders or ACLs during that time. The broker lists a topic as soon
 * as it starts on its logs, so the next request can be sent while it creates them.
 * @throws TransientError if the deadline passes first
 */
export function waitForTopicMetadata(cluster: KafkaClusterClient, topic: string, retry: RetryOptions): Promise<void> {
  const isShown = async () => {
    const { topics } = await cluster.call("any", "Metadata", [topic], false, false);
    if (!topics[0]?.partitions.length) throw new TransientError(`brokers don't show the new topic ${topic} yet`);
  };
  // Retries are not logged, because the broker is expected to be busy with the previous request. The progress line
  // stays the last line.
  return retryUntilDeadline(`topic ${topic}`, { ...retry, say: () => undefined }, isShown, {
    ...BACKOFF_MS,
    longest: 200,
  });
}

/**
 * Waits until every broker that is up reports a leader for every partition that the plan created.
 * @throws TransientError if the deadline passes first
 */
export async function waitForPartitionLeaders(
  cluster: KafkaClusterClient,
  plan: ReconcilePlan,
  brokers: ObservedTopics["brokers"],
  retry: RetryOptions,
): Promise<void> {
  const partitionCounts = new Map<string, number>();
  for (const action of plan.actions) {
    if (action.kind === "create" || action.kind === "recreate")
      partitionCounts.set(action.topic, action.spec.partitions);
    if (action.kind === "grow") partitionCounts.set(action.topic, action.to);
  }
  if (partitionCounts.size === 0) return;
  await Promise.all(
    brokers.map(async (broker) => {
      const pending = new Map(partitionCounts);
      const where = `broker ${broker.id} at ${broker.host}:${broker.port}`;
      await retryUntilDeadline(
        `leaders on ${where}`,
        retry,
        async () => {
          const metadata = await unlessBrokerIsDown(cluster, broker.id, () =>
            cluster.call(broker, "Metadata", [...pending.keys()], false, false),
          );
          if (metadata === undefined) return;
          for (const { name, errorCode, partitions } of metadata.topics) {
            const led = partitions.filter((partition) => partition.leaderId >= 0).length;
            if (name && errorCode === 0 && led >= (pending.get(name) ?? 0)) pending.delete(name);
          }
          const [missing] = pending.keys();
          if (missing !== undefined) {
            const problem = `${pluralize(pending.size, "topic")} of ${partitionCounts.size} without a leader for every partition`;
            throw new TransientError(`${where}: ${problem}, such as ${missing}`);
          }
        },
        BACKOFF_MS,
      );
    }),
  );
}
