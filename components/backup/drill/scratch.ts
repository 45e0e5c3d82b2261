/** The topic that a drill restores into, and takes away again. */

import { protocolErrorsCodesById } from "@platformatic/kafka";
import { CHANGE_TIMEOUT, type Cluster } from "../../../kafka/client/connection.ts";
import { checkCode, type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { createTopic } from "../archive/createTopic.ts";
import { largestBatch } from "../archive/limits.ts";
import { SCRATCH_TOPIC } from "../location.ts";

/** A drill that was killed leaves its topic behind; a later one deletes it. None takes this long. */
const LEFT_BEHIND_MS = 2 * 3_600_000;
const GONE = "UNKNOWN_TOPIC_OR_PARTITION";

export interface Scratch {
  readonly name: string;
  readonly id: string;
  /** Bytes of the largest batch that it takes. */
  readonly most: number;
}

/** @param original its records have to fit where they would come back to */
export async function makeScratch(cluster: Cluster, original: string, retry: RetryOptions): Promise<Scratch> {
  // A name of its own each time: brokers remember a deleted topic for a moment.
  const name = `${SCRATCH_TOPIC}${Date.now().toString(36)}`;
  const most = await largestBatch(cluster, original, retry);
  const { id } = await createTopic(cluster, name, 1, retry, Number.isFinite(most) ? most : undefined);
  return { name, id, most };
}

export async function removeTopic(cluster: Cluster, name: string, retry: RetryOptions): Promise<void> {
  await retryUntil(`deletion of ${name}`, retry, async () => {
    const { responses } = await cluster.call("controller", "DeleteTopics", [{ name }], CHANGE_TIMEOUT);
    const [answer] = responses;
    if (answer && protocolErrorsCodesById[answer.errorCode] !== GONE)
      checkCode(answer.errorCode, `topic ${name}`, answer.errorMessage);
  });
}

/** @returns names of the topics that earlier drills had left */
export async function removeLeftBehind(cluster: Cluster, now: number, retry: RetryOptions): Promise<string[]> {
  const { topics } = await retryUntil("topics", retry, () => cluster.call("any", "Metadata", null, false, false));
  const left = topics
    .map(({ name }) => name ?? "")
    .filter((name) => name.startsWith(SCRATCH_TOPIC))
    .filter((name) => now - Number.parseInt(name.slice(SCRATCH_TOPIC.length), 36) > LEFT_BEHIND_MS);
  for (const name of left) await removeTopic(cluster, name, retry);
  return left;
}
