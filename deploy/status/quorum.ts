/** Reads what only the controllers or ZooKeeper know: the quorum, and the partitions that are being reassigned. */
import { protocolErrorsCodesById, UnsupportedApiError } from "@platformatic/kafka";
import { ZOOKEEPER_PORTS } from "../../components/zookeeper/zookeeper.ts";
import { formatTopicPartition } from "../../kafka/admin/clusterState.ts";
import type { KafkaClusterClient } from "../../kafka/client/connection.ts";
import { describeQuorum, findLaggingVoterIds } from "../../kafka/client/quorum.ts";
import { assertNoKafkaError } from "../../kafka/client/retry.ts";
import { isAccessError } from "../cluster/direct/errors.ts";
import { askPodPort } from "../cluster/direct/portForward.ts";
import type { StatusContext } from "./context.ts";
import type { NodeStatus, QuorumStatus } from "./report.ts";

/** A voter that keeps up fetches twice a second. */
const MAX_VOTER_LAG_MS = 10_000;

/** The replicas that are being added to each partition that is being reassigned, by `topic-partition`. */
export type Reassignments = ReadonlyMap<string, readonly number[]>;

/** Returns undefined if the brokers use ZooKeeper. */
export async function readKraftQuorum(
  client: KafkaClusterClient,
  { podOf }: StatusContext,
): Promise<QuorumStatus | undefined> {
  const described = await describeQuorum(client).catch((error: unknown) => {
    if (!(error instanceof UnsupportedApiError)) throw error;
  });
  if (!described) return undefined;
  const { errorCode, errorMessage, quorum } = described;
  assertNoKafkaError(errorCode || (quorum?.errorCode ?? 0), "DescribeQuorum", errorMessage);
  const voters = (quorum?.currentVoters ?? []).toSorted((a, b) => a.replicaId - b.replicaId);
  return {
    kind: "kraft",
    leader: quorum && quorum.leaderId >= 0 ? podOf(quorum.leaderId) : null,
    members: voters.map(({ replicaId }) => podOf(replicaId)),
    behind: findLaggingVoterIds(voters, MAX_VOTER_LAG_MS).map((id) => podOf(id)),
  };
}

export async function readReassignments(client: KafkaClusterClient, timeoutMs: number): Promise<Reassignments> {
  // With KRaft, every broker forwards the request, and the broker that is named as the controller may be hanging.
  let response = await client.call("any", "ListPartitionReassignments", timeoutMs, null);
  if (protocolErrorsCodesById[response.errorCode] === "NOT_CONTROLLER")
    response = await client.call("controller", "ListPartitionReassignments", timeoutMs, null);
  assertNoKafkaError(response.errorCode, "ListPartitionReassignments", response.errorMessage);
  return new Map(
    response.topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex, addingReplicas }) => [
        formatTopicPartition(name, partitionIndex),
        addingReplicas,
      ]),
    ),
  );
}

/** Returns undefined if the stack has no ZooKeeper, or if this machine has no access to the members. */
export async function readZooKeeperQuorum(
  { kubernetes, namespace, timeoutMs, skip }: StatusContext,
  nodes: readonly NodeStatus[],
): Promise<QuorumStatus | undefined> {
  const members = nodes.filter(({ role }) => role === "zookeeper");
  if (members.length === 0) return undefined;
  const readMode = async ({ pod, ready }: NodeStatus): Promise<string | undefined> => {
    if (!ready) return undefined;
    const target = { namespace, pod, port: ZOOKEEPER_PORTS.client };
    const response = await askPodPort(kubernetes.kubeconfig, target, "srvr\n", timeoutMs).catch((error: unknown) => {
      if (isAccessError(error)) throw error;
      // The member hangs or has just stopped.
      return "";
    });
    return /^Mode: (\w+)/m.exec(response)?.[1];
  };
  const modes = await Promise.all(members.map(readMode)).catch(skip("the ZooKeeper quorum"));
  if (!modes) return undefined;
  const pods = members.map(({ pod }) => pod);
  return {
    kind: "zookeeper",
    leader: pods.find((_pod, index) => ["leader", "standalone"].includes(modes[index] ?? "")) ?? null,
    members: pods,
    behind: pods.filter((_pod, index) => modes[index] === undefined),
  };
}

/** Adds the ZooKeeper members whose pods do not exist. If none exists, the ensemble has no leader. */
export function withMissingMembers(
  ensemble: QuorumStatus | undefined,
  nodes: readonly NodeStatus[],
): QuorumStatus | undefined {
  const expected = nodes.filter(({ role }) => role === "zookeeper");
  const missing = expected.filter(({ state }) => state === "missing").map(({ pod }) => pod);
  if (missing.length > 0 && missing.length === expected.length)
    return { kind: "zookeeper", leader: null, members: missing, behind: missing };
  return (
    ensemble && { ...ensemble, members: [...ensemble.members, ...missing], behind: [...ensemble.behind, ...missing] }
  );
}
