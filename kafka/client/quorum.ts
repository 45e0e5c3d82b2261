/** What the KRaft quorum says of itself. */
import type { Answer, Cluster } from "./connection.ts";

const REQUEST = [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }];

interface Voter {
  readonly replicaId: number;
  /** Milliseconds since 1970. */
  readonly lastCaughtUpTimestamp: bigint;
}

/** Ids of voters that last had all that the leader has so long before the newest of them. @param lag milliseconds */
export function lateVoters(voters: readonly Voter[], lag: number): number[] {
  const newest = voters.reduce((max, { lastCaughtUpTimestamp: at }) => (at > max ? at : max), 0n);
  return voters
    .filter(({ lastCaughtUpTimestamp }) => newest - lastCaughtUpTimestamp > BigInt(lag))
    .map(({ replicaId }) => replicaId);
}

type Described = Answer<"DescribeQuorum">;
interface Quorum extends Pick<Described, "errorCode" | "errorMessage"> {
  readonly quorum: Described["topics"][number]["partitions"][number] | undefined;
}

/** @throws UnsupportedApiError where brokers have their metadata from ZooKeeper */
export async function describeQuorum(cluster: Cluster): Promise<Quorum> {
  const { errorCode, errorMessage, topics } = await cluster.call("any", "DescribeQuorum", REQUEST);
  return { errorCode, errorMessage, quorum: topics[0]?.partitions[0] };
}
