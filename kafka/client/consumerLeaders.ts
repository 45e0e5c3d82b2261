/** Follows the leaders of the partitions that a caller fetches with the library's `Consumer.fetch`. */
import type { Consumer } from "@platformatic/kafka";

/**
 * Sets the leader of each position to the one that the consumer knows. If a partition has moved, `fetch` returns no records
 * instead of an error, and expects its caller to do this.
 */
export async function updateLeaders(
  consumer: Pick<Consumer, "metadata">,
  topic: string,
  positions: readonly { readonly partition: number; leader: number }[],
): Promise<void> {
  const partitions = (await consumer.metadata({ topics: [topic] })).topics.get(topic)?.partitions ?? [];
  for (const position of positions) {
    const { leader = -1 } = partitions[position.partition] ?? {};
    if (leader >= 0) position.leader = leader;
  }
}
