/** Records the voters in the metadata log, so that voters can be added and removed (KIP-853). This cannot be undone. */

import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { updateFeatureLevels } from "../../../../kafka/client/features.ts";
import { describeQuorum } from "../../../../kafka/client/quorum.ts";
import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";

const DYNAMIC_QUORUM_FEATURE = { "kraft.version": 1 };
const UNKNOWN_DIRECTORY_ID = /^[0-]+$/;

/** Returns whether every voter has a directory id. That is only the case once the metadata log records the voters. */
export async function areVotersInMetadataLog(cluster: KafkaClusterClient): Promise<boolean> {
  const { quorum } = await describeQuorum(cluster);
  const voters = quorum?.currentVoters ?? [];
  return voters.length > 0 && voters.every(({ replicaDirectoryId }) => !UNKNOWN_DIRECTORY_ID.test(replicaDirectoryId));
}

/** @returns false if the quorum was already prepared */
export async function prepareDynamicQuorum(cluster: KafkaClusterClient, retry: RetryOptions): Promise<boolean> {
  if (await retryUntilDeadline("the voters", retry, () => areVotersInMetadataLog(cluster))) return false;
  await retryUntilDeadline("the metadata log to record its voters", retry, async () => {
    const errors = await updateFeatureLevels(cluster, DYNAMIC_QUORUM_FEATURE, retry);
    if (errors.length > 0) throw new Error(`kraft.version: ${errors.join("; ")}`);
    // Kafka 3.9 controllers report success without changing anything.
    if (!(await areVotersInMetadataLog(cluster)))
      throw new TransientError("the controllers have not reported their directory ids yet");
  });
  return true;
}
