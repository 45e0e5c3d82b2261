/** Reads the status of the KRaft quorum. */
import type { KafkaClusterClient, KafkaResponse } from "./connection.ts";

const REQUEST = [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }];

interface Voter {
  readonly replicaId: number;
  /** The time in milliseconds since the epoch. */
  readonly lastCaughtUpTimestamp: bigint;
}

/**
 * Returns the ids of the voters that last caught up with the leader more than `maxLagMs` before the most recent voter
 * did.
 */
export function findLaggingVoterIds(voters: readonly Voter[], maxLagMs: number): number[] {
  const newest = voters.reduce((max, { lastCaughtUpTimestamp: at }) => (at > max ? at : max), 0n);
  return voters
    .filter(({ lastCaughtUpTimestamp }) => newest - lastCaughtUpTimestamp > BigInt(maxLagMs))
    .map(({ replicaId }) => replicaId);
}

type QuorumResponse = KafkaResponse<"DescribeQuorum">;
interface QuorumDescription extends Pick<QuorumResponse, "errorCode" | "errorMessage"> {
  readonly quorum: QuorumResponse["topics"][number]["partitions"][number] | undefined;
}

/**
 * Fetches the status of the metadata quorum.
 * @throws UnsupportedApiError if the brokers use ZooKeeper
 */
export async function describeQuorum(cluster: KafkaClusterClient): Promise<QuorumDescription> {
  const { errorCode, errorMessage, topics } = await cluster.call("any", "DescribeQuorum", REQUEST);
  return { errorCode, errorMessage, quorum: topics[0]?.partitions[0] };
}
