/** Has the metadata log know its voters, which lets their set change (KIP-853). Nothing leads back. */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { updateFeatures } from "../../../kafka/client/features.ts";
import { describeQuorum } from "../../../kafka/client/quorum.ts";
import { type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";

const FEATURE = { "kraft.version": 1 };
const UNKNOWN = /^[0-]+$/;

/** Whether each voter is known by the directory that has its log, as only a log tells that knows its voters. */
export async function knowsVoters(cluster: Cluster): Promise<boolean> {
  const { quorum } = await describeQuorum(cluster);
  const voters = quorum?.currentVoters ?? [];
  return voters.length > 0 && voters.every(({ replicaDirectoryId }) => !UNKNOWN.test(replicaDirectoryId));
}

/** @returns whether anything was to do */
export async function prepareQuorum(cluster: Cluster, retry: RetryOptions): Promise<boolean> {
  if (await retryUntil("the voters", retry, () => knowsVoters(cluster))) return false;
  await retryUntil("a metadata log that knows its voters", retry, async () => {
    const refusals = await updateFeatures(cluster, FEATURE, retry);
    if (refusals.length > 0) throw new Error(`kraft.version: ${refusals.join("; ")}`);
    // Controllers of Kafka 3.9 say yes and change nothing.
    if (!(await knowsVoters(cluster)))
      throw new TransientError("controllers have yet to say by which directory they vote");
  });
  return true;
}
