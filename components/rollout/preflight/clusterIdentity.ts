/**
 * Whether the cluster that answers is the stack's own, with the voters that the stack gives it. The program compares with what
 * was applied last: that says nothing of a kubeconfig that leads elsewhere today, nor of a first `up` that did not finish.
 */
import { UnsupportedApiError } from "@platformatic/kafka";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { describeQuorum } from "../../../kafka/client/quorum.ts";
import { knowsVoters } from "../settle/prepareQuorum.ts";

export interface ClusterIdentity {
  /** `cluster.id` of the stack; null asks nobody. */
  readonly clusterId: string | null;
  /** node.id of each KRaft voter that the stack will have; empty asks nobody. */
  readonly voters: readonly number[];
  /** Whether voters can join and leave; default false. */
  readonly dynamicQuorum?: boolean;
}

/** Why the stack may not change this cluster, or nothing. */
export async function clusterMismatch(cluster: Cluster, own: ClusterIdentity): Promise<string | undefined> {
  return (await otherCluster(cluster, own)) ?? (await otherVoters(cluster, own));
}

async function otherCluster(cluster: Cluster, { clusterId }: ClusterIdentity): Promise<string | undefined> {
  if (clusterId === null) return undefined;
  const { clusterId: found } = await cluster.call("any", "Metadata", [], false, false);
  if (found === null || found === clusterId) return undefined;
  return `Kafka cluster ${found} runs here, and this stack's is ${clusterId}: the kubeconfig leads to another Kubernetes cluster (hold the stack to its own by kubernetes.context), or another stack has this namespace (choose one by namespace.name)`;
}

async function otherVoters(cluster: Cluster, own: ClusterIdentity): Promise<string | undefined> {
  const { voters, dynamicQuorum = false } = own;
  if (voters.length === 0) return undefined;
  if (dynamicQuorum) return (await isStatic(cluster)) ? NOT_PREPARED : undefined;
  const found = (await runningVoters(cluster)).toSorted((a, b) => a - b);
  if (found.length === 0 || String(found) === String(voters.toSorted((a, b) => a - b))) return undefined;
  return `the quorum has voters [${found.join(", ")}], and this change gives it [${voters.join(", ")}]: it is a fixed set, and nodes that disagree about it can elect two leaders; go back to controllers.mode, controllers.replicas and kafka.replicas as they were, or, where nothing is stored yet, take the StatefulSet and its claims away and run \`up --refresh\``;
}

const NOT_PREPARED =
  "the metadata log does not know its voters, so that nodes which ask it could elect no leader; bring the stack up with coordination.quorum=prepared first";

async function isStatic(cluster: Cluster): Promise<boolean> {
  return (await runningVoters(cluster)).length > 0 && !(await knowsVoters(cluster));
}

/** None where brokers have their metadata from ZooKeeper. */
async function runningVoters(cluster: Cluster): Promise<number[]> {
  try {
    const { quorum } = await describeQuorum(cluster);
    return (quorum?.currentVoters ?? []).map(({ replicaId }) => replicaId);
  } catch (error) {
    if (!(error instanceof UnsupportedApiError)) throw error;
    return [];
  }
}
