/** Creates and deletes the temporary topic that a drill restores into. */

import { protocolErrorsCodesById } from "@platformatic/kafka";
import { ADMIN_OPERATION_TIMEOUT_MS, type KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { assertNoKafkaError, type RetryOptions, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { DRILL_TOPIC_PREFIX } from "../../location.ts";
import { createRestoreTopic } from "../archive/createTopic.ts";
import { readMaxBatchBytes } from "../archive/limits.ts";

/**
 * A drill that was killed leaves its topic behind, and a later drill deletes it after this time. No drill runs this
 * long.
 */
const ABANDONED_AFTER_MS = 2 * 3_600_000;
const UNKNOWN_TOPIC_ERROR = "UNKNOWN_TOPIC_OR_PARTITION";

export interface DrillTopic {
  readonly name: string;
  readonly id: string;
  /** The largest batch that the topic accepts, in bytes. */
  readonly most: number;
}

/**
 * Creates the temporary topic.
 * @param original the archived topic. Its batch size limit is copied, because a real restore would have to fit that
 * limit.
 */
export async function createDrillTopic(
  cluster: KafkaClusterClient,
  original: string,
  retry: RetryOptions,
): Promise<DrillTopic> {
  // Use a new name each time, because brokers remember a deleted topic for a moment.
  const name = `${DRILL_TOPIC_PREFIX}${Date.now().toString(36)}`;
  const most = await readMaxBatchBytes(cluster, original, retry);
  const { id } = await createRestoreTopic(cluster, name, 1, retry, Number.isFinite(most) ? most : undefined);
  return { name, id, most };
}

export async function deleteDrillTopic(cluster: KafkaClusterClient, name: string, retry: RetryOptions): Promise<void> {
  await retryUntilDeadline(`deletion of ${name}`, retry, async () => {
    const { responses } = await cluster.call("controller", "DeleteTopics", [{ name }], ADMIN_OPERATION_TIMEOUT_MS);
    const [answer] = responses;
    if (answer && protocolErrorsCodesById[answer.errorCode] !== UNKNOWN_TOPIC_ERROR)
      assertNoKafkaError(answer.errorCode, `topic ${name}`, answer.errorMessage);
  });
}

/** Deletes the topics that earlier drills left behind, and returns their names. */
export async function deleteAbandonedDrillTopics(
  cluster: KafkaClusterClient,
  now: number,
  retry: RetryOptions,
): Promise<string[]> {
  const { topics } = await retryUntilDeadline("topics", retry, () =>
    cluster.call("any", "Metadata", null, false, false),
  );
  const abandoned = topics
    .map(({ name }) => name ?? "")
    .filter((name) => name.startsWith(DRILL_TOPIC_PREFIX))
    .filter((name) => now - Number.parseInt(name.slice(DRILL_TOPIC_PREFIX.length), 36) > ABANDONED_AFTER_MS);
  for (const name of abandoned) await deleteDrillTopic(cluster, name, retry);
  return abandoned;
}
